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

// Room is a room as a list shows it.
type Room struct {
	ID          string // 64 hex digits
	Name        string
	Order       Order
	State       RoomState
	Progress    Progress
	Members     int       // devices that may write; the linked ones of a person count once
	Online      int       // of these, connected now, this node included
	Phones      int       // people on phones, at all members; Members does not count them
	PhonesHere  int       // of these, those whose page is open at this node
	Seen        time.Time // of a direct conversation: as Member.Seen, of the other person
	Unread      int       // up to MaxUnread
	Mentioned   bool      // an unread message names the person, or answers them
	Mentions    []string  // the IDs of the newest such messages, oldest first
	Last        *Message  // newest in predicted order, nil if there is none; a KindRenamed only after a run of them. Of an album, it has the caption
	Total       uint64    // messages on this node
	FinalIndex  uint64
	Waiting     Waiting  // why State is not Joined, or what is wrong in a Joined room
	Forked      []string // people whose device has signed two different histories
	FirstUnread string   // ID of the oldest message that Unread counts, or ""
	Readers     []Reader // how far other persons have read, by name
	Typing      []Person // people who are writing just now, without this node's own person
	Settings    RoomSettings
	Merges      []Merge // newest last, at most MaxMerges
	Admin       bool    // this node is an administrator
	// LoneAdmin is set if nobody but this node is an administrator, and there are at least
	// SeveralMembers members: it should name a second one.
	LoneAdmin bool
	// UndeliveredFiles counts the files of the last 30 days that were sent from this node, also by
	// its phones, and that no other member and no mailbox has.
	UndeliveredFiles int

	Rules     []Rule
	Newcomers []Newcomer // newcomers that wait until an administrator lets them in; only administrators know of them
	Refused   []Newcomer // those that an administrator did not let in within the last day; one can still do so

	Kind      RoomKind
	With      Person   // the other person of a Direct room, after whom it is named
	Outsiders []string // members of a Private room, also former ones, that belong to neither of its persons

	Mailboxes []Mailbox
	Settlers  []string // the mailboxes and members with which the votes are to lie, as people call them
}

// MaxUnread is where the count of a room's unread messages stops. It stands for that many or more.
const MaxUnread = 10_000

// SeveralMembers is from how many members on a room should have a second administrator.
const SeveralMembers = 3

// Progress counts the entries that a node has fetched while it joins a room.
type Progress struct{ Have, Want uint64 }

// Reader says how far a person has read a room, as the person's node told.
type Reader struct {
	Person
	UpTo uint64 // index of the last final message that the person has read
}

// RoomSettings are this node's own settings of a room.
type RoomSettings struct {
	Notify   Notify
	HideRead bool // do not tell others how far the person has read
	Nearby   bool // offer the room to everybody on the same network
	KeepDays int  // erase the texts of final messages here after so many days; 0: never
	// FetchBelow is the size in bytes below which a file is fetched at once. 0 stands for DefaultFetchBelow.
	FetchBelow int64

	Pinned       bool // it stands at the top of the list
	Archived     bool // it is put away from the list. This has nothing to do with the state of an imported room.
	MarkedUnread bool // it is shown as unread until it is opened

	// MutedUntil is when the node ends NotifyNone, in Unix milliseconds; 0: never. Notify is then as it was before.
	MutedUntil int64
}

// Notify says which messages show a notification.
type Notify string

// The choices of Notify.
const (
	NotifyAll      Notify = ""         // all messages
	NotifyMentions Notify = "mentions" // those that name the person or answer one of their messages
	NotifyNone     Notify = "none"     // none: the room is muted
)

// MaxMerges is how many merges a Room has at most.
const MaxMerges = 32

// Merge is the end of a time in which parts of a room were separated.
type Merge struct {
	From, To time.Time // of that time, by this node's clock
	Before   string    // ID of the first message that was added
	Count    int       // messages added
}

// MaxNearby is how many rooms a node offers to show as Nearby.
const MaxNearby = 64

// Nearby is a room that another node on the same network offers.
type Nearby struct {
	Room   string // name
	RoomID string
	By     string // name of the person who offers it, or ""
	Invite string
	Node   string // id of the node that offers it
}
