package replica

import (
	"context"
	"slices"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// An administrator removes a person by removing each known device of that person. The person may have linked another
// device concurrently. The administrator's node removes that device as soon as its Admit entry and its owner are known.

// missedDevices returns the members that belong to a person whom this node's user has removed. It leaves out a person
// who was admitted again afterwards.
func (vs *views) missedDevices(v *roomview.View) (missed []ordering.DeviceKey) {
	if len(v.Strays) == 0 || !v.Inside() || !v.IsAdmin(v.Origin.Device) {
		return nil
	}
	g := vs.state.core.Graph()
	for _, m := range v.Members {
		removal, isRemoved := g.Removal(m.Device)
		isRemovedByUser := isRemoved && !m.Unlinked && vs.lines.isOwnDevice(removal.Origin.Device)
		owner, hasOwner := v.Authors.Owner(m.Device)
		if !isRemovedByUser || !hasOwner {
			continue
		}
		mayStay := func(d ordering.DeviceKey) bool {
			return !slices.Contains(v.Strays, d) || g.AdmittedAfter(d, removal)
		}
		if remaining := v.MembersOf(owner.Person); !slices.ContainsFunc(remaining, mayStay) {
			missed = append(missed, remaining...)
		}
	}
	slices.SortFunc(missed, ordering.DeviceKey.Compare)
	return slices.DeleteFunc(slices.Compact(missed), vs.lines.isOwnDevice)
}

// expelMissed removes the devices in the background, unless they have gone in the meantime.
func (r *Room) expelMissed(devices []ordering.DeviceKey) {
	r.Host.Go(func(ctx context.Context) {
		r.expelling.Lock()
		defer r.expelling.Unlock()
		for _, d := range devices {
			v := r.View()
			if !v.Member[d] {
				continue
			}
			if err := r.Expel(ctx, d, v.TitleOf(d)); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not remove another device of a removed person", "err", err)
			}
		}
	})
}
