package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/seats"
)

// Former members get no entries, so they may be unable to close a Lamport epoch (B13). If they are half of the voters
// or more, the leader must take their seats before the view can change.

// formerVotersWait is how long the usual changes of the view and the seats get to replace such voters.
const formerVotersWait = 10 * time.Second

// needsFormerVoters reports whether the open epoch is a Lamport epoch that has no majority without former members.
func (l *leader) needsFormerVoters() bool {
	remains := func(v ordering.Origin) bool { return !l.peers.former(v.Device) }
	return l.isLamport() && !majority(l.status.Conf.Voters, remains)
}

// formerVotersBlockEpoch reports whether a leader that may not vote must remove the former members before it hands
// over, because its successor may need a new epoch.
func (l *leader) formerVotersBlockEpoch() bool {
	return l.needsFormerVoters() && !l.cfg.mutantKeepsFormerVoter()
}

// dropFormerVoters takes the seats of former members without replacing them, once they have blocked the epoch for
// formerVotersWait. A replacement would first have to enter the view, which needs a new epoch. It reports whether it
// proposed the change.
func (l *leader) dropFormerVoters() bool {
	if !l.needsFormerVoters() || l.cfg.mutantReplacesFormerVoters() {
		l.formerVotersSince = time.Time{}
		return false
	}
	if l.formerVotersSince.IsZero() {
		l.formerVotersSince = l.now
	}
	if due := l.formerVotersSince.Add(formerVotersWait + 2*l.replyLag); l.now.Before(due) {
		l.planBy(due)
		return false
	}
	voters := l.status.Conf.Voters
	lacksVote := func(c seats.Candidate) bool { return !slices.Contains(voters, c.Origin) }
	plan, ok := seats.Next(voters, nil, l.cfg.Self, slices.DeleteFunc(l.candidates(), lacksVote), l.seatWaits())
	if !ok || len(plan.Change.Remove) == 0 || !l.viewHasQuorumAfter(plan.Change) {
		return false
	}
	l.change = nil // it counts the old voters; it begins again as after a new term
	l.log.ProposeChange(control.Change{Remove: plan.Change.Remove})
	l.planBy(l.now.Add(planAgain))
	l.keepTicking(quiesceAfterChange)
	return true
}

// formerVotersPatience is how long a view change asks former members for a cut, if the members alone are no majority.
const formerVotersPatience = time.Minute

// isChangeBlocked reports whether a view change, begun or not, must wait for an absent voter. The available members are
// no majority, and nobody serves a former member the entries of the cut (B13). The leader then stops asking, and rests.
func (l *leader) isChangeBlocked() bool {
	isProposed := l.change != nil && l.change.Proposed
	if isProposed || l.now.Sub(l.askingSince) < formerVotersPatience {
		return false
	}
	isAvailableMember := func(v ordering.Origin) bool {
		return v == l.cfg.Self || l.peers.available(v) && !l.peers.former(v.Device)
	}
	return !majority(l.status.Conf.Voters, isAvailableMember)
}
