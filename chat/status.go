package chat

import "time"

// BriefSilence is how long a suspected peer is still displayed as online. On poor Wi-Fi, most respond again
// within a second. Events and Status.Peers report the state without this delay.
const BriefSilence = 5 * time.Second

// View is a snapshot of the node state that the user interface displays.
type View struct {
	NodeID   string
	PeerID   string
	Username string // the node's own user; "" until a name is chosen
	Rooms    []Room // sorted by last message, newest first
	Peers    []Peer
	Online   int  // connected members across all rooms, excluding this node
	Healthy  bool // the disk is writable

	Portraits []Portrait // of people, except those flagged as a Namesake, and of rooms
	Blocked   []Person   // sorted by name

	// Warnings is the subset of Status.Warnings that explains why messages do not arrive or become final.
	Warnings []Warning

	Internet InternetState
	// SuggestInternet reports that the search is off, and may help a room that has been [Room.CutOff] for a while.
	// Turning the search off again ends the suggestion until the node restarts.
	SuggestInternet bool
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
	Used     uint64            // size of the data directory, in bytes
	Free     uint64            // free disk space, in bytes
	Outside  Outside
	Internet InternetState
	Warnings []Warning      // node-wide warnings first, then per room
	Mailbox  *MailboxStatus // nil unless the node is a mailbox

	Announcements Announcements

	Unconverted int // see Space.Unconverted
}

// Relaying holds statistics on the traffic that a node relays for peers that cannot connect directly.
type Relaying struct {
	Places      int    // peers that are reachable through this relay
	Connections int    // relayed connections
	Bytes       uint64 // bytes relayed since the node started
}

// Outside says whether nodes in other networks can connect with this one directly. It is ""
// until one of them has tried.
type Outside string

// The values of Outside.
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
	TailHash   string // equal on two nodes if and only if they have the same entries
	Parked     int    // entries waiting for missing dependencies
	// Diverged is the first index at which the final order differs from another member's, or 0. A diverged
	// room is frozen.
	Diverged uint64
	Forked   []string          // members excluded from ordering for signing two entries with one seq
	Titles   map[string]string // Member.Title by node id
	Links    []Link            // known connections between members
	Turns    []LeaderChange    // leader and epoch changes since startup, newest last, at most MaxTurns
}

// Replica is the last reported state of another member's final order.
type Replica struct {
	NodeID     string
	FinalIndex uint64
	OrderHash  string
	Diverged   bool // its order hash differs from ours at the same index
}

// Link is a connection between two members. Each pair appears once, with A sorting before B.
type Link struct {
	A, B    string        // node ids
	RTT     time.Duration // 0 = not measured here
	Relayed bool
}

// MaxTurns limits the length of RoomStatus.Turns.
const MaxTurns = 64

// LeaderChange records a change of leader or epoch in a room.
type LeaderChange struct {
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
	Title   string // display name for NodeID; "" if it shares no room with this node
	State   string // EventPeer: a PeerState; EventRoom: a RoomState or StateRemoved
	Room    string
	RoomID  string
	Waiting Waiting  // EventRoom
	Term    uint64   // EventLeader
	Leader  string   // EventLeader
	Epoch   uint64   // EventEpoch
	Order   Order    // EventLeader and EventEpoch
	View    []string // EventEpoch
	// RemovedBy is Newcomer.RemovedBy, for EventNewcomer.
	RemovedBy string
	PersonID  string // EventRequest, or EventNewcomer for a phone: the person's ID
}

// StateRemoved is the State of an EventRoom when this device was removed from the room.
const StateRemoved = "removed"

// EventType is the kind of an Event.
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
	// EventClaim says that a new browser asks to continue as the phone user Title: see Room.Claims.
	EventClaim EventType = "claim"
	// EventRequest says that somebody asks for a direct conversation: see WaitRequest.
	EventRequest EventType = "request"
)
