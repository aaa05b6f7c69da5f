package sim

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

const maxDrain = 5 * time.Second // timeout of a graceful shutdown

// start starts the process from its disk.
func (n *node) start() {
	w := n.w
	if n.state == running || n.state == gone {
		return
	}
	if n.disk.synced != nil {
		n.disk = n.disk.synced // unsynced commits are lost
	}
	n.incarnation++
	n.state = running
	if n.incarnation > 1 {
		w.stats.Restarts++
		if w.faults.Has(Drift) { // a reboot resets the monotonic clock
			n.clockBase = time.Unix(1_000_000_000+n.rng.Int64N(1_000_000_000), 0)
			n.clockBaseAt = w.now
		}
	}
	n.inbox = nil
	n.busy = false
	n.commit = nil
	n.beatDue = false
	n.onResume = nil
	n.draining = false
	n.crashCountdown = 0
	n.resetPeerStates()
	w.note(n.i, "starts as %s, instance %d, with %d entries and %d finals",
		n.name(), n.instance, n.disk.have.Count(), n.disk.finalCount)
	n.reload()
	w.refreshAll(n.i)
	n.dialAll()
	n.drive()
}

// resetPeerStates forgets all sessions and cancels the failure detector's timers.
func (n *node) resetPeerStates() {
	for j := range n.peerStates {
		n.peerStates[j] = peerState{timerVersion: n.peerStates[j].timerVersion + 1}
	}
}

// dialAll schedules a connection attempt to every other node.
func (n *node) dialAll() {
	for j := range n.w.nodes {
		if j != n.i {
			n.w.scheduleDial(n.i, j)
		}
	}
}

// reload builds a new core from the disk and registers the connected peers with it.
func (n *node) reload() {
	w := n.w
	n.core = room.New(room.Config{
		Room:        w.room,
		Self:        n.self,
		Key:         w.lab.devices[n.i],
		Priority:    n.priority,
		Seed:        uint64(n.i)<<32 | uint64(n.incarnation),
		Waits:       w.plan.waits,
		Keep:        w.plan.keep,
		Small:       w.smallRoomLimit(),
		Mutant:      n.injectedBug(),
		Predecessor: n.predecessor,
	}, n.disk.saved(n.history()))
	n.generation++
	n.membersVersion = -1
	n.pendingPosts = nil
	n.restoreGraph()
	if err := n.core.Resume(n.clock()); err != nil {
		w.failf(n.i, "U7", "it cannot resume from its disk: %v", err)
		return
	}
	n.history().checkResumed(n)
	if n.copied {
		n.copied = false
		n.core.AwaitMember()
	}
	n.core.ShowRemoval(n.clock(), n.disk.removal)
	n.core.Admitted(n.clock(), n.admitterHeads)
	foundsRoom := n.creator && n.instance == 0 && len(n.disk.runs) == 0
	if foundsRoom {
		if err := n.core.Receive(n.clock(), n.self.Device, w.genesis); err != nil {
			w.failf(n.i, "U10", "founding: %v", err)
		}
	}
	n.unfit = false
	n.wasUnfit = false
	if !n.diskOK() || n.draining || n.mailboxFull {
		n.reportHealth()
	}
	for j, peer := range w.nodes {
		if n.peerStates[j].session != 0 {
			n.core.Connect(n.clock(), peer.self.Device)
			n.observe(peer)
		}
	}
}

// restoreGraph loads the entries on n's disk into its new core.
func (n *node) restoreGraph() {
	outline, rest := n.disk.outline()
	if err := n.core.RestoreOutline(outline, func(*ordering.Entry) {}); err != nil {
		n.w.failf(n.i, "U7", "it cannot read its outline: %v", err)
	}
	for _, a := range rest {
		run := a.Run.Run()
		onSideBranch := a.Branch != ordering.Hash{}
		for _, e := range a.Entries() {
			runLength := 0 // set only for the entry that ends the run
			if e == run.Last() {
				runLength = len(run.Entries)
			}
			n.core.Restore(e, runLength, onSideBranch)
		}
	}
}

// end terminates the process and puts n in state s.
func (n *node) end(s state) {
	n.w.note(n.i, "ends")
	n.state = s
	n.core = nil
	n.inbox = nil
	n.busy = false
	n.commit = nil
	n.onResume = nil
	n.nextTick = -1
	n.pendingPosts = nil
	n.incarnation++
	n.resetPeerStates()
	n.history().noteCoreStopped(n)
	n.w.refreshAll(n.i)
}

// kill terminates the process immediately. A commit in progress is randomly kept or lost.
func (n *node) kill() {
	if n.state == dead || !n.exists() {
		return
	}
	if n.commit != nil {
		r := n.commit
		n.commit = nil
		if n.rng.IntN(2) == 0 && !n.diskFull {
			n.w.note(n.i, "the commit under way was made")
			n.apply(r)
		}
	}
	n.end(dead)
}

// renew restarts n as a new instance with an empty disk.
func (n *node) renew() {
	n.end(dead)
	n.instance++
	n.self = n.w.lab.origin(n.i, n.instance)
	n.disk = newDisk()
	n.doomed = nil
	n.recovering = n.predecessor != ordering.Origin{}
	n.w.after(100*time.Millisecond, n.start)
}

// drain shuts n down gracefully. It notifies the peers, waits up to maxDrain for the core to allow the exit,
// and finally calls then.
func (n *node) drain(then func()) {
	if !n.isRunning() {
		return
	}
	n.draining = true
	n.w.note(n.i, "is about to end")
	n.scheduleHeartbeat()
	n.queueHealthReport()
	incarnation := n.incarnation
	began := n.w.now
	var poll func()
	poll = func() {
		if n.incarnation != incarnation || !n.draining {
			return
		}
		timedOut := n.w.now-began >= n.w.withReplyLag(maxDrain)
		if !timedOut && !n.mayExit() {
			n.w.after(heartbeatInterval, poll)
			return
		}
		n.kill()
		then()
	}
	n.w.after(randomDuration(n.rng, heartbeatInterval, 2*heartbeatInterval), poll)
}

// mayExit reports whether n can complete a graceful shutdown now.
func (n *node) mayExit() bool {
	if !n.isRunning() {
		return false
	}
	return n.core == nil || n.core.MayLeave()
}

// freeze suspends the process until thaw.
func (n *node) freeze() {
	if !n.isRunning() {
		return
	}
	n.w.note(n.i, "is stopped")
	n.state = frozen
	n.nextTick = -1
	n.w.refreshAll(n.i)
}

// thaw resumes a frozen process.
func (n *node) thaw() {
	if n.state != frozen {
		return
	}
	n.w.note(n.i, "is continued")
	n.thawedAt = n.w.now
	n.resume()
}

// sleep suspends the machine, pausing its monotonic clock.
func (n *node) sleep() {
	if !n.isRunning() {
		return
	}
	n.w.note(n.i, "falls asleep")
	n.clockBase = n.clock()
	n.clockBaseAt = n.w.now
	n.state = asleep
	n.nextTick = -1
	n.w.refreshAll(n.i)
}

// wake resumes a sleeping machine and moves its wall clock forward by extra.
func (n *node) wake(extra time.Duration) {
	if n.state != asleep {
		return
	}
	n.w.note(n.i, "wakes after %s", n.w.now-n.clockBaseAt+extra)
	n.clockBaseAt = n.w.now
	n.wallError += extra
	n.state = running
	if n.core != nil {
		n.core.Woke(n.clock())
	}
	n.state = frozen
	n.resume()
}

// resume resumes a suspended process, which then detects the sessions that ended meanwhile.
func (n *node) resume() {
	n.state = running
	w := n.w
	w.refreshAll(n.i)
	for j, peer := range w.nodes {
		if n.peerStates[j].session != 0 {
			n.recheckSession(peer)
		}
	}
	n.dialAll()
	n.scheduleHeartbeat()
	if f := n.onResume; f != nil {
		n.onResume = nil
		f()
	}
	n.drive()
}

// recheckSession makes n, which has just resumed, find out whether its session with peer still works.
func (n *node) recheckSession(peer *node) {
	w := n.w
	s := &n.peerStates[peer.i]
	session := s.session
	there, back := w.links[n.i][peer.i], w.links[peer.i][n.i]
	peer.scheduleHeartbeat()
	closedByPeer := peer.peerStates[n.i].session != session
	switch {
	case !back.heartbeatsPass:
		n.scheduleSuspicion(peer, randomDuration(w.netRand, minSuspectDelay, maxSuspectDelay), false)
	case closedByPeer && there.open(): // the peer answers the next packet with a reset
		w.after(w.transitTime(there)+w.transitTime(back), func() {
			if n.isRunning() && s.session == session {
				n.closeSession(peer)
			}
		})
	}
	w.scheduleDial(n.i, peer.i)
}

// recover makes n recover the room without its lost voters (P11).
func (n *node) recover() {
	n.input(func() {
		if n.core == nil {
			return
		}
		err := n.core.Recover(n.clock())
		n.recovering = n.core.Recovering() // a refused request does not cancel a recovery in progress
		n.w.note(n.i, "goes on alone: %v", err)
	})
}

// setDisk sets whether n's disk is full, so that commits fail, and whether it is nearly full.
func (n *node) setDisk(full, low bool) {
	n.diskFull = full
	n.diskLow = low
	n.scheduleHeartbeat()
	n.queueHealthReport()
}

// queueHealthReport queues a report of n's disk and shutdown status to its core.
func (n *node) queueHealthReport() {
	n.input(func() {
		if n.core != nil {
			n.reportHealth()
		}
	})
}

// reportHealth reports n's disk and shutdown status to its core. It must run on n's event loop.
func (n *node) reportHealth() {
	writes := n.diskOK() && !n.yieldsLeadership()
	n.unfit = !writes || n.draining
	n.wasUnfit = n.wasUnfit || n.unfit
	n.core.Health(n.clock(), writes, n.draining)
}
