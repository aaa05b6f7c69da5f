// Package sim plays the life of a room in simulated worlds: 2 to 9 replicas, their
// disks and clocks, the network between them, and the people who write. The replicas
// are real room.Cores. Everything else is a model, in virtual time, and follows from the
// seed of the world.
//
// A world has four acts:
//
//  1. The creator founds the room, and the others join.
//  2. People write while the faults that the seed chose strike (see Faults).
//  3. Some replicas with a majority of the voters are healed; the others stay as they
//     are, and removed members may still run. The healed ones must make everything
//     final that they hold (U8).
//  4. All replicas are healed. They must agree, and the highest voter must lead (P-7).
//
// A world with mailboxes has two more: members are online one at a time, and the devices that
// settle the order are lost.
//
// After every commit of a replica, the invariants of docs/protocol.md are checked
// against one canonical history (see canon). The first that is broken ends the world.
//
// The model has one durable commit for each room.Ready, which is kept or lost if the
// process dies meanwhile; links with delay, loss, copies, disorder and cuts in each
// direction; sessions that the two sides may judge differently; the results of the
// failure detector (B1), without single heartbeats; processes that are killed, stopped,
// put to sleep and restarted; and clocks that drift and jump. It does not have the
// encoding on the wire, except of signals, and not SQLite.
package sim

import (
	"math/rand/v2"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

const (
	maxNodes = 9  // of a world that a seed chooses
	maxCrowd = 20 // of a script
)

// Options choose a world.
type Options struct {
	Seed     uint64
	Faults   *Faults       // nil: the seed chooses
	Mutant   mutant.Mutant // of all replicas
	Trace    *Trace        // nil: no trace
	Ordering Ordering      // of the room
	Large    bool          // the rules of large rooms hold from three members on
	Walls    bool          // all wall clocks are right, whatever the faults (U13)
	Nodes    int           // 0: the seed chooses

	Mailboxes bool // the room also has one to three mailboxes
}

// Outcome is the result of a world.
type Outcome struct {
	Failure *Failure // nil: no invariant was broken
	Faults  Faults
	Nodes   int
	Stats   Stats
	Order   []ordering.EntryID // the final list
}

// Stats counts what happened in a world.
type Stats struct {
	Steps, Finals, Restarts, Leaders, Commits, Messages, Installs, Refused int
	TakenBack, Restored                                                    int // recoveries by M5; mailboxes that were set back (M13)
	Virtual                                                                time.Duration
	Stuck                                                                  bool          // no nodes with a majority could be healed, so the world ended after the second act
	Healed                                                                 time.Duration // how long the third act took
	Agreed                                                                 time.Duration // how long all nodes took to agree in the last act
	Led                                                                    time.Duration // and then until the highest voter led
}

// World is a world while it runs.
type World struct {
	lab       *Lab
	opt       Options
	faults    Faults
	plan      plan
	now       time.Duration // since the world began
	events    events
	scheduled uint64 // events so far
	act       int    // events of an earlier act are void
	nodes     []*node
	links     [][]*link // by sender, then receiver
	room      ordering.RoomID
	genes     ordering.Verified // the genesis
	canon     *canon
	net       *rand.Rand
	load      *rand.Rand
	boxDice   *rand.Rand                          // nil without mailboxes
	runs      map[ordering.Hash]ordering.Verified // by the hash of the last entry

	forged  map[ordering.Hash]ordering.Verified // the other branch of a fork, by the hash of the first
	forgers map[ordering.Origin]bool

	sessions   int
	messages   int  // that people wrote
	troubled   bool // in the third act, nodes were kept apart, or an ambush struck
	moved      bool // the links or the leader have changed
	fail       *Failure
	stats      Stats
	epochs     epochs
	atHandOver func(to *node) // strikes once, when a leader next begins to hand over
	school     bool           // the room is a class from the beginning to the end
	story      Story          // nil unless the world is played by Apart
}

// plan has what the seed chooses besides the faults.
type plan struct {
	warm     time.Duration // length of the first act
	safety   time.Duration // length of the second
	waits    room.Waits
	keep     room.Keep
	stream   bool          // a cut delays messages, as with TCP, instead of dropping them
	delay    time.Duration // maximum of the one-way delay of a link
	fsync    time.Duration // maximum without stalls
	lazy     time.Duration // how late timers fire, at most
	messages int           // in the second act
}

// dice returns a random source that depends only on the seed and the purpose. So the
// rest of a world stays the same when one fault is switched off.
func dice(seed uint64, purpose int) *rand.Rand {
	return rand.New(rand.NewPCG(seed, 0x9e3779b97f4a7c15*uint64(purpose+1)))
}

// Purposes of random sources. Those of the faults are below.
const (
	ofPlan = 100 + iota
	ofNet
	ofLoad
	ofNode // and above: one for each node
)

// Play runs a world to its end.
func (l *Lab) Play(opt Options) Outcome {
	w := l.begin(opt)
	w.play()
	return w.outcome()
}

func (w *World) outcome() Outcome {
	w.stats.Virtual, w.stats.Finals = w.now, len(w.canon.order)
	o := Outcome{Failure: w.fail, Faults: w.faults, Nodes: len(w.nodes), Stats: w.stats}
	for _, s := range w.canon.order {
		o.Order = append(o.Order, s.id)
	}
	return o
}

// begin returns a world in which no node runs yet.
func (l *Lab) begin(opt Options) *World {
	r := dice(opt.Seed, ofPlan)
	w := l.emptyWorld(opt, dice(opt.Seed, ofNet), dice(opt.Seed, ofLoad))
	n := 2 + r.IntN(4) // most worlds are small
	if r.IntN(4) == 0 {
		n = 2 + r.IntN(maxNodes-1)
	}
	if opt.Nodes > 0 {
		n = opt.Nodes
	}
	w.faults = chooseFaults(opt.Seed, r)
	if opt.Faults != nil {
		w.faults = *opt.Faults
	}
	if w.faults.Has(Remove) && dice(opt.Seed, int(Return)).IntN(2) == 0 {
		w.faults = w.faults.With(Return)
	}
	w.choosePlan(r)
	numbers := r.Perm(maxNodes + maxMailboxes) // so that some names sort differently as strings and as numbers
	creator := r.IntN(n)
	w.chooseOrdering()
	w.genes, w.room = l.genesis(creator, numbers[creator]+1, w.epochs.begins)
	for i := range n {
		w.nodes = append(w.nodes, w.newNode(i, numbers[i]+1, i == creator))
	}
	if r.IntN(10) == 0 {
		w.nodes[r.IntN(n)].priority = int32(r.IntN(3)) - 1
	}
	w.chooseLiars()
	w.chooseOlder()
	w.addMailboxes(numbers[n:])
	n = len(w.nodes)
	w.links = make([][]*link, n)
	for i := range n {
		for j := range n {
			w.links[i] = append(w.links[i], w.newLink(i, j, r))
		}
	}
	return w
}

func (l *Lab) emptyWorld(opt Options, net, load *rand.Rand) *World {
	return &World{
		lab: l, opt: opt, canon: newCanon(), net: net, load: load,
		runs: make(map[ordering.Hash]ordering.Verified), forged: make(map[ordering.Hash]ordering.Verified), forgers: make(map[ordering.Origin]bool),
	}
}

func (w *World) choosePlan(r *rand.Rand) {
	w.plan = plan{
		waits:    room.Waits{Stable: within(r, 300*time.Millisecond, 2*time.Second), Hold: within(r, 300*time.Millisecond, 2*time.Second)},
		safety:   within(r, 3*time.Second, 9*time.Second),
		stream:   r.IntN(3) > 0,
		delay:    time.Duration(1+r.IntN(10)) * time.Millisecond,
		fsync:    time.Duration(1+r.IntN(5)) * time.Millisecond,
		lazy:     time.Duration(r.IntN(3)) * time.Millisecond,
		messages: 4 + r.IntN(24),
	}
	switch r.IntN(24) {
	case 0:
		w.plan.safety = 60 * time.Second
	case 1:
		w.plan.waits = room.Waits{} // as in the program
		w.plan.safety = 40 * time.Second
	case 2, 3:
		w.plan.delay = 150 * time.Millisecond
	case 4, 5:
		w.plan.waits.Replace = time.Duration(1+r.IntN(10)) * time.Second
	case 6, 7:
		w.plan.lazy = 50 * time.Millisecond
	}
	if r.IntN(3) == 0 {
		w.plan.keep = room.Keep{Records: 4 + r.IntN(40), Behind: uint64(2 + r.IntN(12))}
	}
	w.plan.warm = w.stable() + within(r, 500*time.Millisecond, 3*time.Second)
	if r.IntN(6) == 0 {
		w.plan.warm = time.Duration(r.IntN(500)) * time.Millisecond
	}
}

// small returns the number of members up to which the room is small.
func (w *World) small() int {
	if w.opt.Large {
		return 2
	}
	return room.SmallRoom
}

// stable and hold return the waits of all replicas.
func (w *World) stable() time.Duration { return orElse(w.plan.waits.Stable, 10*time.Second) }
func (w *World) hold() time.Duration   { return orElse(w.plan.waits.Hold, 10*time.Second) }

func orElse(d, or time.Duration) time.Duration {
	if d == 0 {
		return or
	}
	return d
}

func within(r *rand.Rand, least, most time.Duration) time.Duration {
	return least + time.Duration(r.Int64N(int64(most-least)))
}
