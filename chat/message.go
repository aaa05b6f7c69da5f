package chat

import "time"

// State says whether a message has its place in the final order.
type State string

// A message is shown at once as tentative. A final one never changes again.
const (
	Tentative State = "tentative"
	Final     State = "final"
)

// Kind tells the messages of people from the system lines of a room.
type Kind string

// The kinds of message. This version does not know the kind of a KindUnknown: it keeps
// its place and is shown as "needs a newer version".
const (
	KindText     Kind = "text"
	KindJoined   Kind = "joined"   // a person joined the room for the first time
	KindLeft     Kind = "left"     // a person left the room
	KindRenamed  Kind = "renamed"  // a person has another name
	KindRemoved  Kind = "removed"  // a person was removed from the room
	KindOrdering Kind = "ordering" // the room has another Order
	KindTitle    Kind = "title"    // the room has another name
	KindPromoted Kind = "promoted" // a person became an administrator
	KindDemoted  Kind = "demoted"  // a person is no administrator any more
	KindRevoked  Kind = "revoked"  // an administrator ended an invite
	KindRule     Kind = "rule"     // the room has another Rule, or has lost one
	KindPortrait Kind = "picture"  // a person chose or removed a profile picture; on no page
	KindNotice   Kind = "notice"   // a system line of another program, in an archive; Text is its sentence
	KindUnknown  Kind = "unknown"

	KindMailboxAdded   Kind = "mailbox-added"   // an administrator added the mailbox Change.Who
	KindMailboxRemoved Kind = "mailbox-removed" // and removed it
	KindSettles        Kind = "settles"         // the votes are to lie with the mailbox or member Change.Who
	KindUnsettled      Kind = "unsettled"       // and no longer
)

// These change the message ReplyTo. Pages have only what came of them; Since and Finals return each.
const (
	KindEdited    Kind = "edited"    // Text takes the place of what it said
	KindDeleted   Kind = "deleted"   // it is gone for everybody
	KindReacted   Kind = "reacted"   // a person puts the emoji Text under it
	KindUnreacted Kind = "unreacted" // and takes it away
	KindPinned    Kind = "pinned"    // it is pinned for everybody
	KindUnpinned  Kind = "unpinned"  // and no longer
	KindMove      Kind = "move"      // it is a card, and may read otherwise: see Cards
)

// Said reports whether a message is what a person said, and no system line.
func (k Kind) Said() bool { return k == KindText }

// Changes reports whether a message only changes another one.
func (k Kind) Changes() bool {
	return k == KindEdited || k == KindDeleted || k == KindReacted || k == KindUnreacted || k.Pins() || k == KindMove
}

// Written reports whether a person wrote a message or changed one, as its sender asks for.
func (k Kind) Written() bool { return k.Said() || k.Changes() }

// Message is one line of a room's history.
type Message struct {
	ID         string // opaque, unique for good, equal on every node
	Room       string // name, for display
	RoomID     string // 64 hex digits
	Kind       Kind
	Origin     string   // node that wrote it, NAME or NAME~TAG
	Sender     string   // name of the person
	SenderID   string   // 16 hex digits of the person's key
	Text       string   // of a KindText, as it was last corrected, of a KindNotice, and of what changes another message, else ""; see Forgotten
	Change     Change   // of any other Kind
	ReplyTo    string   // ID of the message that this one answers or changes, or ""
	Bot        bool     // a program wrote it
	Verified   bool     // as Person.Verified, of the sender
	Blocked    bool     // as Person.Blocked, of the sender in a group: people see it only if they ask
	Implied    bool     // a system line that people are not shown: one of two has joined their own conversation, or follows the other's choice of mailbox
	Namesake   Namesake // as Person.Namesake, of the sender, in the first line under that name alone
	Tag        string   // the first 8 digits of SenderID where another has that name, or one like it, with a better claim
	File       *File    // that comes with it, or nil
	Album      string   // the same in messages whose pictures one person sent together, else ""
	Card       CardType // "" unless it is a card, which Text says in words
	Result     *Card    // of a posted result: the card ReplyTo as this node counts it. Text is made from that count, too
	Edited     bool     // its author has corrected it: Info.Earlier has what it said before
	DeletedBy  Person   // who deleted it for everybody; nobody while it is there
	Reactions  []Reaction
	Pinned     bool
	PinnedBy   Person // who pinned it last; nobody unless it is Pinned
	Forwarded  string // the name of its first author, as the sender claims; "" unless it was forwarded
	Hidden     bool   // it only keeps its place: it was deleted on this node alone, or changes a message that is gone
	State      State
	Index      uint64 // place in the final order, from 1; 0 while tentative
	Hash       string // order_hash at Index, 64 hex digits; "" while tentative
	Epoch      uint64
	Leader     string // node that sequenced it; "" in leaderless epochs
	Late       bool   // became final after messages that were written later
	Lamport    uint64 // lamport_ts
	Time       time.Time
	ClientID   string
	Mine       bool // written by a person of this node
	Unreadable bool // the room key for it has not arrived yet, so Text is empty
	// Position is the place in the room's present order, a key of hex digits that
	// compares bytewise. It changes once, when the message becomes final.
	Position string
	// Arrival numbers a room's messages in the order in which this node stored them,
	// from 1.
	Arrival uint64
	// Received is how many of Room.Members are known to have the message, this node
	// included; 0 unless it is Mine, or a removal that this node made. A message with a
	// file counts only where the file is complete, too.
	Received int
	// Mailed says that a mailbox is known to have the message. It is set only where Received is.
	Mailed bool
}

// Author returns how people are told of the person that wrote m.
func (m *Message) Author() string { return Called(m.Sender, m.Tag) }

// Forgotten reports whether the node keeps the text no longer (RoomSettings.KeepDays).
func (m *Message) Forgotten() bool {
	return m.Kind.Said() && m.Text == "" && !m.Unreadable && !m.Deleted() && !m.Hidden && m.File == nil
}

// Deleted reports whether a message was deleted for everybody.
func (m *Message) Deleted() bool { return m.DeletedBy.Name != "" }

// AsDrafted reports whether Text is that of the Draft.
func (m *Message) AsDrafted() bool {
	return !m.Edited && !m.Deleted() && !m.Hidden && m.Forwarded == "" && m.Card == "" && m.Result == nil
}

// Positions that no message has.
const (
	BeforeAll       = "00" // before every message
	BeforeTentative = "01" // after every final message, before every tentative one
)

// Change says what happened in a system line. Which fields it has depends on the Kind.
type Change struct {
	Who string // the person that joined, left, was removed, promoted or demoted, or has another name
	By  string // the administrator that decided it; "" if it was the person that made the room, or nobody had to
	Old string // the name or Order before, if it is known, or the Rule that the room has lost
	New string // the name, Order or Rule now
	At  string // KindJoined: whose computer the person writes at, "" if it is the person's own
	// Overruled: it has no effect, because another administrator had decided otherwise, or because it is a
	// pin that only administrators may set.
	Overruled bool
	// OwnDevice: Who has linked a further device, made it an administrator, or removed it.
	OwnDevice bool
	Phone     bool // Who is a person on a phone
	Moved     bool // KindMailboxAdded: the room had the mailbox Who already, and only its address has changed
}

// Draft is a message that a person wants to send.
type Draft struct {
	Room     string // name, id, or unique prefix of an id with 6 or more characters
	Username string
	Kind     Kind // what it does to the message ReplyTo; KindText, or nothing: it is a message itself
	Text     string
	ReplyTo  string
	File     string    // as AddFile of the node returned it; "" for none
	Album    string    // with a picture: any name that those sent together share, at most MaxAlbum of them
	Forward  Source    // the message that it repeats; then it has no Text, File or ReplyTo
	Card     *CardSpec // the card that it opens; then it has no Text, File or Forward
	Move     *Move     // of a KindMove: what it does on the card ReplyTo
	Bot      bool      // a program writes it
	ClientID string    // unique for the person; the node makes one if it is empty
	// Written is when the person wrote it, which may be long before a node takes it. A time
	// that is zero, in the future or more than MaxWaited ago counts as now.
	Written time.Time
	// UntilFinal has the node answer when the message is final, or after FinalWait. It is for the plain
	// form of the API; other clients follow the room.
	UntilFinal bool
}

// MaxAlbum is how many pictures are shown as one album.
const MaxAlbum = 10

// Source names a message that is forwarded.
type Source struct {
	Room string // as Draft.Room
	ID   string // "" for none
}

// FinalWait is how long a node waits for a Draft with UntilFinal.
const FinalWait = 30 * time.Second

// MaxWaited is how long a message may wait for a node and keep the time when it was written.
const MaxWaited = 30 * 24 * time.Hour

// Sent says that the node has a message on its disk.
type Sent struct {
	ID        string
	ClientID  string
	Duplicate bool   // the same client id and text were sent before
	Index     uint64 // with Draft.UntilFinal, its place in the final list; 0 if it has none yet
}

// Outcome is what became of one of several drafts: Sent, unless there is an Err.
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
	After  string    // the same: the page begins just after it
	Around string    // message ID: the page has it near the middle, or the final message that it repeats
	At     time.Time // the page begins with the first message written then or later
	Limit  int       // 1 to MaxPage; 0 = 100
}

// Page is some messages of a room, oldest first.
type Page struct {
	Messages []Message
	Older    bool // there are messages before the first
	Newer    bool // there are messages after the last
	Total    uint64
}

// Confirmation says who has read a message, apart from its sender.
type Confirmation struct {
	Message Message
	Readers []Person // by name
}

// Info explains one message: which members have it, and why it has its place.
type Info struct {
	Message Message
	Author  Member    // the device that wrote it
	Parents []Parent  // the newest messages that the author had then, at most 20
	Arrived time.Time // when this node stored it; zero if that is not known
	Holders []string  // members known to have it, by Member.Title
	Missing []string  // the other members
	Readers []Person  // people who are known to have read it
	Earlier []Version // what it said before its author corrected it, the first first
	Signed  bool      // the author's signature covers it; false only if it was imported from another program
	Seq     uint64    // number among the author's entries
	Term    uint64    // of the leader that sequenced it; 0 in leaderless epochs and while tentative
}

// Version is what a message said at a time.
type Version struct {
	Text string
	Time time.Time // when it was written, by its author's clock
}

// Parent is a message, or another entry, on which a message depends.
type Parent struct {
	ID   string
	Name string // of the member that wrote it, as Member.Title
	Text string // its beginning; "" if it is not a message
}
