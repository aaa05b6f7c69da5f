package chat

import (
	"context"
	"time"
)

// A mailbox is a node that stores a room's encrypted entries and files for offline members. It is not a
// member and has no room keys. A mailbox or member "settles" a room if it is designated to vote on the
// message order in place of the usual voters.

// Mailboxes manages the mailboxes that a node uses. Nodes and their clients implement it in addition to
// [Node]. An empty room argument means the user's direct conversations, notes and devices. Guests need owner
// rights.
type Mailboxes interface {
	// AddMailbox adds a mailbox and returns once the mailbox has agreed and the change is persisted locally.
	// In a group, only administrators may add one. Adding it again updates its addresses or enables Settle.
	// Any member may supply a new link for an existing mailbox.
	AddMailbox(ctx context.Context, o MailboxOptions) (Mailbox, error)
	// Mailboxes lists the mailboxes of a room.
	Mailboxes(ctx context.Context, room string) ([]Mailbox, error)
	// RemoveMailbox removes a mailbox by name or peer ID. If it was the room's designated voter and is
	// permanently lost, call RecoverRoom afterwards.
	RemoveMailbox(ctx context.Context, room, mailbox string) error
	// Settle designates a mailbox or member to vote on the room's message order, or revokes that role.
	Settle(ctx context.Context, o SettleOptions) error
}

// Limits of mailboxes.
const (
	MaxMailboxes = 4 // per room or person
	MaxSettlers  = 3 // designated voters per room; see SettleOptions
)

// MailboxOptions are the arguments of AddMailbox.
type MailboxOptions struct {
	Link   string
	Room   string
	Settle bool
	Force  bool // as in SettleOptions
}

// SettleOptions designates a node to "settle" a room, that is, to vote on its message order. A message then
// becomes final when its author reaches that node.
type SettleOptions struct {
	Room string
	Who  string // a mailbox or a member
	On   bool
	// Force proceeds even if some members run a version that is too old. Otherwise the call fails with
	// CodeConflict and names them.
	Force bool
}

// Mailbox describes a mailbox to the members that use it.
type Mailbox struct {
	Name    string
	PeerID  string
	Online  bool
	Settles bool // designated as a voter; see SettleOptions
	Votes   bool // the designation has taken effect
	Full    Fullness
	Keeper  string // in a direct conversation: the member whose computer runs the mailbox, because it keeps a shared group going
}

// Fullness indicates which data a mailbox rejects for lack of space.
type Fullness string

// The levels of Fullness. The zero value means that there is space.
const (
	FullForFiles Fullness = "files"
	FullForAll   Fullness = "all"
)

// Shortage says which limit has made a mailbox full.
type Shortage string

// The values of Shortage. The zero value means that the mailbox reported no reason.
const (
	ShortOfDisk  Shortage = "disk"
	ShortOfQuota Shortage = "quota"      // the room's byte quota
	ShortOfFiles Shortage = "file-count" // the room's maximum number of files
)

// MailboxAdmin lets the owner of a mailbox node administer it. Other nodes fail with CodeInvalid.
type MailboxAdmin interface {
	// NewMailboxLink creates a link that lets people use this mailbox. Only the owner sees the label.
	NewMailboxLink(ctx context.Context, label string) (MailboxLink, error)
	// MailboxLinks lists the links, oldest first.
	MailboxLinks(ctx context.Context) ([]MailboxLink, error)
	// RevokeMailboxLink invalidates a link. Rooms already added with it remain until DropKeptRoom.
	RevokeMailboxLink(ctx context.Context, id string) error
	// SetMailboxLimits applies the non-zero fields of l to a room, or to the defaults if room is "".
	SetMailboxLimits(ctx context.Context, room string, l MailboxLimits) error
	// DropKeptRoom deletes all of a room's data from this mailbox.
	DropKeptRoom(ctx context.Context, room string) error
}

// MailboxLink lets people use a mailbox.
type MailboxLink struct {
	ID    string
	Label string
	Link  string
	Made  time.Time
	Rooms int // number of rooms added with this link
}

// MailboxLimits are a mailbox's storage limits for one room.
type MailboxLimits struct {
	Bytes    int64 // quota for entries and files together
	FileDays int   // days to keep a file; negative means forever
}

// Free disk space, in bytes, below which a mailbox stops accepting files or entries.
const (
	MailboxSpareOfFiles   = 128 << 20
	MailboxSpareOfEntries = 32 << 20 // so that erasing and dropping still work
)

// Default values of MailboxLimits.
const (
	DefaultMailboxBytes    = 1_000_000_000
	DefaultMailboxFileDays = 30
)

// MailboxStatus lists a mailbox's default limits and stored rooms.
type MailboxStatus struct {
	Limits MailboxLimits
	Rooms  []KeptRoom
}

// KeptRoom describes a room stored by a mailbox.
type KeptRoom struct {
	ID         string
	Name       string // "" for a direct conversation or notes
	Link       string // ID of the link that the room was added with
	Members    int
	Online     int
	Entries    uint64
	EntryBytes int64
	Files      int
	FileBytes  int64
	Requests   int // join requests waiting for a member
	Limits     MailboxLimits
	Full       Fullness
	Votes      bool // this mailbox is one of the room's voters
}
