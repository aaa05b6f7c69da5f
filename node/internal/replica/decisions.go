package replica

import (
	"context"
	"crypto/ed25519"
	"slices"

	"github.com/google/uuid"

	"tertulia/internal/clientid"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// AdminEntry builds the entry for an admin action. If this device created the room and byCreator is not zero,
// the entry has that kind and body instead, which older versions understand.
func (r *Room) AdminEntry(
	ctx context.Context,
	d ordering.Decision,
	byCreator ordering.Kind,
	body []byte,
) (*PendingEntry, error) {
	if byCreator != 0 && r.createdHere() {
		return PlainEntry(byCreator, body, nil), nil
	}
	return r.AdminEntryFor(ctx, clientid.None, d)
}

// AdminEntryFor builds the entry for an admin action signed by the node's own person. The entry's client id
// has the given purpose.
func (r *Room) AdminEntryFor(
	ctx context.Context,
	purpose clientid.Purpose,
	d ordering.Decision,
) (*PendingEntry, error) {
	name, err := r.People.Person(ctx, "")
	if err != nil {
		return nil, err
	}
	key, err := r.People.ClientKey(ctx, name)
	if err != nil {
		return nil, err
	}
	d.By = name
	return r.Decision(key, purpose.ID(uuid.NewString()), d), nil
}

// Decision builds the entry for an admin action, with the client id id, signed with the deciding person's
// key.
func (r *Room) Decision(key ed25519.PrivateKey, id string, d ordering.Decision) *PendingEntry {
	s := PlainEntry(ordering.LineDecision, d.Encode(), nil)
	s.Client = ordering.SignClient(key, r.ID, 0, r.Host.Device, id, s.Body)
	return s
}

// createdHere reports whether this device created the room.
func (r *Room) createdHere() bool {
	return slices.ContainsFunc(r.View().Members, func(m dag.Member) bool {
		return m.Creator && m.Device == r.Host.Device
	})
}

// OwnDeviceEntry builds the entry for an admin action that the node's person takes on another of their own
// devices.
func (r *Room) OwnDeviceEntry(d ordering.Decision) *PendingEntry {
	own, _ := r.People.Profile() // a linked device always has a profile
	d.By, d.Name = own.Name, own.Name
	return r.Decision(own.Key, clientid.OwnDevice.ID(uuid.NewString()), d)
}
