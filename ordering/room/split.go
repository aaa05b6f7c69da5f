package room

import (
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/control"
)

// The control log splits if the only voter is restored from a backup, and goes on before it meets a member that
// remembers more. Each side then has committed records that the other side refuses. Only a recovery ends that (P11).

// differsFrom reports whether a peer's status has an order hash that contradicts this replica's list, and where.
func (l *ledger) differsFrom(s *ordering.ReplicaStatus) (index uint64, differs bool) {
	reported := []ordering.Checkpoint{
		{Index: s.FinalIndex, Hash: s.OrderHash},
		{Index: s.CheckIndex, Hash: s.CheckHash},
	}
	for _, at := range reported {
		own, kept := l.list.HashAt(at.Index)
		if at.Index > 0 && kept && own != at.Hash {
			return at.Index, true
		}
	}
	return 0, false
}

// isOnOtherSide reports whether the latest status of a replica shows another order or other committed records, or that
// the replica cannot follow the control log.
func (l *ledger) isOnOtherSide(v ordering.Origin) bool {
	s := l.peers.statusOf(v)
	if s == nil {
		return false
	}
	_, differs := l.differsFrom(s)
	hasOtherRecords := s.LastTerm > 0 && l.log.ConflictsWith(s.Commit, s.LastTerm) // it may not even trust our records (P9)
	return differs || hasOtherRecords || s.Diverged
}

// followsRivalLeader reports whether a replica has a leader after a takeover that this replica's log lacks, while this log has
// a leader too. The side with the lower terms has no other sign of a split as long as both orders are the same.
func (l *ledger) followsRivalLeader(v ordering.Origin) bool {
	s := l.peers.statusOf(v)
	isLed := s != nil && s.Leader != ordering.Origin{}
	if isLed && l.isOvertakenBy(s) {
		return true
	}
	return isLed && control.FollowsTakeover(l.status.LastTerm, s.LastTerm) && l.hasLeaderWithoutTakeover()
}

// isOvertakenBy reports whether a replica has records of a later term, although this replica leads and cannot have been
// replaced unnoticed. The other side's leader adopts this side's term from any Raft reply, and is then elected in the next one.
func (l *ledger) isOvertakenBy(s *ordering.ReplicaStatus) bool {
	isOnlyVoter := len(l.voters()) == 1
	hasLaterTerm := s.LastTerm > l.status.Term
	if !l.status.Leading || !hasLaterTerm {
		return false
	}
	return isOnlyVoter || l.log.Diverged()
}

// hasLeaderWithoutTakeover reports whether this replica or a connected one leads, in a term that continues this log.
func (l *ledger) hasLeaderWithoutTakeover() bool {
	continuesLog := func(term uint64) bool { return !control.FollowsTakeover(l.status.LastTerm, term) }
	if l.status.Leading {
		return continuesLog(l.status.Term)
	}
	return slices.ContainsFunc(l.peers.instances(), func(v ordering.Origin) bool {
		s := l.peers.statusOf(v)
		isLeadingVoter := s != nil && s.Leader == v && l.status.Conf.Seats(v)
		return isLeadingVoter && continuesLog(s.Term)
	})
}

// otherSide returns the connected replicas on the other side of a split. A mailbox counts only if it has a seat or is a
// designated voter, because nobody else depends on its order.
func (l *ledger) otherSide() (others []ordering.Origin) {
	for _, o := range l.peers.instances() {
		settles := l.status.Conf.Seats(o) || slices.Contains(l.graph.Settlers(), o.Device)
		orderMatters := l.graph.IsMember(o.Device) || l.graph.Keeps(o.Device) && settles
		if orderMatters && (l.isOnOtherSide(o) || l.followsRivalLeader(o)) {
			others = append(others, o)
		}
	}
	return others
}

// followsRefusedLog reports whether a replica has a leader while this replica is blocked. An election cannot help then,
// because that replica would not vote, and this one cannot follow its leader.
func (l *ledger) followsRefusedLog(v ordering.Origin) bool {
	s := l.peers.statusOf(v)
	if s == nil || !l.log.Blocked() {
		return false
	}
	hasLeader := s.Leader != ordering.Origin{}
	return hasLeader && s.Leader != l.status.Leader
}

// isSplit reports whether the log has split, as far as this replica can tell.
func (l *ledger) isSplit() bool { return l.log.Blocked() || len(l.otherSide()) > 0 }

// needsRecovery reports whether this replica has a reason to recover the room. A frozen list is no order to go on with.
func (l *ledger) needsRecovery() bool {
	if len(l.lostVoters()) > 0 {
		return true
	}
	return l.graph.Founder() == l.cfg.Self.Device && !l.frozen() && l.isSplit()
}

// lostToRecovery reports whether a status shows that a recovery has replaced this replica's order. The control log
// cannot always tell, because both sides of a split may have used the same terms.
//
// forwardedSeat is the proof of the seat in an attestation that the sender of s has just sent, or "".
func (l *ledger) lostToRecovery(s *ordering.ReplicaStatus, forwardedSeat string) bool {
	followsRecovery := l.log.ShowsMissedRecovery(s.Seat) || l.log.ShowsMissedRecovery(forwardedSeat)
	isWinner := l.log.RecoveredBy(s.Origin) || followsRecovery && l.graph.IsMember(s.Origin.Device)
	if !isWinner || s.Diverged || l.cfg.mutantKeepsSplitOrder() {
		return false
	}
	_, differs := l.differsFrom(s)
	return differs
}

// overrunsCut reports whether the list has emitted view entries beyond the cut of a record that closes the open epoch. That
// happens only if the record's author inherited or recovered the vote without meeting this replica.
func (l *ledger) overrunsCut(next *ordering.Epoch) bool {
	open := l.list.Epoch()
	if !l.isLamport() || next.Base != open.N {
		return false
	}
	cut := make(ordering.Vector, len(next.Cut))
	for _, end := range next.Cut {
		cut[end.Origin] = end.Seq
	}
	return slices.ContainsFunc(open.View, func(v ordering.Origin) bool { return l.list.Emitted()[v] > cut[v] })
}

// compactOverrun replaces a record that the list has overrun by a snapshot. The records would lead others to another
// list, so after a recovery by this replica they would start over without end.
func (f *finality) compactOverrun() {
	if f.overrunAt == 0 || len(f.waiting) > 0 {
		return
	}
	f.log.Compact(f.overrunAt + 1)
	if f.log.FeedsSnapshot(f.overrunAt - 1) {
		f.overrunAt = 0
	}
}

// handleAttestation handles an attestation from the peer d. One from the other side of a split may show that a recovery has
// replaced this replica's order.
func (f *finality) handleAttestation(d ordering.DeviceKey, a *ordering.Attestation) error {
	if err := f.attestations.handle(d, a); err != nil {
		return err
	}
	if s := f.peers.statusOf(f.peers.live[d]); s != nil && f.lostToRecovery(s, a.Seat) {
		f.markReplaced()
	}
	return nil
}
