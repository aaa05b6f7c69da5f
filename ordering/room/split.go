package room

import "tertulia/ordering"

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

// otherSide returns the connected members and seat holders that have another order, or cannot follow the control log.
// Nobody reads the order of a mailbox without a seat.
func (l *ledger) otherSide() (others []ordering.Origin) {
	for _, o := range l.peers.instances() {
		s := l.peers.statusOf(o)
		hasSeat := l.graph.Keeps(o.Device) && l.status.Conf.Seats(o)
		if s == nil || !l.graph.IsMember(o.Device) && !hasSeat {
			continue
		}
		if _, differs := l.differsFrom(s); differs || s.Diverged {
			others = append(others, o)
		}
	}
	return others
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
func (l *ledger) lostToRecovery(s *ordering.ReplicaStatus) bool {
	if !l.log.RecoveredBy(s.Origin) || s.Diverged || l.cfg.mutantKeepsSplitOrder() {
		return false
	}
	_, differs := l.differsFrom(s)
	return differs
}
