package election

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Waits of an election. Each adds some round trips.
const (
	okWait       = 50 * time.Millisecond  // T_ok, with 2 RTT
	leaderWait   = 100 * time.Millisecond // T_co, with 4 RTT
	campaignWait = 100 * time.Millisecond // T_camp, with 4 RTT
	rankPause    = 40 * time.Millisecond  // B6: for each voter of higher rank; jitter adds up to as much again
	askAgain     = 500 * time.Millisecond // B4: when nobody can lead
)

// electionState is the state of an election, while there is no leader.
type electionState struct {
	phase     phase
	phaseEnds time.Time
	target    ordering.Origin // while waiting for an OK or a leader

	campaignSeen bool   // while campaigning: the control log has started the campaign
	campaignTerm uint64 // the last term in which this replica was a candidate

	votedTerm uint64    // the last term in which it voted for another
	votedAt   time.Time // when that was seen; zero once a leader was heard after it
}

type phase uint8

const (
	idle           phase = iota // no election, or a new round is due
	awaitingOK                  // ELECTION was sent: the target has T_ok to answer
	awaitingLeader              // OK or ALIVE came: a leader has T_co to be heard
	campaigning                 // for T_camp at most
	pausing                     // a campaign was lost, nobody can lead, or another has the vote of this replica
)

// elect continues the election. Call it while no leader is heard.
func (b *Bully) elect(s *Scene) {
	// B4. Raft forgets a leader in follower state only. A late message of the leader
	// may bring it back: then it counts as heard for suspectAfter, and is forgotten
	// again.
	if s.Role == Follower && s.Leader != (ordering.Origin{}) {
		b.act(Forget{})
	}
	if s.Role == Candidate && s.Term != b.campaignTerm { // after its pre-vote, or by a transfer
		b.campaignTerm = s.Term
		b.enter(campaigning, s.Now.Add(campaignWait+4*b.rtt(s)))
	}
	b.advance(s)
	// B6: do not campaign against the voter that just got the vote.
	if yields := b.votedAt.Add(campaignWait + 4*b.rtt(s)); s.Voted && s.Role == Follower && s.Now.Before(yields) {
		b.enter(pausing, yields)
	}
	if b.phase == idle {
		b.startRound(s)
	}
	b.wakeAt(b.phaseEnds)
}

// trackVote notes when this replica votes for another (B6).
func (b *Bully) trackVote(s *Scene, first bool) {
	switch {
	case first || !b.suspects: // the vote is an old one, or it has led to a leader
		b.votedTerm, b.votedAt = s.Term, time.Time{}
	case s.Voted && s.Term != b.votedTerm:
		b.votedTerm, b.votedAt = s.Term, s.Now
	}
}

// advance leaves the phase if its time is over or its reason is gone.
func (b *Bully) advance(s *Scene) {
	over := !s.Now.Before(b.phaseEnds)
	once := b.cfg.Mutant == mutant.AsksOnce
	switch b.phase {
	case idle:
	case awaitingOK, awaitingLeader:
		if over && !once { // B4: drop the target and choose again
			b.peer(b.target).dropped = true
			b.phase = idle
		} else if b.chooseTarget(s) != b.target && !once {
			b.phase = idle
		}
	case campaigning: // B6
		b.campaignSeen = b.campaignSeen || s.Role != Follower
		refused := b.campaignSeen && s.Role == Follower
		if refused || over && b.cfg.Mutant != mutant.StandsForever {
			b.pause(s)
		}
	case pausing:
		if over && !once {
			b.phase = idle
		}
	}
}

// startRound sends a message to every voter, and campaigns or waits for the target
// (B4).
func (b *Bully) startRound(s *Scene) {
	self := s.voter(b.cfg.Self)
	for i := range s.Voters {
		switch v := &s.Voters[i]; {
		case v == self:
		case b.compare(v, self) > 0:
			b.send(s, v.Origin, ordering.Election)
		default:
			b.send(s, v.Origin, ordering.Probe)
		}
	}
	switch t := b.chooseTarget(s); t {
	case b.cfg.Self:
		b.campaignSeen = false
		for _, p := range b.peers {
			p.freed = false
		}
		b.act(Campaign{})
		b.enter(campaigning, s.Now.Add(campaignWait+4*b.rtt(s)))
	case ordering.Origin{}:
		b.enter(pausing, s.Now.Add(askAgain))
		b.restoreTargets()
	default:
		b.target = t
		b.enter(awaitingOK, s.Now.Add(okWait+2*min(s.voter(t).RTT, maxRTT)))
	}
}

// chooseTarget returns the voter that should lead (B3); zero means that nobody can.
// A sole voter chooses itself.
func (b *Bully) chooseTarget(s *Scene) ordering.Origin {
	if len(s.Voters) == 1 {
		return b.cfg.Self
	}
	var best *Voter
	for i := range s.Voters {
		v := &s.Voters[i]
		self := v.Origin == b.cfg.Self
		if !self && (!v.Heard || b.peer(v.Origin).dropped) || !v.Eligible || !b.upToDate(s, v) {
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

// upToDate reports whether the log of v is not behind the logs of a majority, as far
// as known (B3). Under load, a report from before this election is out of date. It
// is a lower bound of the log, so a voter without a newer report counts as up to
// date.
func (b *Bully) upToDate(s *Scene, v *Voter) bool {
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
func (b *Bully) lastEntry(s *Scene, v *Voter) (term, index uint64) {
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

// answer answers an ELECTION or a PROBE (B5). Update has run before.
func (b *Bully) answer(s *Scene, from *Voter, m *ordering.Bully) {
	self := s.voter(b.cfg.Self)
	if b.cfg.Mutant == mutant.ElectsDespiteLeader && s.Role == Follower && b.compare(from, self) > 0 {
		b.act(Forget{})
		return
	}
	if s.Role == Follower && s.Leader == from.Origin && m.Term >= s.Term {
		b.act(Forget{}) // a voter that asks for a leader does not lead
		return
	}
	if !b.suspects {
		b.send(s, from.Origin, ordering.Alive)
		return
	}
	if m.Kind == ordering.Election && b.compare(self, from) > 0 && self.Eligible {
		b.send(s, from.Origin, ordering.OK)
	}
	// The sender ignored my pre-vote while it had a leader, and would grant it now. So
	// ask again, but only once for each voter. In the second half of a campaign, a new
	// one would throw away the votes that are on their way.
	if p := b.peer(from.Origin); s.Role == PreCandidate && b.phase == campaigning && !p.freed {
		p.freed = true
		b.act(Campaign{})
	}
}

// awaitLeader gives a leader T_co to be heard, after an OK of the target or the news
// that somebody leads (B4).
func (b *Bully) awaitLeader(s *Scene) {
	if b.phase == awaitingOK {
		b.enter(awaitingLeader, s.Now.Add(leaderWait+4*b.rtt(s)))
		b.wakeAt(b.phaseEnds)
	}
}

// pause lets voters of higher rank go first after a lost campaign (B6).
func (b *Bully) pause(s *Scene) {
	jitter := time.Duration(b.random() % uint64(rankPause))
	b.enter(pausing, s.Now.Add(time.Duration(b.above(s))*rankPause+jitter+1))
	b.restoreTargets()
}

// above returns how many voters rank above this one.
func (b *Bully) above(s *Scene) (n int) {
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
	b.phase = idle
	for _, p := range b.peers {
		p.dropped, p.reported = false, false
	}
}

func (b *Bully) enter(p phase, until time.Time) { b.phase, b.phaseEnds = p, until }
