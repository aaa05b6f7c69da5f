package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
)

// Order is where the final order stands here, for people. It is a snapshot.
type Order struct {
	Mode         ordering.Mode
	Epoch        uint64
	View         []ordering.Origin
	Leader       ordering.Origin // zero: none known
	Role         control.Role
	Leading      bool // this replica leads, and a record of its term is applied
	Term         uint64
	Voters       []ordering.Origin
	Outgoing     []ordering.Origin // voters too, while seats change
	Learners     []ordering.Origin
	FinalIndex   uint64
	OrderHash    ordering.Hash
	Applied      uint64
	Tentative    int               // entries that wait for their place
	WaitingFor   []ordering.Origin // replicas without which nothing becomes final
	Replicas     []Replica
	Diverged     uint64 // index at which replicas differ, so that this one is frozen; 0: it is not
	Differs      uint64 // index at which another replica said to differ; 0: none did
	SetBack      bool
	Forks        []ordering.Origin // that signed two entries for one place, or two votes in one term: in no view, with no seat
	Transferring ordering.Origin   // to whom this replica hands the lead over; zero: nobody

	Awaited []ordering.DeviceKey // members that a copy has not heard yet, while it waits (AwaitMember)
}

// Replica is what another replica said of its final list.
type Replica struct {
	Origin     ordering.Origin
	FinalIndex uint64
	OrderHash  ordering.Hash
	Clock      uint64
	Diverged   bool
	CatchingUp bool // it still fetches what was here when it came
}

// Order returns where the order stands.
func (c *Core) Order() Order {
	v := Order{SetBack: c.silent, Forks: slices.Concat(c.graph.Forks(), c.peers.accused())}
	v.Replicas = slices.Grow(v.Replicas, len(c.peers.connected))
	for _, o := range c.peers.instances() {
		if s := c.peers.standing(o); s != nil {
			v.Replicas = append(v.Replicas, Replica{Origin: o, FinalIndex: s.FinalIndex, OrderHash: s.OrderHash, Clock: s.Clock, Diverged: s.Diverged, CatchingUp: c.peers.catchingUp(o.Device)})
		}
	}
	if c.finality == nil {
		return v
	}
	list, st := c.finality.list, c.status
	e := list.Epoch()
	v.Mode, v.Epoch, v.View = e.Mode, e.N, e.View
	v.Term, v.Leader, v.Role, v.Leading, v.Transferring = st.Term, c.peers.leader(), st.Role, st.Leading, st.Transferring
	v.Voters, v.Outgoing, v.Learners = st.Conf.Voters, st.Conf.Outgoing, st.Conf.Learners
	v.FinalIndex, v.OrderHash, v.Applied = list.Index(), list.OrderHash(), list.Applied()
	v.Tentative = c.finality.holdback.Len()
	v.Diverged, _ = list.Diverged()
	v.Differs = c.finality.differs
	if checked := c.finality.checkedBy; checked != nil {
		for _, m := range c.graph.Members() {
			if p := c.peers.connected[m.Device]; m.Device != c.cfg.Self.Device && !checked[m.Device] && (p == nil || !p.met) {
				v.Awaited = append(v.Awaited, m.Device)
			}
		}
	}
	if v.WaitingFor = c.finality.missingVoters(); e.Mode == ordering.Lamport {
		v.WaitingFor = c.finality.missingMembers()
	}
	return v
}

// missingMembers names the members of the view whose acknowledgement is late. At a replica outside
// the view that hears none of them, that is the whole view.
func (l *ledger) missingMembers() []ordering.Origin {
	if late := l.holdback.WaitsFor(); len(late) > 0 && l.now.Sub(l.holdback.Since()) > 500*time.Millisecond {
		return slices.DeleteFunc(late, func(v ordering.Origin) bool { return v == l.cfg.Self })
	}
	view := l.list.Epoch().View
	if l.holdback.Len() == 0 || l.holdback.Member() || slices.ContainsFunc(view, l.peers.hears) {
		return nil
	}
	return slices.Clone(view)
}

// missingVoters names the voters that are not heard, if the others are no majority. While seats
// change, the voters of before count too.
func (l *ledger) missingVoters() []ordering.Origin {
	st := &l.status
	if st.Role != control.Leader && st.Leader != (ordering.Origin{}) && l.now.Sub(l.peers.heard[st.Leader]) < 2*time.Second {
		return nil
	}
	return l.votersOtherThan(l.peers.hears)
}

// lostVoters is missingVoters for a recovery (P11). There, a former member is lost even if it is heard,
// unless a member leads.
func (l *ledger) lostVoters() []ordering.Origin {
	if !l.peers.former(l.status.Leader.Device) && l.status.Leader != (ordering.Origin{}) {
		return l.missingVoters()
	}
	return l.votersOtherThan(func(v ordering.Origin) bool { return l.peers.hears(v) && !l.peers.former(v.Device) })
}

// votersOtherThan names the voters that are not present, if this replica and the present ones are no majority.
func (l *ledger) votersOtherThan(present func(ordering.Origin) bool) []ordering.Origin {
	var missing []ordering.Origin
	for _, half := range [][]ordering.Origin{l.status.Conf.Voters, l.status.Conf.Outgoing} {
		absent := slices.DeleteFunc(slices.Clone(half), func(v ordering.Origin) bool { return v == l.cfg.Self || present(v) })
		if 2*len(absent) >= len(half) {
			missing = append(missing, absent...)
		}
	}
	slices.SortFunc(missing, ordering.Origin.Compare)
	return slices.Compact(missing)
}

// HasSeat reports whether a device has a seat of the control log. It need not be a member any more.
func (c *Core) HasSeat(d ordering.DeviceKey) bool { return c.peers.hasSeat(d) }

// Erase is control.Log.Erase.
func (c *Core) Erase(released ordering.Released) {
	if c.finality != nil {
		c.finality.log.Erase(released)
	}
}

// MayLeave reports whether this replica can go without leaving the others without a leader.
func (c *Core) MayLeave() bool {
	conf := c.status.Conf
	if c.status.Role != control.Leader && (len(conf.Voters) != 2 || !conf.Votes(c.cfg.Self)) { // one of two voters stays until its seat is gone
		return true
	}
	return !slices.ContainsFunc(slices.Concat(conf.Voters, c.peers.instances()), func(v ordering.Origin) bool {
		heir := c.peers.entitled(v.Device) || !c.peers.entitled(c.cfg.Self.Device) && !c.wasMailbox(v.Device)
		return v != c.cfg.Self && c.peers.hears(v) && c.peers.trusted(v) && heir
	})
}
