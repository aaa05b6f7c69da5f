package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// A device that starts from a copy of its disk draws a new instance, so that its chain cannot fork. If the old instance
// had the only vote, nobody could give the new one a seat. The new instance therefore inherits that vote, once it has
// everything that a member knows of the old one (P14).

// inheritMinWait is the time for peers to connect before a vote is inherited.
const inheritMinWait = 5 * time.Second

// inheritance is the state of a replica that has a [Config.Predecessor].
type inheritance struct {
	since     time.Time                   // when this replica started
	witnesses map[ordering.DeviceKey]bool // the peers that this replica has caught up with
}

// SetPredecessor sets [Config.Predecessor] on a running Core.
func (c *Core) SetPredecessor(predecessor ordering.Origin) { c.cfg.Predecessor = predecessor }

// awaitsInheritance reports whether the predecessor has the only vote. A blank log, as on a disk that is being fetched
// again, says nothing about that.
func (l *ledger) awaitsInheritance() bool {
	if l.cfg.Predecessor == (ordering.Origin{}) || l.rolledBack || l.status.Commit <= foundingIndex {
		return false
	}
	return l.status.Conf.VotesAlone(l.cfg.Predecessor)
}

// mayInherit reports whether another instance of a peer's device has the only vote.
func (l *ledger) mayInherit(peer ordering.Origin) bool {
	voters := l.voters()
	return len(voters) == 1 && voters[0].Device == peer.Device && voters[0] != peer
}

// maySupplyInheritance reports whether this replica accepts the predecessor's records from d, although d has no seat.
// The rules of the room must allow d a vote, so that a lie gains d no more than it could get anyway (P9).
func (l *ledger) maySupplyInheritance(d ordering.DeviceKey) bool {
	mayBeHeir := l.status.Conf.VotesAlone(l.cfg.Predecessor) || l.mayHaveMissedHandover()
	return mayBeHeir && l.graph.IsMember(d) && l.peers.mayVote(d)
}

// mayHaveMissedHandover reports whether the predecessor may have received the only vote after the copy of its disk was made.
// Only the member that handed the vote over has those records, and that member has no seat any more.
func (l *ledger) mayHaveMissedHandover() bool {
	isCopy := l.cfg.Predecessor != ordering.Origin{}
	return isCopy && !l.status.Conf.Seats(l.cfg.Self) && l.peers.leader() == ordering.Origin{}
}

// inherit takes over the predecessor's vote as soon as that is allowed.
func (f *finality) inherit() {
	if !f.awaitsInheritance() {
		return
	}
	term := f.status.Term
	isBehind := len(f.waiting) > 0
	for _, p := range f.peers.all() {
		f.requestVector(p)
		s := f.peers.statusOf(f.peers.live[p.device])
		switch {
		case !f.isReplica(p.device) || p.health.Suspected:
		case s == nil || !f.holdsEntriesOf(p, f.orderMatters(s)):
			isBehind = true
		case s.Commit > f.status.Commit && !f.cfg.mutantInheritsBehind():
			isBehind = isBehind || f.orderMatters(s)
		case s.Term < f.status.Term+maxTermHeard:
			f.inheritance.witnesses[p.device] = true
			term = max(term, s.Term)
		}
	}
	if isBehind || len(f.awaitedWitnesses()) > 0 || f.now.Before(f.inheritance.since.Add(inheritMinWait)) {
		return
	}
	if f.log.Inherit(f.cfg.Predecessor, term, f.epochAlone()) {
		f.refresh()
		f.wake()
	}
}

// requestVector asks p for its vector, once. A peer that was connected before this replica started sends none by itself.
func (l *ledger) requestVector(p *peer) {
	if p.handshakeDone && p.vectorAt.IsZero() && !p.vectorRequested {
		p.vectorRequested = true
		l.exchange.sendVector(p, true)
	}
}

// holdsEntriesOf reports whether p has sent its vector, and every entry of it that may be final is on this disk. This
// replica refuses a former member's entries unless a final order contains them (H6). It therefore waits for such entries only
// if keepsOrder is set, which means that p's final order must be preserved.
func (l *ledger) holdsEntriesOf(p *peer, keepsOrder bool) bool {
	if !p.handshakeDone || p.vectorAt.IsZero() {
		return false
	}
	view, durable := l.list.Epoch().View, l.holdback.Durable()
	for origin, seq := range p.holds {
		mayBeFinal := keepsOrder && slices.Contains(view, origin)
		mayBeRefused := l.peers.former(origin.Device) && !mayBeFinal
		if seq > durable[origin] && !mayBeRefused {
			return false
		}
	}
	return true
}

// orderMatters reports whether a peer's final order must be preserved. That is not so for a former member, or for a
// mailbox without a seat, because no member depends on their lists.
func (l *ledger) orderMatters(s *ordering.ReplicaStatus) bool {
	device := s.Origin.Device
	return !l.peers.former(device) && (!l.graph.IsMailbox(device) || s.Seat != "")
}

// awaitedWitnesses returns the members that this replica must still catch up with. Any one peer is enough, unless this
// device is a designated voter (M13).
func (f *finality) awaitedWitnesses() (awaited []ordering.DeviceKey) {
	self := f.cfg.Self.Device
	if len(f.inheritance.witnesses) > 0 && !slices.Contains(f.graph.Settlers(), self) {
		return nil
	}
	for _, m := range f.graph.Members() {
		if m.Device != self && !f.inheritance.witnesses[m.Device] {
			awaited = append(awaited, m.Device)
		}
	}
	return awaited
}

// inheritanceIsStuck reports whether a member has long been connected without becoming a witness, or without supplying
// the entries that a record needs. They will then not arrive, and only a recovery helps.
func (f *finality) inheritanceIsStuck() bool {
	entriesAreLost := f.awaitsLostEntries()
	return slices.ContainsFunc(f.peers.all(), func(p *peer) bool {
		isOverdue := f.now.After(p.since.Add(recoverMaxWait + p.replyLag()))
		s := f.peers.statusOf(f.peers.live[p.device])
		isOfNoHelp := entriesAreLost || !f.inheritance.witnesses[p.device]
		return isOverdue && s != nil && f.orderMatters(s) && isOfNoHelp
	})
}

// inheritDeadline returns when the minimum wait for an inheritance ends, or zero.
func (f *finality) inheritDeadline() time.Time {
	due := f.inheritance.since.Add(inheritMinWait)
	if !f.awaitsInheritance() || !f.now.Before(due) {
		return time.Time{}
	}
	return due
}

// inheritedTooEarly reports whether a peer's status shows that the predecessor made more final than this replica knew
// when it inherited the vote. This replica must then start over, before it sends the peer anything. It keeps its order
// if that is the longer one, and third members may share it.
func (l *ledger) inheritedTooEarly(s *ordering.ReplicaStatus) bool {
	if l.cfg.Predecessor == (ordering.Origin{}) || !l.orderMatters(s) || l.cfg.mutantKeepsInheritance() {
		return false
	}
	_, hasOtherOrder := l.differsFrom(s)
	isBeyondCut := s.Epoch < l.list.Epoch().N && s.FinalIndex > l.list.Index()
	conflicts := hasOtherOrder || isBeyondCut || l.log.ConflictsWith(s.Commit, s.LastTerm)
	isThird := func(m dag.Member) bool { return m.Device != l.cfg.Self.Device && m.Device != s.Origin.Device }
	if !conflicts || l.list.Index() > s.FinalIndex && slices.ContainsFunc(l.graph.Members(), isThird) {
		return false
	}
	return l.log.Inherited() && !l.log.RecoveredBy(l.cfg.Self)
}
