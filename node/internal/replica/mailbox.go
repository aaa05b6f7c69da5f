package replica

import (
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// ungranted returns the room keys for which no grant names some members, the room's first key first (M2).
func (ks *keys) ungranted() (due []lack) {
	g := ks.core.Graph()
	state := [3]int{g.MembersVersion(), len(ks.Grants), len(ks.Ring.All())}
	if state == ks.named || len(g.Mailboxes()) == 0 {
		return nil
	}
	mailed := false
	for _, b := range g.Mailboxes() {
		mailed = mailed || !b.Former
	}
	for _, key := range ks.Newest() {
		l, id := lack{key: key}, key.ID()
		for _, m := range g.Members() {
			names := func(x KeyGrant) bool { return (x.ID == id || x.ID == id.Short()) && slices.Contains(x.To, m.Device) }
			if mailed && len(l.members) < ordering.MaxMembers-1 && !slices.ContainsFunc(ks.Grants, names) {
				l.members = append(l.members, m.Device)
			}
		}
		if len(l.members) > 0 {
			due = append(due, l)
		}
	}
	if len(due) == 0 {
		ks.named = state
	}
	return due
}

// lack is a room key that some members may not have.
type lack struct {
	key     ordering.RoomKey
	members []ordering.DeviceKey
}

// grantAgain repeats the grants that members lack, so that their keys wait at the mailboxes (M2).
func (o *outbox) grantAgain() {
	for _, l := range o.keys.ungranted() {
		g, err := roomkey.Grant(l.key, l.members)
		if err != nil {
			o.Log.Warn("could not grant a room key", "err", err)
			return
		}
		for _, d := range l.members { // one without a valid key is named too, or it would be due for ever
			if !slices.ContainsFunc(g.Keys, func(k ordering.SealedKey) bool { return k.Device == d }) {
				g.Keys = append(g.Keys, ordering.SealedKey{Device: d})
			}
		}
		g.Keys = append(g.Keys, ordering.SealedKey{})                                                     // nothing is sealed for the zero device: anybody could open it
		o.sayRun([]*Saying{Act(ordering.KindKey, g.Encode(), func(ordering.Ref, bool, error) {})}, l.key) // after a failure it is due again
	}
}

// NoteFull shows what a mailbox has said of its space.
func (r *Room) NoteFull(ctx context.Context, mailbox ordering.DeviceKey, s roomview.Space) error {
	return r.post(ctx, func() {
		if r.fullAt[mailbox] != s {
			r.fullAt = maps.Clone(r.fullAt) // views share the map
			r.fullAt[mailbox] = s
		}
	})
}

// SetFull says whether this node, a mailbox, takes no more entries of the room. It then leaves the lead to other
// voters, if there are any.
func (r *Room) SetFull(ctx context.Context, full bool) error {
	return r.post(ctx, func() {
		r.full = full
		r.core.Health(time.Now(), r.Host.DiskOK() && !(full && len(r.core.Order().Voters) > 1), r.Host.Draining.Load())
	})
}
