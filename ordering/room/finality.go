package room

import (
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/dag"
	"tertulia/ordering/lamport"
	"tertulia/ordering/linear"
	"tertulia/ordering/sequencer"
)

// finality puts entries in their final order. It drives the control log, and derives the final list from the
// committed commands and the graph.
type finality struct {
	*ledger
	leader  *leader
	install *install
	bully   *election.Bully
	waiting []control.Committed // committed, and not applied to the list yet (P12)
	members int                 // last seen value of the graph's MembersVersion

	// overrunAt is the index of an Epoch record whose cut omits entries that were final here, until that record is compacted.
	overrunAt uint64

	attestations *attestations

	removedAdopted bool // the graph has no entry of a former member that needs a link

	electDue    bool            // the election's input has changed
	feedDue     bool            // an observer may lack committed records
	inReady     bool            // the current Ready includes a Ready of the control log
	durable     int             // number of hold-back queue entries that the current Ready persists
	listChanged bool            // the list changed since the last Ready
	loading     bool            // a Ready.Load request is outstanding
	differs     uint64          // index of the divergence reported to the user, or 0
	differsAt   ordering.Origin // the last peer that reported another order, or zero

	ackedAll ordering.Ack // the last Ack that went to all members

	feedAt time.Time // when a leader that skips its ticks resends records to an observer, or zero

	recovering time.Time // start of the recovery in progress (P11), or zero
	// checkedBy holds the peers that completed the status handshake. It is non-nil only during the wait of
	// [Core.AwaitMember].
	checkedBy   map[ordering.DeviceKey]bool
	inheritance inheritance
}

// ledger groups the control log, the final list derived from it, and the queues of entries that are not final
// yet.
type ledger struct {
	*shared
	peers       *peers
	exchange    *exchange
	log         *control.Log
	list        *linear.List
	queue       *sequencer.Queue // runs waiting to be ordered by a leader
	holdback    *lamport.Queue   // entries that wait for acknowledgements
	initialMode ordering.Mode    // the room's initial mode
	replyLag    time.Duration    // added to the timeouts for seat holders and view members (lag.go)

	signedState *ordering.SignedHardState // our latest signed hard state
	signedAt    time.Time
}

// isLamport reports whether the open epoch has no leader.
func (l *ledger) isLamport() bool { return l.list.Epoch().Mode == ordering.Lamport }

// frozen reports whether the final list has stopped because it diverged from the order that a quorum agreed
// on.
func (l *ledger) frozen() bool {
	_, frozen := l.list.Diverged()
	return frozen
}

// sendRaft sends a message of the control log to its replica.
func (l *ledger) sendRaft(m control.Envelope) {
	own := l.hardStateUpdate()
	l.peers.signal(m.To.Device, &ordering.Raft{Data: m.Data, Pledge: own, Votes: l.votesFor(m.To)})
}

// newFinality restores the ordering state from disk. In a new room, every replica starts with the same log: a
// snapshot in which the creator is the only voter.
func newFinality(x *exchange, disk *stored) (*finality, error) {
	s := x.shared
	list, err := openList(s, disk)
	if err != nil {
		return nil, err
	}
	seal, err := lamport.DecodeSeal(disk.Seal)
	if err != nil {
		return nil, err
	}
	saved := disk.Control
	isNew := saved.Snapshot.Index == 0
	if isNew {
		saved = control.Found(s.cfg.Room, s.graph.Creator(), list.State())
		s.ready.Control = saved.Replace()
	}
	saved.LinApplied = max(list.Applied(), saved.Snapshot.Index)
	log, err := control.Open(control.Config{
		Room:      s.cfg.Room,
		Self:      s.cfg.Self,
		Creator:   s.graph.Creator(),
		IsFounder: s.graph.IsFounder,
		Key:       s.cfg.Key,
		Mutant:    s.cfg.Mutant,
		State:     func() (uint64, []byte) { return list.Applied(), list.State() },
	}, saved)
	if err != nil {
		return nil, err
	}
	holdbackConfig := lamport.Config{Self: s.cfg.Self, Chains: s.graph, Mutant: s.cfg.Mutant}
	l := &ledger{
		shared:      s,
		peers:       x.peers,
		exchange:    x,
		log:         log,
		list:        list,
		initialMode: disk.mode,
		queue:       sequencer.New(sequencer.Config{Self: s.cfg.Self, Mutant: s.cfg.Mutant}),
		holdback:    lamport.New(holdbackConfig, s.graph.Have(), s.graph.Clock()),
	}
	for _, e := range disk.entries {
		if e.run > 0 {
			l.queue.Restore(e.Ref(), e.Seq-uint64(e.run)+1, s.now)
		}
		if !list.Passed(e.Entry) {
			l.holdback.Restore(e.Entry, e.sideBranch, s.now)
		}
	}
	f := &finality{
		ledger:       l,
		leader:       newLeader(l),
		install:      &install{ledger: l},
		waiting:      log.Backlog(),
		listChanged:  isNew,
		attestations: loadAttestations(l, disk.Attestations),
		inheritance:  inheritance{since: s.now, witnesses: make(map[ordering.DeviceKey]bool)},
		bully: election.New(election.Config{
			Self:   s.cfg.Self,
			Hold:   s.cfg.Waits.Hold,
			Seed:   s.cfg.Seed,
			Mutant: s.cfg.Mutant,
		}),
	}
	s.status = log.Status()
	f.openEpoch(seal)
	f.wake()
	if s.graph.Forked(s.cfg.Self) {
		s.markRolledBack()
	}
	return f, nil
}

func openList(s *shared, disk *stored) (*linear.List, error) {
	cfg := linear.Config{Room: s.cfg.Room, Mutant: s.cfg.Mutant, Decided: s.graph.Decided}
	if disk.Mark == nil {
		return linear.New(cfg, disk.mode, s.graph.Creator()), nil
	}
	return linear.Resume(cfg, disk.Mark, disk.Emitted, disk.Recent, disk.Kept)
}

// wake schedules a re-evaluation of the election, the seats and the view, and makes waiting Acks repeat.
func (f *finality) wake() {
	f.holdback.Changed(f.now)
	f.leader.askingSince = f.now
	f.reevaluate()
}

// reevaluate is like wake, but repeats waiting Acks only briefly.
func (f *finality) reevaluate() {
	f.electDue = true
	f.updateReplyLag()
	f.holdback.Nudge(f.now)
	f.queue.OfferAgain(f.now)
	f.leader.wake()
}

// add queues accepted runs for ordering.
func (f *finality) add(accepted []dag.Accepted) {
	for _, a := range accepted {
		run := a.Run.Run()
		emitted := f.list.Emitted()[run.Origin()]
		if run.Last().Seq > emitted {
			f.queue.Add(run, f.now)
		}
		for _, e := range a.Entries() {
			f.holdback.Add(e, a.Branch != ordering.Hash{}, f.now)
		}
		if run.First().Seq <= emitted {
			f.holdback.Passed(run.Origin(), emitted) // scans the whole queue, so call it only when needed
		}
		if provesFork(a) {
			f.wake()
		}
		if !f.graph.IsMember(run.Origin().Device) {
			f.removedAdopted = false
		}
	}
	if v := f.graph.MembersVersion(); v != f.members {
		f.members = v
		f.removedAdopted = false
		f.wake() // a member that left or was removed loses its seat
		f.learnFounders()
	}
}

// makeReady runs every ordering step that can make progress and adds the results to the Ready.
func (f *finality) makeReady() {
	f.compactOverrun()
	f.recover()
	f.inherit()
	if f.log.Held() != nil && !f.install.done && !f.cfg.mutantParkSnapshot() { // the snapshot may cover parked entries of a removed member (H6)
		f.acceptNamed(f.install.state.Emitted)
	}
	if !f.awaitsMember() {
		f.elect()
	}
	f.lead()
	f.attestations.offerAwaited()
	f.stepLog()
	f.applyCommitted()
	f.finalizeStable()
	f.finalizeAttested()
	f.adopt()
	f.adoptRemoved()
	f.acknowledge()
	f.refresh()
	if f.listChanged {
		f.listChanged = false
		f.ready.Mark = f.list.Mark()
	}
	f.leader.endSettlingIfDone()
	f.feed()
	f.spread()
	f.install.proceed()
	f.load()
	f.durable = f.holdback.Pending()
}

// stepLog merges the control log's Ready into the room's, and queues its committed records.
func (f *finality) stepLog() {
	r, ok := f.log.Ready()
	if !ok {
		return
	}
	f.inReady = true
	f.ready.Control = f.ready.Control.Then(r.Save)
	if !r.Unrequested || f.answersFeeds() {
		for _, m := range r.Messages {
			f.sendRaft(m)
		}
	}
	f.waiting = append(f.waiting, r.Committed...)
}

// persisted is called once the last Ready is durable.
func (f *finality) persisted() {
	f.holdback.Persisted(f.durable)
	f.durable = 0
	if l := f.leader; l.sealing && l.change != nil {
		l.sealing = false
		l.change.SealedBy(f.cfg.Self, f.holdback.SealNow().Have, f.now)
	}
	if f.inReady {
		f.inReady = false
		f.log.Advance()
		f.refresh()
	}
}

// refresh reads the log's status after a step, and acts on what changed.
func (f *finality) refresh() {
	was, now := f.status, f.log.Status()
	f.status = now
	if now.Term != was.Term || now.Leader != was.Leader {
		f.addEvent(Event{Kind: LeaderChanged, Term: now.Term, Leader: now.Leader})
	}
	if now.Leading && !was.Leading {
		f.becameLeader()
	}
	if was.Transferring != (ordering.Origin{}) && now.Transferring == (ordering.Origin{}) {
		f.queue.Reset() // P2: the transfer ended
	}
	if seatsMoved(was, now) {
		f.wake()
	}
	if now.Commit != was.Commit {
		f.feedDue = true
	}
	if now.Leader != was.Leader {
		if m, ok := f.log.Ack(); ok { // the new leader may be waiting for a snapshot to arrive (P13)
			f.sendRaft(m)
		}
	}
	switch {
	case now.Role != control.Leader:
		f.leader.epochAt, f.leader.change = 0, nil
	case was.Role != control.Leader:
		f.leader.tickAt = f.now.Add(f.tickInterval())
		f.leader.beginSettling()
	}
	if f.log.Blocked() {
		f.diverged(f.list.Index())
	}
	if f.log.Replaced() {
		f.markReplaced()
	}
}

// seatsMoved reports whether a change of the status may matter to elections, seats or the view.
func seatsMoved(was, now control.Status) bool {
	sameLeadership := now.Role == was.Role && now.Leader == was.Leader && now.Term == was.Term
	samePending := now.Transferring == was.Transferring && now.ConfPending == was.ConfPending
	sameSeats := slices.Equal(now.Conf.Voters, was.Conf.Voters) &&
		slices.Equal(now.Conf.Outgoing, was.Conf.Outgoing) &&
		slices.Equal(now.Conf.Learners, was.Conf.Learners)
	return !sameLeadership || !samePending || !sameSeats
}

// applyCommitted applies records to the list in their order (P4), until one needs missing entries.
func (f *finality) applyCommitted() {
	for len(f.waiting) > 0 && !f.frozen() {
		r := f.waiting[0]
		ready := true
		switch c := r.Command.(type) {
		case *ordering.Batch:
			r.Command, ready = f.takeBatch(c)
		case *ordering.Epoch:
			if f.overrunsCut(c) {
				f.overrunAt = r.Index
			}
			ready = f.closeEpoch(c)
		case *ordering.Checkpoint, nil:
		}
		if !ready {
			return
		}
		f.waiting = f.waiting[1:]
		f.apply(r)
	}
	f.waiting = nil // if frozen, the unapplied records remain in the log
}

// takeBatch adds a batch's runs to the graph, and returns the batch without the runs that every replica
// rejects. ok is false if a run that would become final must wait for a fetch, such as of an entry on another
// fork branch.
func (f *finality) takeBatch(b *ordering.Batch) (_ ordering.Command, ok bool) {
	kept, waits := *b, false
	kept.Runs = slices.DeleteFunc(slices.Clone(b.Runs), func(run ordering.Run) bool {
		if f.graph.HoldsRef(run.Last().Ref()) {
			return false
		}
		v, err := f.cfg.Verify(run)
		if err != nil {
			return true
		}
		if f.exchange.provesRollback(run) {
			f.markRolledBack()
		}
		accepted, err := f.graph.AcceptFinal(f.cfg.Self.Device, v)
		f.exchange.accepted(accepted, false)
		f.add(accepted)
		//exhaustive:ignore
		switch refusalOf(err) {
		case ordering.WrongRoom, ordering.BadKind, ordering.Malformed:
			return true // all replicas reject these; other refusals may be local
		case ordering.NoBody:
			waits = true // fetch the body from another member
		}
		lacking := f.graph.Awaits(v)
		if len(lacking) > 0 && !slices.ContainsFunc(lacking, func(r ordering.Ref) bool { return !f.settledBy(b, r) }) {
			waits = true
		}
		return false
	})
	if waits {
		f.exchange.scheduleFetch()
	}
	return &kept, !waits
}

// settledBy reports whether the dependency r is satisfied by the final list or by batch b.
func (f *finality) settledBy(b *ordering.Batch, r ordering.Ref) bool {
	satisfies := func(run ordering.Run) bool { return run.Origin() == r.Origin && run.Last().Seq >= r.Seq }
	return f.list.Settled(r) || slices.ContainsFunc(b.Runs, satisfies)
}

// apply applies a record to the final list.
func (f *finality) apply(r control.Committed) {
	a := f.list.Apply(r.Index, r.Term, r.Command)
	f.listChanged = true
	f.log.LinApplied(r.Index)
	f.emitted(a.Finals)
	switch c := r.Command.(type) {
	case *ordering.Batch:
		if f.status.Role == control.Leader && r.Term == f.status.Term && c.Leader == f.cfg.Self {
			if a.Skipped {
				f.queue.Dropped(c, f.now)
				f.queue.Reset()
			}
			f.queue.Applied()
		}
	case *ordering.Epoch:
		if r.Index >= f.leader.epochAt {
			f.leader.epochAt = 0
		}
		if a.Opened {
			f.opened = true
			f.queue.Reset()
			f.openEpoch(nil)
			e := f.list.Epoch()
			f.addEvent(Event{Kind: EpochOpened, Epoch: e.N, Mode: e.Mode, View: e.View, Reason: c.Reason})
			f.wake()
		}
	case *ordering.Checkpoint, nil:
	}
	if at, yes := f.list.Diverged(); yes {
		f.diverged(at)
	}
}

// emitted adds newly final entries, including those skipped on a losing fork branch, to the Ready and removes
// them from the queues.
func (f *finality) emitted(finals []linear.Final) {
	if len(finals) == 0 {
		return
	}
	f.listChanged = true
	f.ready.Final = append(f.ready.Final, finals...)
	hashes := make([]ordering.Hash, len(finals))
	for i, x := range finals {
		hashes[i] = x.Hash
		if x.Fate == linear.Lost {
			f.queue.Lost(ordering.Ref{EntryID: x.ID, Hash: x.Hash})
		}
	}
	f.holdback.Emitted(hashes)
	f.queue.Emitted(f.list.Emitted())
	for _, o := range f.graph.Forks() {
		f.holdback.Passed(o, f.list.Emitted()[o])
	}
	if f.nextMode() != f.list.Epoch().Mode {
		f.wake()
	}
}

// diverged emits a Diverged event, at most once.
func (f *finality) diverged(at uint64) {
	if f.differs == 0 {
		f.differs = max(at, 1)
		f.addEvent(Event{Kind: Diverged, Index: at})
	}
}

// load requests runs from the local disk, either for the leader to propose or as proof of a fork.
func (f *finality) load() {
	if f.loading {
		return
	}
	wants := f.queue.Missing()
	if len(wants) == 0 {
		wants = f.exchange.proofWants()
	}
	if len(wants) > 0 {
		f.loading, f.ready.Load = true, wants
	}
}

func (f *finality) loaded(runs []ordering.Run) {
	if f.loading {
		f.loading = false
		f.queue.Loaded(runs)
		f.exchange.sendProofs(runs)
	}
}

// handle dispatches a signal from d.
func (f *finality) handle(d ordering.DeviceKey, s ordering.Signal) error {
	switch s := s.(type) {
	case *ordering.Raft:
		return f.handleRaft(d, s)
	case *ordering.Bully:
		f.handleBully(d, s)
	case *ordering.Ack:
		f.handleAck(d, s)
	case *ordering.SealAsk, *ordering.SealOK, *ordering.CutWant, *ordering.CutHave:
		f.handleViewChange(d, s)
	case *ordering.Votes:
		f.handleVotes(s.Pledges)
	case *ordering.Attestation:
		f.wake() // its voter certificate may reveal a recovery
		return f.handleAttestation(d, s)
	case *ordering.ReplicaStatus: // handled by [statusExchange]
	}
	return nil
}

func (f *finality) handleRaft(d ordering.DeviceKey, m *ordering.Raft) error {
	isTrusted := f.log.MayHaveSeat(d) || !f.recovering.IsZero() || f.maySupplyInheritance(d)
	if !isTrusted && !f.cfg.mutantBelieveFeed() {
		return nil // the sender has no seat (P9); not an error, since observers reply to feeds
	}
	if err := f.log.Step(d, m.Data); err != nil {
		return err
	}
	v := f.peers.live[d]
	if !f.status.Conf.Seats(v) && v != f.status.Leader {
		return nil
	}
	f.peers.heard[v] = f.now
	f.recordHardState(v, m.Pledge)
	f.handleVotes(m.Votes)
	return nil
}

// tick drives the leader's clock, resends overdue runs and compacts the log.
func (f *finality) tick() {
	if f.rolledBack {
		return
	}
	if f.leader.tick() {
		f.electDue, f.feedDue = true, true
		f.refresh()
		f.leader.quiesceIfIdle()
	}
	f.offerOverdue()
	f.compact()
}

// offerOverdue resends to the leader the runs that should have become final by now (P3).
func (f *finality) offerOverdue() {
	if f.isLamport() || f.queue.Len() == 0 {
		return
	}
	leader, found := f.offerTarget()
	if !found {
		return
	}
	p := f.peers.connected[leader.Device]
	for _, run := range f.queue.Overdue(f.now) {
		if p != nil && p.handshakeDone && !f.install.covers(run) {
			f.send(p.device, &ordering.Push{Run: run})
		}
	}
}

// offerTarget returns the leader to which overdue runs are resent. A blocked replica has none, because its runs stay
// overdue whether the leader orders them or not.
func (f *finality) offerTarget() (leader ordering.Origin, found bool) {
	if f.status.Leading || f.log.Blocked() {
		return leader, false
	}
	leader = f.peers.leader()
	return leader, leader != ordering.Origin{}
}

// deadline returns when tick or makeReady next has work to do, or zero if no timer is pending.
func (f *finality) deadline() time.Time {
	if f.rolledBack {
		return time.Time{}
	}
	return earliest(
		f.bully.Deadline(),
		f.leader.deadline(),
		f.install.deadline(),
		f.lamportDeadline(),
		f.queueDeadline(),
		f.recoverDeadline(),
		f.inheritDeadline(),
		f.attestations.deadline(),
		f.feedAt,
		f.spreadDue(),
	)
}

// queueDeadline returns when a run is next to be proposed, or offered to the leader.
func (f *finality) queueDeadline() time.Time {
	if f.queue.Len() == 0 || f.isLamport() {
		return time.Time{}
	}
	if f.leader.mayPropose() && f.leader.epochAt == 0 {
		return f.queue.Deadline(true)
	}
	if _, found := f.offerTarget(); found {
		return f.queue.Deadline(false)
	}
	return time.Time{}
}

// compact compacts the log once it exceeds the limits in Config.Keep. It retains records that connected
// replicas still need (P8), until the log reaches four times those limits.
func (f *finality) compact() {
	records, bytes := f.log.Size()
	if records < f.cfg.Keep.Records && bytes < f.cfg.Keep.Bytes {
		return
	}
	keep := f.list.Applied() - min(f.list.Applied(), f.cfg.Keep.Behind)
	if records < 4*f.cfg.Keep.Records && bytes < 4*f.cfg.Keep.Bytes {
		for _, g := range f.status.Progress {
			if p := f.peers.connected[g.Origin.Device]; p != nil && !p.health.Suspected {
				keep = min(keep, g.Match)
			}
		}
	}
	// Require a minimum gain, or large records would trigger a compaction at every step.
	if first := f.status.LastIndex - min(f.status.LastIndex, uint64(records)); keep > first+f.cfg.Keep.Behind/16 {
		f.log.Compact(keep)
	}
}
