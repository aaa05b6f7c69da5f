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
	notStarted state = iota // not started yet
	running
	frozen // the process is suspended, but its clock keeps running
	asleep // the machine is suspended, and its monotonic clock is paused
	dead   // killed; can restart from its disk
	gone   // stopped permanently
)

// node is a simulated replica: a process running a real core, with a modeled disk, clocks and connections.
type node struct {
	w        *World
	i        int
	number   int // the number in its name, which determines its rank
	creator  bool
	priority int32
	self     ordering.Origin
	instance int
	rng      *rand.Rand
	phase    time.Duration // offset of its heartbeat schedule

	// The process.
	state      state
	core       *room.Core // nil if the process is down or a commit has failed
	life       int        // incremented on each start and exit, to cancel stale events
	generation int        // incremented whenever the core is replaced
	inbox      []func()
	driving    bool
	due        time.Duration // time of the core's next tick; -1 if none
	draining   bool
	onContinue func()        // deferred callback to run when the process resumes
	continued  time.Duration // when it last resumed from a freeze
	dieAt      boundary
	dieIn      int           // it dies on reaching dieAt this many times; 0 means never
	restartIn  time.Duration // restart delay after dying at dieAt

	// The commit that is being written.
	busy    bool
	commit  *room.Ready
	began   time.Duration
	stuckTo time.Duration // end of the last commit slow enough to get the node suspected

	disk  *disk
	full  bool          // commits fail
	low   bool          // nearly full: reported as unwritable, but commits succeed
	stall time.Duration // no commit completes before this time

	// Clocks.
	base  time.Time     // monotonic clock reading at virtual time since
	since time.Duration // virtual time at which base was set
	ppm   int64         // drift of the monotonic clock
	wall  time.Duration // error of the wall clock

	// Connections.
	peerStates       []peerState
	dialing          []bool
	beatDue          bool   // a heartbeat with changed state is scheduled
	membersVersion   int    // MembersVersion at the last updatePeers
	lastSeatedFormer uint32 // former members with a seat at the last updatePeers

	box

	// State for the invariant checks and fault injection.
	pendingPosts   []pendingPost // posted runs that are not persisted yet
	leading        bool          // as of the core's last status
	term           uint64
	lostAt         time.Duration   // when it lost its majority as a leader; -1 if it has not
	transferee     ordering.Origin // target of its leadership transfer
	gaveUp         time.Duration   // time of its last leadership transfer; -1 if none
	unfit          bool            // reported to the core as unwritable or shutting down
	wasUnfit       bool            // was unfit at some point since lookedAt
	lookedAt       time.Duration
	decided        time.Duration      // when the core made the newest Ready
	leaving        bool               // has left or been removed, or is about to be
	lingers        bool               // removed, but keeps running until healAll
	predecessor    ordering.Origin    // the instance whose only vote it inherits, or zero
	copied         bool               // on its next start, it treats its disk as a restored copy
	ignoresRemoval bool               // ignores its own removal
	forge          bool               // will fork with its next run
	lies           bool               // see liar.go
	older          bool               // simulates a version that ignores admin decisions
	replayable     []ordering.Message // sent messages that a liar may replay
	idle           bool               // withholds all Raft messages
	mute           uint32             // bit set of the nodes from which it withholds Acks
	rolledBack     bool               // rolled back or forked, and has not detected that yet
	doomed         *canon             // separate history of a partition that a recovery will discard, or nil
	recovers       bool               // is recovering the room without the lost voters (P11), or inheriting (P14)
}

// handedOver reports whether the node has handed over the leadership, is about to, or has no right to it (B13).
func (n *node) handedOver(now time.Duration) bool {
	transferring := n.gaveUp >= 0 && now-n.gaveUp < n.w.withReplyLag(maxHandOver)
	return n.draining || n.leaving || n.mailboxFull || !n.diskOK() || transferring
}

func (w *World) newNode(i, number int, creator bool) *node {
	n := &node{
		w:       w,
		i:       i,
		number:  number,
		creator: creator,
		self:    w.lab.origin(i, 0),
		rng:     newRand(w.opt.Seed, ofNode+i),
		disk:    newDisk(),
		due:     -1,
		base:    time.Unix(2_000_000_000, 0),
	}
	n.peerStates, n.dialing = make([]peerState, maxCrowd), make([]bool, maxCrowd)
	n.lostAt, n.gaveUp = -1, -1
	n.phase = time.Duration(n.rng.Int64N(int64(beatEvery)))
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

// until returns the virtual time left until n's monotonic clock reaches t.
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
	guests := n.seatedFormerMembers()
	if n.core.Graph().MembersVersion() == n.membersVersion && guests == n.lastSeatedFormer {
		return
	}
	n.membersVersion, n.lastSeatedFormer = n.core.Graph().MembersVersion(), guests
	for j, peer := range n.w.nodes {
		if j == n.i {
			continue
		}
		if n.peerStates[j].session != 0 && !n.connectsTo(peer) {
			n.hangUp(peer)
		} else if n.peerStates[j].session == 0 {
			n.w.scheduleDial(n.i, j)
		} else {
			n.showRemoval(peer)
		}
	}
}

// connectsTo reports whether n accepts connections with peer. It does if peer is a member or a former member with
// a seat, or if n has no member list yet. A new instance of the creator initially lists only itself.
func (n *node) connectsTo(peer *node) bool {
	return n.core == nil || n.creator && n.instance > 0 && n.core.Graph().MemberCount() == 1 || n.core.Graph().MemberCount() == 0 || n.core.Graph().Keeps(peer.self.Device) ||
		n.seatedFormerMembers()&(1<<peer.i) != 0
}
