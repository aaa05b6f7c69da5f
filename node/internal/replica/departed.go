package replica

import (
	"context"
	"errors"
	"slices"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// A person who leaves on one device leaves on all, but each device must write its own Leave entry. This file finds out
// whether a person has left, while other devices of that person are still members (docs/protocol/members.md#devices).

// maxLeaveScan is how many entries at the end of a chain are searched for the person's line that says "left". A device
// writes one such line for each of its authors, and then its Leave.
const maxLeaveScan = 40

// LeaveLineOf returns the newest line by which a person left the room, on one of the devices that isOwn accepts. A line
// does not count if such a device was admitted later. It returns nil if there is none.
func (r *Room) LeaveLineOf(
	ctx context.Context,
	person ordering.PersonKey,
	isOwn func(ordering.DeviceKey) bool,
) (line *storage.Row, err error) {
	type result struct {
		line *storage.Row
		err  error
	}
	got, err := ask(ctx, r.calls, func() (found result) {
		found.line, found.err = r.lines.leaveLineOf(person, isOwn)
		return found
	})
	return got.line, errors.Join(err, got.err)
}

func (ls *lines) leaveLineOf(person ordering.PersonKey, isOwn func(ordering.DeviceKey) bool) (*storage.Row, error) {
	g := ls.state.core.Graph()
	members := g.Members()
	isUndone := func(line *storage.Row) bool {
		return slices.ContainsFunc(members, func(m dag.Member) bool {
			return isOwn(m.Device) && g.AdmittedSinceLeave(m.Device, line.ID)
		})
	}
	var newest *storage.Row
	for o, end := range g.Have() {
		if !isOwn(o.Device) || g.IsMember(o.Device) {
			continue
		}
		for seq := end; seq > 0 && end-seq < maxLeaveScan; seq-- {
			row, err := ls.Host.Store.Find(ls.state.ctx, ls.ID, ordering.OriginTag(o), seq)
			if err != nil && !errors.Is(err, storage.ErrNotFound) {
				return nil, err
			}
			isOwnLeave := row.Kind == ordering.LineLeft && row.ClientKey == person
			isNewest := newest == nil || row.TS > newest.TS
			if isOwnLeave && isNewest && !isUndone(&row) {
				newest = &row
			}
		}
	}
	return newest, nil
}

// departures returns the value of v.Departures. It needs the members and the authors of v.
func (vs *views) departures(v *roomview.View) map[ordering.DeviceKey]uint64 {
	departures := make(map[ordering.DeviceKey]uint64)
	for _, m := range v.Members {
		if !m.Former || m.Removed {
			continue
		}
		owner, known := v.Authors.Owner(m.Device)
		if !known {
			continue
		}
		remaining := v.MembersOf(owner.Person)
		if len(remaining) == 0 {
			continue
		}
		isOwn := func(d ordering.DeviceKey) bool { return v.Authors.IsOwnDevice(d, owner.Person) && !v.Expelled(d) }
		line, err := vs.lines.leaveLineOf(owner.Person, isOwn)
		if err != nil && vs.state.ctx.Err() == nil {
			vs.lines.Log.Warn("could not look for the line by which a person left", "err", err)
		}
		if line == nil {
			continue
		}
		for _, d := range remaining {
			departures[d] = line.TS
		}
	}
	return departures
}

// unlinkingDates returns the value of View.UnlinkedAtMS.
func unlinkingDates(g *dag.Graph, members []dag.Member) map[ordering.DeviceKey]int64 {
	dates := make(map[ordering.DeviceKey]int64)
	for _, m := range members {
		if m.Unlinked {
			dates[m.Device], _ = g.UnlinkedAtMS(m.Device)
		}
	}
	return dates
}

// departures returns View.Departures, or nil while the room is being loaded.
func (ks *keys) departures() map[ordering.DeviceKey]uint64 {
	if v := ks.View(); v != nil {
		return v.Departures
	}
	return nil
}

// withholds reports whether a room key is kept from the member d, because d's owner had left before the key was made. d can
// still read the line that says so.
func (ks *keys) withholds(id ordering.KeyID, d ordering.DeviceKey) bool {
	leftAt, hasLeft := ks.departures()[d]
	first := slices.IndexFunc(ks.Grants, func(g KeyGrant) bool { return g.ID.Short() == id.Short() })
	return hasLeft && first >= 0 && ks.Grants[first].At.TS > leftAt
}

// admissionDates returns when each current member was admitted, in Unix milliseconds.
func admissionDates(g *dag.Graph, members []dag.Member) map[ordering.DeviceKey]int64 {
	dates := make(map[ordering.DeviceKey]int64)
	for _, m := range members {
		if !m.Former {
			dates[m.Device], _ = g.MemberSince(m.Device)
		}
	}
	return dates
}

// removers maps each removed device to the device that has removed it.
func removers(g *dag.Graph, members []dag.Member) map[ordering.DeviceKey]ordering.DeviceKey {
	authors := make(map[ordering.DeviceKey]ordering.DeviceKey)
	for _, m := range members {
		if m.Removed {
			removal, _ := g.Removal(m.Device)
			authors[m.Device] = removal.Origin.Device
		}
	}
	return authors
}

// removalDates returns the value of [roomview.View.RemovedAtMS].
func removalDates(g *dag.Graph, members []dag.Member) map[ordering.DeviceKey]int64 {
	dates := make(map[ordering.DeviceKey]int64)
	for _, m := range members {
		if m.Removed && !m.Unlinked {
			dates[m.Device], _ = g.WentAtMS(m.Device)
		}
	}
	return dates
}
