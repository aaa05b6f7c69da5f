package room

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// Intervals and timeouts of the status exchange.
const (
	StandingInterval  = time.Second      // minimum interval between unrequested statuses to a peer
	distantInterval   = 5 * time.Second  // status interval for voters reachable only by relay
	searchTime        = time.Minute      // how long after a change we relay statuses to voters that no peer reaches
	proofWait         = 5 * time.Second  // timeout for a peer to produce an entry that it claims we wrote
	handshakePatience = 30 * time.Second // how long an unanswered status is repeated at the full rate
	reminderPatience  = 10 * time.Second // how long an observer asks for records at the full rate
)

// statusExchange exchanges status messages with peers. Each reports the sender's progress in the control log and
// final list, and its record of the receiver's progress. The first exchange on a connection is a handshake
// that detects disk rollbacks (docs/protocol/entries.md#set-back).
type statusExchange struct {
	*shared
	peers    *peers
	exchange *exchange
	finality *finality // nil until the genesis entry arrives
	due      time.Time // when the next status is due, as of the last Ready
	distant  time.Time // when to next relay our status to unconnected voters

	changedAt time.Time // when a status with news was last sent or received, or a connection changed

	commit   uint64    // our commit index at the last tick
	commitAt time.Time // when that index last changed
}

// sentStatus is the last status sent to a peer.
type sentStatus struct {
	status ordering.ReplicaStatus
	at     time.Time
	resend bool // resend even if nothing has changed
}

// of builds our status for the given replica, including our record of its progress.
func (st *statusExchange) of(to ordering.Origin) ordering.ReplicaStatus {
	s := st.own()
	s.Seen = st.seen(to, st.peers.knownOf(to))
	return st.withoutSeatForStranger(st.withContradiction(s, to), to.Device)
}

// withContradiction puts our order hash for the last index of v into a status for v, if v's hash differs. v cannot
// compare its list with a longer one, and would notice neither a split nor that a recovery has replaced its list (P11).
func (st *statusExchange) withContradiction(s ordering.ReplicaStatus, v ordering.Origin) ordering.ReplicaStatus {
	theirs := st.peers.statusOf(v)
	if theirs == nil || st.finality == nil || theirs.FinalIndex >= s.FinalIndex {
		return s
	}
	own, kept := st.finality.list.HashAt(theirs.FinalIndex)
	if theirs.FinalIndex > 0 && kept && own != theirs.OrderHash {
		s.CheckIndex, s.CheckHash = theirs.FinalIndex, own
	}
	return s
}

// withoutSeatForStranger removes the proof of our seat from a status for a device whose Admit has not arrived yet. The
// proof of a recovery would make that device start over (P11), and then it could not supply its Admit any more.
func (st *statusExchange) withoutSeatForStranger(s ordering.ReplicaStatus, d ordering.DeviceKey) ordering.ReplicaStatus {
	if !st.peers.mayOrder(d) && !st.peers.former(d) {
		s.Seat = ""
	}
	return s
}

// own builds the part of our status that is the same for all replicas.
func (st *statusExchange) own() ordering.ReplicaStatus {
	s := ordering.ReplicaStatus{
		Origin:    st.cfg.Self,
		Priority:  st.cfg.Priority,
		Clock:     st.graph.Clock(),
		Leader:    st.followedLeader(),
		Term:      st.status.Term,
		Commit:    st.status.Commit,
		LastTerm:  st.status.LastTerm,
		LastIndex: st.status.LastIndex,
		Bundles:   true,
		Carries:   true,
		Former:    st.peers.former(st.cfg.Self.Device),
	}
	if st.finality != nil {
		list := st.finality.list
		s.Applied, s.Epoch = list.Applied(), list.Epoch().N
		s.FinalIndex, s.OrderHash = list.Index(), list.OrderHash()
		s.CheckIndex = s.FinalIndex - s.FinalIndex%ordering.CheckpointEvery
		s.CheckHash, _ = list.HashAt(s.CheckIndex)
		s.Diverged = st.finality.frozen() || st.finality.log.Blocked()
		s.Seat = st.finality.log.Proof()
		s.Attested = st.finality.attestations.provableIndex()
	}
	return s
}

// followedLeader returns the leader that our status names. The control log of an observer knows no leader. In a large
// room, the observer names the one that serves it, so that the creator does not send it the same records (P9).
func (st *statusExchange) followedLeader() ordering.Origin {
	if st.status.Leader != (ordering.Origin{}) || st.finality == nil {
		return st.status.Leader
	}
	spreader, exists := st.peers.forwarder()
	if !exists || !st.finality.log.MayHaveSeat(spreader) {
		return ordering.Origin{}
	}
	return st.peers.leader()
}

// seen returns our record of v's progress, updated with the current end of its chain.
func (st *statusExchange) seen(v ordering.Origin, k *replicaInfo) ordering.Seen {
	s := k.seen
	s.Origin, s.Seq = v, st.graph.Have()[v]
	s.Hash, _ = st.graph.HashOf(ordering.EntryID{Origin: v, Seq: s.Seq})
	return s
}

// send sends our status to p. It requests p's status in reply if ask is set or the handshake is incomplete.
func (st *statusExchange) send(p *peer, ask bool) {
	to, ok := st.peers.live[p.device]
	if !ok {
		to = st.newestOrigin(p.device)
	}
	s := st.of(to)
	s.Ask = ask || !p.handshakeDone
	if !isRepetition(p.lastSent.status, s) {
		st.changedAt = st.now
	}
	p.lastSent = sentStatus{status: s, at: st.now}
	p.awaitsReceipt = false
	st.shared.send(p.device, st.withHardState(s, p.handshakeDone))
}

// isRepetition reports whether a status says nothing that the previous one did not.
func isRepetition(previous, s ordering.ReplicaStatus) bool {
	previous.Ask, previous.Pledge, previous.Seen = s.Ask, s.Pledge, s.Seen
	return previous == s
}

// withHardState attaches our signed hard state to s, but only after a handshake. Before that our disk may have been
// rolled back, and the state could contradict one that the peer stores and make us look malicious.
func (st *statusExchange) withHardState(s ordering.ReplicaStatus, met bool) *ordering.ReplicaStatus {
	if st.finality != nil && (met || st.cfg.mutantEarlyPledge()) {
		s.Pledge = st.finality.signedHardState()
	}
	return &s
}

// newestOrigin guesses d's current instance: the one whose last entry has the highest timestamp.
func (st *statusExchange) newestOrigin(d ordering.DeviceKey) ordering.Origin {
	best := ordering.Origin{Device: d}
	var clock uint64
	for _, o := range st.graph.Have().Origins() {
		if ts := st.graph.ClockOf(o); o.Device == d && ts > clock {
			best, clock = o, ts
		}
	}
	return best
}

// handle processes a status message from d.
func (st *statusExchange) handle(d ordering.DeviceKey, s *ordering.ReplicaStatus, direct bool) error {
	if s.Origin.Device != d {
		return ordering.Refuse(ordering.Malformed, ordering.EntryID{})
	}
	if !direct && st.peers.reachable(st.peers.live[d]) && !st.cfg.mutantStaleStanding() {
		return nil // a relayed status may be older than the last direct one (B12)
	}
	previous := st.peers.statusOf(s.Origin)
	first, ok := st.peers.learn(s, direct)
	if !ok {
		return ordering.Refuse(ordering.TooMany, ordering.EntryID{})
	}
	p := st.peers.connected[d]
	isInHandshake := p != nil && !p.handshakeDone
	if first || isInHandshake || !isRepetition(*previous, *s) {
		st.changedAt = st.now
	}
	if p != nil && (first || previous.Commit != s.Commit) {
		p.commitAt = st.now
	}
	met := p != nil && p.handshakeDone
	caughtUp := p != nil && p.catchUpClock > 0 && s.Clock >= p.catchUpClock
	if caughtUp {
		p.catchUpClock = 0
	}
	if p != nil && p.ahead == 0 {
		p.ahead = s.Clock
		p.farAhead = s.Clock > st.graph.Clock()+longHistory
	}
	if direct && st.finality != nil && st.finality.inheritedTooEarly(s) {
		st.startOver(Event{Kind: RolledBack, Intact: true})
		return nil
	}
	if s.Seen.Origin == st.cfg.Self {
		st.exchange.holders.upTo(d, st.cfg.Self, s.Seen.Seq)
		switch {
		case st.cfg.mutantBelieveClaim() && !st.hasOwnEntries(s.Seen),
			st.provesRollback(s),
			st.finality != nil && st.finality.lostRecords(s):
			st.markRolledBack()
			return nil
		case !direct:
		case !st.hasOwnEntries(s.Seen) && !p.doubted:
			p.doubted = true
			p.claim = s.Seen
			p.claimed = st.now
			st.exchange.scheduleFetch()
		case !met && p.claim.Seq == 0:
			st.completeHandshake(p)
		}
	}
	if direct && met && s.Ask {
		p.attested = attested{} // the peer may have installed a snapshot, and dropped what arrived until its new handshake
	}
	if direct && (s.Ask || p.lastSent.status.Seen.Origin != s.Origin) {
		// The peer missed our status, or we addressed the wrong instance. During the handshake, reply at once
		// so that the status precedes all other messages. Afterwards, reply with the next Ready.
		p.asked = met
		if !met {
			st.send(p, false)
		}
	}
	if st.finality != nil {
		st.finality.recordHardState(s.Origin, s.Pledge)
		st.finality.handleStatus(s, first || !direct || caughtUp)
	}
	return nil
}

// completeHandshake completes the status handshake with p, after which all other messages may be sent.
func (st *statusExchange) completeHandshake(p *peer) {
	p.handshakeDone = true
	st.exchange.compare(p, true)
	if st.finality != nil {
		st.peers.knownOf(st.peers.live[p.device]).votesSentTerm = 0
		st.finality.sendDoubleVotes(p)
		if m, ok := st.finality.log.Ack(); ok && m.To.Device == p.device {
			st.finality.sendRaft(m)
		}
		st.finality.wake()
	}
}

// hasOwnEntries reports whether we store the last entry of ours that a peer has seen. If not, our disk was rolled
// back or the peer is lying. The caller then fetches the entry, whose signature settles the question (see
// [exchange.accept]).
func (st *statusExchange) hasOwnEntries(seen ordering.Seen) bool {
	own, held := st.graph.HashOf(ordering.EntryID{Origin: st.cfg.Self, Seq: seen.Seq})
	return seen.Seq == 0 || held && own == seen.Hash
}

// provesRollback reports whether s contains a hard state that we signed but that is ahead of our disk.
func (st *statusExchange) provesRollback(s *ordering.ReplicaStatus) bool {
	return st.finality != nil && s.Seen.Origin == st.cfg.Self && st.finality.provesRollback(s.Seen.Pledge)
}

// review re-checks the statuses that arrived before the genesis. Peers have no signed hard state for a new
// replica, unless that replica has lost its disk.
func (st *statusExchange) review() {
	for _, k := range st.peers.known {
		if s := k.status; s != nil {
			st.finality.learnSeat(s)
			if st.provesRollback(s) {
				st.markRolledBack()
			}
		}
	}
}

// expireClaim drops p's claim that we lost an entry, and completes the handshake, if p has not produced the entry
// within proofWait.
func (st *statusExchange) expireClaim(p *peer) {
	if p.claim.Seq == 0 {
		return
	}
	if due := p.claimed.Add(proofWait + 2*p.replyLag()); st.now.Before(due) {
		st.due = earliest(st.due, due)
		return
	}
	p.claim = ordering.Seen{}
	if !p.handshakeDone {
		st.completeHandshake(p)
	}
}

// tick sends the statuses that are due. If the Ready needs a commit anyway, it adds our updated records of
// other replicas.
func (st *statusExchange) tick() {
	st.due = time.Time{}
	if st.commit != st.status.Commit {
		st.commit, st.commitAt = st.status.Commit, st.now
	}
	own := st.own()
	for _, p := range st.peers.all() {
		st.expireClaim(p)
		due := st.dueAt(p, own)
		isDue := !due.IsZero() && !st.now.Before(due)
		if p.regained || p.asked || isDue {
			st.send(p, p.regained)
			p.regained, p.asked = false, false
			due = st.dueAt(p, own)
		}
		st.due = earliest(st.due, due)
	}
	st.due = earliest(st.due, st.relayToVoters())
	if !st.ready.Durable() {
		return
	}
	for v, k := range st.peers.known {
		if k.dirty {
			k.dirty = false
			st.ready.Seen = append(st.ready.Seen, st.seen(v, k))
		}
	}
	slices.SortFunc(st.ready.Seen, func(a, b ordering.Seen) int { return a.Origin.Compare(b.Origin) })
}

// dueAt returns when to next send p our status, or zero. It is due if it has changed, if the handshake is
// incomplete, or if we are an observer and lack records that p has committed. If p is low-priority or either
// side is catching up, mere progress is sent only along with a digest.
// The parameter now is our current status, as [statusExchange.own] returns it.
func (st *statusExchange) dueAt(p *peer, now ordering.ReplicaStatus) time.Time {
	last := p.lastSent.status
	last.Ask = false
	if !p.handshakeDone { // a former member may never answer, and a peer that begins to take part asks by itself
		unansweredFor := p.lastSent.at.Sub(p.since)
		return p.lastSent.at.Add(max(StandingInterval, unansweredFor-handshakePatience))
	}
	if p.lastSent.resend {
		return p.lastSent.at.Add(StandingInterval)
	}
	if p.calm && st.finality != nil && st.finality.leader.isSettling() {
		return time.Time{}
	}
	now.Seen = st.seen(last.Seen.Origin, st.peers.knownOf(last.Seen.Origin))
	now = st.withoutSeatForStranger(st.withContradiction(now, last.Seen.Origin), p.device)
	now.Attested = last.Attested // not worth a status, since the sender of an attestation remembers it
	isWithDigest := p.digest.Equal(st.now)
	stillFollows := namesOtherLeader(&last) && now.Leader != st.cfg.Self
	if p.calm && stillFollows && !isWithDigest {
		now = withTermOf(now, last)
	}
	if (p.calm || st.peers.eitherCatchingUp(p.device)) && !isWithDigest {
		now, last = withoutProgress(now), withoutProgress(last)
	}
	if now == last {
		return st.reminderDue(p)
	}
	if st.mayPostpone(p, now, last) {
		return earliest(st.confirmationDue(now, last), st.reminderDue(p))
	}
	return p.lastSent.at.Add(StandingInterval)
}

// reminderDue returns when an observer repeats its status because it lacks records that p has committed, or zero.
// The interval grows while neither side commits, because p may be unable to send the records. A brief suspicion does
// not reset it: on a lossy link, the reminders would cause the next suspicion.
func (st *statusExchange) reminderDue(p *peer) time.Time {
	s := st.peers.statusOf(st.peers.live[p.device])
	isBehind := s != nil && s.Commit > st.status.Commit
	isObserver := st.finality != nil && !st.status.Conf.Seats(st.cfg.Self)
	if !isObserver || !isBehind || p.calm {
		return time.Time{}
	}
	unchangedFor := p.lastSent.at.Sub(latest(st.commitAt, p.commitAt))
	const growth = 3 // each interval is four times the last, because each reminder restores the fast heartbeats for a while
	return p.lastSent.at.Add(max(feedRetry+p.replyLag(), growth*(unchangedFor-reminderPatience)))
}

// relayToVoters relays our status to unconnected voters, so that they send us committed records (P5). It
// returns when that is next due.
func (st *statusExchange) relayToVoters() time.Time {
	if st.peers.reliesOnLeader() && !st.peers.hasSeat(st.cfg.Self.Device) {
		return time.Time{} // the leader sends the records directly
	}
	voters := slices.DeleteFunc(slices.Clone(st.status.Conf.Voters), func(v ordering.Origin) bool {
		return v.Device == st.cfg.Self.Device || st.peers.connected[v.Device] != nil || st.isAbsent(v.Device)
	})
	if len(voters) == 0 || len(st.peers.connected) == 0 {
		return time.Time{}
	}
	if !st.now.Before(st.distant) {
		st.distant = st.now.Add(distantInterval)
		for _, v := range voters {
			st.peers.signal(v.Device, st.withHardState(st.of(v), st.peers.anyHandshakeDone()))
		}
	}
	return st.distant
}

// isAbsent reports whether an unconnected device is not worth another relayed status, because it has not answered those
// that were sent since the room last changed. A peer may reach a device that takes no part in the room.
func (st *statusExchange) isAbsent(d ordering.DeviceKey) bool {
	isReached := slices.ContainsFunc(st.peers.all(), func(p *peer) bool { return p.reaches[d] })
	known := st.peers.known[st.peers.live[d]]
	answers := isReached && known != nil && st.now.Sub(known.at) <= searchTime
	return st.now.Sub(st.changedAt) > searchTime && !answers
}

// learn stores a replica's status. first reports whether it is the replica's first since startup. ok is false
// if too many replicas are already tracked.
func (ps *peers) learn(s *ordering.ReplicaStatus, direct bool) (first, ok bool) {
	k := ps.knownOf(s.Origin)
	if ps.known[s.Origin] != k {
		return false, false
	}
	first = k.status == nil
	k.status = s
	k.at = ps.now
	if ps.now.Before(k.statusAt.Add(feedRetry)) {
		k.urgedAt = ps.now
	}
	k.statusAt = ps.now
	k.direct = direct
	old := ps.live[s.Origin.Device]
	ps.live[s.Origin.Device] = s.Origin
	previous := ps.known[old]
	replaced := old != s.Origin && previous != nil
	if replaced && previous.seen == (ordering.Seen{Origin: old}) && !ps.status.Conf.Seats(old) {
		delete(ps.known, old) // the previous instance has no state worth keeping
	}
	return first, true
}

// handleStatus checks a peer's order hashes against ours, and schedules sending it the committed records
// that it lacks.
func (f *finality) handleStatus(s *ordering.ReplicaStatus, news bool) {
	seated := f.learnSeat(s) && !f.log.Outdated()
	if f.lostToRecovery(s, "") {
		f.markReplaced()
		return
	}
	if s.Origin.Device == f.differsAt.Device && s.Origin != f.differsAt { // that peer has started over
		f.differs, f.differsAt = 0, ordering.Origin{}
	}
	if index, differs := f.differsFrom(s); differs && seated {
		f.diverged(index) // only warn, since either side may be wrong
		f.differsAt = s.Origin
	}
	if s.FinalIndex >= f.install.state.Index && !s.Diverged {
		f.install.wake()
	}
	if f.status.Unseated(s) && !f.cfg.mutantFollowsUnseated() {
		f.log.ForgetLeader()
		f.refresh()
	}
	f.feedDue = true
	if news {
		f.wake()
	}
	if f.bully.Suspects() {
		f.electDue = true
	}
}

// learnSeat processes the voter certificates in s and reports whether the sender has a seat.
func (l *ledger) learnSeat(s *ordering.ReplicaStatus) bool {
	l.log.Learn(s.Origin, s.Seat)
	k := l.peers.knownOf(s.Origin)
	k.seated = l.log.MayHaveSeat(s.Origin.Device)
	return k.seated
}
