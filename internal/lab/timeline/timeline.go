// Package timeline describes a recorded run of the simulator as plain data. The simulator produces a [Run],
// and the lab's page and command line display it. Nodes are named as in the scene, such as "n1". In JSON,
// empty lists are omitted.
package timeline

// Limits of a run. A scene that exceeds one is refused.
const (
	MinNodes     = 2
	MaxNodes     = 7
	MaxSceneSize = 64 << 10 // bytes
	MaxWrites    = 60       // chat messages
	MaxText      = 80       // characters in a chat message
	MaxEvents    = 20_000
	MaxMinutes   = 10 // simulated time
)

// Run is everything that happened in a scene.
type Run struct {
	Nodes    []string `json:"nodes"`
	Ordering string   `json:"ordering"`       // at the start: "lamport" or "leader"
	Rule     string   `json:"rule,omitempty"` // the rule that is switched off
	// Steps begins with a step that has a Start event and the state of every node, and ends with an End event.
	Steps []Step `json:"steps"`
	// Stopped is set if the run cannot be continued, because the nodes have diverged.
	Stopped bool `json:"stopped,omitempty"`
}

// Step holds the events of one instant of simulated time. Each command of the scene starts a new step.
type Step struct {
	Time   float64 `json:"time"` // milliseconds since the start
	Line   int     `json:"line"` // the line of the scene that was running, from 1
	Events []Event `json:"events,omitempty"`
	States []State `json:"states,omitempty"` // the state after the step, for the nodes where it has changed
}

// Kind is the kind of an [Event].
type Kind string

// The comments name the fields of [Event] that each kind uses, apart from Node and Clock.
const (
	Start     Kind = "start"     // Peers: the nodes that do not vote; no Node
	End       Kind = "end"       // no Node
	Waited    Kind = "waited"    // no Node: the time of a run command has passed
	Write     Kind = "write"     // Entry: Node wrote it
	Final     Kind = "final"     // Entry, Position, Late
	Send      Kind = "send"      // Packet
	Receive   Kind = "receive"   // Packet
	Hold      Kind = "hold"      // Packet, no Node: it stays in flight until it is delivered or dropped
	Lose      Kind = "lose"      // Packet, no Node: it was dropped, its link was cut, or its connection ended
	Crash     Kind = "crash"     //
	Restart   Kind = "restart"   //
	Freeze    Kind = "freeze"    // the process is suspended
	Thaw      Kind = "thaw"      //
	Cut       Kind = "cut"       // Peers: Node's packets no longer reach them
	Mend      Kind = "mend"      // Peers: Node's packets reach them again
	Suspect   Kind = "suspect"   // Peers: Node's failure detector has given up on them
	Trust     Kind = "trust"     // Peers: Node hears them again
	Role      Kind = "role"      // Role, Term
	View      Kind = "view"      // Peers: the members of the new Lamport view
	Violation Kind = "violation" // Invariant, Detail, and Divergence if two final lists differ; Node is optional
)

// Event is one thing that happened.
type Event struct {
	Kind  Kind    `json:"event"`
	Step  int     `json:"step"` // index in Run.Steps
	Time  float64 `json:"time"` // the step's time
	Node  string  `json:"node,omitempty"`
	Clock uint64  `json:"clock,omitempty"` // Node's Lamport clock after the event

	Entry      *Entry      `json:"entry,omitempty"`
	Position   uint64      `json:"position,omitempty"` // in the final list, from 1
	Late       bool        `json:"late,omitempty"`     // it missed its place in the timestamp order
	Packet     *Packet     `json:"packet,omitempty"`
	Peers      []string    `json:"peers,omitempty"`
	Role       string      `json:"role,omitempty"`
	Term       uint64      `json:"term,omitempty"`
	Invariant  string      `json:"invariant,omitempty"` // its name in docs/protocol.md, such as "U1"
	Detail     string      `json:"detail,omitempty"`    // the checker's finding, in English
	Divergence *Divergence `json:"divergence,omitempty"`
}

// Entry is a chat message. An entry without Text is one that the protocol wrote itself, usually to link a
// message from outside the view. Such an entry is queued like any other, but takes no position.
type Entry struct {
	ID        string `json:"id"` // author and sequence number, such as "n1/4"
	Author    string `json:"author"`
	Timestamp uint64 `json:"timestamp"`
	Text      string `json:"text,omitempty"`
}

// Layer groups packets by their purpose.
type Layer string

// The comments list the packet types of each layer.
const (
	// MESSAGE, ACK, FETCH, FETCHED
	Chat Layer = "chat"
	// ELECTION, OK, COORDINATOR, ALIVE, HANDOVER
	Bully Layer = "bully"
	// PREVOTE, VOTE, APPEND, each also with -OK and -NO; FEED, SNAPSHOT; SEAL, CUT, also with -OK
	Raft Layer = "raft"
	// HEARTBEAT, PING, PING-OK, PROBE, STATUS, DIGEST, HAVE, RELAY, REPEAT, OTHER
	Background Layer = "background"
)

// Packet is a network message between two nodes. It is in flight from its Send event until its Receive or
// Lose event. A REPEAT says the same as an earlier packet, and is held, dropped or delivered with it. A RELAY
// asks its receiver to pass a packet on.
type Packet struct {
	ID      int     `json:"id"` // from 1, in the order of sending
	From    string  `json:"from"`
	To      string  `json:"to"`
	Type    string  `json:"type"`
	Layer   Layer   `json:"layer"`
	Entries []Entry `json:"entries,omitempty"` // for MESSAGE and FETCHED
	Clock   uint64  `json:"clock,omitempty"`   // for ACK
	// Stored lists, for an ACK, the entries that it confirms, except those that are final in the whole view.
	Stored  []Entry `json:"stored,omitempty"`
	Term    uint64  `json:"term,omitempty"`
	Relayed bool    `json:"relayed,omitempty"` // the last hop of a detour between two nodes without a connection
	Fixed   bool    `json:"fixed,omitempty"`   // cannot be held, dropped or delivered early
}

// Divergence is a position at which two final lists have different entries.
type Divergence struct {
	Position uint64    `json:"position"`
	Nodes    [2]string `json:"nodes"`
	Entries  [2]Entry  `json:"entries"`
}

// State is the state of one node. It refers to entries by the IDs of their Write events.
type State struct {
	Node   string `json:"node"`
	Status string `json:"status"` // "running", "frozen" or "crashed"; a crashed node shows only what is on its disk
	Clock  uint64 `json:"clock"`
	// Role is "leader", "candidate", "pre-candidate", "follower", or "observer" if the node is not a voter.
	Role     string   `json:"role,omitempty"`
	Term     uint64   `json:"term"`
	Leader   string   `json:"leader,omitempty"`
	Cut      []string `json:"cut,omitempty"`      // the nodes that its packets cannot reach
	Suspects []string `json:"suspects,omitempty"` // the nodes that it does not hear
	Acks     []Ack    `json:"acks,omitempty"`     // one for each member of the Lamport view, including itself
	Arrived  []string `json:"arrived,omitempty"`  // chat messages in their order of arrival
	Queue    []Queued `json:"queue,omitempty"`    // the hold-back queue
	Final    []string `json:"final,omitempty"`
}

// Ack is the highest clock that a view member has acknowledged in the current view, or 0.
type Ack struct {
	Node  string `json:"node"`
	Clock uint64 `json:"clock"`
}

// Queued is an entry that is not final yet, with at least one reason.
type Queued struct {
	ID    string `json:"id"`
	Waits []Wait `json:"waits"`
}

// Wait is one reason why an entry is not final.
type Wait struct {
	Reason Reason   `json:"reason"`
	Nodes  []string `json:"nodes,omitempty"`
	Leader string   `json:"leader,omitempty"` // the leader or candidate
	Need   int      `json:"need,omitempty"`   // how many more of Nodes make a majority
}

// Reason names the rule that holds an entry back.
type Reason string

// The first six reasons belong to the Lamport order, and the next five to the leader order. The others
// occur in both.
const (
	LowClock    Reason = "clock"       // Nodes have not acknowledged a clock at or above the entry's timestamp
	Gap         Reason = "gap"         // the acknowledgements of Nodes mention messages that have not arrived here
	NotStored   Reason = "stored"      // Nodes have not acknowledged that they have stored the entry
	Behind      Reason = "behind"      // an entry that sorts earlier is still in the queue
	Outside     Reason = "outside"     // the author is outside the view, so an entry of a view member must link to it
	ViewChange  Reason = "view-change" // acknowledgements are frozen until the voters agree on a new view
	NoLeader    Reason = "no-leader"   // this node knows no working leader
	Votes       Reason = "votes"       // the candidate Leader needs the votes of Need more of Nodes
	NotProposed Reason = "propose"     // Leader has not put the entry into its log yet
	Replication Reason = "replicate"   // Need more of Nodes must confirm to Leader that they have stored the entry
	NotTold     Reason = "commit"      // a majority has stored the entry, but the notice from Leader has not arrived
	NoMajority  Reason = "no-majority" // without the unreachable voters Nodes, there is no majority
	Saving      Reason = "saving"      // nothing is missing, and the node is writing to its disk
	RunStopped  Reason = "stopped"     // nothing is missing, but a broken invariant has stopped the run
)
