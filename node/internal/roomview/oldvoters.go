package roomview

import (
	"cmp"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// A vote belongs to one instance of a device. A device that was restored from a backup, or moved, may return as a
// new instance. It then seems to be online, but its old instance still has the vote and never answers.

// OnlyVoter returns the voter of a room that has exactly one.
func (v *View) OnlyVoter() (voter ordering.Origin, ok bool) {
	if len(v.Order.Voters) != 1 || len(v.Order.Outgoing) > 0 {
		return ordering.Origin{}, false
	}
	return v.Order.Voters[0], true
}

// isOldInstance reports whether a voter's device has returned as another instance that has no vote.
func (v *View) isOldInstance(voter ordering.Origin) bool {
	replaces := func(o ordering.Origin) bool {
		return o.Device == voter.Device && !slices.Contains(v.Order.Voters, o) && !slices.Contains(v.Order.Outgoing, o)
	}
	if replaces(v.Origin) {
		return true
	}
	return slices.ContainsFunc(v.Order.Replicas, func(r core.Replica) bool { return replaces(r.Origin) })
}

// oldVoters returns the voters that are old instances, if there is no quorum without them. Only a recovery
// (P11) helps then. Settlers (designated voters) are excluded, because they are repaired differently (M13).
func (v *View) oldVoters() []ordering.Origin {
	if v.Order.Inheriting {
		return nil
	}
	for _, half := range [][]ordering.Origin{v.Order.Voters, v.Order.Outgoing} {
		old := slices.DeleteFunc(slices.Clone(half), func(o ordering.Origin) bool {
			wasMember := v.Member[o.Device] || v.Former(o.Device)
			return !v.isOldInstance(o) || !wasMember || slices.Contains(v.Settlers, o.Device)
		})
		isInView := func(o ordering.Origin) bool { return slices.Contains(v.Order.View, o) }
		blocks := len(v.Order.WaitingFor) > 0 || slices.ContainsFunc(old, isInView)
		if len(old) > 0 && 2*len(old) >= len(half) && blocks {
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

// AwaitedNames returns the sorted names of the replicas that keep messages from becoming final. An heir waits for its
// witnesses, not for its own old instance.
func (v *View) AwaitedNames() []string {
	if !v.Order.Inheriting {
		return v.NamesOf(v.Order.WaitingFor)
	}
	return v.NamesOf(v.Witnesses())
}

// Witnesses returns the devices that this restored or moved device has yet to meet.
func (v *View) Witnesses() []ordering.Origin {
	witnesses := make([]ordering.Origin, len(v.Order.Awaited))
	for i, d := range v.Order.Awaited {
		witnesses[i].Device = d
	}
	return witnesses
}

// SettlesAfterRestore reports whether this device is a mailbox or a designated voter that was restored or moved, and makes no
// message final until it has met all [View.Witnesses].
func (v *View) SettlesAfterRestore() bool {
	return len(v.Order.Awaited) > 0 && (v.Kept || slices.Contains(v.Settlers, v.Origin.Device))
}

// waitingForWitnesses returns the status of a room whose only vote this device has not inherited yet (P14).
func (v *View) waitingForWitnesses() chat.Waiting {
	var away []ordering.Origin
	for _, d := range v.Order.Awaited {
		if !slices.Contains(v.Connected, d) {
			away = append(away, ordering.Origin{Device: d})
		}
	}
	needed := 1
	if slices.Contains(v.Settlers, v.Origin.Device) {
		needed = len(v.Order.Awaited)
	}
	connected := len(v.Order.Awaited) - len(away)
	if len(away) == 0 || connected >= needed {
		return chat.Waiting{}
	}
	return chat.Waiting{Reason: chat.WaitReturn, Members: v.TitlesOfAwaited(away), Enough: needed - connected}
}

// lacksWitnesses reports whether this device is an heir that must wait for devices that are away.
func (v *View) lacksWitnesses() bool {
	return v.Order.Inheriting && v.waitingForWitnesses().Reason == chat.WaitReturn
}

// PossibleVoters returns the absent members if messages wait, and this replica does not know the current voters. Any of
// those members may have the vote by now.
func (v *View) PossibleVoters() (absent []ordering.Origin) {
	waitsForUnknownVoters := v.Order.Behind && v.Order.Tentative > 0
	hasLongerList := func(r core.Replica) bool { return r.FinalIndex > v.Order.FinalIndex }
	isCatchingUp := slices.ContainsFunc(v.Order.Replicas, hasLongerList) // a former voter may have handed over since
	hasOtherExplanation := len(v.Settlers) > 0 || v.NeedsFormerVoters() && !isCatchingUp
	if !waitsForUnknownVoters || hasOtherExplanation {
		return nil
	}
	for d := range v.Member {
		if d != v.Origin.Device && !slices.Contains(v.Online, d) && !v.Heard[d] {
			absent = append(absent, ordering.Origin{Device: d})
		}
	}
	return absent
}

// NeedsFormerVoters reports whether messages wait, and the voters have no quorum without former members. These may be
// connected and still be unable to help (B13).
func (v *View) NeedsFormerVoters() bool {
	isFormer := func(voter ordering.Origin) bool { return v.Former(voter.Device) }
	mayAdopt := func(o ordering.Origin) bool {
		isGone := slices.Contains(v.Order.Voters, o) && v.isOldInstance(o)
		return v.Member[o.Device] && !isGone
	}
	// Former members and old instances get no entries, so nobody adopts a message while the view has only them (L8).
	isStranded := v.Order.Tentative > 0 && v.Mode() == ordering.Lamport && !slices.ContainsFunc(v.Order.View, mayAdopt)
	// Former voters may be unable to elect anybody: one of them may have the longest log, and they do not connect to each other.
	waitsForLeader := v.Order.Tentative > 0 && v.Order.Leader == ordering.Origin{}
	waits := len(v.Order.WaitingFor) > 0 || isStranded || waitsForLeader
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
	return v.WaitingForVoters(v.Order.Lost, 0)
}

// WaitingForVoters returns the status of a room that lacks a quorum. away lists the absent voters, and enough is how many of
// them must return; 0 means all. The status waits for former members only if the other voters cannot form a quorum, and no
// absent member may have taken over their votes.
func (v *View) WaitingForVoters(away []ordering.Origin, enough int) chat.Waiting {
	if members, needed := v.absentMemberVoters(); needed > 0 {
		away, enough = members, needed
	}
	var remaining, former []ordering.Origin
	for _, voter := range away {
		if v.Former(voter.Device) {
			former = append(former, voter)
		} else {
			remaining = append(remaining, voter)
		}
	}
	if len(remaining) >= cmp.Or(enough, len(away)) {
		hasOldVoter := slices.ContainsFunc(v.Order.Voters, v.isOldInstance)
		return chat.Waiting{Reason: chat.WaitReturn, Members: v.TitlesOfAwaited(remaining), Enough: enough, Together: hasOldVoter}
	}
	if silent := v.possibleSuccessors(); len(silent) > 0 {
		return chat.Waiting{Reason: chat.WaitReturn, Members: v.TitlesOfAwaited(silent), Former: v.TitlesOfAwaited(former)}
	}
	return chat.Waiting{Reason: chat.WaitReturn, Members: v.TitlesOfAwaited(former), Removed: true}
}

// absentMemberVoters returns the absent voters that are still members, and how many of them give the room a quorum without any
// former member. needed is 0 if they are too few, or if the room does not wait for former members. A connected former member does
// not count as present, because it may be unable to help (B13).
func (v *View) absentMemberVoters() (members []ordering.Origin, needed int) {
	if !v.NeedsFormerVoters() || len(v.PossibleVoters()) > 0 {
		return nil, 0
	}
	away, needed := v.VotersAway(slices.DeleteFunc(slices.Clone(v.Online), v.Former))
	members = slices.DeleteFunc(away, func(voter ordering.Origin) bool { return v.Former(voter.Device) })
	if len(members) < needed {
		return nil, 0
	}
	return members, needed
}

// possibleSuccessors returns the members that have given no sign of life since a voter left or was removed. That voter may
// have handed its vote to one of them. A recovery would then replace positions and results that are already final.
func (v *View) possibleSuccessors() (silent []ordering.Origin) {
	for d := range v.Member {
		isPresent := d == v.Origin.Device || v.IsOnline(d)
		if !isPresent && v.LastSeen(d).Before(v.VoterGoneAt) {
			silent = append(silent, ordering.Origin{Device: d})
		}
	}
	return silent
}
