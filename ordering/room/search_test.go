package room

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/lamport"
	"tertulia/ordering/linear"
	"tertulia/ordering/mutant"
)

// A search tries every schedule of a room of three replicas, the shorter ones first. The replicas
// are real Cores, under an owner that makes durable, sends and advances. A schedule says which
// message arrives next and where, who writes, when the leader changes the view, who dies at which
// step and comes back, and which message is lost.
//
// A Core cannot be copied, but it behaves the same after the same inputs. So the search knows a
// replica by its inputs, and replays them to have it again. It works out only once what an input
// does in a state, and looks that up from then on (see place). Two states are the same if all
// fields of the Cores are (see print_test.go).
//
// To keep the number of schedules in bounds, some things cannot happen:
//
//   - Standings and messages of the election arrive at once. One replica leads the control log
//     throughout; if it dies, it is elected again as soon as it is back.
//   - The followers' answers about the control log arrive at once. The messages of the leader to
//     one follower arrive together; which follower gets them first is open.
//   - A newer acknowledgement replaces one that still waits in the same lane, since it says more.
//   - Time passes only in steps (span) of one replica. A step is longer than all waits of a view
//     change, and there are too few steps for the waits of a second or more.
//   - Between two replicas, messages of different lanes overtake each other, those of one lane do
//     not.

const (
	span      = 400 * time.Millisecond // one step of time: more than all short waits together
	mostPause = 90 * time.Millisecond  // for acknowledgements within a step of time; other waits are longer
	mostLive  = 400                    // replicas kept ready to go on, instead of being replayed

	mostEnds   = 200              // of a search by breadth that are played to the end
	mostFinish = 40 * time.Second // until all entries are final, once all messages arrive
)

// lane is a kind of messages. Messages of different lanes may overtake each other.
type lane uint8

const (
	runs lane = iota
	acks
	seals
	records // of the control log
	lanes   // how many
	talk    // arrives at once
)

func laneOf(m ordering.Message) lane {
	switch m.(type) {
	case *ordering.Push:
		return runs
	case *ordering.Ack:
		return acks
	case *ordering.SealAsk, *ordering.SealOK, *ordering.CutWant, *ordering.CutHave:
		return seals
	case *ordering.Raft:
		return records
	case *ordering.Bully, *ordering.ReplicaStatus, *ordering.Relay, *ordering.Digest, *ordering.Have:
	}
	return talk
}

// stage says how often things happen in a search, at most.
type stage struct {
	says    [3]int8 // entries of each
	leader  int     // of the control log
	view    []int   // of the open epoch, the last replica among them; the leader joins it at once
	changes int8    // of the view that the leader begins
	crashes int8
	losses  int8
	ticks   int8
	states  int // that a search by breadth sees
	mutant  mutant.Mutant
}

// verb is a kind of input.
type verb uint8

const (
	hear    verb = iota // arg: a message
	connect             // of: with whom, as bits
	observe             // the same
	say
	passes
	fetched // arg: what a fetch brought
	change  // the view
	elected // the log campaigns
	forget  // whom the log follows
	dies
	pause // before the beginning
)

// input is one input of one replica. Doom says when the replica dies and comes back: 2k-1 is before
// the kth commit that follows, 2k after it, 0 never.
type input struct {
	verb verb
	of   int8
	doom int8
	arg  int32
}

// sent is a message on its way.
type sent struct {
	to  int8
	msg int32
}

// site is a replica under its owner.
type site struct {
	*replica
	base   time.Time
	ticks  int
	out    []sent
	fetch  *Fetch
	dead   bool             // in this input
	clock  uint64           // the highest in an acknowledgement of its own (L4)
	sealed *ordering.SealOK // the last that it sent (L-5)
	stable []linear.Final   // final by acknowledgements, not by a cut
	last   struct {
		epoch uint64
		key   ordering.Key // of the native that was final last
	}
	wrong string // the invariant that it broke
}

// place is one state of one replica.
type place struct {
	who    int
	from   int32 // the place before; -1: as restored
	by     input
	finals []linear.Final
	stable []linear.Final // by acknowledgements alone
	view   []ordering.Origin
	epoch  uint64
	have   ordering.Vector
	waits  bool // a tick is of use
	wrong  string
}

// outcome is what an input does to a replica.
type outcome struct {
	to    int32 // -1: not possible
	out   []sent
	fetch int32 // a fetch that it begins; -1: none
}

type move struct {
	at int32
	in input
}

// search tries schedules.
type search struct {
	stage
	t       testing.TB
	begin   *network // with whose disks each schedule begins
	places  []place
	byPrint map[[16]byte]int32
	moves   map[move]outcome
	live    map[int32]*site
	lived   []int32
	msgs    []ordering.Message
	byMsg   map[string]int32
	checked []ordering.Verified // of msgs that are pushes
	brought [][]int32           // what fetches brought, as pushes
	fetches []Fetch
	replays int
	calm    bool // all messages but those of a view change arrive at once
	already int  // finals at the beginning
}

func newSearch(t testing.TB, st stage) *search {
	s := &search{
		stage: st, t: t, byPrint: make(map[[16]byte]int32), moves: make(map[move]outcome),
		live: make(map[int32]*site), byMsg: make(map[string]int32),
	}
	s.begin = newNetworkOf(t, 21, 3, ordering.Lamport)
	w := s.begin
	w.shared()
	w.mesh()
	settled := func(view []int) func() bool {
		return func() bool {
			for _, x := range w.nodes {
				if o := x.core.Order(); !slices.Equal(o.View, s.origins(view)) || len(o.Voters) != 3 {
					return false
				}
			}
			return w.ledBy(2)
		}
	}
	if w.run(time.Minute, settled([]int{0, 1, 2})); !settled([]int{0, 1, 2})() {
		t.Fatal("no room to begin with")
	}
	w.run(2*time.Second, nil)
	if len(st.view) < 3 { // the others do not come back
		for _, x := range w.nodes {
			x.core.cfg.Waits.Readmit = time.Hour
			if f := x.core.finality; f.status.Leading {
				e := f.list.Epoch()
				f.leader.proposeCut(&lamport.Change{Epoch: e.N, View: e.View, Mode: e.Mode, Next: s.origins(st.view)}, f.holdback.Tips(f.holdback.Durable()))
				f.refresh()
				x.drive()
			}
		}
		if w.run(time.Minute, settled(st.view)); !settled(st.view)() {
			t.Fatal("no such view to begin with")
		}
	}
	return s
}

func (s *search) origins(who []int) (list []ordering.Origin) {
	for _, i := range who {
		list = append(list, s.begin.nodes[i].self)
	}
	slices.SortFunc(list, ordering.Origin.Compare)
	return list
}

// restored is a replica as it comes back from the disk that the search begins with.
func (s *search) restored(who int) *site {
	from := s.begin.nodes[who]
	w := &network{t: s.t, r: s.begin.r, now: s.begin.now, said: make(map[ordering.EntryID]ordering.Hash)}
	x := &site{base: w.now, replica: &replica{
		network: w, n: who, key: from.key, self: from.self, disk: slices.Clip(from.disk), have: from.have.Clone(),
		states: map[ordering.Hash]bool{from.have.Hash(): true}, finals: slices.Clip(from.finals), saved: from.saved,
	}}
	x.saved.Control = x.saved.Control.Clone()
	x.saved.Seen = slices.Clone(x.saved.Seen)
	cfg := from.core.cfg
	cfg.Mutant = s.mutant
	cfg.Waits = Waits{Stable: time.Hour, Hold: time.Hour, Evict: time.Hour, Readmit: time.Hour, Replace: time.Hour}
	x.core = New(cfg, Saved{})
	x.restart()
	return x
}

// intern gives a message a number.
func (s *search) intern(m ordering.Message) int32 {
	var key string
	switch m := m.(type) {
	case *ordering.Push:
		h := m.Run.Last().Hash()
		key = "push" + string(h[:])
	case *ordering.Digest:
		key = "digest" + string(m.Hash[:])
	case *ordering.Have:
		h := m.Vector.Hash()
		key = fmt.Sprint("have", m.Answer, string(h[:]))
	case ordering.Signal:
		key = "signal" + string(ordering.EncodeSignal(m))
	default:
		s.t.Fatalf("a message %T in a room in which all are connected", m)
	}
	n, known := s.byMsg[key]
	if !known {
		n = int32(len(s.msgs))
		s.byMsg[key], s.msgs, s.checked = n, append(s.msgs, m), append(s.checked, ordering.Verified{})
		if p, ok := m.(*ordering.Push); ok {
			v, err := ordering.VerifyRun(p.Run)
			if err != nil {
				s.t.Fatal(err)
			}
			s.checked[n] = v
		}
	}
	return n
}

// do gives a site an input, and reports whether that is possible.
func (s *search) do(x *site, in input) bool {
	x.out, x.fetch, x.dead = x.out[:0], nil, false
	peer := func() ordering.DeviceKey { return s.begin.nodes[in.of].self.Device }
	switch in.verb {
	case hear:
		if _, ok := s.msgs[in.arg].(*ordering.Push); ok {
			_ = x.core.Receive(x.now, peer(), s.checked[in.arg])
		} else if err := x.core.Hear(x.now, peer(), s.msgs[in.arg]); err != nil {
			x.wrong = fmt.Sprintf("a message is refused: %v", err)
		}
	case connect, observe:
		for i, y := range s.begin.nodes {
			switch {
			case in.of&(1<<i) == 0:
			case in.verb == connect:
				x.core.Connect(x.now, y.self.Device)
			default:
				x.core.Observe(x.now, y.self.Device, PeerHealth{DiskOK: true, Hears: devices(s.origins([]int{0, 1, 2}))})
			}
		}
	case say:
		refs, err := x.core.Say(x.now, x.base, line)
		switch {
		case err != nil:
			return false
		case s.ts(x, refs[0]) <= x.clock:
			x.wrong = fmt.Sprintf("L-1: an entry has ts %d after an acknowledgement of clock %d", s.ts(x, refs[0]), x.clock)
		}
	case passes:
		x.ticks++
		x.now = x.base.Add(time.Duration(x.ticks) * span)
		x.core.Tick(x.now)
	case fetched:
		for _, m := range s.brought[in.arg] {
			_ = x.core.Pulled(x.now, peer(), s.checked[m])
		}
		x.core.Fetched(x.now, peer(), nil)
	case change:
		f := x.core.finality
		if !f.status.Leading || f.leader.change != nil || !f.isLamport() {
			return false
		}
		f.leader.startChange(ordering.Lamport, f.list.Epoch().View)
	case elected:
		x.core.finality.log.Campaign()
		x.core.finality.refresh()
	case forget:
		x.core.finality.log.ForgetLeader()
		x.core.finality.refresh()
	case dies:
		x.die()
	case pause:
		x.base = x.base.Add(4 * lamport.AckPause)
		x.now = x.base
		x.core.Tick(x.now)
	}
	x.work(s, in.doom)
	return in.doom == 0 || x.dead
}

func (s *search) ts(x *site, r ordering.Ref) uint64 { return x.core.graph.ClockOf(r.Origin) }

func devices(all []ordering.Origin) (list []ordering.DeviceKey) {
	for _, o := range all {
		list = append(list, o.Device)
	}
	return list
}

func (x *site) die() {
	x.dead = true
	x.restart()
}

// work does the owner's part until the Core has nothing more to do.
func (x *site) work(s *search, doom int8) {
	for commit := int8(1); ; commit++ {
		r := x.core.Ready()
		if r.Empty() {
			due := x.core.finality.holdback.AckDue()
			if due.IsZero() || due.After(x.now.Add(lamport.AckPause)) {
				x.core.Advance(x.now)
				return
			}
			x.now = x.now.Add(lamport.AckPause)
			if x.now.Sub(x.base) >= time.Duration(x.ticks)*span+mostPause {
				panic("room: a search whose replicas acknowledge too often to stand still")
			}
			x.core.Advance(x.now)
			commit--
			continue
		}
		if s.mutant == mutant.AckEarly { // it is the owner's, as in the simulator
			r.Send = slices.DeleteFunc(slices.Clone(r.Send), func(m Envelope) bool {
				_, early := m.Msg.(*ordering.Ack)
				if early {
					x.send(s, m)
				}
				return early
			})
		}
		if doom == 2*commit-1 {
			x.die()
			doom = 0
			commit = 0
			continue
		}
		x.persist(r)
		x.note(r.Final)
		if doom == 2*commit {
			x.die()
			doom = 0
			commit = 0
			continue
		}
		for _, m := range r.Send {
			x.durable(m.Msg)
			x.send(s, m)
		}
		if r.Fetch != nil {
			x.fetch = r.Fetch
		}
		x.core.Advance(x.now)
	}
}

// note checks new finals, and keeps those that acknowledgements alone made final.
func (x *site) note(finals []linear.Final) {
	is := x.core.finality.list.Epoch()
	for _, f := range finals {
		if f.Epoch == is.N {
			x.stable = append(slices.Clip(x.stable), f)
		}
		if f.Epoch != x.last.epoch {
			x.last.epoch, x.last.key = f.Epoch, ordering.Key{}
		}
		if f.Epoch != is.N || !slices.Contains(is.View, f.ID.Origin) {
			continue // a cut may have made it final
		}
		k := x.key(f.ID)
		if k.Compare(x.last.key) <= 0 {
			x.wrong = fmt.Sprintf("L-3: %s is final after what sorts behind it", f.ID)
		}
		x.last.key = k
	}
}

// key finds the key of an entry on disk.
func (x *site) key(id ordering.EntryID) ordering.Key {
	for _, a := range x.disk {
		for _, e := range a.Run.Run().Entries {
			if e.ID() == id {
				return e.Key()
			}
		}
	}
	panic("room: a final that is not on the disk")
}

// send notes a message, and checks that the replica may send it.
func (x *site) send(s *search, m Envelope) {
	switch m := m.Msg.(type) {
	case *ordering.Ack:
		x.clock = max(x.clock, m.Clock)
		if ok := x.sealed; ok != nil && m.Epoch == ok.Epoch {
			for i, t := range m.Have {
				if t.Seq > ok.Have[i].Seq {
					x.wrong = fmt.Sprintf("L-5: an acknowledgement of epoch %d goes beyond the seal", m.Epoch)
				}
			}
		}
	case *ordering.SealOK:
		x.sealed = m
	}
	to := slices.IndexFunc(s.begin.nodes, func(y *replica) bool { return y.self.Device == m.To })
	x.out = append(x.out, sent{int8(to), s.intern(m.Msg)})
}

// site takes a replica that is in a place.
func (s *search) site(at int32) *site {
	if x := s.live[at]; x != nil {
		delete(s.live, at)
		return x
	}
	p := &s.places[at]
	if p.from < 0 {
		return s.restored(p.who)
	}
	x := s.site(p.from)
	s.replays++
	s.do(x, p.by)
	return x
}

// step returns what an input does to a replica in a place.
func (s *search) step(at int32, in input) outcome {
	k := move{at, in}
	if o, known := s.moves[k]; known {
		return o
	}
	x := s.site(at)
	if !s.do(x, in) {
		s.moves[k] = outcome{to: -1}
		return s.moves[k]
	}
	o := outcome{out: slices.Clone(x.out), fetch: -1}
	if x.fetch != nil {
		o.fetch = int32(len(s.fetches))
		s.fetches = append(s.fetches, *x.fetch)
	}
	o.to = s.place(x, at, in)
	s.moves[k] = o
	s.keepAlive(o.to, x)
	return o
}

// keepAlive keeps a replica ready to go on from a place.
func (s *search) keepAlive(at int32, x *site) {
	if s.live[at] != nil {
		return
	}
	s.live[at] = x
	if s.lived = append(s.lived, at); len(s.lived) > mostLive {
		delete(s.live, s.lived[0])
		s.lived = s.lived[1:]
	}
}

// place numbers the state that a replica is in.
func (s *search) place(x *site, from int32, by input) int32 {
	h := x.print()
	if n, known := s.byPrint[h]; known {
		return n
	}
	n := int32(len(s.places))
	s.byPrint[h] = n
	o := x.core.finality
	p := place{who: x.n, from: from, by: by, finals: x.finals, stable: x.stable, view: o.list.Epoch().View, epoch: o.list.Epoch().N, have: x.have.Clone(), wrong: x.wrong}
	until := x.base.Add(time.Duration(x.ticks+1) * span)
	due := earliest(x.core.exchange.fetchDue(), o.lamportDeadline())
	if o.leader.mayPropose() {
		due = earliest(due, o.leader.changeDeadline())
	}
	p.waits = !due.IsZero() && !due.After(until)
	s.places = append(s.places, p)
	return n
}
