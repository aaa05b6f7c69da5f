package devices

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/node/devicebook"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// recordLeftRooms records in the device book which rooms the person has left, according to the rooms'
// histories. This device then leaves too, even if it never connects to the device on which the person left.
//
// The fact is stamped with the time of the "left" line, not the current time. Otherwise it would override a
// later rejoin and take the other devices out of the room again.
func (ds *Devices) recordLeftRooms(ctx context.Context) (errs error) {
	for _, r := range ds.rooms.All() {
		line, err := ds.findLeaveLine(ctx, r)
		if line != nil {
			err = ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
				b.Merge([]wire.Fact{{Key: people.ChoiceOf(people.ChoiceRoom, r.ID), At: line.WallMS}}, now)
			})
		}
		errs = errors.Join(errs, err)
	}
	return errs
}

// followLeave leaves a room that the person has left on another device at leftMS. If the person has entered an invite on this
// device since then, it asks to join again.
func (ds *Devices) followLeave(ctx context.Context, r *replica.Room, leftMS int64) error {
	link, err := r.InviteEnteredAfter(ctx, leftMS)
	if err != nil {
		return err
	}
	if err := ds.node.LeaveRoom(ctx, r.ID.String()); err != nil || link == "" {
		return err
	}
	_, err = ds.node.JoinRoom(ctx, link)
	return err
}

// findLeaveLine is like leaveLineIn, but returns nil while entries that may show a return are still arriving.
func (ds *Devices) findLeaveLine(ctx context.Context, r *replica.Room) (*storage.Row, error) {
	v := r.View()
	hasLeft := func(m dag.Member) bool { return m.Former && !m.Removed && ds.isOwn(v, m.Device) }
	if !v.Inside() || !slices.ContainsFunc(v.Members, hasLeft) {
		return nil, nil
	}
	incomplete, err := replica.Inspect(ctx, r, func(c *core.Core) bool {
		return lacksOwnEntries(c, func(d ordering.DeviceKey) bool { return d != v.Origin.Device && ds.isOwn(v, d) })
	})
	if err != nil || incomplete {
		return nil, err
	}
	return ds.leaveLineIn(ctx, r)
}

// leaveLineIn returns the newest line by which the person left a room on another device. It returns nil if there is
// none, or if a device of the person was admitted later.
func (ds *Devices) leaveLineIn(ctx context.Context, r *replica.Room) (*storage.Row, error) {
	v := r.View()
	own, _ := ds.people.Profile() // without a profile, no device is the person's
	return r.LeaveLineOf(ctx, own.Person, func(d ordering.DeviceKey) bool { return ds.isOwn(v, d) })
}

// isOwn reports whether a room knows d as a device of the person, and the person has not unlinked d.
func (ds *Devices) isOwn(v *roomview.View, d ordering.DeviceKey) bool {
	own, ok := ds.people.Profile()
	return ok && v.Authors.IsOwnDevice(d, own.Person) && !ds.Book().WasRemoved(d)
}

// lacksOwnEntries reports whether a connected peer has more entries by the person's other devices. They may show that
// the person rejoined.
func lacksOwnEntries(c *core.Core, isOtherOwn func(ordering.DeviceKey) bool) bool {
	g := c.Graph()
	for o := range g.Have() {
		next := ordering.EntryID{Origin: o, Seq: g.Sync()[o] + 1} // peers report the longest branch of a fork
		hasMore := func(d ordering.DeviceKey) bool { return d != o.Device && c.Holds(d, next) }
		if isOtherOwn(o.Device) && slices.ContainsFunc(c.Connected(), hasMore) {
			return true
		}
	}
	return false
}
