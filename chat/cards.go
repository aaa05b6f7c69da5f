package chat

import (
	"context"
	"io"
	"time"
)

// A card is a message on which people make moves, such as a poll with its votes. Every member works out the same
// card from the same moves. A Draft opens one by its Card, and makes a move by its Move.

// Cards is a node that knows cards.
type Cards interface {
	// Cards returns cards of a room, oldest first.
	Cards(ctx context.Context, q CardQuery) ([]Card, error)
	// Minutes writes what a card of CardMinutes stands for.
	Minutes(ctx context.Context, room, id string, form MinutesForm, w io.Writer) error
}

// CardType says by which rules a card goes.
type CardType string

// The types.
const (
	CardPoll      CardType = "poll" // also a quiz and a decision
	CardSpeakers  CardType = "speakers"
	CardQuestions CardType = "questions"
	CardMinutes   CardType = "minutes"
)

// Limits of cards.
const (
	MaxCardText   = 1000  // bytes of a title or a question
	MaxOptionText = 300   // bytes
	MaxOptions    = 20    // of a poll, which has at least two
	MaxVoters     = 800   // on the list of a decision
	MaxBallots    = 10000 // people who count in a poll, or sign minutes
	MaxCardItems  = 500   // speakers, or questions
	MaxAsked      = 20    // questions of one person
	MaxSpeakTime  = time.Hour
	MaxCards      = 100   // in one answer of Cards, for each field of the query
	MaxNamed      = 50    // people that a card names, unless CardQuery.Names asks for all
	MaxMinutes    = 20000 // places of the final order in one card of CardMinutes
)

// CardSpec is what is fixed when a card opens.
type CardSpec struct {
	Type      CardType
	Title     string
	Until     time.Time // when it closes by itself; zero: never
	Language  string    // of the result that is posted as a message, and of minutes: "en" or "pt-BR"
	HideNames bool      // of voters, or of those who ask. Members' computers have them all the same

	Options    []string // of a poll. A decision has none: they are for, against and abstention
	Several    bool     // a person may choose several
	HideCounts bool     // until it is closed
	Answer     []int    // the right options of a quiz, from 1. A Card has them once it is closed, or for its author

	Majority Majority // makes a poll a decision
	Voters   []string // who may vote in a decision, by name or id; none: all people of the room. A Card has none
	Quorum   int      // how many of them have to vote, abstentions included

	// First and Last are the ids of the messages with which minutes begin and end. Without them, minutes begin with
	// the first message of today, and end with the newest final one.
	First, Last string
}

// Majority is what a decision needs to be carried. Abstentions are neither for nor against.
type Majority string

// The majorities.
const (
	MajoritySimple    Majority = "simple"     // more for than against
	MajorityTwoThirds Majority = "two-thirds" // at least twice as many for as against
	MajorityAbsolute  Majority = "absolute"   // more than half of those who may vote
	MajorityUnanimous Majority = "unanimous"  // nobody against
)

// The choices in a decision.
const (
	VoteFor = iota + 1
	VoteAgainst
	VoteAbstain
)

// Verdict is what came of a decision.
type Verdict string

// The verdicts.
const (
	Carried    Verdict = "carried"
	NotCarried Verdict = "not-carried"
	NoQuorum   Verdict = "no-quorum"
)

// Action is what a Move does.
type Action string

// The actions. The chair of a card is its author, and every administrator.
const (
	DoClose Action = "close" // the chair ends a card of any type

	DoVote Action = "vote" // for Choices, in place of an earlier vote; none takes that back

	DoHand  Action = "hand"  // raises one's hand
	DoLower Action = "lower" // lowers it or ends one's turn; the chair may name another Item
	DoNext  Action = "next"  // the chair calls Item, or else the first who waits, or nobody
	DoUp    Action = "up"    // the chair moves Item one place up
	DoTime  Action = "time"  // the chair gives each speaker Seconds; 0: no limit

	DoAsk    Action = "ask"    // asks Text
	DoUpvote Action = "upvote" // Item
	DoUnvote Action = "unvote" // takes that back
	DoAnswer Action = "answer" // the chair marks Item as answered
	DoReopen Action = "reopen" // and takes that back
	DoRemove Action = "remove" // the chair, or who asked, takes Item off the list

	DoSign Action = "sign" // minutes
)

// Move is what a person does on a card.
type Move struct {
	Do      Action
	Choices []int  // from 1
	Item    string // a CardItem.ID
	Text    string
	Seconds int
}

// CardQuery asks for all cards that one of its fields names.
type CardQuery struct {
	Room     string
	Username string   // for whom they read; "" is the person of View
	IDs      []string // of messages; those that are no cards are left out
	Open     bool     // those that are not closed
	Newest   int      // so many, open or not
	Names    bool     // name all people, however many
}

// Card is a card as one person reads it.
type Card struct {
	ID     string // of its message
	RoomID string
	CardSpec
	Author Person
	Time   time.Time
	// Unofficial reports that no administrator opened the card, so its verdict is not a decision of the room.
	// A person on a phone is never an administrator.
	Unofficial bool

	// Items are the options of a poll; the speakers, first the one who speaks, then those who wait, then those who
	// have spoken; the questions, those with most votes first and answered ones last; or the signatures of minutes.
	Items []CardItem
	Voted int  // people who count in a poll
	Quiz  bool // it has an Answer

	Closed   bool
	ClosedBy Person
	State    State  // Final once its close is: then it never changes again
	Index    uint64 // the place of a final close

	// Overdue says that Until has passed, so the card takes no more moves, but it is not closed yet. The node that
	// closes it first collects the moves that members and mailboxes hold.
	Overdue          bool
	AwaitedMailboxes []string // the names of the mailboxes that this node must reach before it closes an overdue card
	// Abandoned reports that no remaining member can close the card: its author has left, and the room has no
	// administrator. The card stays open unless its author returns.
	Abandoned bool

	Chair  bool // the reader may close it
	Barred bool // the reader is not on the list of a decision
	Late   bool // the reader's last move came behind the close, and does not count

	Listed  int      // how many may vote in a decision
	Missing []Person // those of them who have not, at most MaxNamed
	Verdict Verdict  // of a closed decision

	Seconds int // that each speaker has; 0: no limit
}

// CardItem is an option, a speaker, a question or a signature.
type CardItem struct {
	ID     string    // what a Move names; of an option, its number
	Text   string    // of an option or a question
	By     Person    // who speaks, asks or signs
	Time   time.Time // when they were called, asked or signed, by the clock of the node that took the move
	Count  int       // votes
	People []Person  // who voted for an option; none while more than MaxNamed have voted
	Chosen bool      // the reader voted for it
	Own    bool      // By is the reader
	Now    bool      // By is speaking
	Done   bool      // By has spoken, or the question is answered
}

// MinutesForm is how minutes are written.
type MinutesForm string

// The forms.
const (
	MinutesPage MinutesForm = "html" // one page that carries its evidence
	MinutesText MinutesForm = "text" // what the page says, to be read before signing
)
