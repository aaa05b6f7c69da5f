package sim

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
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
	leader *node
	term   uint64
	since  time.Duration // start of its unbroken contact with a majority; -1 if none now
}

// checkTransfer checks that a leader transfers to a higher-ranking voter only if that voter is caught up and
// has been reachable for T_hold (B8, P-6). A leader that is stopping, was removed or is no longer eligible to
// vote need not wait.
func (c *canon) checkTransfer(n, to *node) {
	mayHandOverAtOnce := n.wasUnfit || n.leaving || !n.core.Graph().Keeps(n.self.Device) || !n.isEligibleVoter(n)
	if mayHandOverAtOnce || to.compareRank(n) < 0 {
		return
	}
	stalledUntil := max(n.stallEnd, n.stuckUntil()) // 0 if n's disk never stalled
	c.checkTargetReachable(n, to, stalledUntil)
	c.checkTargetCaughtUp(n, to, stalledUntil)
}

// checkTargetReachable checks that the leader n has been able to reach to, its successor, for T_hold.
func (c *canon) checkTargetReachable(n, to *node, stalledUntil time.Duration) {
	w := n.w
	peer := &n.peerStates[to.i]
	reachableFor := w.now - peer.since
	newlySuspected := peer.suspected && peer.since >= n.checkedAt
	if newlySuspected || peer.lostAt > n.readyAt { // n decided before the voter was suspected or lost
		reachableFor = peer.reachableFor
	}
	if stalledUntil > 0 && w.now-stalledUntil < w.holdWait() {
		return // a disk stall hid the voter's reconnection from the core
	}
	minimum := w.holdWait() - w.holdWait()/20 // tolerate clock drift
	if reachableFor < minimum {
		w.failf(n.i, "P-6", "n%d hands over to n%d, which has been connected for only %s; the minimum is %s",
			n.i, to.i, reachableFor.Round(time.Millisecond), w.holdWait())
	}
}

// checkTargetCaughtUp checks that the log of to, the successor of the leader n, is at most maxLag behind.
func (c *canon) checkTargetCaughtUp(n, to *node, stalledUntil time.Duration) {
	w := n.w
	allowed := w.withReplyLag(maxLag)
	recentlyFrozen := n.thawedAt > 0 && n.thawedAt > w.now-allowed
	recentlyStalled := stalledUntil > 0 && stalledUntil > w.now-timerGrace
	if recentlyFrozen || recentlyStalled {
		return // the leader could not send its newest records yet
	}
	if had := n.disk.committedBefore(w.now - allowed); to.disk.lastIndex() < had {
		w.failf(n.i, "P-6", "hands over to n%d, which has %d records; %d were committed %s ago",
			to.i, to.disk.lastIndex(), had, allowed)
	}
}

// watchQuorum records which leaders have lost their majority (P-9), and whether the newest leader is in
// contact with one (P-8). It is called when links or leaders change.
func (w *World) watchQuorum() {
	for _, n := range w.nodes {
		if !n.leading || !n.isRunning() || w.reachesQuorum(n) {
			n.quorumLostAt = -1
			continue
		}
		if n.quorumLostAt < 0 {
			n.quorumLostAt = w.now
			w.after(w.stepDownLimit()+timerGrace+w.plan.timerLateness, func() { w.checkStepDown(n, n.quorumLostAt) })
		}
	}
	newest := &w.canon.leadership
	leader := newest.leader
	stillLeads := leader != nil && leader.leading && leader.term == newest.term && leader.isRunning()
	switch {
	case !stillLeads || !w.hasSteadyQuorum(leader):
		newest.since = -1
	case newest.since < 0:
		newest.since = w.now
	}
}

// stepDownLimit returns how long a leader may keep leading without a majority (P-9), given this world's links.
func (w *World) stepDownLimit() time.Duration { return maxStepDown + stepDownLags*w.lag() }

// checkStepDown checks that n has stepped down in time after losing its majority at time lostAt (P-9).
func (w *World) checkStepDown(n *node, lostAt time.Duration) {
	stillLost := lostAt >= 0 && n.quorumLostAt == lostAt
	stillLeads := n.leading && n.isRunning()
	if !stillLost || !stillLeads {
		return
	}
	if w.now-lostAt < w.stepDownLimit()+timerGrace+w.plan.timerLateness {
		return // this check was scheduled for an earlier loss
	}
	if n.busy || n.stallEnd > w.now-w.stepDownLimit() { // stalled by its disk
		w.after(maxStepDown, func() { w.checkStepDown(n, lostAt) })
		return
	}
	w.failf(n.i, "P-9", "still leads in term %d, %s after it lost its majority", n.term, w.now-lostAt)
}

// reachesQuorum reports whether n and a majority of the voters reach each other, perhaps
// through others.
func (w *World) reachesQuorum(n *node) bool {
	reachable := w.reachableSet(n.i)
	return decodeConf(n.disk.control.Conf).majority(func(o ordering.Origin) bool {
		m := w.nodeByOrigin(o)
		return m != nil && reachable&(1<<m.i) != 0 && w.reaches(m.i, n.i)
	})
}

// hasSteadyQuorum reports whether n has had direct, healthy connections to a majority of the voters for at least
// meetWait. The wait allows for the loss of the first status messages.
func (w *World) hasSteadyQuorum(n *node) bool {
	minAge := w.withReplyLag(meetWait)
	return decodeConf(n.disk.control.Conf).majority(func(o ordering.Origin) bool {
		m := w.nodeByOrigin(o)
		if m == nil {
			return false
		}
		return m == n || w.steadilyConnected(n, m, minAge)
	})
}

// steadilyConnected reports whether peer is up and has shared a healthy session with n for at least minAge.
func (w *World) steadilyConnected(n, peer *node, minAge time.Duration) bool {
	ours, theirs := &n.peerStates[peer.i], &peer.peerStates[n.i]
	sameSession := ours.session != 0 && ours.session == theirs.session
	trusted := !ours.suspected && !theirs.suspected
	heartbeatsPass := w.links[peer.i][n.i].heartbeatsPass && w.links[n.i][peer.i].heartbeatsPass
	healthy := sameSession && trusted && heartbeatsPass
	age := w.now - max(ours.since, theirs.since)
	return peer.hasRunningCore() && healthy && age >= minAge
}

// checkReplaced is called when n becomes leader. It checks that the previous leader lost contact with its
// majority or transferred leadership (P-8).
func (w *World) checkReplaced(n *node, term uint64) {
	previous := w.canon.leadership
	if term < previous.term {
		return // stale term: n was frozen when it won
	}
	w.canon.leadership = leadership{leader: n, term: term, since: -1}
	old := previous.leader
	since := previous.since
	if old == nil || old == n || control.FollowsTakeover(previous.term, term) { // the recovery of a split replaces a steady leader
		return
	}
	hadSteadyQuorum := since >= 0 && w.now-max(since, old.stuckUntil()) >= w.withReplyLag(steadyAfter)
	if !hadSteadyQuorum || old.handedOver(w.now) {
		return
	}
	w.failf(n.i, "P-8", "leads in term %d, although a majority has heard the leader n%d for %s",
		term, old.i, w.now-since)
}
