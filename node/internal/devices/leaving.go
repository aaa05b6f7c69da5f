package devices

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/node/devicebook"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// maxLeaveScan is how many entries at the end of a chain are searched for the person's line that says "left". A device
// writes one such line for each of its authors, and then its Leave.
const maxLeaveScan = 40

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

// findLeaveLine returns the newest line by which the person left a room on another device. It returns nil if there is
// none, or if a device of the person was admitted after it.
func (ds *Devices) findLeaveLine(ctx context.Context, r *replica.Room) (newest *storage.Row, err error) {
	v := r.View()
	own, ok := ds.people.Profile()
	isOwn := func(d ordering.DeviceKey) bool {
		return v.Authors.IsOwnDevice(d, own.Person) && !ds.Book().WasRemoved(d)
	}
	hasLeft := func(m dag.Member) bool { return m.Former && !m.Removed && isOwn(m.Device) }
	if !ok || !v.Inside() || !slices.ContainsFunc(v.Members, hasLeft) {
		return nil, nil
	}
	state, err := replica.Inspect(ctx, r, func(c *core.Core) ownChains {
		return ownChainsOf(c, v.Origin.Device, isOwn)
	})
	if err != nil || state.incomplete {
		return nil, err
	}
	for _, end := range state.ended {
		for seq := end.Seq; seq > 0 && end.Seq-seq < maxLeaveScan; seq-- {
			row, err := ds.host.Store.Find(ctx, r.ID, ordering.OriginTag(end.Origin), seq)
			if err != nil && !errors.Is(err, storage.ErrNotFound) {
				return nil, err
			}
			isOwnLeave := row.Kind == ordering.LineLeft && row.ClientKey == own.Person
			if isOwnLeave && (newest == nil || row.TS > newest.TS) {
				newest = &row
			}
		}
	}
	for _, admission := range state.admissions {
		e, _, err := ds.host.Store.Entry(ctx, r.ID, admission.EntryID)
		if err != nil || newest == nil || e.TS > newest.TS {
			return nil, err
		}
	}
	return newest, nil
}

// ownChains summarizes the entries of the person's devices in a room's graph.
type ownChains struct {
	ended      []ordering.EntryID // last entries of the devices that are no longer members
	admissions []ordering.Ref     // entries that admitted the devices that are still members
	// incomplete is set if a connected peer has more entries by the person's other devices. They may show
	// that the person rejoined.
	incomplete bool
}

func ownChainsOf(c *core.Core, self ordering.DeviceKey, isOwn func(ordering.DeviceKey) bool) (state ownChains) {
	g := c.Graph()
	for o, seq := range g.Have() {
		if !isOwn(o.Device) {
			continue
		}
		if g.IsMember(o.Device) {
			state.admissions = append(state.admissions, g.Admissions(o.Device, 1)...)
		} else {
			state.ended = append(state.ended, ordering.EntryID{Origin: o, Seq: seq})
		}
		hasMore := func(d ordering.DeviceKey) bool {
			return d != o.Device && c.Holds(d, ordering.EntryID{Origin: o, Seq: g.Sync()[o] + 1}) // peers report the longest branch of a fork
		}
		state.incomplete = state.incomplete || o.Device != self && slices.ContainsFunc(c.Connected(), hasMore)
	}
	return state
}
