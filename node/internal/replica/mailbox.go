package replica

import (
	"context"
	"maps"
	"slices"

	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// ungranted returns the room keys that some members were never granted, starting with the room's first key.
// It returns nil in a room without mailboxes (M2).
func (ks *keys) ungranted() (due []missingGrant) {
	g := ks.state.core.Graph()
	state := [3]int{g.MembersVersion(), len(ks.Grants), len(ks.Ring.All())}
	if state == ks.named || len(g.Mailboxes()) == 0 {
		return nil
	}
	mailed := false
	for _, b := range g.Mailboxes() {
		mailed = mailed || !b.Former
	}
	for _, key := range ks.Newest() {
		l, id := missingGrant{key: key}, key.ID()
		for _, m := range g.Members() {
			names := func(x KeyGrant) bool {
				return (x.ID == id || x.ID == id.Short()) && slices.Contains(x.To, m.Device)
			}
			isDue := !slices.ContainsFunc(ks.Grants, names) && !ks.withholds(id, m.Device)
			if mailed && len(l.members) < ordering.MaxMembers-1 && isDue {
				l.members = append(l.members, m.Device)
			}
		}
		if len(l.members) > 0 {
			due = append(due, l)
		}
	}
	if len(due) == 0 && len(ks.departures()) == 0 {
		ks.named = state
	}
	return due
}

// missingGrant is a room key that some members may not have.
type missingGrant struct {
	key     ordering.RoomKey
	members []ordering.DeviceKey
}

// grantAgain writes the missing key grants, so that offline members can get their keys from a mailbox (M2).
func (o *outbox) grantAgain() {
	for _, l := range o.keys.ungranted() {
		g, err := roomkey.Grant(l.key, l.members)
		if err != nil {
			o.Log.Warn("could not grant a room key", "err", err)
			return
		}
		// List devices with an invalid public key too, or their grant would be retried forever.
		for _, d := range l.members {
			if !slices.ContainsFunc(g.Keys, func(k ordering.SealedKey) bool { return k.Device == d }) {
				g.Keys = append(g.Keys, ordering.SealedKey{Device: d})
			}
		}
		// The zero device gets no encrypted key, because anybody could decrypt it.
		g.Keys = append(g.Keys, ordering.SealedKey{})
		o.writeRun([]*PendingEntry{PlainEntry(ordering.KindKey, g.Encode(), func(ordering.Ref, bool, error) {})}, l.key) // a failed grant is retried later
	}
}

// NoteFull records the storage status that a mailbox reported, for display in the view.
func (r *Room) NoteFull(ctx context.Context, mailbox ordering.DeviceKey, s roomview.Space) error {
	return r.calls.post(ctx, func() {
		if r.views.fullAt[mailbox] != s {
			r.views.fullAt = maps.Clone(r.views.fullAt) // views share the map
			r.views.fullAt[mailbox] = s
		}
	})
}

// SetFull sets whether this mailbox node has stopped accepting the room's entries. A full mailbox yields
// leadership if there are other voters.
func (r *Room) SetFull(ctx context.Context, full bool) error {
	return r.calls.post(ctx, func() {
		r.transfers.full = full
		yields := full && len(r.core.Order().Voters) > 1
		r.core.Health(r.Host.Now(), r.Host.DiskOK() && !yields, r.Host.Draining.Load())
	})
}
