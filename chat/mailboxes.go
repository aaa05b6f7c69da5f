package chat

import (
	"context"
	"time"
)

// A mailbox is a node that keeps the encrypted entries and files of rooms for members who are away. It is no member,
// and has no key of theirs.

// Mailboxes has the calls that use mailboxes. A node has them beside those of [Node], and so has its client. A room
// of "" stands for the person's direct conversations, notes and devices. Guests without an owner's link are refused.
type Mailboxes interface {
	// AddMailbox returns when the mailbox has agreed, and the decision is on this node's disk. In a group, only an
	// administrator can add one. Adding it again changes its addresses, or makes it settle. Any member can give the
	// new link of a mailbox that the room has.
	AddMailbox(ctx context.Context, o MailboxOptions) (Mailbox, error)
	// Mailboxes lists those of a room.
	Mailboxes(ctx context.Context, room string) ([]Mailbox, error)
	// RemoveMailbox removes one by its name or peer id. If it settles and is lost, RecoverRoom has to follow.
	RemoveMailbox(ctx context.Context, room, mailbox string) error
	// Settle gives the votes of a room to a mailbox or a member, or takes them back.
	Settle(ctx context.Context, o SettleOptions) error
}

// Limits of mailboxes.
const (
	MaxMailboxes = 4 // of a room, or of a person
	MaxSettlers  = 3 // mailboxes and members that settle the order of a room
)

// MailboxOptions say which mailbox is added, and for what.
type MailboxOptions struct {
	Link   string
	Room   string
	Settle bool
	Force  bool // as in SettleOptions
}

// SettleOptions say who is to settle the order of a room: a message is then final when its author reaches that node.
type SettleOptions struct {
	Room  string
	Who   string // a mailbox or a member
	On    bool
	Force bool // also if members have to update first; without it, the error names them and has CodeConflict
}

// Mailbox is a mailbox as those who use it see it.
type Mailbox struct {
	Name    string
	PeerID  string
	Online  bool
	Settles bool // the votes are to lie with it
	Votes   bool // and do so by now
	Full    Fullness
}

// Fullness says what a mailbox has no space for.
type Fullness string

// The steps. The zero value means that there is space.
const (
	FullForFiles Fullness = "files"
	FullForAll   Fullness = "all"
)

// Shortage says which limit has made a mailbox full.
type Shortage string

// The limits. The zero value means that the mailbox has not said which.
const (
	ShortOfDisk  Shortage = "disk"
	ShortOfQuota Shortage = "quota"      // of the room
	ShortOfFiles Shortage = "file-count" // of the room
)

// MailboxAdmin has the calls for the owner of a node that is a mailbox. Other nodes answer with CodeInvalid.
type MailboxAdmin interface {
	// NewMailboxLink returns a link by which people can use this mailbox. The label is for the owner alone.
	NewMailboxLink(ctx context.Context, label string) (MailboxLink, error)
	// MailboxLinks lists the links, oldest first.
	MailboxLinks(ctx context.Context) ([]MailboxLink, error)
	// RevokeMailboxLink ends a link. The rooms that came by it stay until DropKeptRoom.
	RevokeMailboxLink(ctx context.Context, id string) error
	// SetMailboxLimits sets those limits that are not zero: of one room, or with "" of all others.
	SetMailboxLimits(ctx context.Context, room string, l MailboxLimits) error
	// DropKeptRoom deletes all that this mailbox has of a room.
	DropKeptRoom(ctx context.Context, room string) error
}

// MailboxLink lets people use a mailbox.
type MailboxLink struct {
	ID    string
	Label string
	Link  string
	Made  time.Time
	Rooms int // that came by it
}

// MailboxLimits say how much a mailbox keeps of a room.
type MailboxLimits struct {
	Bytes    int64 // of entries and files together
	FileDays int   // after which a file goes; negative: never
}

// The bytes that a mailbox leaves free on its disk.
const (
	MailboxSpareOfFiles   = 128 << 20
	MailboxSpareOfEntries = 32 << 20 // so that erasing and dropping still work
)

// The limits of a mailbox whose owner has set none.
const (
	DefaultMailboxBytes    = 1_000_000_000
	DefaultMailboxFileDays = 30
)

// MailboxStatus is what a mailbox keeps.
type MailboxStatus struct {
	Limits MailboxLimits
	Rooms  []KeptRoom
}

// KeptRoom is a room at a mailbox.
type KeptRoom struct {
	ID         string
	Name       string // "" for a direct conversation or notes
	Link       string // the ID of the link by which it came
	Members    int
	Online     int
	Entries    uint64
	EntryBytes int64
	Files      int
	FileBytes  int64
	Requests   int // of newcomers, that wait for a member
	Limits     MailboxLimits
	Full       Fullness
	Votes      bool // this mailbox votes on its order
}
