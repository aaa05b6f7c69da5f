package replica

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"maps"
	"slices"

	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// A linked device can be admitted while it is off, and names its owner only when it comes. Until then, the members
// would take it for another person, and would not remove it together with its owner. So a device of the same person
// writes a claim: a hidden line with the absent device's key and its consent to the claiming device, in hex.

// deviceClaims stores the valid claims of a room.
type deviceClaims struct {
	prefix   string // prefix of this room's setting keys
	claimant map[ordering.DeviceKey]ordering.DeviceKey
	unsaved  map[string][]byte // settings that the next commit stores
}

func (c *deviceClaims) load(ctx context.Context, s *storage.Store, room ordering.RoomID) error {
	c.prefix = host.SettingDeviceClaim + room.String() + "/"
	c.claimant = make(map[ordering.DeviceKey]ordering.DeviceKey)
	c.unsaved = make(map[string][]byte)
	stored, err := s.Settings(ctx, c.prefix)
	for _, pair := range stored {
		if len(pair) == 2*deviceKeySize {
			c.claimant[ordering.DeviceKey(pair)] = ordering.DeviceKey(pair[deviceKeySize:])
		}
	}
	return err
}

const deviceKeySize = len(ordering.DeviceKey{})

// take records the claim in e, if it has one with a valid consent. The first claim for a device counts. A claim by an earlier
// instance of this device was written after the backup from which this one is restored, so its consent is stored too.
func (c *deviceClaims) take(e *ordering.Entry, p *ordering.Payload, self ordering.Origin) {
	if p == nil || !clientid.AbsentDevice.Marks(e.Kind, e.Client.ID) {
		return
	}
	claim, err := hex.DecodeString(p.Text)
	if err != nil || len(claim) != deviceKeySize+len(ordering.Consent{}) {
		return
	}
	absent, claimant := ordering.DeviceKey(claim), e.Origin.Device
	consent := ordering.Consent(claim[deviceKeySize:])
	_, isClaimed := c.claimant[absent]
	if isClaimed || len(c.claimant) >= storage.MaxSettings || !consent.Verify(absent, claimant) {
		return
	}
	c.claimant[absent] = claimant
	c.unsaved[c.prefix+hex.EncodeToString(absent[:])] = slices.Concat(absent[:], claimant[:])
	if claimant == self.Device && e.Origin != self {
		date := binary.BigEndian.AppendUint64(nil, uint64(e.WallMS))
		c.unsaved[host.SettingForgottenLink+hex.EncodeToString(absent[:])] = slices.Concat(date, consent[:])
	}
}

// save adds the new claims to a commit, and reports whether there are any.
func (c *deviceClaims) save(w *storage.Write) bool {
	if len(c.unsaved) == 0 {
		return false
	}
	maps.Copy(c.unsaved, w.Put)
	w.Put = c.unsaved
	c.unsaved = make(map[string][]byte)
	return true
}

// ClaimEntries returns the line that claims the linked device d. It returns none if the room knows whose device that
// is, or if d has not given its consent to this device.
func (r *Room) ClaimEntries(d ordering.DeviceKey) []*PendingEntry {
	v := r.View()
	_, hasOwner := v.Authors.Owner(d)
	_, isClaimed := v.Claimants[d]
	consent, given := r.People.Linked.Book().Consent(d, r.Host.Device)
	isOwnerKnown := hasOwner || isClaimed
	if isOwnerKnown || !given {
		return nil
	}
	p := ordering.Payload{Name: r.Host.NodeID, Text: hex.EncodeToString(slices.Concat(d[:], consent[:]))}
	return []*PendingEntry{r.StampedEntry(r.Host.Key, ordering.LinePortrait, clientid.AbsentDevice.ID(rand.Text()), p)}
}
