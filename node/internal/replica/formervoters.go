package replica

import (
	"slices"
	"time"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// voterGoneAt returns the value of v.VoterGoneAt. It needs the members and the order of v.
func (vs *views) voterGoneAt(v *roomview.View) (latest time.Time) {
	for _, voter := range slices.Concat(v.Order.Voters, v.Order.Outgoing) {
		if v.Member[voter.Device] || !v.Former(voter.Device) {
			continue
		}
		if at := vs.goneAt(voter.Device); at.After(latest) {
			latest = at
		}
	}
	return latest
}

// goneAt returns the date of the entry by which a device has left or was removed. It returns the current time while
// that entry cannot be read.
func (vs *views) goneAt(d ordering.DeviceKey) time.Time {
	g := vs.state.core.Graph()
	ref, isRemoved := g.Removal(d)
	if !isRemoved {
		ref, _ = g.Departure(d)
	}
	if at, known := vs.departureDates[ref]; known {
		return at
	}
	e, _, err := vs.Host.Store.Entry(vs.state.ctx, vs.ID, ref.EntryID)
	if err != nil {
		return vs.Host.Now()
	}
	if vs.departureDates == nil {
		vs.departureDates = make(map[ordering.Ref]time.Time)
	}
	vs.departureDates[ref] = time.UnixMilli(e.WallMS)
	return vs.departureDates[ref]
}
