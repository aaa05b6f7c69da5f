package replica

import (
	"context"
	"slices"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// An administrator removes a person by removing each of that person's devices. A device that was linked at the same time
// elsewhere is missed, and the administrator's node removes it as soon as it learns of it.

// missedDevices returns the strays whose owner this node's user has removed, and nobody has admitted again.
func (vs *views) missedDevices(v *roomview.View) (missed []ordering.DeviceKey) {
	if len(v.Strays) == 0 || !v.Inside() || !v.IsAdmin(v.Origin.Device) {
		return nil
	}
	isOrdinary := func(d ordering.DeviceKey) bool { return !slices.Contains(v.Strays, d) }
	for _, m := range v.Members {
		removal, isRemoved := vs.state.core.Graph().Removal(m.Device)
		owner, hasOwner := v.Authors.Owner(m.Device)
		if !isRemoved || m.Unlinked || !hasOwner || !vs.lines.isOwnDevice(removal.Origin.Device) {
			continue
		}
		if remaining := v.MembersOf(owner.Person); !slices.ContainsFunc(remaining, isOrdinary) {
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
