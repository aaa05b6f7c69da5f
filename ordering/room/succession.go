package room

import (
	"time"

	"tertulia/ordering/control"
)

// Without a leader, every member of a large room compares and forwards entries by itself. If a whole class began that at
// once, the traffic would delay the election. So the members first wait briefly for a successor, which then passes on
// what was written meanwhile (docs/protocol/election.md#large-rooms).

// Timeouts of a change of leader in a large room.
const (
	successorWait = time.Second            // how long the members wait for the next leader
	settleWait    = 250 * time.Millisecond // how long the next leader may leave the observers uninformed
)

// succession records whether a large room has a forwarding leader, as of the last Ready.
type succession struct {
	hasLeader bool
	lostAt    time.Time // when the wait for a successor began; zero if there is no wait
}

// deadline returns when the wait ends, or zero if there is none.
func (s *succession) deadline() time.Time {
	if s.lostAt.IsZero() {
		return time.Time{}
	}
	return s.lostAt.Add(successorWait)
}

// awaitsSuccessor reports whether a large room has lost its leader within the last successorWait.
func (ps *peers) awaitsSuccessor() bool {
	hadLeader := ps.succession.hasLeader || ps.now.Before(ps.succession.deadline())
	if !hadLeader || ps.cfg.mutantAwaitsNoSuccessor() {
		return false
	}
	_, hasLeader := ps.forwarder()
	return !hasLeader && ps.isLarge()
}

// reliesOnLeader reports whether the leader of a large room, or its awaited successor, passes entries on.
func (ps *peers) reliesOnLeader() bool {
	_, hasLeader := ps.forwarder()
	return hasLeader || ps.awaitsSuccessor()
}

// followSuccession begins or ends the wait for a successor. If no successor comes, a comparison with each peer
// distributes the runs that were accepted during the wait.
func (x *exchange) followSuccession() {
	s := &x.peers.succession
	_, hasLeader := x.peers.forwarder()
	switch {
	case hasLeader:
		*s = succession{hasLeader: true}
	case s.hasLeader:
		*s = succession{lostAt: x.now}
	case !s.lostAt.IsZero() && !x.now.Before(s.deadline()):
		// The lost leader may also have failed to pass on the runs of its last moments.
		hasRecentRuns := x.lastAcceptedAt.After(s.lostAt.Add(-successorWait))
		*s = succession{}
		if hasRecentRuns && !x.cfg.mutantForgetsUnspread() {
			x.compareWithAll()
		}
	}
}

func (x *exchange) compareWithAll() {
	for _, p := range x.peers.all() {
		if p.handshakeDone {
			x.compare(p, true)
		}
	}
}

// beginSettling makes the new leader of a large room attend to the voters first. Each observer then gets the new term, the
// new epoch and the waiting runs in one packet.
func (l *leader) beginSettling() {
	if l.isLarge() && !l.cfg.mutantAwaitsNoSuccessor() {
		l.settlesUntil = l.now.Add(settleWait)
	}
}

// endSettlingIfDone ends the settling once no work is left, the lead is lost, or the time is up.
func (l *leader) endSettlingIfDone() {
	changesView := l.change != nil || l.epochAt > 0
	isBusy := !l.status.Leading || changesView || l.hasWork()
	mayGoOn := l.status.Role == control.Leader && l.now.Before(l.settlesUntil)
	if !isBusy || !mayGoOn {
		l.settlesUntil = time.Time{}
	}
}

func (l *leader) isSettling() bool { return !l.settlesUntil.IsZero() }
