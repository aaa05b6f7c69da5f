// Package card has the rules of polls, lists and minutes (docs/protocol.md#cards). A card is a
// pure function of its moves in the order of the room. The package knows no disk, network or clock.
package card

import (
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

// rules is the state of one type of card. It changes only through its journal.
type rules interface {
	// play makes a move, or says why it has no effect. Then it changes nothing.
	play(m *Played) error
	// show fills in what the type adds to a card.
	show(c *chat.Card, to *Reader)
}

// Type describes a type of card. The rules of a released type never change, nor do its words in minutes.
type Type struct {
	Moves   map[chat.Action]Fields // all but chat.DoClose. No two types share an action
	Unnamed bool                   // it heeds Opening.HideNames
	// Since is the first version of minutes that has such cards; 0: none. A version never gains a type.
	Since int
	// Record returns what minutes say of a list. called names people.
	Record func(c *chat.Card, say Say, called func(...chat.Person) string) (heading string, lines []Line)

	sign  string                                  // begins its messages
	open  func(*Opening, *journal) (rules, error) // makes its rules, if it accepts the opening
	table func(c *chat.Card, say Say) [][]string  // its CSV, with the head
}

// Fields says what a move has beside its action. Fields have their names in JSON.
type Fields struct {
	Needs, Takes string // a field that it must have, and one that it may

	counted bool // see Move.Counter
	anybody bool // the chair makes it as all others do, which also holds if it is counted
}

// Line is an item of a list in minutes.
type Line struct {
	Label, Value string
	Notes        []string
}

// Types has all types. The file of each adds it, and nothing changes it later.
var Types = map[chat.CardType]Type{}

// Played is a move as the room has it.
type Played struct {
	Move
	By    Voter
	Time  time.Time
	Admin bool   // its device was an administrator in its causal past; needed if Move.OfChair
	Home  bool   // its device is the one that wrote the card
	Index uint64 // its final place; 0 while it, or a move before it, may still change

	chair bool
}

// Reader is for whom a card is shown.
type Reader struct {
	Key    ordering.PersonKey
	Admin  bool
	Names  bool                    // name all people
	Person func(Voter) chat.Person // nil: by name and id
}

// Board is one card with the moves made so far.
type Board struct {
	id      string
	author  ordering.PersonKey
	journal journal

	opened, closed *Played
	rules          rules
	counters       map[topic]int64
	late           map[ordering.PersonKey]bool
}

// topic is something about which a person may change their mind.
type topic struct {
	person ordering.PersonKey
	item   string
}

// New returns the board of a message, on which no move was made.
func New(id string, author ordering.PersonKey) *Board {
	return &Board{id: id, author: author, counters: map[topic]int64{}, late: map[ordering.PersonKey]bool{}}
}

// Play makes the next move in the order, or says why it has no effect. Final moves come first, and Rewind keeps them.
func (b *Board) Play(m Played) error {
	err := b.play(&m)
	if m.Index > 0 {
		b.journal = nil
	}
	return err
}

// Try says whether a move would have an effect, and leaves the board as it is.
func (b *Board) Try(m Played) error {
	defer b.journal.undoTo(len(b.journal))
	return b.play(&m)
}

// Rewind takes back the moves that are not final.
func (b *Board) Rewind() { b.journal.undoTo(0) }

func (b *Board) play(m *Played) error {
	m.chair = m.Admin || m.By.Key == b.author
	about, counted := topic{m.By.Key, m.Item}, m.counted()
	switch {
	case m.Do == doOpen:
		return b.open(m)
	case b.opened == nil:
		return ErrNoCard
	case counted && m.Counter < b.counters[about]:
		return chat.Errorf(chat.CodeInvalid, "A later move has replaced this one.")
	case b.closed != nil && m.Do == chat.DoVote:
		put(&b.journal, b.late, m.By.Key, true)
		return ErrLate
	case b.closed != nil:
		return ErrClosed
	case m.Do == chat.DoClose:
		if !m.chair && (!m.Home || b.Until().IsZero()) {
			return errNotChair
		}
		set(&b.journal, &b.closed, m)
		return nil
	}
	if err := b.rules.play(m); err != nil {
		return err
	}
	if counted {
		put(&b.journal, b.counters, about, m.Counter)
	}
	return nil
}

func (b *Board) open(m *Played) error {
	if b.opened != nil || m.By.Key != b.author || m.Card == nil {
		return errNoSuchMove
	}
	r, err := m.Card.rules(&b.journal)
	if err == nil {
		set(&b.journal, &b.opened, m)
		set(&b.journal, &b.rules, r)
	}
	return err
}

// Counter returns the counter for a person's next move, which was made at a time.
func (b *Board) Counter(by ordering.PersonKey, m *Move, at time.Time) int64 {
	if !m.counted() {
		return 0
	}
	return max(at.UnixMilli(), b.counters[topic{by, m.Item}]+1)
}

// Opening returns what was fixed when the card opened; nil if the message is no card.
func (b *Board) Opening() *Opening {
	if b.opened == nil {
		return nil
	}
	return b.opened.Card
}

// Close returns the move that closed the card, or nil.
func (b *Board) Close() *Played { return b.closed }

// Until returns when the card is to be closed, or zero.
func (b *Board) Until() time.Time {
	if o := b.Opening(); o != nil && o.UntilMS > 0 {
		return time.UnixMilli(o.UntilMS)
	}
	return time.Time{}
}

// Show returns the card as somebody reads it, if the message is one.
func (b *Board) Show(to Reader) (chat.Card, bool) {
	o := b.Opening()
	if o == nil {
		return chat.Card{}, false
	}
	if to.Person == nil {
		to.Person = Voter.Person
	}
	c := chat.Card{
		ID: b.id, CardSpec: chat.CardSpec{Type: o.Type, Title: o.Title, Until: b.Until(), Language: o.Language, HideNames: o.HideNames},
		Author: to.Person(b.opened.By), Time: b.opened.Time, State: chat.Tentative, Chair: to.Admin || to.Key == b.author, Late: b.late[to.Key],
	}
	if end := b.closed; end != nil {
		c.Closed, c.ClosedBy, c.Index = true, to.Person(end.By), end.Index
		if end.Index > 0 {
			c.State = chat.Final
		}
	}
	b.rules.show(&c, &to)
	if !c.Closed && to.Key != b.author {
		c.Answer = nil
	}
	return c, true
}

// Why a move has no effect.
var (
	ErrNoCard = chat.Errorf(chat.CodeNotFound, "This message is no poll, list or minutes.").WithHint("`tertulia cards` lists them.")
	ErrLate   = chat.Errorf(chat.CodeExpired, "The poll takes no more votes. Your last vote came too late, and does not count.")
	ErrClosed = chat.Errorf(chat.CodeExpired, "This is closed already.")

	errNotChair   = chat.Errorf(chat.CodeForbidden, "Only its author or an administrator can do this.")
	errNoSuchMove = chat.Errorf(chat.CodeInvalid, "That cannot be done with this message.")
	errNoSuchItem = chat.Errorf(chat.CodeNotFound, "That is not on the list.")
	errFull       = chat.Errorf(chat.CodeInvalid, "The list is full.").WithHint("Ask for a new one.")
)
