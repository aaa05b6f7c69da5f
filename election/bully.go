package election

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

const (
	// suspectAfter is how long a leader counts as heard after a consensus message
	// that did not come from it directly (B4).
	suspectAfter = 500 * time.Millisecond

	// wakePause is how long no election starts after a sleep: the longest time-out
	// of a busy link (B10).
	wakePause = maxTimeout

	maxRTT = 2 * time.Second
)

// Config has the parameters of a Bully.
type Config struct {
	Self   ordering.Origin
	Hold   time.Duration // T_hold of B8; zero means DefaultHold
	Seed   uint64        // of the jitter of B6; differs between replicas
	Mutant mutant.Mutant // see package mutant
}

// Bully decides, for one replica of one room, when to campaign and when to hand
// the leadership over (docs/protocol.md#election). Its mistakes only cost time:
// Raft makes sure that a term has one leader.
//
// Every call decides anew from the whole Scene, so a lost message or a refused
// action only causes a delay (B4). Its memory is bounded by the number of voters.
type Bully struct {
	cfg     Config
	peers   map[ordering.Origin]*peer
	rng     uint64 // state of splitmix64
	actions []Action

	now            time.Time // of the last call
	deadline       time.Time
	wakePauseEnds  time.Time // B10
	suspects       bool
	announcedTerm  uint64          // B7: of the last COORDINATOR
	transferredAt  time.Time       // B9: the last Transfer of a leader that is about to leave
	formerLeads    time.Time       // B13: since when a former member leads, or since the last Depose; zero: a member leads
	believedLeader ordering.Origin // mutant.CoordinatorBelieved only
	electionState
}

// peer is what a Bully remembers of one voter.
type peer struct {
	lastTerm, lastIndex uint64 // the end of its log, by its own messages

	// Of the present election.
	reported bool // it has sent a message
	dropped  bool // B4: as a target, since the last pause
	freed    bool // it lost its leader during my campaign

	// For takeovers and transfers.
	heard      bool // at the last call
	flaps      int  // B8: losses and takeovers since it was last steady for maxHold
	flappedAt  time.Time
	readySince time.Time // B8: zero while it may not take over
	caughtUpAt time.Time // when it was last seen to be caught up
	offered    bool      // B9: it was offered the leadership and did not take it
}

// New returns a Bully that has not heard of any voter.
func New(cfg Config) *Bully {
	if cfg.Hold <= 0 {
		cfg.Hold = DefaultHold
	}
	return &Bully{cfg: cfg, peers: make(map[ordering.Origin]*peer), rng: cfg.Seed}
}

// Update decides what to do. Call it whenever the Scene has changed, and at the
// Deadline.
func (b *Bully) Update(s Scene) {
	first := b.now.IsZero()
	b.now, b.deadline = s.Now, time.Time{}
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
	case s.Role == Leader: // B11 is the control log's part
		b.endElection()
		b.lead(&s, self)
	case !b.suspects: // P-8
		b.endElection()
		if l := s.voter(s.Leader); l == nil || !l.Heard {
			b.wakeAt(s.LeaderHeard.Add(suspectAfter + 1))
		}
		b.depose(&s, self)
	default:
		b.elect(&s)
	}
}

// observe is for a replica that does not know itself as a voter. It does not
// campaign. But the others may count it as a voter already, if a change of seats is
// not applied here yet. So it forgets a lost leader, which lets it give its vote.
func (b *Bully) observe(s *Scene) {
	switch {
	case s.Leader == (ordering.Origin{}) || s.Role != Follower:
	case b.suspects:
		b.act(Forget{})
	default:
		b.wakeAt(s.LeaderHeard.Add(suspectAfter + 1))
	}
}

// Hear handles a message and then does what Update does. The caller has verified
// that the message comes from this origin.
func (b *Bully) Hear(s Scene, from ordering.Origin, m *ordering.Bully) {
	if b.cfg.Mutant == mutant.CoordinatorBelieved && m.Kind == ordering.Coordinator {
		b.believedLeader = from
		if s.Role == Leader {
			b.act(Transfer{from})
		}
	}
	v := s.voter(from)
	if v == nil || from == b.cfg.Self || s.voter(b.cfg.Self) == nil {
		asks := m.Kind == ordering.Election || m.Kind == ordering.Probe
		if asks && s.Role == Follower && s.Leader != (ordering.Origin{}) && (s.Leader == from && m.Term >= s.Term || !b.hearsLeader(&s)) {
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
		if m.Term >= s.Term { // a hint (B7); one of an older term is out of date
			b.awaitLeader(&s)
		}
	}
}

// Woke says that the process slept (B10).
func (b *Bully) Woke(now time.Time) {
	if b.cfg.Mutant != mutant.WakesBlind {
		b.wakePauseEnds = now.Add(wakePause)
	}
}

// Actions returns what the caller has to do, in this order, and clears the list.
// Call it after every Update and Hear.
func (b *Bully) Actions() []Action {
	a := b.actions
	b.actions = nil
	return a
}

// Deadline returns when to call Update next if nothing changes until then; zero
// means never.
func (b *Bully) Deadline() time.Time { return b.deadline }

// Suspects reports whether the last Update saw no leader, or one that is not heard.
func (b *Bully) Suspects() bool { return b.suspects }

// hearsLeader reports whether the leader is heard, directly or within the last
// suspectAfter through others (B4).
func (b *Bully) hearsLeader(s *Scene) bool {
	if s.Role == Leader {
		return true
	}
	if b.cfg.Mutant == mutant.CoordinatorBelieved {
		if v := s.voter(b.believedLeader); v != nil && v.Heard {
			return true
		}
	}
	if s.Leader == (ordering.Origin{}) {
		return false
	}
	l := s.voter(s.Leader)
	if b.cfg.Mutant == mutant.ElectsDespiteLeader && l != nil {
		if self := s.voter(b.cfg.Self); self != nil && b.compare(self, l) > 0 {
			return false
		}
	}
	return l != nil && l.Heard || s.Now.Sub(s.LeaderHeard) <= suspectAfter
}

// rtt returns the longest round trip to a voter that is heard, at most maxRTT.
func (b *Bully) rtt(s *Scene) time.Duration {
	var d time.Duration
	for i := range s.Voters {
		if v := &s.Voters[i]; v.Heard && v.Origin != b.cfg.Self {
			d = max(d, v.RTT)
		}
	}
	return min(d, maxRTT)
}

// compare orders two voters by rank. A former member ranks below every member (B13).
func (b *Bully) compare(v, w *Voter) int {
	if v.Former != w.Former {
		if v.Former {
			return -1
		}
		return 1
	}
	if b.cfg.Mutant == mutant.NamesAsStrings && v.Rank.Priority == w.Rank.Priority && v.Rank.Name != w.Rank.Name {
		if v.Rank.Name < w.Rank.Name {
			return -1
		}
		return 1
	}
	return v.Rank.Compare(w.Rank)
}

func (b *Bully) send(s *Scene, to ordering.Origin, k ordering.BullyKind) {
	m := &ordering.Bully{Kind: k, Term: s.Term, LastTerm: s.LastTerm, LastIndex: s.LastIndex}
	if k == ordering.Alive || k == ordering.Coordinator {
		if m.Leader = s.Leader; s.Role == Leader {
			m.Leader = b.cfg.Self
		}
	}
	b.act(Send{to, m})
}

// act appends an action and removes an older one of the same kind, so that the
// length of the list is bounded by the number of voters.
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

// wakeAt moves the deadline forward to the given time. It ignores a time that has
// passed: what was due then is done, and the rest waits for a change.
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
