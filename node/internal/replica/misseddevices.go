package replica

import (
	"context"
	"slices"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// An administrator removes a person by removing each known device of that person. The person may have linked another
// device concurrently. Every member that knows whose device that is stops serving it, and the administrator's node
// removes it.

// missedDevices returns the value of v.Missed. It leaves out the local person, and a person who was admitted again.
func (vs *views) missedDevices(v *roomview.View) map[ordering.DeviceKey]ordering.DeviceKey {
	if len(v.Strays) == 0 {
		return nil
	}
	g := vs.state.core.Graph()
	missed := make(map[ordering.DeviceKey]ordering.DeviceKey)
	for _, m := range v.Members {
		removal, isRemoved := g.Removal(m.Device)
		owner, hasOwner := v.Authors.Owner(m.Device)
		if !isRemoved || m.Unlinked || !hasOwner {
			continue
		}
		mayStay := func(d ordering.DeviceKey) bool {
			return !slices.Contains(v.Strays, d) || g.AdmittedAfter(d, removal) || vs.lines.isOwnDevice(d)
		}
		remaining := v.MembersOf(owner.Person)
		if slices.ContainsFunc(remaining, mayStay) {
			continue
		}
		for _, d := range remaining {
			missed[d] = removal.Origin.Device
		}
	}
	return missed
}

// missedByUser returns the missed devices that this node must remove, because its user has removed their owner.
func (vs *views) missedByUser(v *roomview.View) (devices []ordering.DeviceKey) {
	for d, remover := range v.Missed {
		if v.Inside() && v.IsAdmin(v.Origin.Device) && vs.lines.isOwnDevice(remover) {
			devices = append(devices, d)
		}
	}
	slices.SortFunc(devices, ordering.DeviceKey.Compare)
	return devices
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
