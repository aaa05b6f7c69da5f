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
	w          *World
	i          int // index in w.nodes, by which the trace names it
	number     int // the number in its name, which determines its rank
	creator    bool
	priority   int32
	self       ordering.Origin
	instance   int // how often it has restarted under a new origin
	rng        *rand.Rand
	beatOffset time.Duration // offset of its heartbeat schedule

	// Its last admission.
	admitter      *node
	admitterHeads ordering.Vector // what the admitter had; the core gets it at the next start

	// The process.
	state          state
	core           *room.Core    // nil if the process is down or a commit has failed
	incarnation    int           // incremented on each start and exit, to cancel stale events
	generation     int           // incremented whenever the core is replaced
	inbox          []func()      // inputs that wait for the event loop
	driving        bool          // drive is on the call stack
	nextTick       time.Duration // time of the core's next tick; -1 if none
	draining       bool          // is shutting down gracefully
	onResume       func()        // deferred callback to run when the process resumes
	thawedAt       time.Duration // when it last resumed from a freeze
	crashAt        crashPoint
	crashCountdown int           // it dies on reaching crashAt this many times; 0 means never
	restartDelay   time.Duration // restart delay after dying at crashAt

	// The commit that is being written.
	busy            bool          // the event loop is waiting for a commit
	commit          *room.Ready   // the commit, until the disk has finished it
	commitStartedAt time.Duration // when the commit began
	slowCommitEnd   time.Duration // end of the last commit slow enough to get the node suspected

	disk     *disk
	diskFull bool          // commits fail
	diskLow  bool          // nearly full: reported as unwritable, but commits succeed
	stallEnd time.Duration // no commit completes before this time

	// Clocks.
	clockBase   time.Time     // monotonic clock reading at the virtual time clockBaseAt
	clockBaseAt time.Duration // virtual time at which clockBase was set
	driftPPM    int64         // drift of the monotonic clock, in parts per million
	wallError   time.Duration // error of the wall clock

	// Connections.
	peerStates       []peerState // by node index
	dialing          []bool      // by node index: a connection attempt is scheduled
	beatDue          bool        // a heartbeat with changed state is scheduled
	membersVersion   int         // MembersVersion at the last updatePeers
	lastSeatedFormer uint32      // former members with a seat at the last updatePeers

	mailboxState

	// State for the invariant checks and fault injection.
	pendingPosts   []pendingPost // posted runs that are not persisted yet
	leading        bool          // as of the core's last status
	term           uint64
	quorumLostAt   time.Duration      // when it lost its majority as a leader; -1 if it has not
	transferee     ordering.Origin    // target of its leadership transfer
	transferredAt  time.Duration      // time of its last leadership transfer; -1 if none
	unfit          bool               // reported to the core as unwritable or shutting down
	wasUnfit       bool               // was unfit at some point since checkedAt
	checkedAt      time.Duration      // time of the last checkCore
	readyAt        time.Duration      // when the core made the newest Ready
	leaving        bool               // has left or been removed, or is about to be
	lingers        bool               // removed, but keeps running until healAll
	predecessor    ordering.Origin    // the instance whose only vote it inherits, or zero
	copied         bool               // on its next start, it treats its disk as a restored copy
	ignoresRemoval bool               // ignores its own removal
	linksNoRemoved bool               // like 0.4.0, does not link to a removed device's entries by itself
	forkPending    bool               // will fork with its next run
	isLiar         bool               // sends forged messages; see liar.go
	oldVersion     bool               // simulates a version that ignores admin decisions
	replayable     []ordering.Message // sent messages that a liar may replay
	withholdsRaft  bool               // withholds all Raft messages
	ackMuted       uint32             // bit set of the nodes from which it withholds Acks
	rolledBack     bool               // rolled back or forked, and has not detected that yet
	doomed         *canon             // separate history of a partition that a recovery will discard, or nil
	recovering     bool               // is recovering the room without the lost voters (P11), or inheriting (P14)
}

// handedOver reports whether the node has handed over the leadership, is about to, or has no right to it (B13).
func (n *node) handedOver(now time.Duration) bool {
	transferring := n.transferredAt >= 0 && now-n.transferredAt < n.w.withReplyLag(maxHandOver)
	unfitToLead := n.draining || n.leaving || n.mailboxFull || !n.diskOK()
	return unfitToLead || transferring
}

// newNode returns a node with an empty disk that has not started. i is its index in w.nodes.
func (w *World) newNode(i, number int, creator bool) *node {
	n := &node{
		w:             w,
		i:             i,
		number:        number,
		creator:       creator,
		self:          w.lab.origin(i, 0),
		rng:           newRand(w.opt.Seed, streamNode+i),
		disk:          newDisk(),
		nextTick:      -1,
		clockBase:     time.Unix(2_000_000_000, 0),
		peerStates:    make([]peerState, maxScriptNodes),
		dialing:       make([]bool, maxScriptNodes),
		quorumLostAt:  -1,
		transferredAt: -1,
	}
	n.beatOffset = time.Duration(n.rng.Int64N(int64(heartbeatInterval)))
	return n
}

func (n *node) name() string { return nodeName(n.number) }

// isRunning reports whether the process runs.
func (n *node) isRunning() bool { return n.state == running }

// hasRunningCore reports whether the process runs and has not lost its core to a failed commit.
func (n *node) hasRunningCore() bool { return n.isRunning() && n.core != nil }

// exists reports whether n has started at some point and has not stopped permanently.
func (n *node) exists() bool { return n.state != notStarted && n.state != gone }

// diskOK reports whether n considers its disk writable.
func (n *node) diskOK() bool { return !n.diskFull && !n.diskLow }

// clock returns the monotonic clock.
func (n *node) clock() time.Time {
	elapsed := n.w.now - n.clockBaseAt
	drift := time.Duration(int64(elapsed) / 1_000_000 * n.driftPPM)
	return n.clockBase.Add(elapsed + drift)
}

// until returns the virtual time left until n's monotonic clock reaches t.
func (n *node) until(t time.Time) time.Duration {
	d := t.Sub(n.clock())
	if d <= 0 {
		return 0
	}
	rate := 1 + float64(n.driftPPM)/1e6
	const roundingMargin = 2 * time.Microsecond
	return time.Duration(float64(d)/rate) + roundingMargin
}

// wallStart is the Unix time at which every simulation begins.
const wallStart = 1_700_000_000

// wallErrorTo1970 returns the error that sets a wall clock back to 1970.
func wallErrorTo1970() time.Duration { return -wallStart * time.Second }

// wallClock returns n's wall clock, including its error unless Options.Walls is set.
func (n *node) wallClock() time.Time {
	t := time.Unix(wallStart, 0).Add(n.w.now)
	if n.w.opt.Walls {
		return t
	}
	return t.Add(n.wallError)
}

// updatePeers connects to new members, and ends the sessions with former ones.
func (n *node) updatePeers() {
	if n.core == nil {
		return
	}
	version := n.core.Graph().MembersVersion()
	seatedFormer := n.seatedFormerMembers()
	if version == n.membersVersion && seatedFormer == n.lastSeatedFormer {
		return
	}
	n.membersVersion = version
	n.lastSeatedFormer = seatedFormer
	for j, peer := range n.w.nodes {
		if j == n.i {
			continue
		}
		switch {
		case n.peerStates[j].session == 0:
			n.w.scheduleDial(n.i, j)
		case !n.connectsTo(peer):
			n.hangUp(peer)
		default:
			n.showRemoval(peer)
		}
	}
}

// connectsTo reports whether n accepts connections with peer. It does if peer is a member or a former member with
// a seat, if n has no member list yet, or if n still fetches the history from peer, which admitted it. A new instance of
// the creator initially lists only itself.
func (n *node) connectsTo(peer *node) bool {
	if n.core == nil {
		return true
	}
	members := n.core.Graph().MemberCount()
	isRenewedCreator := n.creator && n.instance > 0
	if members == 0 || (isRenewedCreator && members == 1) {
		return true
	}
	if peer == n.admitter && !n.seesAsFormer(peer) && !n.core.Graph().Sync().Covers(n.admitterHeads) {
		return true
	}
	return n.core.Graph().Keeps(peer.self.Device) || n.seatedFormerMembers()&(1<<peer.i) != 0
}
