package replica

import (
	"context"
	"slices"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// An administrator removes a person by removing each known device of that person. The person may have linked another
// device concurrently. Every member that knows whose device that is stops serving it, and the administrator's node
// removes it. Like any removal, this automatic one ends the open invites (H6). An unaware member may have sent the missed
// device a message that contains an invite link. No user asked for this removal, so the makers of those invites get a warning.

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

// addMissedDepartures adds the missed devices to v.Departures, so that they are not counted and get no newer room keys.
func (vs *views) addMissedDepartures(v *roomview.View) {
	for d := range v.Missed {
		v.Departures[d] = vs.ownerRemovedAt(v, d)
	}
}

// ownerRemovedAt returns the Lamport timestamp at which an administrator first removed another device of d's owner. It
// returns 0 if no other device of that person is removed.
func (vs *views) ownerRemovedAt(v *roomview.View, d ordering.DeviceKey) (ts uint64) {
	owner, hasOwner := v.OwnerOf(d)
	if !hasOwner {
		return 0
	}
	for _, m := range v.Members {
		isSibling := m.Device != d && v.Authors.IsOwnDevice(m.Device, owner.Person)
		if !isSibling || !m.Removed || m.Unlinked {
			continue
		}
		if at := vs.state.core.Graph().RemovedAt(m.Device); ts == 0 || at < ts {
			ts = at
		}
	}
	return ts
}

// lostInvite returns the value of v.LostInvite.
func (vs *views) lostInvite(v *roomview.View) *dag.LostInvite {
	lost, isLost := vs.state.core.Graph().LostInvite(v.Origin.Device)
	if !isLost {
		return nil
	}
	removedAt := vs.ownerRemovedAt(v, lost.Removed)
	if removedAt == 0 || removedAt > lost.TS {
		return nil
	}
	return &lost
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
