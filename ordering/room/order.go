package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/lamport"
)

// Order is a snapshot of the local ordering state, for display.
type Order struct {
	Mode         ordering.Mode
	Epoch        uint64
	View         []ordering.Origin
	Leader       ordering.Origin // zero: none known
	Role         control.Role
	Leading      bool // this replica leads, and a record of its term is applied
	Term         uint64
	Voters       []ordering.Origin
	Outgoing     []ordering.Origin // the old voters during a joint configuration
	Learners     []ordering.Origin
	FinalIndex   uint64
	OrderHash    ordering.Hash
	Applied      uint64
	Tentative    int               // number of entries that are not final; 0 if none of them needs a place (L8)
	WaitingFor   []ordering.Origin // replicas that are blocking finality
	Replicas     []Replica
	Diverged     uint64 // index at which the local list diverged and froze, or 0
	Differs      uint64 // index at which a peer reported a different order, or 0
	SetBack      bool
	Forks        []ordering.Origin // origins that may not vote, lead or join the Lamport view for forking or voting twice
	Transferring ordering.Origin   // target of the current leadership transfer, or zero

	Awaited    []ordering.DeviceKey // members that AwaitMember or an inheritance is still waiting for
	Inheriting bool                 // this replica expects to inherit the only vote (P14)

	// Behind means that no leader is known, and that a connected member has committed more of the control log. Voters may
	// then be outdated, and that member may have no seat from which to send the records.
	Behind bool

	Lost      []ordering.Origin // the voters that a recovery would go on without, or nil if the others are a majority
	Split     bool              // the control log has split, which only a recovery repairs
	OtherSide []ordering.Origin // the connected replicas on the other side of that split
}

// Replica is a peer's reported progress in the final list.
type Replica struct {
	Origin     ordering.Origin
	FinalIndex uint64
	OrderHash  ordering.Hash
	Clock      uint64
	Diverged   bool
	CatchingUp bool // still fetching the entries that we had when it connected
	Former     bool // it says that it has left or was removed
}

// ProvableIndex returns the final index up to which this replica can bring other members, or soon can. That is less than
// its own final index only if it has no seat, and no leader is there to attest its list (P15).
func (c *Core) ProvableIndex() uint64 {
	if c.finality == nil {
		return 0
	}
	if c.peers.reachable(c.peers.leader()) {
		return c.finality.list.Index()
	}
	return c.finality.attestations.provableToPeers()
}

// Order returns the current ordering state.
func (c *Core) Order() Order {
	v := Order{SetBack: c.rolledBack, Forks: slices.Concat(c.graph.Forks(), c.peers.sortedDoubleVoters())}
	v.Replicas = slices.Grow(v.Replicas, len(c.peers.connected))
	for _, o := range c.peers.instances() {
		if s := c.peers.statusOf(o); s != nil {
			v.Replicas = append(v.Replicas, Replica{
				Origin:     o,
				FinalIndex: s.FinalIndex,
				OrderHash:  s.OrderHash,
				Clock:      s.Clock,
				Diverged:   s.Diverged,
				CatchingUp: c.peers.catchingUp(o.Device),
				Former:     s.Former,
			})
			isAhead := s.Commit > c.status.Commit && c.graph.IsMember(o.Device)
			v.Behind = v.Behind || isAhead && c.peers.leader() == ordering.Origin{}
		}
	}
	if c.finality == nil {
		return v
	}
	list, st := c.finality.list, c.status
	e := list.Epoch()
	v.Mode = e.Mode
	v.Epoch = e.N
	v.View = e.View

	v.Term = st.Term
	v.Leader = c.peers.leader()
	v.Role = st.Role
	v.Leading = st.Leading
	v.Transferring = st.Transferring
	v.Voters = st.Conf.Voters
	v.Outgoing = st.Conf.Outgoing
	v.Learners = st.Conf.Learners

	v.FinalIndex = list.Index()
	v.OrderHash = list.OrderHash()
	v.Applied = list.Applied()
	v.Tentative = c.finality.holdback.Outstanding()
	v.Diverged, _ = list.Diverged()
	v.Differs = c.finality.differs
	v.Lost = c.finality.lostVoters()
	v.OtherSide = c.finality.otherSide()
	v.Split = len(v.OtherSide) > 0 || c.finality.log.Blocked()
	if checked := c.finality.checkedBy; checked != nil {
		for _, m := range c.graph.Members() {
			p := c.peers.connected[m.Device]
			connected := p != nil && p.handshakeDone
			if m.Device != c.cfg.Self.Device && !checked[m.Device] && !connected {
				v.Awaited = append(v.Awaited, m.Device)
			}
		}
	}
	if c.finality.awaitsInheritance() && !c.finality.inheritanceIsStuck() {
		v.Inheriting = true
		v.Awaited = c.finality.awaitedWitnesses()
	}
	v.WaitingFor = c.finality.missingVoters()
	if e.Mode == ordering.Lamport {
		v.WaitingFor = c.finality.missingMembers()
	}
	return v
}

// Inspection holds the details of the ordering state that explain why entries are not final.
type Inspection struct {
	Queue         lamport.Explanation
	Log           control.Status
	MissingVoters []ordering.Origin // the unreachable voters, if there is no majority without them
}

// Inspect returns the current details. Its cost grows with the hold-back queue.
func (c *Core) Inspect() Inspection {
	f := c.finality
	if f == nil {
		return Inspection{}
	}
	return Inspection{Queue: f.holdback.Explain(c.graph.Have()), Log: f.log.Status(), MissingVoters: f.missingVoters()}
}

// missingMembers returns the view members whose acknowledgement is overdue. If this replica is outside the
// view and can reach none of its members, it returns them all.
func (l *ledger) missingMembers() []ordering.Origin {
	if late := l.holdback.WaitsFor(); len(late) > 0 && l.now.Sub(l.holdback.Since()) > 500*time.Millisecond+l.replyLag {
		if l.awaitsBundle() {
			return slices.DeleteFunc(late, l.peers.reachable)
		}
		return slices.DeleteFunc(late, func(v ordering.Origin) bool { return v == l.cfg.Self })
	}
	view := l.list.Epoch().View
	if l.holdback.Outstanding() == 0 || l.holdback.Member() || slices.ContainsFunc(view, l.peers.reachable) {
		return nil
	}
	return slices.Clone(view)
}

// directAcksAfter is the time by which a waiting observer has asked the view for its Acks, and has had the answers.
const directAcksAfter = 2 * time.Second

// awaitsBundle reports whether this replica is an observer of a large room that cannot tell yet whose Ack is missing. The
// leader passes the Acks on only when it has all of them (L12).
func (l *ledger) awaitsBundle() bool {
	hasAnswers := l.now.Sub(l.holdback.Since()) > directAcksAfter+l.replyLag
	return !hasAnswers && !l.holdback.Member() && l.peers.reliesOnLeader()
}

// missingVoters returns the unreachable voters if there is no quorum without them. In a joint configuration
// it also checks the outgoing voters.
func (l *ledger) missingVoters() []ordering.Origin {
	st := &l.status
	follows := st.Role != control.Leader && st.Leader != (ordering.Origin{})
	if follows && l.now.Sub(l.peers.heard[st.Leader]) < 2*time.Second+l.replyLag {
		return nil
	}
	return l.votersOtherThan(l.peers.reachable)
}

// lostVoters is like missingVoters, but for deciding on a recovery (P11). It also counts reachable former
// members as lost, because they may be unable to elect a leader or to close a Lamport epoch (B13).
func (l *ledger) lostVoters() []ordering.Origin {
	memberLeads := !l.peers.former(l.status.Leader.Device) && l.status.Leader != (ordering.Origin{})
	hasFormerVoter := slices.ContainsFunc(l.voters(), func(v ordering.Origin) bool { return l.peers.former(v.Device) })
	if memberLeads && (!hasFormerVoter || !l.isLamport()) {
		return l.missingVoters()
	}
	return l.votersOtherThan(func(v ordering.Origin) bool { return l.peers.reachable(v) && !l.peers.former(v.Device) })
}

// votersOtherThan returns the voters for which present is false, if the rest, including this replica, are not
// a majority.
func (l *ledger) votersOtherThan(present func(ordering.Origin) bool) []ordering.Origin {
	var missing []ordering.Origin
	for _, half := range [][]ordering.Origin{l.status.Conf.Voters, l.status.Conf.Outgoing} {
		absent := slices.DeleteFunc(slices.Clone(half), func(v ordering.Origin) bool {
			return v == l.cfg.Self || present(v)
		})
		if 2*len(absent) >= len(half) {
			missing = append(missing, absent...)
		}
	}
	slices.SortFunc(missing, ordering.Origin.Compare)
	return slices.Compact(missing)
}

// HasSeat reports whether a device is a voter or learner of the control log. This can be true of a former
// member.
func (c *Core) HasSeat(d ordering.DeviceKey) bool { return c.peers.hasSeat(d) }

// Erase removes the bodies of deleted entries from the control log; see [control.Log.Erase].
func (c *Core) Erase(released ordering.Released) {
	if c.finality != nil {
		c.finality.log.Erase(released)
	}
}

// MayLeave reports whether this replica can shut down now. It is false while leadership, or one of only two
// votes, can still be handed to a peer, and while a peer has yet to attest the last final positions (P15).
func (c *Core) MayLeave() bool {
	if c.finality != nil && c.finality.attestations.isOwed() {
		return false
	}
	conf := c.status.Conf
	// With two voters, each is needed for a quorum until it is removed.
	oneOfTwoVoters := len(conf.Voters) == 2 && conf.Votes(c.cfg.Self)
	if c.status.Role != control.Leader && !oneOfTwoVoters {
		return true
	}
	canSucceed := func(v ordering.Origin) bool {
		if v == c.cfg.Self || !c.peers.reachable(v) || !c.peers.trusted(v) {
			return false
		}
		return c.peers.mayVote(v.Device) || !c.peers.mayVote(c.cfg.Self.Device) && !c.wasMailbox(v.Device)
	}
	candidates := slices.Concat(conf.Voters, c.peers.instances())
	return !slices.ContainsFunc(candidates, canSucceed)
}
