package chat

import "time"

// BriefSilence is how long a suspected node still counts as online for people. On a bad Wi-Fi, most answer again
// within a second. The states in events and in Status.Peers do not wait for it.
const BriefSilence = 5 * time.Second

// View is what a window shows of a node.
type View struct {
	NodeID   string
	PeerID   string
	Username string // of the node's person; "" until one was chosen
	Rooms    []Room // the one with the newest message first
	Peers    []Peer
	Online   int  // members of our rooms that are connected, apart from this node
	Healthy  bool // the disk takes writes

	Portraits []Portrait // without those of namesakes
	Blocked   []Person   // by name

	// Warnings are those of Status that say why messages do not arrive or do not become final.
	Warnings []Warning
}

// Status is what `tertulia status` shows.
type Status struct {
	NodeID   string
	PeerID   string
	Version  string
	Uptime   time.Duration
	Addrs    []string
	Peers    []Peer
	Rooms    []RoomStatus
	Relay    Relaying
	Refused  map[string]uint64 // how many entries were refused, by reason
	Disk     string            // "ok", or what is wrong and what to do
	Used     uint64            // bytes that the data directory takes
	Free     uint64            // bytes that its disk still has
	Outside  Outside
	Warnings []Warning      // of the node, then of each room
	Mailbox  *MailboxStatus // nil unless the node is one

	Unconverted int // as in Space
}

// Relaying tells what a node passes on between others that do not reach each other directly.
type Relaying struct {
	Places      int    // nodes that can be found through it
	Connections int    // between two nodes
	Bytes       uint64 // since the start
}

// Outside says whether nodes in other networks can connect with this one directly. It is ""
// until one of them has tried.
type Outside string

// The answers.
const (
	OutsideYes Outside = "yes"
	OutsideNo  Outside = "no"
)

// RoomStatus is a room in Status. It names members by node id.
type RoomStatus struct {
	Name       string
	ID         string
	Order      Order
	State      RoomState
	Epoch      uint64
	View       []string
	Leader     string
	Leads      bool // this node is the leader
	Term       uint64
	Voters     []string
	FinalIndex uint64
	OrderHash  string
	Tentative  uint64
	WaitingFor []string
	Clocks     map[string]uint64 // highest lamport_ts known of each member
	Replicas   []Replica
	TailHash   string            // equal on two nodes if and only if they have the same entries
	Parked     int               // entries whose past is not complete yet
	Diverged   uint64            // first index at which the final order differs from another member's; 0 = none. The room is frozen since.
	Forked     []string          // members that signed two entries for one place, and take no part in the order
	Titles     map[string]string // Member.Title by node id
	Links      []Link            // known connections between members
	Turns      []Turn            // since this node started, newest last, at most MaxTurns
}

// Replica is what another member last said about its final order.
type Replica struct {
	NodeID     string
	FinalIndex uint64
	OrderHash  string
	Diverged   bool // its order hash differs from ours at the same index
}

// Link is a connection between two members. Each has one Link, with A before B.
type Link struct {
	A, B    string        // node ids
	RTT     time.Duration // 0 = not measured here
	Relayed bool
}

// MaxTurns is how many turns a RoomStatus has at most.
const MaxTurns = 64

// Turn is a new leader or a new epoch of a room.
type Turn struct {
	Time   time.Time
	Type   EventType // EventLeader or EventEpoch
	Term   uint64
	Leader string // "" = none at present
	Epoch  uint64
	Order  Order
	View   []string
	Reason string
}

// Event is something that happened at a node, as `--headless --json` prints it.
type Event struct {
	Type    EventType
	NodeID  string // EventPeer and EventNewcomer
	Title   string // the same: what people call it; "" if it is in no room of this node
	State   string // EventPeer: a PeerState; EventRoom: a RoomState or StateRemoved
	Room    string
	RoomID  string
	Waiting Waiting  // EventRoom
	Term    uint64   // EventLeader
	Leader  string   // EventLeader
	Epoch   uint64   // EventEpoch
	Order   Order    // EventLeader and EventEpoch
	View    []string // EventEpoch
	// RemovedBy is the same as of a Newcomer: EventNewcomer.
	RemovedBy string
	PersonID  string // EventRequest, and EventNewcomer of a phone: of the person whom Title names
}

// StateRemoved is the State of an EventRoom when this device was removed from the room.
const StateRemoved = "removed"

// EventType names an Event.
type EventType string

// The events of a node.
const (
	EventPeer   EventType = "peer"
	EventRoom   EventType = "room"
	EventLeader EventType = "leader"
	EventEpoch  EventType = "epoch"
	EventTwin   EventType = "twin" // another program runs with this node's data: see WarnTwin
	// EventNewcomer says that somebody waits to be let in: see Room.Newcomers.
	EventNewcomer EventType = "newcomer"
	// EventRequest says that somebody asks for a direct conversation: see WaitRequest.
	EventRequest EventType = "request"
)
