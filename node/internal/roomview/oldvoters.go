package roomview

import (
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// A vote belongs to one instance of a device. A device that was restored from a backup, or moved, may return as a
// new instance. It then seems to be online, but its old instance still has the vote and never answers.

// isOldInstance reports whether a voter's device has returned as another instance that has no vote.
func (v *View) isOldInstance(voter ordering.Origin) bool {
	replaces := func(o ordering.Origin) bool {
		return o.Device == voter.Device && !slices.Contains(v.Order.Voters, o) && !slices.Contains(v.Order.Outgoing, o)
	}
	return replaces(v.Origin) || slices.ContainsFunc(v.Order.Replicas, func(r core.Replica) bool { return replaces(r.Origin) })
}

// oldVoters returns the voters that are old instances, if there is no quorum without them. Only a recovery
// (P11) helps then. Settlers (designated voters) are excluded, because they are repaired differently (M13).
func (v *View) oldVoters() []ordering.Origin {
	for _, half := range [][]ordering.Origin{v.Order.Voters, v.Order.Outgoing} {
		old := slices.DeleteFunc(slices.Clone(half), func(o ordering.Origin) bool {
			wasMember := v.Member[o.Device] || v.Former(o.Device)
			return !v.isOldInstance(o) || !wasMember || slices.Contains(v.Settlers, o.Device)
		})
		if len(old) > 0 && 2*len(old) >= len(half) && len(v.Order.WaitingFor) > 0 {
			return old
		}
	}
	return nil
}

// waitingForOld returns the status of a room that is blocked by old instances. It lists no names if one of
// them belongs to this device.
func (v *View) waitingForOld(old []ordering.Origin) chat.Waiting {
	w := chat.Waiting{Reason: chat.WaitReturn, Restored: true}
	if !slices.ContainsFunc(old, func(o ordering.Origin) bool { return o.Device == v.Origin.Device }) {
		w.Members = v.TitlesOf(old)
	}
	return w
}

// NeedsFormerVoters reports whether messages wait, and the voters have no quorum without former members. These may be
// connected and still be unable to help (B13).
func (v *View) NeedsFormerVoters() bool {
	isFormer := func(voter ordering.Origin) bool { return v.Former(voter.Device) }
	isMember := func(o ordering.Origin) bool { return v.Member[o.Device] }
	// Former members get no entries, so nobody adopts a message while the view has only them (L8).
	isStranded := v.Order.Tentative > 0 && v.Mode() == ordering.Lamport && !slices.ContainsFunc(v.Order.View, isMember)
	waits := len(v.Order.WaitingFor) > 0 || isStranded
	return waits && slices.ContainsFunc(v.Order.Lost, isFormer)
}

// waitingForLost returns the status of a room in which NeedsFormerVoters is true.
func (v *View) waitingForLost() chat.Waiting {
	var old []ordering.Origin
	for _, voter := range v.Order.Lost {
		if v.isOldInstance(voter) {
			old = append(old, voter)
		}
	}
	if len(old) > 0 {
		return v.waitingForOld(old)
	}
	return chat.Waiting{Reason: chat.WaitReturn, Members: v.TitlesOf(v.Order.Lost)}
}
