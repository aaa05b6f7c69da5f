package chat

import "time"

// RoomState says whether this node is a member of a room.
type RoomState string

// The states of a room on this node.
const (
	Joining RoomState = "joining" // the node asks to be admitted, or fetches the history
	Joined  RoomState = "joined"
	Failed  RoomState = "failed" // it could not join; Waiting says why
	// Archived is the state of a room that was imported. It only exists on this node, can be
	// read, and never changes.
	Archived RoomState = "archive"
)

// Room is the summary of a room, as needed for the room list.
type Room struct {
	ID         string // 64 hex digits
	Name       string
	Order      Order
	State      RoomState
	Progress   Progress
	Members    int       // number of members; a person's linked devices count once
	Online     int       // members connected now, including this node
	Phones     int       // phone users across all members; not included in Members
	PhonesHere int       // phone users whose page is open at this node
	Seen       time.Time // in a direct conversation, the other person's Member.Seen
	Unread     int       // up to MaxUnread
	Mentioned  bool      // an unread message mentions or replies to the user
	Mentions   []string  // IDs of the newest unread mentions and replies, oldest first
	// Last is the newest message in predicted order, or nil. KindRenamed messages are skipped unless there
	// are many in a row. For an album, Last carries the caption.
	Last        *Message
	Total       uint64 // messages on this node
	FinalIndex  uint64
	Waiting     Waiting  // why State is not Joined, or what is wrong in a Joined room
	Forked      []string // people whose device has signed two different histories, for a week after that is found
	FirstUnread string   // ID of the oldest message that Unread counts, or ""
	Readers     []Reader // other people's read positions, sorted by name
	Typing      []Person // who is typing now, excluding the local user
	Settings    RoomSettings
	Merges      []Merge // newest last, at most MaxMerges
	Admin       bool    // this node is an administrator
	// LoneAdmin reports that this node is the only administrator of a room with at least SeveralMembers
	// members, and should appoint a second one.
	LoneAdmin bool
	// OnlyCopy reports that this computer is the only one in a group. Phones and mailboxes cannot replace it.
	OnlyCopy bool
	// LeaveReturns reports that no other person is known to have followed to this successor. Leaving it then only takes back the user's
	// choice, and the messages in it reach nobody.
	LeaveReturns bool
	// KeptHere reports that this computer is a keeper of the group; see KeepOptions.
	KeptHere bool
	// KeeperDelivers reports that another computer of the user is a keeper, is connected, and has all messages and undelivered
	// files that were sent from this node. Their delivery then goes on without this node.
	KeeperDelivers bool
	// UndeliveredFiles counts the files of the last 30 days that were sent from this node, also by
	// its phones, and that no other member and no mailbox has.
	UndeliveredFiles int
	// UndeliveredChange reports that no other member and no mailbox has something that the user has sent from this node,
	// and that Last does not show: an edit, deletion, reaction, pin or vote, or a message above another computer's.
	UndeliveredChange bool
	// VisibleHere reports that Settings.Nearby is set, and that this computer is on the network to which it applies.
	VisibleHere bool
	// ReadElsewhere is what the user has read on other devices while this one was apart from them. Only UpTo and Beyond are set.
	ReadElsewhere Reader

	Description string // see [RoomProfiles]

	// Timer is the time after which new messages disappear for everybody, or 0; see [Timers].
	Timer time.Duration

	Rules     []Rule
	Claims    []Claim    // new browsers that ask to continue as a phone user; set only for administrators
	Newcomers []Newcomer // join requests awaiting approval; set only for administrators
	Refused   []Newcomer // requests refused within the last day; they can still be accepted

	Kind      RoomKind
	With      Person   // the other person of a Direct room, after whom it is named
	Outsiders []string // current or former devices in a Private room that belong to a third party

	Mailboxes []Mailbox
	Settlers  []string // display names of the designated voters; see SettleOptions

	// Offers has the offers to continue the room that the user has not followed, oldest first.
	Offers []Offer
	// Continues has the IDs of the rooms from which the user has followed to this one, newest first. Page and Search show
	// their messages too, without an index, and under IDs and positions that are valid in this room.
	Continues []string
	// EarlierTotal is the number of messages in those rooms. Total does not include them.
	EarlierTotal uint64
	// Successor is the ID of the room to which the user has followed, or "". Such a room is not listed, and only its ID finds it.
	Successor string
}

// MaxUnread caps Room.Unread. A count of MaxUnread means that many or more.
const MaxUnread = 10_000

// SeveralMembers is the size at which a room should have a second administrator.
const SeveralMembers = 3

// Progress counts the entries that a node has fetched while it joins a room.
type Progress struct{ Have, Want uint64 }

// Reader is a person's read position in a room, as reported by their node.
type Reader struct {
	Person
	UpTo uint64 // index of the last final message that the person has read
	// Joined is the Lamport time at which the person was admitted to a group. It is 0 if that is unknown.
	Joined uint64
	// Beyond has the messages that the person has read and that UpTo may not cover, such as tentative ones.
	Beyond MessageSet
}

// HasRead reports whether r covers the message with the given ID and final index. The index of a tentative message is 0.
func (r *Reader) HasRead(id string, index uint64) bool {
	return index > 0 && r.UpTo >= index || r.Beyond.Has(id)
}

// Merge adds what other has read to r, and reports whether r has changed.
func (r *Reader) Merge(other *Reader) bool {
	upTo, beyond := r.UpTo, r.Beyond
	r.UpTo, r.Beyond = max(upTo, other.UpTo), beyond.Union(other.Beyond)
	return r.UpTo != upTo || r.Beyond != beyond
}

// RoomSettings are this node's own settings of a room.
type RoomSettings struct {
	Notify   Notify
	HideRead bool // do not send read receipts
	Nearby   bool // offer the room to everybody on the network on which this setting was turned on
	KeepDays int  // erase final messages' texts locally after this many days; 0: never
	// FetchBelow is the size in bytes below which files are downloaded automatically. 0 means
	// DefaultFetchBelow.
	FetchBelow int64

	Pinned       bool // show the room at the top of the list
	Archived     bool // hide the room from the list; unrelated to the RoomState Archived
	MarkedUnread bool // show the room as unread until it is opened

	// MutedUntil is when NotifyNone expires and the previous Notify is restored, in Unix milliseconds. 0
	// means never.
	MutedUntil int64
	// NearbyUntil is when Nearby is turned off, in Unix milliseconds. 0 means never. Changing it moves the offer to the
	// current network.
	NearbyUntil int64
}

// Notify says which messages show a notification.
type Notify string

// The choices of Notify.
const (
	NotifyAll      Notify = ""         // all messages
	NotifyMentions Notify = "mentions" // only mentions of the user and replies to them
	NotifyNone     Notify = "none"     // none: the room is muted
)

// MaxMerges is how many merges a Room has at most.
const MaxMerges = 32

// Merge records the end of a network partition in a room.
type Merge struct {
	From, To time.Time // start and end of the partition, by this node's clock
	Before   string    // ID of the first message that was added
	Count    int       // messages added
}

// MaxNearby limits how many Nearby rooms a node lists.
const MaxNearby = 64

// Nearby is a room that another node on the same network offers.
type Nearby struct {
	Room   string // name
	RoomID string
	By     string // name of the person who offers it, or ""
	Invite string
	Node   string // id of the node that offers it
}
