package replica

import (
	"context"
	"slices"

	"tertulia/node/internal/entrytext"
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
	if _, isUnlinked := v.UnlinkedAtMS[lost.Removed]; isUnlinked {
		removal, _ := vs.state.core.Graph().Removal(lost.Removed)
		if v.Private() || removal.Origin.Device == v.Origin.Device { // the user was told before unlinking
			return nil
		}
		return &lost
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

// expelledIn returns the devices that the decisions in run remove.
func expelledIn(run ordering.Run) (devices []ordering.DeviceKey) {
	for _, e := range run.Entries {
		if d, isDecision := entrytext.DecisionIn(e); isDecision && d.Deed == ordering.Expel {
			devices = append(devices, d.Device)
		}
	}
	return devices
}

// expelUnseenDevices completes the removals that were reposted from a set-aside copy. A repost has every device of the room
// in its causal past, so a device that its author never saw does not count as missed.
func (l *orphans) expelUnseenDevices(ctx context.Context, aside ordering.RoomID, expelled []ordering.DeviceKey) error {
	for _, removed := range expelled {
		remaining, err := ask(ctx, l.calls, func() []admission { return l.remainingSiblings(removed) })
		if err != nil {
			return err
		}
		wasSeen, err := l.hadAnyOf(ctx, aside, remaining)
		if err != nil {
			return err
		}
		if wasSeen {
			continue // the user removed one device, and left the person in the room
		}
		for _, a := range remaining {
			if err := l.expel(ctx, a.device, l.outbox.View().TitleOf(a.device)); err != nil {
				return err
			}
		}
	}
	return nil
}

// admission is a member with the entry that admitted it last.
type admission struct {
	device ordering.DeviceKey
	entry  ordering.Ref
}

// remainingSiblings returns the members that have the same owner as a removed device. It returns none for the local person,
// for a person who was admitted again, and if this device may not remove them.
func (l *orphans) remainingSiblings(removed ordering.DeviceKey) (siblings []admission) {
	g, v := l.state.core.Graph(), l.outbox.View()
	removal, isRemoved := g.Removal(removed)
	owner, hasOwner := v.OwnerOf(removed)
	if !isRemoved || !hasOwner || !g.IsAdmin(l.Host.Device) {
		return nil
	}
	for _, d := range v.MembersOf(owner.Person) {
		if g.AdmittedAfter(d, removal) || l.outbox.lines.isOwnDevice(d) {
			return nil
		}
		if g.IsMember(d) {
			siblings = append(siblings, admission{d, g.NewestAdmission(d)})
		}
	}
	return siblings
}

// hadAnyOf reports whether a set-aside copy has the entry of one of the admissions.
func (l *orphans) hadAnyOf(ctx context.Context, aside ordering.RoomID, admissions []admission) (bool, error) {
	for _, a := range admissions {
		had, err := l.hadEntry(ctx, aside, a.entry)
		if had || err != nil {
			return had, err
		}
	}
	return false, nil
}
