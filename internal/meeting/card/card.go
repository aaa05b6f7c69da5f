// Package card implements the rules of cards: polls, lists of speakers or questions, minutes, and the roll, agenda,
// motions and elections of a formal meeting (docs/protocol/cards.md#cards). A [Move] is an action on a card, such as a
// vote, and a card's state is a pure function of its moves in room order. A [Board] applies the moves, and can roll
// back those that are not final. The package uses no disk, network or clock.
//
// A card is stored as two entries in one commit: a text message, which versions without cards show, and the move that
// opens it. A motion or an election copies the voter roll into that move. Each card then depends on its own moves
// alone, so minutes can recount it, but a roll must fit into one move.
//
// A Board applies a vote in constant time, and keeps an undo log for tentative moves. Card types must therefore change
// their state only through set and put.
package card

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/ordering"
)

// rules is the type-specific state of a card. It must be modified only with set and put, so that moves can be
// undone.
type rules interface {
	// play applies a move. If the move is invalid, play changes nothing and returns the reason.
	play(m *Played) error
	// show fills in the type-specific fields of c.
	show(c *chat.Card, to *Reader)
}

// Type describes a type of card. Once a type is released, its rules and its wording in minutes must never
// change.
type Type struct {
	Moves   map[chat.Action]Fields // all actions except chat.DoClose; an action has the same Fields in every type
	Unnamed bool                   // the type supports Opening.HideNames
	// Since is the first version of the minutes format that includes this type, or 0 if none does. Types must
	// not be added to an existing version.
	Since int
	// Record returns the section of the minutes for a list card, in a language of words.go.
	// The function called formats the names of people.
	Record func(c *chat.Card, language string, called func(...chat.Person) string) (heading string, lines []Line)

	emoji string                                              // emoji at the start of the card's messages
	open  func(*Opening, *undoLog) (rules, error)             // validates the opening and creates the state
	table func(c *chat.Card, lang locale.Language) [][]string // returns the CSV rows, including the header

	meeting bool                  // the type takes its settings from Opening.Terms, and its arguments from Move.Details
	text    func(*Opening) string // for such a type, returns what follows the title in the card's message
}

// Fields describes the arguments of an action, by their JSON names.
type Fields struct {
	Needs, Takes string // the required and the optional fields, separated by spaces

	counted bool // a person's repeated moves with this action are ordered by Move.Counter
	anybody bool // the chair has no special rights for this action; implied by counted
}

// Line is an item of a list in minutes.
type Line struct {
	Label, Value string
	Notes        []string
}

// Types is the registry of card types. Each type registers itself in an init function, and the map is
// read-only afterwards.
var Types = map[chat.CardType]Type{}

// Played is a move together with its author, time and position in the room.
type Played struct {
	Move
	ID   string // of the move's message; may be empty
	By   Voter
	Time time.Time
	// Admin is true if the sending device was an administrator in the move's causal past. It must be set if
	// [Move.DependsOnAdmin] is true.
	Admin bool
	Home  bool   // sent from the device that created the card
	Index uint64 // final index; 0 while this or an earlier move may still change

	chair bool // the sender is the card's author or an administrator; set by Board.play
}

// Reader identifies the person for whom a card is shown.
type Reader struct {
	Key    ordering.PersonKey
	Admin  bool
	Names  bool                    // list all names, however many there are
	Person func(Voter) chat.Person // resolves a voter; nil means Voter.Person
}

// Board is the state of one card after the moves applied so far.
type Board struct {
	id      string
	author  ordering.PersonKey
	journal undoLog

	opened   *Played                       // the move that opened the card, or nil
	closed   *Played                       // the move that closed the card, or nil
	voided   *Played                       // the move that voided a motion or an election, or nil
	rules    rules                         // nil until the card is opened
	counters map[counterKey]int64          // the highest Move.Counter accepted for each key
	late     map[ordering.PersonKey]bool   // the people who voted after the card had closed
	lastVote map[ordering.PersonKey]string // the ID of each person's last vote that had an effect
}

// counterKey is the key under which a person's later move replaces their earlier one.
type counterKey struct {
	person ordering.PersonKey
	item   string
}

// New returns an empty Board for the message id.
func New(id string, author ordering.PersonKey) *Board {
	return &Board{
		id:       id,
		author:   author,
		counters: map[counterKey]int64{},
		late:     map[ordering.PersonKey]bool{},
		lastVote: map[ordering.PersonKey]string{},
	}
}

// Play applies the next move in room order, or returns the reason why it has no effect. Final moves must be
// applied before tentative ones, and cannot be undone by Rewind.
func (b *Board) Play(m Played) error {
	err := b.play(&m)
	if m.Index > 0 {
		b.journal = nil
	}
	return err
}

// Try returns the error that Play would return, without changing b.
func (b *Board) Try(m Played) error {
	defer b.journal.undoTo(len(b.journal))
	return b.play(&m)
}

// Rewind undoes all moves that are not final.
func (b *Board) Rewind() { b.journal.undoTo(0) }

// play applies the rules that all cards share, and passes every other move to the rules of the card's type.
// The order of the checks decides which error a move gets.
func (b *Board) play(m *Played) error {
	m.chair = m.Admin || m.By.Key == b.author
	if m.Do == doOpen {
		return b.open(m)
	}
	if b.opened == nil {
		return ErrNoCard
	}

	cardType := b.Opening().Type
	key := b.counterKeyOf(m.By.Key, &m.Move)
	hasCounter := m.counted()
	voids := m.Do == chat.DoVoid || (m.Do == chat.DoClose && m.Details.Void)
	allowedAfterClose := m.Do == chat.DoNote && cardType == chat.CardAgenda
	switch {
	case m.Details.malformed && Types[cardType].meeting:
		return errNoSuchMove
	case voids && b.isBallot():
		return b.void(m)
	case hasCounter && m.Counter < b.counters[key]:
		return chat.Errorf(chat.CodeInvalid, "This action has been replaced by a later one.")
	case b.closed != nil && m.Do == chat.DoVote:
		put(&b.journal, b.late, m.By.Key, true)
		return ErrLate
	case b.closed != nil && !allowedAfterClose:
		return ErrClosed
	case m.Do == chat.DoClose:
		return b.close(m)
	}

	if err := b.rules.play(m); err != nil {
		return err
	}
	if hasCounter {
		put(&b.journal, b.counters, key, m.Counter)
	}
	if m.Do == chat.DoVote {
		put(&b.journal, b.lastVote, m.By.Key, m.ID)
	}
	return nil
}

// close closes the card. The chair may close any card. A card with a closing time may also be closed from the
// device that created it.
func (b *Board) close(m *Played) error {
	closesOnSchedule := m.Home && !b.Until().IsZero()
	if !m.chair && !closesOnSchedule {
		return errNotChair
	}
	if box, ok := b.rules.(ballotRules); ok {
		if err := box.mayClose(); err != nil {
			return err
		}
	}
	set(&b.journal, &b.closed, m)
	return nil
}

// ballotRules are the rules of a motion or an election.
type ballotRules interface {
	// ballotName identifies which of the sender's ballots a vote replaces.
	ballotName(m *Move) string
	// entryOf returns the index of the roll's entry for which a person votes.
	entryOf(person ordering.PersonKey, proxyFor string) (entry int, byChair bool, err error)
	// mayClose returns the reason why the vote cannot close yet, or nil.
	mayClose() error
}

// isBallot reports whether the card is a motion or an election.
func (b *Board) isBallot() bool {
	_, ok := b.rules.(ballotRules)
	return ok
}

// counterKeyOf returns the key of the counter that orders the move m among the moves of the person by.
func (b *Board) counterKeyOf(by ordering.PersonKey, m *Move) counterKey {
	if box, ok := b.rules.(ballotRules); ok {
		return counterKey{person: by, item: box.ballotName(m)}
	}
	return counterKey{person: by, item: m.Item}
}

// void voids a motion or an election (C14). An open vote is voided by a closing move, so that its opening and closing
// moves still tell whether it is open.
func (b *Board) void(m *Played) error {
	switch {
	case !m.chair:
		return errNotChair
	case b.voided != nil:
		return chat.Errorf(chat.CodeExpired, "This vote has already been voided.")
	case b.closed == nil && m.Do != chat.DoClose:
		return errNoSuchMove
	case checkText(m.Text, chat.MaxCardText) != nil:
		return chat.Errorf(chat.CodeInvalid, "To void a vote, give a reason of at most %d bytes.", chat.MaxCardText)
	}
	if b.closed == nil {
		set(&b.journal, &b.closed, m)
	}
	set(&b.journal, &b.voided, m)
	return nil
}

// open applies the move that creates the card. Only the message's author may make that move, and only once.
func (b *Board) open(m *Played) error {
	if b.opened != nil {
		return errNoSuchMove
	}
	if m.By.Key != b.author || m.Card == nil {
		return errNoSuchMove
	}
	state, err := m.Card.rules(&b.journal)
	if err != nil {
		return err
	}
	set(&b.journal, &b.opened, m)
	set(&b.journal, &b.rules, state)
	return nil
}

// Counter returns the [Move.Counter] to use for the person's next move m, made at the given time.
func (b *Board) Counter(by ordering.PersonKey, m *Move, at time.Time) int64 {
	if !m.counted() {
		return 0
	}
	return max(at.UnixMilli(), b.counters[b.counterKeyOf(by, m)]+1)
}

// Opening returns the card's fixed parameters, or nil if no move has opened the card.
func (b *Board) Opening() *Opening {
	if b.opened == nil {
		return nil
	}
	return b.opened.Card
}

// Close returns the move that closed the card, or nil.
func (b *Board) Close() *Played { return b.closed }

// Void returns the move that voided a motion or an election, or nil.
func (b *Board) Void() *Played { return b.voided }

// Until returns the card's scheduled closing time, or the zero time.
func (b *Board) Until() time.Time {
	if o := b.Opening(); o != nil && o.UntilMS > 0 {
		return time.UnixMilli(o.UntilMS)
	}
	return time.Time{}
}

// Show returns the card as the given reader sees it. It returns false if no move has opened the card.
func (b *Board) Show(to Reader) (chat.Card, bool) {
	o := b.Opening()
	if o == nil {
		return chat.Card{}, false
	}
	if to.Person == nil {
		to.Person = Voter.Person
	}
	c := chat.Card{
		ID: b.id,
		CardSpec: chat.CardSpec{
			Type:      o.Type,
			Title:     o.Title,
			Until:     b.Until(),
			Language:  o.Language,
			HideNames: o.HideNames,
		},
		Topic:  o.Topic(),
		Author: to.Person(b.opened.By),
		Time:   b.opened.Time,
		State:  chat.Tentative,
		Chair:  to.Admin || to.Key == b.author,
		Late:   b.late[to.Key],

		LateVoters: len(b.late),
		OwnVote:    b.lastVote[to.Key],
	}
	if end := b.closed; end != nil {
		c.Closed = true
		c.ClosedBy = to.Person(end.By)
		c.ClosedAt = end.Time
		c.Index = end.Index
		if end.Index > 0 {
			c.State = chat.Final
		}
	}
	b.rules.show(&c, &to)
	if v := b.voided; v != nil {
		c.Verdict = chat.Voided
		c.Tally.VoidReason = v.Text
		c.Tally.VoidedBy = to.Person(v.By)
		c.Tally.Elected = nil
		c.Tally.Tied = nil
	}
	if !c.Closed && to.Key != b.author {
		c.Answer = nil // only the author sees the solution of an open quiz
	}
	return c, true
}

// Errors for moves that have no effect.
var (
	ErrNoCard = chat.Errorf(chat.CodeNotFound,
		"This message is not a poll, a list or minutes.").WithHint(
		"`tertulia cards ROOM` shows the polls, lists and minutes.")
	ErrLate = chat.Errorf(chat.CodeExpired,
		"The poll no longer accepts votes. This vote came too late, and does not count.")
	ErrClosed = chat.Errorf(chat.CodeExpired, "This poll, vote or list is already closed.")

	errNotChair = chat.Errorf(chat.CodeForbidden,
		"Only the person who opened this, or an administrator, can do that.")
	errNoSuchMove = chat.Errorf(chat.CodeInvalid, "This action is not available for this message.")
	errNoSuchItem = chat.Errorf(chat.CodeNotFound, "That item is not on the list.")
	errNotListed  = chat.Errorf(chat.CodeForbidden,
		"You are not on the list of eligible voters.").WithHint(
		"The list of voters cannot change after the vote has opened.")
	errOnlyOne   = chat.Errorf(chat.CodeInvalid, "Only one option can be chosen.")
	errNoOptions = chat.Errorf(chat.CodeInvalid,
		"The only options in a decision are for, against and abstain.").WithHint("For other options, open a poll.")
	errFull = chat.Errorf(chat.CodeInvalid, "The list is full.").WithHint("Ask for a new list to be opened.")
)
