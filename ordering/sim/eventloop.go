package sim

import (
	"fmt"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

const (
	maxInbox   = 1024 // queued inputs; further ones are dropped
	maxInputs  = 256  // inputs handled per commit
	probeEvery = time.Second
	loadTime   = time.Millisecond // latency of a local disk read
)

// boundary is a step in the handling of a Ready at which a process may die.
type boundary uint8

const (
	beforeCommit boundary = iota
	duringCommit          // the commit may be on disk, but nothing else has happened
	afterCommit           // before any message is sent
	betweenSends
	beforeAdvance
	boundaries
)

// input queues do on n's event loop. It is dropped if the process is down or the inbox is full.
func (n *node) input(do func()) {
	switch n.state {
	case notStarted, dead, gone:
		return
	case running, frozen, asleep:
	}
	if len(n.inbox) < maxInbox {
		n.inbox = append(n.inbox, do)
	}
	n.drive()
}

// tick is called at the deadline of the core.
func (n *node) tick() {
	n.due = -1
	n.drive()
}

// drive handles the inputs and the Readys of the core, until a commit begins or nothing
// is left.
func (n *node) drive() {
	if n.driving {
		return
	}
	n.driving = true
	for n.runs() && !n.busy && n.w.fail == nil {
		taken := 0
		for len(n.inbox) > 0 && taken < maxInputs && n.runs() {
			f := n.inbox[0]
			n.inbox[0] = nil
			n.inbox = n.inbox[1:]
			f()
			taken++
		}
		if n.core == nil || !n.runs() {
			if len(n.inbox) > 0 && n.runs() {
				continue
			}
			break
		}
		n.core.Tick(n.clock())
		r := n.core.Ready()
		if r.Empty() {
			n.core.Advance(n.clock())
			if n.leading && n.core.Order().Transferring != n.transferee { // a transfer may begin without a message
				n.decided = n.w.now
				n.history().checkCore(n)
			}
			if len(n.inbox) == 0 {
				break
			}
			continue
		}
		n.handle(&r)
	}
	n.driving = false
	n.planTick()
}

// planTick sets the time of the next tick.
func (n *node) planTick() {
	n.due = -1
	if n.core == nil || n.busy || !n.runs() || n.w.fail != nil {
		return
	}
	d := n.core.Deadline()
	if d.IsZero() {
		return
	}
	late := time.Duration(0)
	if n.w.plan.lazy > 0 {
		late = time.Duration(n.rng.Int64N(int64(n.w.plan.lazy)))
	}
	n.due = n.w.now + n.until(d) + late
}

// handle commits a Ready, then sends its messages.
func (n *node) handle(r *room.Ready) {
	w := n.w
	n.decided = w.now
	n.checkPosts(r)
	n.maybeCrashInViewChange(r)
	if n.dies(beforeCommit) {
		return
	}
	n.ackEarly(r)
	if !r.Durable() {
		n.finish(r)
		return
	}
	if n.full {
		n.breakDown()
		return
	}
	n.busy, n.began, n.commit = true, n.w.now, r
	life, generation := n.life, n.generation
	if n.dies(duringCommit) {
		return
	}
	w.after(n.latency(), func() {
		if n.life != life || n.generation != generation || n.commit != r {
			return
		}
		n.commit = nil
		n.stuckTo = n.stuckUntil()
		if n.full { // the disk filled up during the commit
			n.whenRunning(n.breakDown)
			return
		}
		n.apply(r)
		n.whenRunning(func() {
			n.busy = false
			if !n.dies(afterCommit) {
				n.finish(r)
			}
		})
	})
}

// stuckUntil returns the latest time at which n was blocked in a commit long enough for peers to suspect it.
func (n *node) stuckUntil() time.Duration {
	if n.busy && n.w.now-n.began >= suspectLeast {
		return n.w.now
	}
	return n.stuckTo
}

// whenRunning calls f now if n is running, and otherwise when it resumes.
func (n *node) whenRunning(f func()) {
	if !n.runs() {
		n.onContinue = f
		return
	}
	f()
	n.drive()
}

// dies kills n if a crash is due at this boundary, and reports whether it did.
func (n *node) dies(at boundary) bool {
	if n.dieIn == 0 || n.dieAt != at {
		return false
	}
	n.dieIn--
	if n.dieIn > 0 {
		return false
	}
	n.w.note(n.i, "dies: %s", [boundaries]string{"before the commit", "during the commit", "after the commit", "between two sends", "before it advances"}[at])
	n.kill()
	n.w.during(n.restartIn, n.start)
	return true
}

// finish does everything that follows the commit.
func (n *node) finish(r *room.Ready) {
	w := n.w
	if w.tracing() && r.Durable() {
		n.noteCommit(r)
	}
	for _, m := range r.Send {
		n.send(m)
		if n.dies(betweenSends) || w.fail != nil {
			return
		}
	}
	for _, run := range r.Publish {
		n.publish(run)
	}
	if r.Fetch != nil {
		n.serve(*r.Fetch)
	}
	if r.FetchFinals != nil {
		n.serveFinals(*r.FetchFinals)
	}
	if r.Load != nil {
		n.load(r.Load)
	}
	setBack := false
	for _, e := range r.Events {
		setBack = setBack || e.Kind == room.RolledBack
		n.history().event(n, e)
	}
	if n.dies(beforeAdvance) {
		return
	}
	switch {
	case setBack:
		w.note(n.i, "was set back: a new instance")
		n.renew()
		return
	case r.Install != nil:
		n.reload()
		return
	}
	n.core.Advance(n.clock())
	n.history().checkCore(n)
	n.updatePeers()
}

// load reads runs back from the node's own disk.
func (n *node) load(wants []ordering.Want) {
	generation := n.generation
	n.w.after(loadTime, func() {
		n.input(func() {
			if n.core == nil || n.generation != generation {
				return
			}
			var runs []ordering.Run
			for _, v := range n.disk.page(wants, pageRuns) {
				runs = append(runs, v.Run())
			}
			n.core.Loaded(n.clock(), runs)
		})
	})
}

// breakDown throws the core away after a failed commit, since it has state that is not on disk.
func (n *node) breakDown() {
	n.w.note(n.i, "the disk takes no writes")
	n.core, n.busy, n.commit, n.due = nil, false, nil, -1
	n.pendingPosts = nil
	n.generation++
	n.history().ended(n)
	n.scheduleHeartbeat()
	n.probe()
}

// probe polls the failed disk every second and reloads the core once it is writable.
func (n *node) probe() {
	life, generation := n.life, n.generation
	n.w.after(probeEvery, func() {
		if n.life != life || n.generation != generation {
			return
		}
		if n.full || !n.runs() {
			n.probe()
			return
		}
		n.w.note(n.i, "the disk takes writes again")
		n.reload()
		n.scheduleHeartbeat()
		n.drive()
	})
}

// noteCommit adds a commit to the trace.
func (n *node) noteCommit(r *room.Ready) {
	s := ""
	for _, a := range r.Persist {
		s += fmt.Sprintf(" +%s", n.w.id(a.Run.Run().Last().ID()))
	}
	for i := range r.Final {
		f := &r.Final[i]
		s += fmt.Sprintf(" final %s(%d at %d)", n.w.id(f.ID), f.Fate, f.Index)
	}
	if h := r.Control.Hard; h != nil {
		s += fmt.Sprintf(" term=%d vote=%x commit=%d", h.Term, h.Vote&0xffff, h.Commit)
	}
	for _, x := range r.Control.Append {
		s += fmt.Sprintf(" log[%d@%d %s]", x.Index, x.Term, n.w.describeRecord(&x))
	}
	if r.Control.Snapshot != nil {
		s += fmt.Sprintf(" snapshot %d", r.Control.Snapshot.Index)
	}
	if r.Install != nil {
		s += fmt.Sprintf(" install %d", r.Install.Saved.Snapshot.Index)
	}
	n.w.note(n.i, "durable:%s", s)
}
