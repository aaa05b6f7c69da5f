package election

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// Election timeouts and delays. The T_ names are those of docs/protocol/election.md#election.
const (
	okWait             = 50 * time.Millisecond  // T_ok; 2 RTT are added
	leaderWait         = 100 * time.Millisecond // T_co; 4 RTT are added
	campaignWait       = 100 * time.Millisecond // T_camp; 4 RTT are added
	rankPause          = 40 * time.Millisecond  // backoff per higher-ranking voter, and the maximum jitter (B6)
	electionRetryDelay = 500 * time.Millisecond // retry delay when no voter can lead (B4)
)

// A voter whose election has made no progress for giveUpAfter resumes it as soon as the eligible voters or their logs change.
// Otherwise it repeats a round only after one of the retry delays (B4).
const (
	giveUpAfter       = time.Minute
	stalledRetryDelay = time.Minute // some voter seems eligible, but does not win
	gaveUpRetryDelay  = time.Hour   // no voter is eligible
)

// electionState is the state of an election, while there is no leader.
type electionState struct {
	phase     phase
	phaseEnds time.Time
	target    ordering.Origin // voter expected to win, in awaitingOK and awaitingLeader

	campaignSeen bool   // the control log has started the requested campaign
	campaignTerm uint64 // the last term in which this replica was a candidate

	votedTerm uint64    // the last term in which it voted for another replica
	votedAt   time.Time // time of that vote; reset once a leader is reachable

	contenders []contender // the eligible voters that this replica hears, and the replica itself if it is eligible
	changedAt  time.Time   // when the election began, or contenders last changed
}

// contender is the state of an eligible voter on which the outcome of an election depends.
type contender struct {
	origin                    ordering.Origin
	term, lastTerm, lastIndex uint64
}

type phase uint8

const (
	idle           phase = iota // no election, or a new round is due
	awaitingOK                  // ELECTION was sent: the target has T_ok to answer
	awaitingLeader              // got OK or ALIVE: a leader must appear within T_co
	campaigning                 // requesting votes, for at most T_camp
	pausing                     // backing off: we lost, voted for a peer, or no voter can lead
	stalled                     // the election has made no progress for giveUpAfter
)

// elect advances the election. Call it while no leader is reachable. See startRound for the algorithm.
func (b *Bully) elect(s *Input) {
	// Raft can forget a leader only in follower state. A delayed message may reinstate the leader, which then
	// counts as alive for suspectAfter and is forgotten again (B4).
	if s.Role == Follower && s.Leader != (ordering.Origin{}) {
		b.act(Forget{})
	}
	if s.Role == Candidate && s.Term != b.campaignTerm { // won the pre-vote, or received a transfer
		b.campaignTerm = s.Term
		b.enter(campaigning, s.Now.Add(campaignWait+4*b.rtt(s)))
	}
	b.trackContenders(s)
	b.advance(s)
	// Do not campaign against the candidate that we just voted for (B6).
	if yields := b.votedAt.Add(campaignWait + 4*b.rtt(s)); s.Voted && s.Role == Follower && s.Now.Before(yields) {
		b.enter(pausing, yields)
	}
	if b.phase == idle {
		b.startRound(s)
	}
	b.wakeAt(b.phaseEnds)
}

// trackVote records when this replica votes for another replica (B6).
func (b *Bully) trackVote(s *Input, first bool) {
	switch {
	case first || !b.suspects: // the vote predates this Bully, or a leader was elected
		b.votedTerm, b.votedAt = s.Term, time.Time{}
	case s.Voted && s.Term != b.votedTerm:
		b.votedTerm, b.votedAt = s.Term, s.Now
	}
}

// trackContenders records when the eligible voters, their logs or the term last changed.
func (b *Bully) trackContenders(s *Input) {
	var current []contender
	for i := range s.Voters {
		v := &s.Voters[i]
		if v.Eligible && (v.Heard || v.Origin == b.cfg.Self) {
			lastTerm, lastIndex := b.lastEntry(s, v)
			current = append(current, contender{v.Origin, s.Term, lastTerm, lastIndex})
		}
	}
	if b.changedAt.IsZero() || !slices.Equal(current, b.contenders) {
		b.contenders, b.changedAt = current, s.Now
	}
}

func (b *Bully) isStalled(s *Input) bool { return s.Now.Sub(b.changedAt) >= giveUpAfter }

// advance ends the current phase if it has timed out or is no longer needed.
func (b *Bully) advance(s *Input) {
	if b.mutantAsksOnce() {
		return
	}
	over := !s.Now.Before(b.phaseEnds)
	switch b.phase {
	case idle:
	case awaitingOK, awaitingLeader:
		if over { // B4: drop the target and choose again
			b.peer(b.target).dropped = true
			b.phase = idle
		} else if b.chooseTarget(s) != b.target {
			b.phase = idle
		}
	case campaigning: // back off after a lost campaign (B6)
		b.campaignSeen = b.campaignSeen || s.Role != Follower
		refused := b.campaignSeen && s.Role == Follower
		if refused || over && !b.cfg.mutantStandsForever() {
			b.pause(s)
		}
	case pausing:
		if over {
			b.phase = idle
		}
	case stalled:
		if over || !b.isStalled(s) {
			b.phase = idle
		}
	}
}

// startRound starts one round of the Bully algorithm (B4), from Garcia-Molina, "Elections in a Distributed
// Computing System" (1982):
//
//  1. Send ELECTION to every voter of higher rank. Each one that can lead replies OK (see answer).
//  2. If no such voter is available, become the leader and send COORDINATOR (see lead).
//  3. Otherwise wait for the OK and then for the new leader. After a timeout, start again (see advance).
//
// The paper assumes a network that never fails. Ours can partition, so in step 2 the winner must also win a
// Raft vote. Voters of lower rank get a PROBE, to which they reply ALIVE if they still have a leader.
func (b *Bully) startRound(s *Input) {
	self := s.voter(b.cfg.Self)
	for i := range s.Voters {
		switch v := &s.Voters[i]; {
		case v == self:
		case b.compare(v, self) > 0: // step 1
			b.send(s, v.Origin, ordering.Election)
		default:
			b.send(s, v.Origin, ordering.Probe)
		}
	}
	switch t := b.chooseTarget(s); t {
	case b.cfg.Self: // step 2
		b.campaign(s)
	case ordering.Origin{}: // no voter can lead, so retry later
		b.retryAfter(s, electionRetryDelay+Lag(b.rtt(s)))
	default: // step 3
		b.target = t
		b.enter(awaitingOK, s.Now.Add(okWait+2*min(s.voter(t).RTT, MaxRTT)))
	}
}

// retryAfter schedules the next round after one that has produced no leader. A stalled election waits longer than delay.
func (b *Bully) retryAfter(s *Input, delay time.Duration) {
	b.restoreTargets()
	switch {
	case !b.isStalled(s):
		b.enter(pausing, s.Now.Add(delay))
	case len(b.contenders) > 0:
		b.enter(stalled, s.Now.Add(stalledRetryDelay))
	default:
		b.enter(stalled, s.Now.Add(gaveUpRetryDelay))
	}
}

// campaign asks the control log to request votes, and waits up to T_camp for the result.
func (b *Bully) campaign(s *Input) {
	b.campaignSeen = false
	for _, p := range b.peers {
		p.lostLeader = false
	}
	b.act(Campaign{})
	b.enter(campaigning, s.Now.Add(campaignWait+4*b.rtt(s)))
}

// chooseTarget returns the voter that should lead (B3); zero means that nobody can.
// A sole voter chooses itself.
func (b *Bully) chooseTarget(s *Input) ordering.Origin {
	if len(s.Voters) == 1 {
		return b.cfg.Self
	}
	var best *Voter
	for i := range s.Voters {
		v := &s.Voters[i]
		self := v.Origin == b.cfg.Self
		available := self || v.Heard && !b.peer(v.Origin).dropped
		if !available || !v.Eligible || !b.upToDate(s, v) {
			continue
		}
		if best == nil || b.compare(v, best) > 0 {
			best = v
		}
	}
	if best == nil {
		return ordering.Origin{}
	}
	return best.Origin
}

// upToDate reports whether v's log is at least as recent as those of a majority, as far as known (B3).
// Positions reported before this election are only lower bounds and go stale under load, so a voter that has
// not reported since is assumed to be up to date.
func (b *Bully) upToDate(s *Input, v *Voter) bool {
	if v.Origin != b.cfg.Self && !b.peer(v.Origin).reported {
		return true
	}
	term, index := b.lastEntry(s, v)
	n := 0
	for i := range s.Voters {
		if t, x := b.lastEntry(s, &s.Voters[i]); !newer(t, x, term, index) {
			n++
		}
	}
	return n >= s.majority()
}

// lastEntry returns the end of v's log, as far as known.
func (b *Bully) lastEntry(s *Input, v *Voter) (term, index uint64) {
	if v.Origin == b.cfg.Self {
		return s.LastTerm, s.LastIndex
	}
	if p := b.peer(v.Origin); newer(p.lastTerm, p.lastIndex, v.LastTerm, v.LastIndex) {
		return p.lastTerm, p.lastIndex
	}
	return v.LastTerm, v.LastIndex
}

func newer(term, index, thanTerm, thanIndex uint64) bool {
	return term > thanTerm || term == thanTerm && index > thanIndex
}

// answer replies to an ELECTION or PROBE message (B5). Update must be called first.
func (b *Bully) answer(s *Input, from *Voter, m *ordering.Bully) {
	self := s.voter(b.cfg.Self)
	if b.cfg.mutantElectsDespiteLeader() && b.abandonLeader(s, from, self) {
		return
	}
	if s.Role == Follower && s.Leader == from.Origin && m.Term >= s.Term {
		b.act(Forget{}) // our leader is looking for a leader, so it has stepped down
		return
	}
	if !b.suspects {
		b.send(s, from.Origin, ordering.Alive)
		return
	}
	if m.Kind == ordering.Election && b.compare(self, from) > 0 && self.Eligible {
		b.send(s, from.Origin, ordering.OK)
	}
	// The sender ignored our pre-vote while it had a leader and would grant it now, so campaign again, at
	// most once per voter. Past the pre-vote phase, restarting would discard the votes in flight.
	if p := b.peer(from.Origin); s.Role == PreCandidate && b.phase == campaigning && !p.lostLeader {
		p.lostLeader = true
		b.act(Campaign{})
	}
}

// awaitLeader starts waiting up to T_co for a leader, after the target replied OK or a peer reported a leader
// (B4).
func (b *Bully) awaitLeader(s *Input) {
	if b.phase == awaitingOK {
		b.enter(awaitingLeader, s.Now.Add(leaderWait+4*b.rtt(s)))
		b.wakeAt(b.phaseEnds)
	}
}

// pause backs off after a lost campaign, so that higher-ranking voters retry first (B6).
func (b *Bully) pause(s *Input) {
	jitter := time.Duration(b.random() % uint64(rankPause))
	perRank := rankPause + Lag(b.rtt(s))
	b.retryAfter(s, time.Duration(b.above(s))*perRank+jitter+1)
}

// above returns how many voters rank above this one.
func (b *Bully) above(s *Input) (n int) {
	self := s.voter(b.cfg.Self)
	for i := range s.Voters {
		if b.compare(&s.Voters[i], self) > 0 {
			n++
		}
	}
	return n
}

// restoreTargets lets the next round choose among all voters again.
func (b *Bully) restoreTargets() {
	for _, p := range b.peers {
		p.dropped = false
	}
}

func (b *Bully) endElection() {
	b.phase, b.changedAt = idle, time.Time{}
	for _, p := range b.peers {
		p.dropped, p.reported = false, false
	}
}

func (b *Bully) enter(p phase, until time.Time) { b.phase, b.phaseEnds = p, until }
