// Package sim is a deterministic simulator for the ordering protocol. A [World] is one simulated room with 2
// to 9 replicas. The replicas run real room.Cores. Disks, clocks, the network and users are modeled in
// virtual time, on one goroutine, and a seed determines everything.
//
// [Lab.Play] runs a world in five phases:
//   - The creator creates the room and the others join.
//   - Users post messages while random faults are injected (see [Fault]).
//   - A majority of the voters is repaired, while the others stay faulty and removed members may keep
//     running. The repaired replicas must make all their entries final (U8).
//   - All replicas are repaired. They must agree, and the highest-ranking voter must lead (P-7).
//   - The replicas go offline, and then meet in pairs. Each pair must come to rest (U16) with one final list (U17).
//
// A world with mailboxes has two more phases: members come online one at a time, and then the designated
// voters are lost. [Lab.RunScript] runs scripted scenarios instead of random ones, and [Record] turns such a
// scenario into events for the lab.
//
// After every commit, the invariants in docs/protocol.md are checked against a canonical history (see canon).
// The first violation stops the simulation.
//
// The model includes:
//   - one atomic commit per room.Ready, which is either kept or lost in a crash
//   - one-way links with delay, loss, duplication, reordering and cuts
//   - sessions whose two ends may disagree about their state
//   - the failure detector's verdicts (B1), but not individual heartbeats
//   - processes that are killed, frozen, put to sleep and restarted
//   - clocks that drift and jump
//
// It does not include SQLite, or the wire encoding of anything but signals.
package sim

import (
	"cmp"
	"math/rand/v2"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

const (
	maxNodes       = 9  // members in a random world
	maxScriptNodes = 20 // nodes in a scripted world
)

// Options configures a simulation.
type Options struct {
	Seed     uint64
	Faults   *Faults       // if nil, derived from Seed
	Mutant   mutant.Mutant // deliberate bug to inject into all replicas
	Trace    *Trace        // nil: no trace
	Ordering Ordering
	Large    bool // apply the large-room rules from three members up
	Walls    bool // keep wall clocks correct despite faults (U13)
	Nodes    int  // if 0, derived from Seed

	Mailboxes bool // the room also has one to three mailboxes

	RTT time.Duration // if positive, links add up to this much to a round trip, for the whole run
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

	TakenBack int // recoveries from lost settlers (M5)
	Restored  int // mailbox rollbacks (M13)

	Virtual time.Duration // simulated duration of the whole run
	Stuck   bool          // no majority could be repaired, so the run ended after phase two
	Healed  time.Duration // time for the repaired majority to converge
	Agreed  time.Duration // time for all nodes to converge once repaired
	Led     time.Duration // further time until the highest-ranking voter led
}

// World is the state of one running simulation.
type World struct {
	lab         *Lab
	opt         Options
	faults      Faults
	plan        plan
	now         time.Duration // virtual time since the start
	events      events
	scheduled   uint64 // number of events scheduled so far
	phase       int    // current phase; see afterInPhase
	nodes       []*node
	links       [][]*link // by sender, then receiver
	room        ordering.RoomID
	genesis     ordering.Verified // the genesis entry
	canon       *canon
	netRand     *rand.Rand                          // random stream for the network
	loadRand    *rand.Rand                          // random stream for the users' posts
	mailboxRand *rand.Rand                          // nil without mailboxes
	runs        map[ordering.Hash]ordering.Verified // by the hash of the last entry

	forged  map[ordering.Hash]ordering.Verified // the other branch of a fork, by the hash of the first
	forgers map[ordering.Origin]bool

	sessions        int  // number of sessions opened, which is also the newest session ID
	messages        int  // number of messages posted
	extraFaults     bool // faults outside w.faults may have disconnected nodes
	topologyChanged bool // links or leaders changed, so watchQuorum must run
	fail            *Failure
	stats           Stats
	epochs          epochPlan
	atHandOver      func(to *node) // one-shot fault for the next leadership transfer
	alwaysClass     bool           // the class rule is on for the whole run
	story           Story          // set only by Apart
	rec             *recorder      // set only by Record

	losesAttestations bool // set only by a script
}

// plan holds the seed-derived parameters other than the faults.
type plan struct {
	setupTime     time.Duration // duration of the setup phase
	faultTime     time.Duration // duration of the fault phase
	waits         room.Waits
	keep          room.Keep
	stream        bool          // a cut delays messages, as with TCP, instead of dropping them
	delay         time.Duration // maximum one-way link delay
	fsync         time.Duration // maximum commit latency, excluding stalls
	timerLateness time.Duration // maximum timer lateness
	messages      int           // number of posts in the fault phase

	teaching bool // the room comes from the nodes command, so commits take no time
}

// newRand returns an independent random stream for the given seed and purpose. Separate streams keep the rest of
// a world unchanged when one fault is turned off.
func newRand(seed uint64, purpose int) *rand.Rand {
	return rand.New(rand.NewPCG(seed, 0x9e3779b97f4a7c15*uint64(purpose+1)))
}

// Stream IDs for [newRand]. Lower IDs belong to the fault classes.
const (
	streamPlan = 100 + iota
	streamNet
	streamLoad
	streamNode // node i uses streamNode+i

	streamSlowLinks = 5000
	streamRota      = 6000
)

// Play runs one simulation to completion.
func (l *Lab) Play(opt Options) Outcome {
	w := l.begin(opt)
	w.play()
	return w.outcome()
}

// outcome returns the result of the simulation so far.
func (w *World) outcome() Outcome {
	w.stats.Virtual = w.now
	w.stats.Finals = len(w.canon.order)
	o := Outcome{Failure: w.fail, Faults: w.faults, Nodes: len(w.nodes), Stats: w.stats}
	for _, s := range w.canon.order {
		o.Order = append(o.Order, s.id)
	}
	return o
}

// begin returns a world in which no node runs yet.
func (l *Lab) begin(opt Options) *World {
	r := newRand(opt.Seed, streamPlan)
	w := l.emptyWorld(opt, newRand(opt.Seed, streamNet), newRand(opt.Seed, streamLoad))
	n := 2 + r.IntN(4) // most worlds are small
	if r.IntN(4) == 0 {
		n = 2 + r.IntN(maxNodes-1)
	}
	if opt.Nodes > 0 {
		n = opt.Nodes
	}
	w.enableFaults(r)
	w.choosePlan(r)
	numbers := r.Perm(maxNodes + maxMailboxes) // so that some names sort differently as strings and as numbers
	creator := r.IntN(n)
	w.chooseOrdering()
	w.genesis, w.room = l.genesis(creator, numbers[creator]+1, w.epochs.initialMode)
	for i := range n {
		w.nodes = append(w.nodes, w.newNode(i, numbers[i]+1, i == creator))
	}
	if r.IntN(10) == 0 {
		w.nodes[r.IntN(n)].priority = int32(r.IntN(3)) - 1
	}
	w.chooseLiars()
	w.chooseOldVersions()
	w.addMailboxes(numbers[n:])
	w.addLinks(r)
	w.slowDownLinks()
	return w
}

// enableFaults sets the world's fault classes. It draws from r even if Options.Faults is set, so that the option
// leaves the rest of the world unchanged.
func (w *World) enableFaults(r *rand.Rand) {
	w.faults = chooseFaults(w.opt.Seed, r)
	if w.opt.Faults != nil {
		w.faults = *w.opt.Faults
	}
	if w.faults.Has(Remove) && newRand(w.opt.Seed, int(Return)).IntN(2) == 0 {
		w.faults = w.faults.With(Return)
	}
}

// addLinks creates a link for each ordered pair of nodes.
func (w *World) addLinks(r *rand.Rand) {
	w.links = make([][]*link, len(w.nodes))
	for i := range w.nodes {
		for j := range w.nodes {
			w.links[i] = append(w.links[i], w.newLink(i, j, r))
		}
	}
}

// emptyWorld returns a world without nodes that uses the given random streams.
func (l *Lab) emptyWorld(opt Options, net, load *rand.Rand) *World {
	return &World{
		lab:      l,
		opt:      opt,
		canon:    newCanon(),
		netRand:  net,
		loadRand: load,
		runs:     make(map[ordering.Hash]ordering.Verified),
		forged:   make(map[ordering.Hash]ordering.Verified),
		forgers:  make(map[ordering.Origin]bool),
	}
}

// choosePlan draws the world's timing and load. Some worlds get one extreme parameter.
func (w *World) choosePlan(r *rand.Rand) {
	w.plan = plan{
		waits: room.Waits{
			Stable: randomDuration(r, 300*time.Millisecond, 2*time.Second),
			Hold:   randomDuration(r, 300*time.Millisecond, 2*time.Second),
		},
		faultTime:     randomDuration(r, 3*time.Second, 9*time.Second),
		stream:        r.IntN(3) > 0,
		delay:         time.Duration(1+r.IntN(10)) * time.Millisecond,
		fsync:         time.Duration(1+r.IntN(5)) * time.Millisecond,
		timerLateness: time.Duration(r.IntN(3)) * time.Millisecond,
		messages:      4 + r.IntN(24),
	}
	switch r.IntN(24) {
	case 0:
		w.plan.faultTime = 60 * time.Second
	case 1:
		w.plan.waits = room.Waits{} // the production defaults
		w.plan.faultTime = 40 * time.Second
	case 2, 3:
		w.plan.delay = 150 * time.Millisecond
	case 4, 5:
		w.plan.waits.Replace = time.Duration(1+r.IntN(10)) * time.Second
	case 6, 7:
		w.plan.timerLateness = 50 * time.Millisecond
	}
	if r.IntN(3) == 0 {
		w.plan.keep = room.Keep{Records: 4 + r.IntN(40), Behind: uint64(2 + r.IntN(12))}
	}
	w.plan.setupTime = w.stableWait() + randomDuration(r, 500*time.Millisecond, 3*time.Second)
	if r.IntN(6) == 0 {
		w.plan.setupTime = time.Duration(r.IntN(500)) * time.Millisecond
	}
}

// smallRoomLimit returns the largest member count at which the large-room rules do not apply.
func (w *World) smallRoomLimit() int {
	if w.opt.Large {
		return 2
	}
	return room.SmallRoom
}

// stableWait returns the replicas' Waits.Stable, with its default applied: how long a member must be connected before
// it can become a voter.
func (w *World) stableWait() time.Duration { return cmp.Or(w.plan.waits.Stable, 10*time.Second) }

// holdWait returns the replicas' Waits.Hold (T_hold), with its default applied: how long a higher-ranking voter must be
// reachable before the leader hands over to it.
func (w *World) holdWait() time.Duration { return cmp.Or(w.plan.waits.Hold, 10*time.Second) }

// randomDuration returns a random duration in [least, most).
func randomDuration(r *rand.Rand, least, most time.Duration) time.Duration {
	return least + time.Duration(r.Int64N(int64(most-least)))
}
