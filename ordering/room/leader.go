package room

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/lamport"
)

// The leader's intervals and timeouts on a local network. Slow links lengthen them (lag.go).
const (
	tick               = 100 * time.Millisecond  // control log tick interval; only the leader ticks
	quiesceAfterChange = 10 * time.Second        // ticking continues this long after a member, seat or connection change
	quiesceAfterWork   = 1500 * time.Millisecond // ticking continues this long after pending work; enough to step down (B11)
	snapshotWait       = 5 * time.Second         // timeout for a snapshot to be acknowledged (P13)
)

// leader implements the tasks of the control log's leader. It orders runs, chooses the voters and the view
// (planning.go), and runs the view changes between Lamport epochs (viewchange.go).
type leader struct {
	*ledger
	epochAt      uint64                        // log index of our proposed but unapplied Epoch, or 0
	checked      uint64                        // index of the last Checkpoint proposed
	wokeAt       time.Time                     // when the process woke from sleep; reset once a quorum responds (B10)
	tickAt       time.Time                     // when the next tick is due
	quiesceAt    time.Time                     // when ticking stops if nothing is pending
	quiesced     bool                          // ticking has stopped because nothing is pending
	pause        tickPause                     // skips ticks before that (pause.go)
	snaps        map[ordering.Origin]time.Time // when each unacknowledged snapshot was sent
	planAt       time.Time                     // when to re-evaluate the seats and the view; zero if not scheduled
	joint        time.Time                     // when the joint configuration became idle
	flaps        map[ordering.Origin]flap      // each member's evictions from the view
	learns       map[ordering.Origin]learning
	change       *lamport.Change   // the view change in progress, or nil
	sealing      bool              // our seal for the view change is not yet persisted
	reportedLate []ordering.Origin // view members that other voters report as blocking finality
	mustEndEpoch bool              // the epoch must end because a non-voter reports being blocked
	endedAt      time.Time

	settlesUntil      time.Time // when a new leader must attend to the observers, or zero (succession.go)
	askingSince       time.Time // when the view change began, or a connection or a member last changed
	formerVotersSince time.Time // since when needsFormerVoters is true; zero if it is not
}

func newLeader(l *ledger) *leader {
	return &leader{
		ledger: l,
		tickAt: l.now,
		snaps:  make(map[ordering.Origin]time.Time),
		flaps:  make(map[ordering.Origin]flap),
		learns: make(map[ordering.Origin]learning),
	}
}

// wake resumes ticking and schedules a re-evaluation of the seats and the view.
func (l *leader) wake() {
	l.planAt = l.now
	l.keepTicking(quiesceAfterChange)
}

// keepTicking keeps the log ticking for at least d. On slow links it adds time for an answer and for stepping down.
func (l *leader) keepTicking(d time.Duration) {
	if at := l.now.Add(d + 2*l.replyLag); at.After(l.quiesceAt) {
		l.quiesceAt = at
	}
	l.quiesced = false
	l.resume()
}

// lead runs the leader's pending tasks: planning, view changes and proposals.
func (f *finality) lead() {
	l := f.leader
	if !l.mayPropose() {
		return
	}
	if l.plan() {
		f.refresh()
	}
	if ch := l.change; ch != nil && !ch.Proposed {
		cut, _ := ch.Union(f.now)
		f.acceptSealed(cut)
	}
	if l.changeView() {
		f.refresh()
	}
	if l.epochAt > 0 || l.isLamport() {
		return // no batches in Lamport mode or while an Epoch is pending (P2)
	}
	l.proposeBatches()
	l.proposeCheckpoint()
	f.refresh()
}

// mayPropose reports whether this replica is the leader and may currently propose records.
func (l *leader) mayPropose() bool {
	keepsLeading := l.status.Leading && l.status.Transferring == (ordering.Origin{})
	return keepsLeading && !l.rolledBack && l.isAwake()
}

// isAwake reports whether a quorum has responded since the process last woke from sleep (B10).
func (l *leader) isAwake() bool {
	responded := func(v ordering.Origin) bool { return v == l.cfg.Self || l.peers.heard[v].After(l.wokeAt) }
	if !l.wokeAt.IsZero() && majority(l.voters(), responded) {
		l.wokeAt = time.Time{}
	}
	return l.wokeAt.IsZero()
}

// proposeBatches puts runs that are not final into the log (P1).
func (l *leader) proposeBatches() {
	for {
		b, ok := l.queue.Next(l.now, l.list.Epoch().N)
		if !ok {
			return
		}
		if !l.log.Propose(b) {
			l.queue.Dropped(b, l.now)
			return
		}
		l.queue.Proposed(b)
		l.keepTicking(quiesceAfterWork)
	}
}

// proposeCheckpoint proposes an order hash, by which replicas compare their lists.
func (l *leader) proposeCheckpoint() {
	at := l.list.Index() - l.list.Index()%ordering.CheckpointEvery
	if at <= l.checked {
		return
	}
	if h, ok := l.list.HashAt(at); ok && l.log.Propose(&ordering.Checkpoint{Index: at, Hash: h}) {
		l.checked = at
		l.keepTicking(quiesceAfterWork)
	}
}

// tick ticks the log if that is due, and reports whether it was.
func (l *leader) tick() bool {
	if due := l.tickDue(); due.IsZero() || l.now.Before(due) {
		return false
	}
	l.tickAt = l.now.Add(l.tickInterval())
	if l.skipsTick() {
		return true
	}
	l.log.Tick()
	if len(l.holdback.Late(l.now)) > 0 {
		l.planAt = l.now
	}
	for _, p := range l.status.Progress { // Raft waits for a snapshot until we report its failure (P13)
		since, known := l.snaps[p.Origin]
		switch {
		case !p.SnapshotPending:
			delete(l.snaps, p.Origin)
		case !known:
			l.snaps[p.Origin] = l.now
		case l.now.Sub(since) >= snapshotWait+2*l.replyLag:
			delete(l.snaps, p.Origin)
			l.log.SnapshotFailed(p.Origin)
		}
	}
	return true
}

// quiesceIfIdle stops ticking once nothing has been pending for a while. A lagging seat holder counts as pending
// only while it is reachable, directly or by relay. A replica on the other side of a split never catches up,
// so the leader does not wait for it.
func (l *leader) quiesceIfIdle() {
	if l.pause.on {
		return
	}
	canCommit := majority(l.voters(), func(v ordering.Origin) bool { return !l.isOnOtherSide(v) })
	pending := canCommit && l.hasWork()
	for _, p := range l.status.Progress {
		if l.isOnOtherSide(p.Origin) {
			continue
		}
		if l.peers.reachable(p.Origin) {
			pending = pending || p.Match < l.status.LastIndex
		} else if k := l.peers.known[p.Origin]; k != nil && !l.peers.isCutOff(p.Origin.Device) {
			pending = pending || l.now.Sub(k.at) < quiesceAfterChange+l.replyLag
		}
	}
	if pending {
		l.keepTicking(quiesceAfterWork)
	}
	l.quiesced = !l.now.Before(l.quiesceAt) || !pending && l.cfg.mutantRestAtOnce()
}

// hasWork reports whether a record is not committed, or an entry is not final and can become final.
func (l *leader) hasWork() bool {
	canFinalize := l.holdback.Outstanding() > 0 && !l.isChangeBlocked()
	return canFinalize || l.status.Commit < l.status.LastIndex || l.queue.InFlight() > 0
}

// deadline returns when the leader's next timer expires, or zero.
func (l *leader) deadline() time.Time {
	due := earliest(l.tickDue(), l.settlesUntil)
	if l.mayPropose() {
		due = earliest(due, l.planAt, l.changeDeadline())
	}
	return due
}
