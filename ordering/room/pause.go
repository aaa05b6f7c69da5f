package room

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
)

// confirmWait is how long a leader waits for the seat holders' statuses to confirm its commit index, before it
// sends the index again. It is shorter than quiesceAfterWork, so that some ticks remain for that.
const confirmWait = StandingInterval + 2*tick

// tickPause is the state by which a leader that does not rest yet skips the ticks that could tell nobody anything new
// (docs/protocol/control-log.md#control-log). Each tick wakes every seat holder, and keeps its link at the fast heartbeat rate.
type tickPause struct {
	on        bool      // the last tick that was due was skipped
	owesTick  bool      // something has changed since the last tick, so the next one is not skipped
	tickedAt  time.Time // time of the last tick that was not skipped
	resumedAt time.Time // time of the last call of resume
}

// resume records a change that every seat holder must follow with the answer to a tick.
func (l *leader) resume() {
	if l.pause.on {
		l.tickAt = l.now.Add(l.tickInterval()) // one tick serves for all changes until then
	}
	l.pause.on = false
	l.pause.owesTick = true
	l.pause.resumedAt = l.now
}

// tickDue returns when the next tick is due, or zero if none is.
func (l *leader) tickDue() time.Time {
	idle := l.quiesced || l.pause.on && !l.now.Before(l.quiesceAt)
	switch {
	case l.status.Role != control.Leader || idle:
		return time.Time{}
	case !l.pause.on || !l.allAnswered():
		return l.tickAt
	case l.allConfirmed():
		return time.Time{}
	}
	return l.pause.resumedAt.Add(confirmWait + l.replyLag)
}

// skipsTick decides whether the tick that is due is skipped.
func (l *leader) skipsTick() bool {
	p := &l.pause
	p.on = l.allAnswered() && (l.allConfirmed() || l.now.Before(p.resumedAt.Add(confirmWait+l.replyLag)))
	if !p.on {
		p.owesTick, p.tickedAt = false, l.now
	}
	return p.on
}

// allAnswered reports whether nothing is pending, and every seat holder that can get a tick is directly reachable, has
// the whole log and has answered since the last tick. These must include a majority of the voters, because a leader
// needs its ticks to step down (B11).
func (l *leader) allAnswered() bool {
	if l.cfg.mutantPausesUnanswered() {
		return !l.hasWork()
	}
	if l.pause.owesTick || !l.mayPropose() || l.status.ConfPending || l.hasWork() {
		return false
	}
	for _, p := range l.status.Progress {
		answers := l.peers.reachable(p.Origin) && !l.peers.heard[p.Origin].Before(l.pause.tickedAt)
		if l.canTick(p.Origin) && (!answers || p.Match < l.status.LastIndex) {
			return false
		}
	}
	return majority(l.voters(), func(v ordering.Origin) bool { return v == l.cfg.Self || l.canTick(v) })
}

// canTick reports whether a tick may get to a seat holder other than this replica.
func (l *leader) canTick(v ordering.Origin) bool {
	return v != l.cfg.Self && !l.peers.isCutOff(v.Device)
}

// allConfirmed reports whether the status of every seat holder that can get a tick names this leader and its commit
// index.
func (l *leader) allConfirmed() bool {
	confirms := func(s *ordering.ReplicaStatus) bool {
		namesUs := s != nil && s.Term == l.status.Term && s.Leader == l.cfg.Self
		return namesUs && s.Commit == l.status.Commit
	}
	for _, p := range l.status.Progress {
		if l.canTick(p.Origin) && !confirms(l.peers.statusOf(p.Origin)) {
			return false
		}
	}
	return true
}
