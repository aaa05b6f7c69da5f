package sim

import (
	"fmt"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

const (
	maxInbox         = 1024 // queued inputs; further ones are dropped
	maxInputs        = 256  // inputs handled per commit
	diskPollInterval = time.Second
	loadTime         = time.Millisecond // latency of a local disk read
)

// crashPoint is a step in the handling of a Ready at which a process may die.
type crashPoint uint8

const (
	beforeCommit crashPoint = iota
	duringCommit            // the commit may be on disk, but nothing else has happened
	afterCommit             // before any message is sent
	betweenSends
	beforeAdvance
	numCrashPoints
)

// crashPointTexts describes each crash point for the trace.
var crashPointTexts = [numCrashPoints]string{
	beforeCommit:  "before the commit",
	duringCommit:  "during the commit",
	afterCommit:   "after the commit",
	betweenSends:  "between two sends",
	beforeAdvance: "before it advances",
}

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
	n.nextTick = -1
	n.drive()
}

// drive is n's event loop. It passes inputs to the core and handles each room.Ready that results, until a commit
// begins or no work is left. A nested call returns immediately.
func (n *node) drive() {
	if n.driving {
		return
	}
	n.driving = true
	for n.isRunning() && !n.busy && n.w.fail == nil {
		n.handleInputs()
		if !n.hasRunningCore() {
			if len(n.inbox) > 0 && n.isRunning() {
				continue
			}
			break
		}
		n.core.Tick(n.clock())
		r := n.core.Ready()
		if r.Empty() {
			n.core.Advance(n.clock())
			if n.leading && n.core.Order().Transferring != n.transferee { // a transfer may begin without a message
				n.readyAt = n.w.now
				n.history().checkCore(n)
			}
			if len(n.inbox) == 0 {
				break
			}
			continue
		}
		n.handleReady(&r)
	}
	n.driving = false
	n.planTick()
}

// handleInputs runs up to maxInputs queued inputs. It stops early if an input ends or suspends the process.
func (n *node) handleInputs() {
	for range maxInputs {
		if len(n.inbox) == 0 || !n.isRunning() {
			return
		}
		do := n.inbox[0]
		n.inbox[0] = nil
		n.inbox = n.inbox[1:]
		do()
	}
}

// planTick sets the time of the next tick.
func (n *node) planTick() {
	n.nextTick = -1
	canTick := n.hasRunningCore() && !n.busy
	if !canTick || n.w.fail != nil {
		return
	}
	d := n.core.Deadline()
	if d.IsZero() {
		return
	}
	late := time.Duration(0)
	if n.w.plan.timerLateness > 0 {
		late = time.Duration(n.rng.Int64N(int64(n.w.plan.timerLateness)))
	}
	n.nextTick = n.w.now + n.until(d) + late
}

// handleReady commits a Ready, then sends its messages.
func (n *node) handleReady(r *room.Ready) {
	w := n.w
	n.readyAt = w.now
	n.checkPosts(r)
	n.maybeCrashInViewChange(r)
	if n.crashIfDue(beforeCommit) {
		return
	}
	n.ackEarly(r)
	if !r.Durable() {
		n.finishReady(r)
		return
	}
	if n.diskFull {
		n.discardCore()
		return
	}
	n.busy = true
	n.commitStartedAt = n.w.now
	n.commit = r
	incarnation := n.incarnation
	generation := n.generation
	if n.crashIfDue(duringCommit) {
		return
	}
	w.after(n.commitLatency(), func() {
		sameCore := n.incarnation == incarnation && n.generation == generation
		if sameCore && n.commit == r {
			n.completeCommit(r)
		}
	})
}

// completeCommit is called when the disk has finished writing r. A suspended process reacts when it resumes.
func (n *node) completeCommit(r *room.Ready) {
	n.commit = nil
	n.slowCommitEnd = n.stuckUntil()
	if n.diskFull { // the disk filled up during the commit
		n.whenRunning(n.discardCore)
		return
	}
	n.apply(r)
	n.whenRunning(func() {
		n.busy = false
		if !n.crashIfDue(afterCommit) {
			n.finishReady(r)
		}
	})
}

// stuckUntil returns the latest time at which n was blocked in a commit long enough for peers to suspect it.
func (n *node) stuckUntil() time.Duration {
	if n.busy && n.w.now-n.commitStartedAt >= minSuspectDelay {
		return n.w.now
	}
	return n.slowCommitEnd
}

// whenRunning calls f now if n is running, and otherwise when it resumes.
func (n *node) whenRunning(f func()) {
	if !n.isRunning() {
		n.onResume = f
		return
	}
	f()
	n.drive()
}

// crashIfDue kills n if a crash is due at this point, and reports whether it did.
func (n *node) crashIfDue(at crashPoint) bool {
	if n.crashCountdown == 0 || n.crashAt != at {
		return false
	}
	n.crashCountdown--
	if n.crashCountdown > 0 {
		return false
	}
	n.w.note(n.i, "dies: %s", crashPointTexts[at])
	n.kill()
	n.w.afterInPhase(n.restartDelay, n.start)
	return true
}

// finishReady does everything that follows the commit of r: it sends messages, starts fetches, checks events, and
// advances the core.
func (n *node) finishReady(r *room.Ready) {
	w := n.w
	if w.tracing() && r.Durable() {
		n.noteCommit(r)
	}
	for _, m := range r.Send {
		n.send(m)
		if n.crashIfDue(betweenSends) || w.fail != nil {
			return
		}
	}
	n.startTransfers(r)
	rolledBack := false
	for _, e := range r.Events {
		if e.Kind == room.RolledBack {
			rolledBack = true
		}
		n.history().checkEvent(n, e)
	}
	if n.crashIfDue(beforeAdvance) {
		return
	}
	switch {
	case rolledBack:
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

// startTransfers starts the gossip, fetches and disk reads that r requests.
func (n *node) startTransfers(r *room.Ready) {
	for _, run := range r.Publish {
		n.publish(run)
	}
	if r.Fetch != nil {
		n.fetchRuns(*r.Fetch)
	}
	if r.FetchFinals != nil {
		n.fetchFinals(*r.FetchFinals)
	}
	if r.Load != nil {
		n.load(r.Load)
	}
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

// discardCore throws the core away after a failed commit, since it has state that is not on disk.
func (n *node) discardCore() {
	n.w.note(n.i, "the disk takes no writes")
	n.core = nil
	n.busy = false
	n.commit = nil
	n.nextTick = -1
	n.pendingPosts = nil
	n.generation++
	n.history().noteCoreStopped(n)
	n.scheduleHeartbeat()
	n.pollFailedDisk()
}

// pollFailedDisk polls the failed disk every second and reloads the core once it is writable.
func (n *node) pollFailedDisk() {
	incarnation := n.incarnation
	generation := n.generation
	n.w.after(diskPollInterval, func() {
		if n.incarnation != incarnation || n.generation != generation {
			return
		}
		if n.diskFull || !n.isRunning() {
			n.pollFailedDisk()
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
