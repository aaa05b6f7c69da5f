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
		n.disk = n.disk.synced
	}
	n.life++
	n.state = running
	if n.life > 1 {
		w.stats.Restarts++
		if w.faults.Has(Drift) { // a reboot resets the monotonic clock
			n.base, n.since = time.Unix(1_000_000_000+n.rng.Int64N(1_000_000_000), 0), w.now
		}
	}
	n.inbox, n.busy, n.commit, n.beatDue, n.onContinue, n.draining, n.dieIn = nil, false, nil, false, nil, false, 0
	for j := range n.peerStates {
		n.peerStates[j] = peerState{watch: n.peerStates[j].watch + 1}
	}
	w.note(n.i, "starts as %s, instance %d, with %d entries and %d finals", n.name(), n.instance, n.disk.have.Count(), n.disk.index)
	n.reload()
	w.refreshAll(n.i)
	for j := range w.nodes {
		if j != n.i {
			w.scheduleDial(n.i, j)
		}
	}
	n.drive()
}

// reload builds a new core from the disk and registers the connected peers with it.
func (n *node) reload() {
	w := n.w
	n.core = room.New(room.Config{
		Room:        w.room,
		Self:        n.self,
		Key:         w.lab.devices[n.i],
		Priority:    n.priority,
		Seed:        uint64(n.i)<<32 | uint64(n.life),
		Waits:       w.plan.waits,
		Keep:        w.plan.keep,
		Small:       w.small(),
		Mutant:      n.injectedBug(),
		Predecessor: n.predecessor,
	}, n.disk.saved(n.history()))
	n.generation++
	n.membersVersion = -1
	n.pendingPosts = nil
	outline, rest := n.disk.outline()
	if err := n.core.RestoreOutline(outline, func(*ordering.Entry) {}); err != nil {
		w.failf(n.i, "U7", "it cannot read its outline: %v", err)
	}
	for _, a := range rest {
		for _, e := range a.Entries() {
			run := 0
			if e == a.Run.Run().Last() {
				run = len(a.Run.Run().Entries)
			}
			n.core.Restore(e, run, a.Branch != ordering.Hash{})
		}
	}
	if err := n.core.Resume(n.clock()); err != nil {
		w.failf(n.i, "U7", "it cannot resume from its disk: %v", err)
		return
	}
	n.history().resumed(n)
	if n.copied {
		n.copied = false
		n.core.AwaitMember()
	}
	n.core.ShowRemoval(n.clock(), n.disk.removal)
	if n.creator && n.instance == 0 && len(n.disk.runs) == 0 {
		if err := n.core.Receive(n.clock(), n.self.Device, w.genesis); err != nil {
			w.failf(n.i, "U10", "founding: %v", err)
		}
	}
	n.unfit, n.wasUnfit = false, false
	if !n.diskOK() || n.draining || n.mailboxFull {
		n.tellHealth()
	}
	for j, peer := range w.nodes {
		if n.peerStates[j].session != 0 {
			n.core.Connect(n.clock(), peer.self.Device)
			n.observe(peer)
		}
	}
}

// end terminates the process and puts n in state s.
func (n *node) end(s state) {
	n.w.note(n.i, "ends")
	n.state, n.core, n.inbox, n.busy, n.commit, n.onContinue, n.due = s, nil, nil, false, nil, nil, -1
	n.pendingPosts = nil
	n.life++
	for j := range n.peerStates {
		n.peerStates[j] = peerState{watch: n.peerStates[j].watch + 1}
	}
	n.history().ended(n)
	n.w.refreshAll(n.i)
}

// kill terminates the process immediately. A commit in progress is randomly kept or lost.
func (n *node) kill() {
	if n.state == dead || n.state == gone || n.state == notStarted {
		return
	}
	if n.commit != nil {
		r := n.commit
		n.commit = nil
		if n.rng.IntN(2) == 0 && !n.full {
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
	n.disk, n.doomed = newDisk(), nil
	n.recovers = n.predecessor != ordering.Origin{}
	n.w.after(100*time.Millisecond, n.start)
}

// drain shuts n down gracefully. It notifies the peers, waits up to maxDrain for the core to allow the exit,
// and finally calls then.
func (n *node) drain(then func()) {
	if !n.runs() {
		return
	}
	n.draining = true
	n.w.note(n.i, "is about to end")
	n.scheduleHeartbeat()
	n.health()
	life, began := n.life, n.w.now
	var look func()
	look = func() {
		if n.life != life || !n.draining {
			return
		}
		if n.w.now-began < n.w.withReplyLag(maxDrain) && (!n.runs() || n.core != nil && !n.core.MayLeave()) {
			n.w.after(beatEvery, look)
			return
		}
		n.kill()
		then()
	}
	n.w.after(beatEvery+time.Duration(n.rng.Int64N(int64(beatEvery))), look)
}

// freeze suspends the process until thaw.
func (n *node) freeze() {
	if !n.runs() {
		return
	}
	n.w.note(n.i, "is stopped")
	n.state, n.due = frozen, -1
	n.w.refreshAll(n.i)
}

func (n *node) thaw() {
	if n.state != frozen {
		return
	}
	n.w.note(n.i, "is continued")
	n.continued = n.w.now
	n.resume()
}

// sleep suspends the machine, pausing its monotonic clock.
func (n *node) sleep() {
	if !n.runs() {
		return
	}
	n.w.note(n.i, "falls asleep")
	n.base, n.since = n.clock(), n.w.now
	n.state, n.due = asleep, -1
	n.w.refreshAll(n.i)
}

// wake resumes a sleeping machine and moves its wall clock forward by extra.
func (n *node) wake(extra time.Duration) {
	if n.state != asleep {
		return
	}
	n.w.note(n.i, "wakes after %s", n.w.now-n.since+extra)
	n.since = n.w.now
	n.wall += extra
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
		s := &n.peerStates[j]
		if s.session == 0 {
			continue
		}
		peer.scheduleHeartbeat()
		if !w.links[j][n.i].passes {
			n.scheduleSuspicion(peer, suspectLeast+time.Duration(w.net.Int64N(int64(suspectMost-suspectLeast))), false)
		} else if peer.peerStates[n.i].session != s.session && w.links[n.i][j].open() {
			session := s.session
			w.after(w.transitTime(w.links[n.i][j])+w.transitTime(w.links[j][n.i]), func() {
				if n.runs() && s.session == session {
					n.closeSession(peer)
				}
			})
		}
		w.scheduleDial(n.i, j)
	}
	for j := range w.nodes {
		if j != n.i {
			w.scheduleDial(n.i, j)
		}
	}
	n.scheduleHeartbeat()
	if f := n.onContinue; f != nil {
		n.onContinue = nil
		f()
	}
	n.drive()
}

// recover makes n recover the room without its lost voters (P11).
func (n *node) recover() {
	n.input(func() {
		if n.core == nil {
			return
		}
		err := n.core.Recover(n.clock())
		n.recovers = err == nil
		n.w.note(n.i, "goes on alone: %v", err)
	})
}

// setDisk sets the state of the disk.
func (n *node) setDisk(full, low bool) {
	n.full, n.low = full, low
	n.scheduleHeartbeat()
	n.health()
}

// health reports n's disk and shutdown status to its core.
func (n *node) health() {
	n.input(func() {
		if n.core != nil {
			n.tellHealth()
		}
	})
}

func (n *node) tellHealth() {
	writes := n.diskOK() && !n.yields()
	n.unfit = !writes || n.draining
	n.wasUnfit = n.wasUnfit || n.unfit
	n.core.Health(n.clock(), writes, n.draining)
}
