package room

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/lamport"
	"tertulia/ordering/mutant"
)

// Waits of a leader.
const (
	tick         = 100 * time.Millisecond  // between ticks of the control log, which only a leader gets
	restAfter    = 10 * time.Second        // from a change of members, seats or connections until the ticks may end
	restSoon     = 1500 * time.Millisecond // the same after entries or records were pending; long enough for B11
	snapshotWait = 5 * time.Second         // for a snapshot to be acknowledged (P13)
)

// leader holds the duties of a replica that leads the control log. It puts runs in order, plans who
// votes and who is in the view (planning.go), and moves the room from one Lamport epoch to the next
// (viewchange.go).
type leader struct {
	*ledger
	epochAt uint64                        // index of an Epoch that was proposed here and is not applied; 0: none
	checked uint64                        // index of the last Checkpoint proposed
	sleptTo time.Time                     // this process slept until then, and heard no quorum since (B10); zero: it did
	tickAt  time.Time                     // when the next tick is due
	restAt  time.Time                     // when the ticks end, unless something is pending
	rests   bool                          // it does not tick, since nothing is pending
	snaps   map[ordering.Origin]time.Time // since when a snapshot is on its way to a replica
	planAt  time.Time                     // when to look at seats and the view; zero: when something changes
	joint   time.Time                     // since when a joint configuration stands idle
	flaps   map[ordering.Origin]flap      // how often members fell out of the view
	learns  map[ordering.Origin]learning
	change  *lamport.Change   // the view change under way; nil: none
	sealing bool              // our own seal for it is not durable yet
	accused []ordering.Origin // members of the open view that keep entries from being final at other voters
	ends    bool              // the open epoch has to end for the sake of a replica without a vote
	endedAt time.Time
}

func newLeader(l *ledger) *leader {
	return &leader{ledger: l, tickAt: l.now, snaps: make(map[ordering.Origin]time.Time), flaps: make(map[ordering.Origin]flap), learns: make(map[ordering.Origin]learning)}
}

// wake ends a rest, and makes the leader look at seats and the view.
func (l *leader) wake() {
	l.planAt = l.now
	l.keepTicking(restAfter)
}

// keepTicking has the ticks go on for some time at least.
func (l *leader) keepTicking(d time.Duration) {
	if at := l.now.Add(d); at.After(l.restAt) {
		l.restAt = at
	}
	l.rests = false
}

// lead does everything that a leader has to do now.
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
		return // P2: nothing after an Epoch until it is applied
	}
	l.proposeBatches()
	l.proposeCheckpoint()
	f.refresh()
}

// mayPropose reports whether this replica leads, and nothing forbids it to go on.
func (l *leader) mayPropose() bool {
	return l.status.Leading && !l.silent && l.status.Transferring == (ordering.Origin{}) && l.isAwake()
}

// isAwake reports whether a quorum was heard since this process last slept (B10).
func (l *leader) isAwake() bool {
	if !l.sleptTo.IsZero() && majority(l.voters(), func(v ordering.Origin) bool { return v == l.cfg.Self || l.peers.heard[v].After(l.sleptTo) }) {
		l.sleptTo = time.Time{}
	}
	return l.sleptTo.IsZero()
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
		l.keepTicking(restSoon)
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
		l.keepTicking(restSoon)
	}
}

// tick ticks the log if that is due, and reports whether it was.
func (l *leader) tick() bool {
	if l.status.Role != control.Leader || l.rests || l.now.Before(l.tickAt) {
		return false
	}
	l.tickAt = l.now.Add(tick)
	l.log.Tick()
	if len(l.holdback.Late(l.now)) > 0 {
		l.planAt = l.now
	}
	for _, p := range l.status.Progress { // P13: raft waits for a snapshot until it is told that it failed
		since, known := l.snaps[p.Origin]
		switch {
		case !p.SnapshotPending:
			delete(l.snaps, p.Origin)
		case !known:
			l.snaps[p.Origin] = l.now
		case l.now.Sub(since) >= snapshotWait:
			delete(l.snaps, p.Origin)
			l.log.SnapshotFailed(p.Origin)
		}
	}
	return true
}

// restIfIdle ends the ticks when nothing was pending for a while. A seat holder that lacks records
// keeps the leader from resting only while it is heard, directly or through others.
func (l *leader) restIfIdle() {
	pending := l.holdback.Len() > 0 || l.status.Commit < l.status.LastIndex || l.queue.InFlight() > 0
	for _, p := range l.status.Progress {
		if l.peers.hears(p.Origin) {
			pending = pending || p.Match < l.status.LastIndex
		} else if k := l.peers.known[p.Origin]; k != nil {
			pending = pending || l.now.Sub(k.at) < restAfter
		}
	}
	if pending {
		l.keepTicking(restSoon)
	}
	l.rests = !l.now.Before(l.restAt) || !pending && l.cfg.Mutant == mutant.RestAtOnce
}

// deadline returns when the leader has something to do though nothing happens.
func (l *leader) deadline() (due time.Time) {
	if l.status.Role == control.Leader && !l.rests {
		due = l.tickAt
	}
	if l.mayPropose() {
		due = earliest(due, l.planAt, l.changeDeadline())
	}
	return due
}
