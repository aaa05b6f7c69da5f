package direct

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// A request may be on its way when its recipient deletes the only group that the two share. The node therefore keeps
// enough of a deleted group to recognize the devices of its members for a while.

// recognitionLasts is how long after the deletion of a group its members' requests are taken.
const recognitionLasts = 30 * host.Day

// deletedGroup is what remains of a deleted group. It has neither names nor keys.
type deletedGroup struct {
	Until   time.Time `json:"until"`
	Devices [][]byte  `json:"devices"` // see ownershipDigest
}

func ownershipDigest(d ordering.DeviceKey, owner ordering.PersonKey) []byte {
	digest := sha256.Sum256(slices.Concat(d[:], owner[:]))
	return digest[:16]
}

// RememberMembers stores which person had which device in a room that is about to be deleted.
func (ds *Conversations) RememberMembers(ctx context.Context, v *roomview.View) error {
	if v.Private() || v.Removed || ds.host.Mailbox {
		return nil
	}
	group := deletedGroup{Until: ds.host.Now().Add(recognitionLasts)}
	unlinked := ds.rooms.UnlinkedDevices()
	for _, m := range v.Members {
		owner, isKnown := v.Authors.Owner(m.Device)
		_, isUnlinked := unlinked[m.Device]
		if isKnown && !m.Removed && !isUnlinked {
			group.Devices = append(group.Devices, ownershipDigest(m.Device, owner.Person))
		}
	}
	if len(group.Devices) < 2 {
		return nil
	}
	value, err := json.Marshal(group)
	if err != nil {
		return err
	}
	return ds.host.Store.Put(ctx, host.SettingDeletedMembers+v.Meta.ID.String(), value)
}

// deletedGroups returns the groups that were deleted recently, and erases the others.
func (ds *Conversations) deletedGroups(ctx context.Context) (groups []deletedGroup, errs error) {
	stored, errs := ds.host.Store.Settings(ctx, host.SettingDeletedMembers)
	for key, value := range stored {
		var group deletedGroup
		if json.Unmarshal(value, &group) == nil && ds.host.Now().Before(group.Until) {
			groups = append(groups, group)
		} else {
			errs = errors.Join(errs, ds.host.Store.Put(ctx, key, nil))
		}
	}
	return groups, errs
}

// sharedDeletedGroup reports whether a recently deleted group had this device as the recipient's, and each of devices
// as the requester's. It is false if a remaining room shows that one of them was removed.
func (ds *Conversations) sharedDeletedGroup(ctx context.Context, pair ordering.Pair, devices ...ordering.DeviceKey) bool {
	if slices.ContainsFunc(devices, ds.rooms.WasRemoved) {
		return false
	}
	groups, _ := ds.deletedGroups(ctx) // after an error the request is not taken, and its sender repeats it
	return slices.ContainsFunc(groups, func(g deletedGroup) bool {
		isStranger := func(d ordering.DeviceKey) bool { return !g.had(d, pair.From) }
		return g.had(ds.host.Device, pair.To) && !slices.ContainsFunc(devices, isStranger)
	})
}

func (g deletedGroup) had(d ordering.DeviceKey, owner ordering.PersonKey) bool {
	digest := ownershipDigest(d, owner)
	return slices.ContainsFunc(g.Devices, func(other []byte) bool { return slices.Equal(other, digest) })
}
