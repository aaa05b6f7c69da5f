package sim

import (
	"time"

	"tertulia/ordering"
)

const (
	maxStepDown = 2 * time.Second         // for a leader that lost its majority (P-9)
	meetWait    = time.Second             // time for newly connected peers to exchange their leader
	timerGrace  = 500 * time.Millisecond  // tolerance for late timers and clock drift
	steadyAfter = 1500 * time.Millisecond // a leader with a majority for this long must not be replaced (P-8)
	maxLag      = 2500 * time.Millisecond // allowed replication lag of a transfer's target (P-6)
	maxHandOver = 5 * time.Second         // from a transfer until another voter leads
)

// leadership tracks the most recent leader.
type leadership struct {
	of    *node
	term  uint64
	since time.Duration // start of its unbroken contact with a majority; -1 if none now
}

// checkTransfer checks that a leader transfers to a higher-ranking voter only if that voter is caught up and
// has been reachable for T_hold (B8, P-6). A leader that is stopping, was removed or is no longer eligible to
// vote need not wait.
func (c *canon) checkTransfer(n, to *node) {
	w := n.w
	if n.wasUnfit || n.leaving || !n.core.Graph().Keeps(n.self.Device) || !n.entitles(n) || to.rank(n) < 0 {
		return
	}
	side := &n.peerStates[to.i]
	heard := w.now - side.since
	if side.suspected && side.since >= n.lookedAt || side.lostAt > n.decided { // decided before the voter was suspected or lost
		heard = side.lasted
	}
	stuck := max(n.stall, n.stuckUntil())
	heldUp := stuck > 0 && w.now-stuck < w.hold() // a disk stall hid the voter's reconnection from the core
	if least := w.hold() - w.hold()/20; heard < least && !heldUp {
		w.failf(n.i, "P-6", "n%d hands over to n%d, which has been connected for only %s; the minimum is %s", n.i, to.i, heard.Round(time.Millisecond), w.hold())
	}
	allowed := w.withReplyLag(maxLag)
	if n.continued > 0 && n.continued > w.now-allowed || stuck > 0 && stuck > w.now-timerGrace {
		return // the leader could not send its newest records yet
	}
	if had := n.disk.committedBefore(w.now - allowed); to.disk.last() < had {
		w.failf(n.i, "P-6", "hands over to n%d, which has %d records; %d were committed %s ago", to.i, to.disk.last(), had, allowed)
	}
}

// watchQuorum records which leaders have lost their majority (P-9), and whether the newest leader is in
// contact with one (P-8). It is called when links or leaders change.
func (w *World) watchQuorum() {
	for _, n := range w.nodes {
		if !n.leading || !n.runs() || w.quorumOf(n) {
			n.lostAt = -1
			continue
		}
		if n.lostAt < 0 {
			n.lostAt = w.now
			w.after(w.stepDownLimit()+timerGrace+w.plan.lazy, func() { w.checkStepDown(n, n.lostAt) })
		}
	}
	r := &w.canon.leadership
	switch {
	case r.of == nil || !r.of.leading || r.of.term != r.term || !r.of.runs() || !w.hasSteadyQuorum(r.of):
		r.since = -1
	case r.since < 0:
		r.since = w.now
	}
}

// stepDownLimit returns the limit of P-9 for the links of this world.
func (w *World) stepDownLimit() time.Duration { return maxStepDown + stepDownLags*w.lag() }

// checkStepDown checks that n has stepped down in time after losing its majority at time then (P-9).
func (w *World) checkStepDown(n *node, then time.Duration) {
	if n.lostAt != then || then < 0 || !n.leading || !n.runs() {
		return
	}
	if w.now-then < w.stepDownLimit()+timerGrace+w.plan.lazy {
		return // this check was scheduled for an earlier loss
	}
	if n.busy || n.stall > w.now-w.stepDownLimit() { // stalled by its disk
		w.after(maxStepDown, func() { w.checkStepDown(n, then) })
		return
	}
	w.failf(n.i, "P-9", "still leads in term %d, %s after it lost its majority", n.term, w.now-then)
}

// quorumOf reports whether n and a majority of the voters reach each other, perhaps
// through others.
func (w *World) quorumOf(n *node) bool {
	out := w.reach(n.i)
	return decodeConf(n.disk.control.Conf).majority(func(o ordering.Origin) bool {
		m := w.owner(o)
		return m != nil && out&(1<<m.i) != 0 && w.reaches(m.i, n.i)
	})
}

// hasSteadyQuorum reports whether n has had direct, healthy connections to a majority of the voters for at least
// meetWait. The wait allows for the loss of the first status messages.
func (w *World) hasSteadyQuorum(n *node) bool {
	met := w.withReplyLag(meetWait)
	return decodeConf(n.disk.control.Conf).majority(func(o ordering.Origin) bool {
		m := w.owner(o)
		if m == nil || m == n {
			return m == n
		}
		a, b := &n.peerStates[m.i], &m.peerStates[n.i]
		return m.runs() && m.core != nil && w.now-max(a.since, b.since) >= met && a.session != 0 && a.session == b.session && !a.suspected && !b.suspected &&
			w.links[m.i][n.i].passes && w.links[n.i][m.i].passes
	})
}

// checkReplaced is called when n becomes leader. It checks that the previous leader lost contact with its
// majority or transferred leadership (P-8).
func (w *World) checkReplaced(n *node, term uint64) {
	r := &w.canon.leadership
	if term < r.term {
		return // stale term: n was frozen when it won
	}
	old, since := r.of, r.since
	*r = leadership{of: n, term: term, since: -1}
	steady := w.withReplyLag(steadyAfter)
	if old == nil || old == n || since < 0 || w.now-max(since, old.stuckUntil()) < steady || old.handedOver(w.now) {
		return
	}
	w.failf(n.i, "P-8", "leads in term %d, although a majority has heard the leader n%d for %s", term, old.i, w.now-since)
}
