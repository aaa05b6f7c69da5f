package registry

import (
	"cmp"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// UnlinkedDevices returns the devices that their owners have removed from any room. If a thief has removed the owner's other device,
// and the user has followed an offer that keeps that device and leaves the thief's behind, the two change places.
func (g *Registry) UnlinkedDevices() map[ordering.DeviceKey]host.Unlinking {
	unlinked := make(map[ordering.DeviceKey]host.Unlinking)
	for _, r := range g.All() {
		for d, atMS := range r.View().UnlinkedAtMS {
			atMS = max(atMS, 1) // a wrong clock must not yield the zero value
			unlinked[d] = host.Unlinking{SinceMS: min(atMS, cmp.Or(unlinked[d].SinceMS, atMS))}
		}
	}
	for _, r := range g.All() {
		old := r.View()
		for _, victim := range g.unlinkedByThief(old) {
			delete(unlinked, victim)
			owner, _ := old.Authors.Owner(victim)
			for d, lostMS := range old.LeftBehind {
				if old.HasLeftBehind(d) && old.Authors.IsOwnDevice(d, owner.Person) {
					unlinked[d] = host.Unlinking{SinceMS: lostMS, IsStolen: true}
				}
			}
		}
	}
	return unlinked
}

// IsVictim reports whether a thief has unlinked this device, and a group has gone on with this device.
func (g *Registry) IsVictim() bool {
	return slices.ContainsFunc(g.All(), func(r *replica.Room) bool {
		return slices.Contains(g.unlinkedByThief(r.View()), g.Host.Device)
	})
}

// unlinkedByThief returns the members of the newest successor of a room whose unlinking in that room an offer disowns.
func (g *Registry) unlinkedByThief(old *roomview.View) (victims []ordering.DeviceKey) {
	if old.Legacy == nil || !old.IsContinued() {
		return nil
	}
	successor := g.Room(old.Followed[len(old.Followed)-1])
	if successor == nil {
		return nil
	}
	newest := g.Newest(successor).View()
	for d := range old.UnlinkedAtMS {
		inLegacy, _ := old.Legacy.Member(d)
		if !inLegacy.Former && newest.Member[d] && !old.HasLeftBehind(d) {
			victims = append(victims, d)
		}
	}
	return victims
}
