package election

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

const (
	// suspectAfter is how long a relayed Raft message counts as evidence that the leader is alive (B4).
	suspectAfter = 500 * time.Millisecond

	// wakePause is how long elections are suspended after the machine wakes from sleep (B10). It equals the
	// longest failure detector timeout on a busy link.
	wakePause = maxTimeout
)

// Config has the parameters of a Bully.
type Config struct {
	Self ordering.Origin
	// Hold is how long a higher-ranking voter must be stable before it takes over (T_hold in B8). Zero means
	// DefaultHold.
	Hold   time.Duration
	Seed   uint64        // seeds the backoff jitter (B6); must differ between replicas
	Mutant mutant.Mutant // deliberate bug for tests; see package mutant
}

// Bully decides when one replica of a room should campaign and when it should transfer leadership
// (docs/protocol/election.md#election). A wrong decision only costs time, because Raft guarantees at most one leader
// per term.
//
// Every call re-evaluates the whole [Input], so a lost message or a refused action only causes a delay (B4).
// Memory use is bounded by the number of voters.
type Bully struct {
	cfg     Config
	peers   map[ordering.Origin]*peer
	rng     uint64 // state of splitmix64
	actions []Action

	now           time.Time     // time of the last Update
	lastRTT       time.Duration // longest round trip at the last Update
	deadline      time.Time
	wakePauseEnds time.Time // no election starts before this time (B10)
	suspects      bool
	announcedTerm uint64    // term of the last COORDINATOR message sent (B7)
	transferredAt time.Time // time of the last Transfer while draining (B9)
	// formerLeaderSince is when a former member was first seen leading, or the time of the last Depose. It is zero
	// while a current member leads (B13).
	formerLeaderSince time.Time
	believedLeader    ordering.Origin // used only by mutant.CoordinatorBelieved
	electionState
}

// peer is the state that a Bully keeps for each voter.
type peer struct {
	lastTerm, lastIndex uint64 // the voter's last log position, as it reported

	// State of the current election.
	reported   bool // the voter has sent an election message
	dropped    bool // timed out as the target; skipped until the next pause (B4)
	lostLeader bool // the voter lost its leader during our campaign

	// State for takeovers and leadership transfers.
	heard      bool // the voter was reachable at the last Update
	flaps      int  // outages and takeovers; reset after maxHold without any (B8)
	flappedAt  time.Time
	readySince time.Time // zero while the voter is not ready to take over (B8)
	caughtUpAt time.Time // when the voter's log was last seen up to date
	offered    bool      // a transfer to this voter was already tried (B9)
}

// New returns a Bully with no voter state.
func New(cfg Config) *Bully {
	if cfg.Hold <= 0 {
		cfg.Hold = DefaultHold
	}
	return &Bully{cfg: cfg, peers: make(map[ordering.Origin]*peer), rng: cfg.Seed}
}

// Update evaluates s and queues the resulting actions. Call it whenever the [Input] changes and when the
// Deadline expires.
func (b *Bully) Update(s Input) {
	first := b.now.IsZero()
	b.now, b.deadline = s.Now, time.Time{}
	b.lastRTT = b.rtt(&s)
	justWoke := s.Now.Before(b.wakePauseEnds) && len(s.Voters) > 1
	b.trackPeers(&s, justWoke)
	b.suspects = !b.hearsLeader(&s)
	b.trackVote(&s, first)
	b.trackFormer(&s)

	self := s.voter(b.cfg.Self)
	switch {
	case self == nil:
		b.endElection()
		b.observe(&s)
	case justWoke:
		b.endElection()
		b.wakeAt(b.wakePauseEnds)
	case s.Role == Leader: // the control log handles stepping down (B11)
		b.endElection()
		b.lead(&s, self)
	case !b.suspects: // a reachable leader needs no election (P-8)
		b.endElection()
		if l := s.voter(s.Leader); l == nil || !l.Heard {
			b.wakeAt(s.LeaderHeard.Add(b.leaderTimeout(&s) + 1))
		}
		b.depose(&s, self)
	default:
		b.elect(&s)
	}
}

// observe updates a replica that is not a voter according to its own log. Such a replica never campaigns, but
// its peers may already count it as a voter if it has yet to apply a seat change. It therefore forgets an
// unreachable leader, so that Raft lets it vote.
func (b *Bully) observe(s *Input) {
	switch {
	case s.Leader == (ordering.Origin{}) || s.Role != Follower:
	case b.suspects:
		b.act(Forget{})
	default:
		b.wakeAt(s.LeaderHeard.Add(b.leaderTimeout(s) + 1))
	}
}

// Hear handles an election message and re-evaluates s as Update does. The caller must have authenticated the
// sender.
func (b *Bully) Hear(s Input, from ordering.Origin, m *ordering.Bully) {
	b.mutateHear(&s, from, m)
	v := s.voter(from)
	if v == nil || from == b.cfg.Self || s.voter(b.cfg.Self) == nil {
		asks := m.Kind == ordering.Election || m.Kind == ordering.Probe
		followsLeader := s.Role == Follower && s.Leader != (ordering.Origin{})
		if !asks || !followsLeader {
			return
		}
		leaderSteppedDown := s.Leader == from && m.Term >= s.Term
		if leaderSteppedDown || !b.hearsLeader(&s) {
			b.act(Forget{}) // see observe
		}
		return
	}
	p := b.peer(from)
	p.reported = true
	if newer(m.LastTerm, m.LastIndex, p.lastTerm, p.lastIndex) { // messages may arrive out of order
		p.lastTerm, p.lastIndex = m.LastTerm, m.LastIndex
	}
	b.Update(s)
	if s.Now.Before(b.wakePauseEnds) {
		return
	}
	switch m.Kind {
	case ordering.Election, ordering.Probe:
		b.answer(&s, v, m)
	case ordering.OK:
		if from == b.target {
			b.awaitLeader(&s)
		}
	case ordering.Alive, ordering.Coordinator:
		if m.Term >= s.Term { // only a hint (B7); ignore stale terms
			b.awaitLeader(&s)
		}
	}
}

// Woke records that the process resumed from sleep, which briefly suspends elections (B10).
func (b *Bully) Woke(now time.Time) {
	if !b.cfg.mutantWakesBlind() {
		b.wakePauseEnds = now.Add(wakePause + ReplyLag(b.lastRTT))
	}
}

// Actions returns and clears the queued actions, which the caller must perform in order. Call it after every
// Update and Hear.
func (b *Bully) Actions() []Action {
	a := b.actions
	b.actions = nil
	return a
}

// Deadline returns when to call Update next if nothing changes until then; zero
// means never.
func (b *Bully) Deadline() time.Time { return b.deadline }

// Suspects reports whether the leader was unknown or unreachable at the last Update.
func (b *Bully) Suspects() bool { return b.suspects }

// hearsLeader reports whether the leader is directly reachable, or a relayed message from it arrived within
// suspectAfter (B4).
func (b *Bully) hearsLeader(s *Input) bool {
	if s.Role == Leader || b.cfg.mutantCoordinatorBelieved() && b.hearsBelievedLeader(s) {
		return true
	}
	if s.Leader == (ordering.Origin{}) {
		return false
	}
	l := s.voter(s.Leader)
	if b.cfg.mutantElectsDespiteLeader() && b.outranksLeader(s, l) {
		return false
	}
	return l != nil && l.Heard || s.Now.Sub(s.LeaderHeard) <= b.leaderTimeout(s)
}

// leaderTimeout returns suspectAfter, lengthened for slow links, where the leader ticks less often (B14).
func (b *Bully) leaderTimeout(s *Input) time.Duration { return suspectAfter + Lag(b.rtt(s)) }

// rtt returns the longest round-trip time to a reachable voter, capped at MaxRTT.
func (b *Bully) rtt(s *Input) time.Duration {
	var d time.Duration
	for i := range s.Voters {
		if v := &s.Voters[i]; v.Heard && v.Origin != b.cfg.Self {
			d = max(d, v.RTT)
		}
	}
	return min(d, MaxRTT)
}

// compare orders two voters by rank. A former member ranks below every member (B13).
func (b *Bully) compare(v, w *Voter) int {
	if v.Former != w.Former {
		if v.Former {
			return -1
		}
		return 1
	}
	if b.cfg.mutantNamesAsStrings() {
		return compareNamesAsStrings(v.Rank, w.Rank)
	}
	return v.Rank.Compare(w.Rank)
}

func (b *Bully) send(s *Input, to ordering.Origin, k ordering.BullyKind) {
	m := &ordering.Bully{Kind: k, Term: s.Term, LastTerm: s.LastTerm, LastIndex: s.LastIndex}
	if k == ordering.Alive || k == ordering.Coordinator {
		m.Leader = s.Leader
		if s.Role == Leader {
			m.Leader = b.cfg.Self
		}
	}
	b.act(Send{to, m})
}

// act queues an action, replacing any equivalent older action. This bounds the queue by the number of voters.
func (b *Bully) act(a Action) {
	b.actions = slices.DeleteFunc(b.actions, func(o Action) bool {
		if said, ok := o.(Send); ok {
			say, ok := a.(Send)
			return ok && say.To == said.To && say.Msg.Kind == said.Msg.Kind
		}
		return o == a
	})
	b.actions = append(b.actions, a)
}

// wakeAt sets the deadline to t unless an earlier deadline is set. It ignores past times: work that was due
// has been done, or is blocked until the input changes.
func (b *Bully) wakeAt(t time.Time) {
	if !t.After(b.now) {
		return
	}
	if b.deadline.IsZero() || t.Before(b.deadline) {
		b.deadline = t
	}
}

func (b *Bully) peer(o ordering.Origin) *peer {
	p := b.peers[o]
	if p == nil {
		p = &peer{}
		b.peers[o] = p
	}
	return p
}

// random returns the next number of splitmix64 (Steele, Lea, Flood 2014).
func (b *Bully) random() uint64 {
	b.rng += 0x9e3779b97f4a7c15
	z := b.rng
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}
