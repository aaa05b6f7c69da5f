package chat

import "time"

// State indicates whether a message's position in the room is final.
type State string

// A new message is shown immediately as Tentative. Once it is Final, its position never changes.
const (
	Tentative State = "tentative"
	Final     State = "final"
)

// Kind is the type of a Message: text, a system message, or a change to another message.
type Kind string

// The message kinds. KindUnknown is any kind that this version does not recognize; such a message keeps its
// position and is shown as "needs a newer version".
const (
	KindText     Kind = "text"
	KindJoined   Kind = "joined"   // a person joined the room for the first time
	KindLeft     Kind = "left"     // a person left the room
	KindRenamed  Kind = "renamed"  // a person changed their name
	KindRemoved  Kind = "removed"  // a person was removed from the room
	KindOrdering Kind = "ordering" // the room's Order changed
	KindTitle    Kind = "title"    // the room was renamed
	KindPromoted Kind = "promoted" // a person became an administrator
	KindDemoted  Kind = "demoted"  // a person is no longer an administrator
	KindRevoked  Kind = "revoked"  // an administrator revoked an invite
	KindRule     Kind = "rule"     // a Rule was turned on or off
	KindTimer    Kind = "timer"    // the timer of disappearing messages changed; see [Change.Timer]
	KindPortrait Kind = "picture"  // a profile picture changed; in a Page only for the room's (see RoomPicture)
	KindNotice   Kind = "notice"   // an imported system message of another program, in Text
	KindUnknown  Kind = "unknown"

	KindMailboxAdded   Kind = "mailbox-added"   // an administrator added the mailbox Change.Who
	KindMailboxRemoved Kind = "mailbox-removed" // an administrator removed the mailbox Change.Who
	KindSignedOut      Kind = "signed-out"      // an administrator signed out the browsers of the phone user Change.Who
	KindSamePerson     Kind = "same-person"     // an administrator merged the entry Change.Old, or else a new browser, into Change.Who
	KindSettles        Kind = "settles"         // Change.Who was designated as a voter; see SettleOptions
	KindUnsettled      Kind = "unsettled"       // Change.Who is no longer a designated voter
)

// These kinds modify the message ReplyTo. A Page shows only their effect, whereas Since and Finals return
// them individually.
const (
	KindEdited    Kind = "edited"    // replaces its text with Text
	KindDeleted   Kind = "deleted"   // deletes it for everybody
	KindReacted   Kind = "reacted"   // adds the emoji reaction Text
	KindUnreacted Kind = "unreacted" // removes the emoji reaction Text
	KindPinned    Kind = "pinned"    // pins it for everybody
	KindUnpinned  Kind = "unpinned"  // unpins it
	KindMove      Kind = "move"      // acts on a card, e.g. votes in a poll; see Cards
)

// Said reports whether k is an ordinary message: content that a person posted, and that can be answered,
// edited or forwarded. It is false for system messages, and for changes such as edits and reactions.
func (k Kind) Said() bool { return k == KindText }

// Changes reports whether messages of kind k modify another message.
func (k Kind) Changes() bool {
	revises := k == KindEdited || k == KindDeleted
	reacts := k == KindReacted || k == KindUnreacted
	return revises || reacts || k.Pins() || k == KindMove
}

// Written reports whether k is an ordinary message or a change to one, as opposed to a system message. Unlike
// [Kind.Said], it includes edits, deletions, reactions, pins and moves.
func (k Kind) Written() bool { return k.Said() || k.Changes() }

// Message is one line of a room's history.
type Message struct {
	ID       string // opaque, permanently unique, the same on every node
	Room     string // name, for display
	RoomID   string // 64 hex digits
	Kind     Kind
	Origin   string // node that wrote it, NAME or NAME~TAG
	Sender   string // name of the person
	SenderID string // 16 hex digits of the person's key
	// Text is the latest text of an ordinary message, the text of a notice, or the content of a change to another
	// message. Otherwise it is empty. See also Forgotten.
	Text     string
	Change   Change // details of a system message
	ReplyTo  string // ID of the message that this one answers or changes, or ""
	Bot      bool   // written by a program
	Verified bool   // the local user has verified the sender
	Blocked  bool   // the sender is blocked, in a direct conversation since before the message; shown only on request
	// LeftBehind marks a message from a computer that was left behind when the room was continued, if the member who made
	// that offer did not have the message. It also marks one that a computer wrote after its owner had removed it.
	// The computer may be in other hands. Tag is set too.
	LeftBehind bool
	// Implied marks a redundant system message that is not displayed: in a direct conversation, one of the
	// two people joined, or adopted the other's mailbox, or a keeper's mailbox was added or removed. In a successor,
	// it marks a removal that is repeated from the earlier room.
	Implied  bool
	Namesake Namesake // name clash warning; set only on the first message under that name
	// Tag is the first 8 digits of SenderID. It is set only if someone else has a better claim to the same or
	// a similar name, or with LeftBehind.
	Tag   string
	File  *File    // attachment, or nil
	Album string   // shared by pictures that were sent together, else ""
	Card  CardType // set for a card; Text is then its plain-text description
	// LinkPreview summarizes a link in Text, or is nil. It is shared, and must not be modified.
	LinkPreview *LinkPreview
	// Timer is the period for which a disappearing message is shown, or 0 if the message stays. It is set from the
	// moment of sending, also while the message is tentative, and on the edits of such a message.
	Timer time.Duration
	// Disappears is when this node makes the message disappear. It is zero if no timer is running for it. On the
	// author's devices, the timer waits until another person has the message.
	Disappears time.Time
	// Disappeared reports that the timer has erased the message. Hidden is set too. A Page omits such a message, but
	// Info, Since and Finals return it.
	Disappeared bool
	// OriginalDisappeared reports that the message ReplyTo, which this one answers, has disappeared.
	OriginalDisappeared bool
	// Replies is the number of messages that answer this one. Only Page sets it, and not for a card.
	Replies int
	// Result is set if the message announces the result of the card ReplyTo. Both Result and Text come from
	// this node's own count.
	Result     *Card
	Edited     bool      // the author edited it; Info.Earlier has the old versions
	EditedAt   time.Time // the latest time at which the author wrote an edit that this node has; zero unless Edited
	DeletedBy  Person    // who deleted it for everybody; zero if not deleted
	Reactions  []Reaction
	Pinned     bool
	PinnedBy   Person // who pinned it last; zero unless Pinned
	Forwarded  string // if forwarded, the original author's name as the sender claims it
	Hidden     bool   // a placeholder: deleted locally, or a change to a deleted message
	State      State
	Index      uint64 // position in the final order, from 1; 0 while tentative
	Hash       string // order_hash at Index, 64 hex digits; "" while tentative
	Epoch      uint64
	Leader     string // node that sequenced it; "" in leaderless epochs
	Late       bool   // became final after messages that were written later
	Lamport    uint64 // Lamport timestamp (lamport_ts)
	Time       time.Time
	ClientID   string
	Mine       bool // written by a local user
	Unreadable bool // the room key for it has not arrived yet, so Text is empty
	// Position is the message's sort key in the room, a hex string that compares bytewise. It changes once,
	// when the message becomes final.
	Position string
	// Arrival numbers a room's messages in the order in which this node stored them,
	// from 1.
	Arrival uint64
	// Received is how many of Room.Members are known to have the message and its complete file, including
	// this node. It stays at 2 if the only other holder is a former member. It is set only for Mine messages.
	Received int
	// EditUndelivered reports that no other member and no mailbox has the newest edit, or the deletion. Received,
	// Mailed and read receipts refer to the message as it was first sent. It is set for the same messages as Received,
	// unless a phone that this node serves may show the change.
	EditUndelivered bool
	// EditOnlyMailed reports that a mailbox has the newest edit or the deletion, and no other member is known to have it.
	EditOnlyMailed bool
	// LackEdit has the ids of the members who are not known to have the newest edit, once another member has it. Their read
	// receipts are for an older text.
	LackEdit []string
	// EarlierReaders lists who has read an own message of a room that this one continues. Room.Readers does not cover such a message.
	EarlierReaders []Person
	// Mailed reports that a mailbox is known to have the message. It is set for the same messages as
	// Received.
	Mailed bool
}

// SetsValue reports whether k is a system message that sets a name, a description, a picture or the timer. Of
// concurrent changes to one of them, only one counts.
func (k Kind) SetsValue() bool {
	return k == KindTitle || k == KindRenamed || k == KindPortrait || k == KindTimer
}

// Author returns the sender's display name.
func (m *Message) Author() string { return Called(m.Sender, m.Tag) }

// Forgotten reports whether the text was erased by the retention limit RoomSettings.KeepDays, or by a deletion that has
// not arrived.
func (m *Message) Forgotten() bool {
	if m.Unreadable || m.Deleted() || m.Hidden {
		return false // the text is missing for another reason
	}
	return m.Kind.Said() && m.Text == "" && m.File == nil
}

// Deleted reports whether a message was deleted for everybody.
func (m *Message) Deleted() bool { return m.DeletedBy.Name != "" }

// AsDrafted reports whether m.Text is still the Draft.Text that was sent.
func (m *Message) AsDrafted() bool {
	if m.Edited || m.Deleted() || m.Hidden {
		return false
	}
	return m.Forwarded == "" && m.Card == "" && m.Result == nil
}

// Sentinel values of Position, for paging.
const (
	BeforeAll       = "00" // before every message
	BeforeTentative = "01" // after every final message, before every tentative one
)

// Change holds the details of a system message. The Kind determines which fields are set.
type Change struct {
	Who string // who joined, left, or was removed, promoted, demoted or renamed
	By  string // the acting administrator; "" for the creator or if none was needed
	Old string // previous name or Order, if known, or the Rule turned off
	New string // new name or Order, the Rule turned on, or the new timer in seconds
	At  string // KindJoined: whose computer the person uses; "" for their own
	// Overruled reports that the change has no effect, because a conflicting decision by another
	// administrator won, because only administrators may pin, or because a later change of the same value, which was
	// made without knowledge of it, counts instead. For KindJoined, the member that let the person in had lost that right.
	Overruled bool
	// OwnDevice reports that Who linked, promoted or removed one of their own devices.
	OwnDevice bool
	Phone     bool // Who is a person on a phone
	Moved     bool // KindMailboxAdded: only an existing mailbox's address changed
	Lapsed    bool // KindRule: the rule ended because the last administrator left or stepped down
}

// Draft is a message that a person wants to send.
type Draft struct {
	Room     string // name, id, or unique prefix of an id with 6 or more characters
	Username string
	// Kind is the kind of message to send. Leave it empty for a text, a card or a move. If [Kind.Changes] is
	// true, as for KindEdited, the draft modifies the message ReplyTo. System messages cannot be sent.
	Kind     Kind
	Text     string
	ReplyTo  string
	File     string    // attachment, as returned by AddFile; "" for none
	Album    string    // any name shared by up to MaxAlbum pictures sent together
	Forward  Source    // message to forward; excludes Text, File and ReplyTo
	Card     *CardSpec // card to create; excludes Text, File and Forward
	Move     *Move     // with KindMove, the action on the card ReplyTo
	Bot      bool      // written by a program
	ClientID string    // idempotency key, unique per person; generated if empty
	// LinkPreview summarizes a link in Text. It excludes File and a Kind that changes a message.
	LinkPreview *LinkPreview
	// Written is when the message was composed, which may be long before a node accepts it. A time that is
	// zero, in the future or more than MaxWaited ago means now.
	Written time.Time
	// UntilFinal delays the reply until the message is final, for at most FinalWait. It is meant for programs
	// that call the API themselves; package client ignores it, and its users follow the room instead.
	UntilFinal bool
}

// MaxAlbum is how many pictures are shown as one album.
const MaxAlbum = 10

// Source identifies a message to forward.
type Source struct {
	Room string // same format as Draft.Room
	ID   string // "" for none
}

// FinalWait is how long a node waits for a Draft with UntilFinal.
const FinalWait = 30 * time.Second

// MaxWaited is the maximum age of a Draft.Written time that a node preserves.
const MaxWaited = 30 * 24 * time.Hour

// Sent confirms that the node has persisted a message.
type Sent struct {
	ID        string
	ClientID  string
	Duplicate bool   // the same client id and text were sent before
	Index     uint64 // with Draft.UntilFinal, the final index; 0 if still tentative
}

// Outcome is the result for one draft of SendAll. Sent is valid if Err is nil.
type Outcome struct {
	Sent
	Err error
}

// PageQuery asks for messages of a room in predicted order: first the final ones, then
// the tentative ones in the order that they would get now. At most one of Before, After,
// Around and At is set; none means the newest messages.
type PageQuery struct {
	Room   string
	Before string    // Position, BeforeAll or BeforeTentative: the page ends just before it
	After  string    // like Before, but the page begins just after it
	Around string    // ID of the message to center on; a duplicate selects its final copy
	At     time.Time // the page begins with the first message written then or later
	Limit  int       // 1 to MaxPage; 0 = 100
}

// Page is a range of a room's messages, oldest first.
type Page struct {
	Messages []Message
	Older    bool // there are messages before the first
	Newer    bool // there are messages after the last
	Total    uint64
}

// Confirmation lists who has read a message or an earlier version of it, other than its sender.
type Confirmation struct {
	Message Message
	Readers []Person // sorted by name
}

// Info holds the delivery and ordering details of one message.
type Info struct {
	Message Message
	Author  Member    // the device that wrote it
	Parents []Parent  // the newest messages the author had when writing, at most 20
	Arrived time.Time // when this node stored it; zero if that is not known
	Holders []string  // members known to have it, or its deletion, by Member.Title; each recipient is listed once
	Missing []string  // the other members; for a disappearing message, also the phone users who have not read it
	Readers []Person  // people who are known to have read it
	Earlier []Version // versions before edits, oldest first
	Signed  bool      // signed by the author; false only if imported from another program
	Seq     uint64    // sequence number among the author's entries
	Term    uint64    // Raft term in which it was ordered; 0 if leaderless or tentative
}

// Version is one version of an edited message.
type Version struct {
	Text string
	Time time.Time // when it was written, by its author's clock
}

// Parent is a message, or another entry, on which a message depends.
type Parent struct {
	ID   string
	Name string // the author's Member.Title
	Text string // start of the text; "" if the entry is not a message
}
