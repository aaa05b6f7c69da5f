package sim

import (
	"math/rand/v2"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// state is the state of a node's process.
type state uint8

const (
	unborn state = iota // not started yet
	running
	frozen // the process is stopped, its clock goes on
	asleep // the machine sleeps, its monotonic clock stands still
	dead   // killed; the disk stays
	gone   // for good
)

// node is a replica: its process with the core, its disk and its machine.
type node struct {
	w        *World
	i        int
	number   int // in its name, which decides its rank
	creator  bool
	priority int32
	self     ordering.Origin
	instance int
	dice     *rand.Rand
	phase    time.Duration // of its heartbeats

	// The process.
	state      state
	core       *room.Core // nil if there is no process, or the disk takes no writes
	life       int        // grows with each start and end of the process
	generation int        // grows with each core
	inbox      []func()
	driving    bool
	due        time.Duration // when the core wants a tick; -1 means never
	draining   bool
	onContinue func()        // what it does first when it is continued
	continued  time.Duration // when it was continued last
	dieAt      boundary
	dieIn      int           // how often it passes dieAt until it dies; 0 means never
	restartIn  time.Duration // after that

	// The commit that is being written.
	busy    bool
	commit  *room.Ready
	began   time.Duration
	stuckTo time.Duration // the end of the last commit that took so long that others suspected the node

	disk  *disk
	full  bool          // the disk takes no writes
	low   bool          // the disk is nearly full: the core is told that it takes no writes, but it does
	stall time.Duration // no commit ends before

	// Clocks.
	base  time.Time     // the monotonic clock at since
	since time.Duration // in virtual time
	ppm   int64         // drift of the monotonic clock
	wall  time.Duration // error of the wall clock

	// Connections.
	sides          []side
	dialing        []bool
	beatDue        bool   // the next heartbeat has news
	membersVersion int    // of the members that it has looked at
	seatedGuests   uint32 // see guests; when it looked last

	box

	// For the checks.
	said       []saying // not on disk yet
	leading    bool     // by the core's last status
	term       uint64
	lostAt     time.Duration   // when it lost its majority as a leader; -1 if it has not
	transferee ordering.Origin // the voter to which it hands over
	gaveUp     time.Duration   // the last time that it handed over; -1 if never
	unfit      bool            // its core was told that the disk takes no writes, or that it is about to stop
	wasUnfit   bool            // at some time since lookedAt
	lookedAt   time.Duration
	decided    time.Duration      // when the core made the newest Ready
	leaving    bool               // it will not be a member for long
	lingers    bool               // it was removed, and its process goes on until the last act
	copied     bool               // it knows at its next start that its disk is a copy
	stubborn   bool               // it takes no notice of its removal
	forge      bool               // it forks with its next run
	lies       bool               // see liar.go
	older      bool               // its program does not know the decisions of administrators
	spoken     []ordering.Message // what it may say again
	idle       bool               // it sends nothing about the control log
	mute       uint32             // the nodes to which it does not acknowledge
	setback    bool               // it has said more than its disk has
	doomed     *canon             // the history of its side, if that will lose against a recovery; else nil
	recovers   bool               // it is to go on without the other voters (P11)
}

// handedOver reports whether the node has handed over the leadership, is about to, or has no right to it (B13).
func (n *node) handedOver(now time.Duration) bool {
	return n.draining || n.leaving || n.crammed || !n.diskOK() || n.gaveUp >= 0 && now-n.gaveUp < maxHandOver
}

func (w *World) newNode(i, number int, creator bool) *node {
	n := &node{
		w: w, i: i, number: number, creator: creator, self: w.lab.origin(i, 0), dice: dice(w.opt.Seed, ofNode+i),
		disk: newDisk(), due: -1, base: time.Unix(2_000_000_000, 0),
	}
	n.sides, n.dialing = make([]side, maxCrowd), make([]bool, maxCrowd)
	n.lostAt, n.gaveUp = -1, -1
	n.phase = time.Duration(n.dice.Int64N(int64(beatEvery)))
	return n
}

func (n *node) name() string { return nodeName(n.number) }

// runs reports whether the process runs.
func (n *node) runs() bool { return n.state == running }

func (n *node) diskOK() bool { return !n.full && !n.low }

// clock returns the monotonic clock.
func (n *node) clock() time.Time {
	d := n.w.now - n.since
	return n.base.Add(d + time.Duration(int64(d)/1_000_000*n.ppm))
}

// until returns how long it takes until the monotonic clock shows t.
func (n *node) until(t time.Time) time.Duration {
	d := t.Sub(n.clock())
	if d <= 0 {
		return 0
	}
	return time.Duration(int64(float64(d)/(1+float64(n.ppm)/1e6))) + 2*time.Microsecond
}

func (n *node) wallClock() time.Time {
	t := time.Unix(1_700_000_000, 0).Add(n.w.now)
	if n.w.opt.Walls {
		return t
	}
	return t.Add(n.wall)
}

// updatePeers connects to new members, and ends the sessions with former ones.
func (n *node) updatePeers() {
	if n.core == nil {
		return
	}
	guests := n.guests()
	if n.core.Graph().MembersVersion() == n.membersVersion && guests == n.seatedGuests {
		return
	}
	n.membersVersion, n.seatedGuests = n.core.Graph().MembersVersion(), guests
	for j, peer := range n.w.nodes {
		if j == n.i {
			continue
		}
		if n.sides[j].session != 0 && !n.knows(peer) {
			n.hangUp(peer)
		} else if n.sides[j].session == 0 {
			n.w.consider(n.i, j)
		} else {
			n.showRemoval(peer)
		}
	}
}

// knows reports whether n connects to a peer: it is a member, or a former one with a seat, or n
// does not know the members yet. A new instance of the creator knows only itself at first.
func (n *node) knows(peer *node) bool {
	return n.core == nil || n.creator && n.instance > 0 && n.core.Graph().MemberCount() == 1 || n.core.Graph().MemberCount() == 0 || n.core.Graph().Keeps(peer.self.Device) ||
		n.guests()&(1<<peer.i) != 0
}
