package chat

import (
	"context"
	"io"
	"time"
)

// A card is an interactive message, such as a poll. A move is an action on a card, such as a vote. Every
// member computes the same card state from the same moves. Set Draft.Card to create a card and Draft.Move to
// make a move.

// Cards is implemented by nodes that support cards (interactive messages such as polls).
type Cards interface {
	// Cards returns the cards that q selects, oldest first.
	Cards(ctx context.Context, q CardQuery) ([]Card, error)
	// Minutes writes the meeting minutes for the CardMinutes card id to w.
	Minutes(ctx context.Context, room, id string, form MinutesForm, w io.Writer) error
}

// CardType is the kind of a card, which determines its rules.
type CardType string

// The card types.
const (
	CardPoll      CardType = "poll" // includes quizzes and decisions (formal votes)
	CardSpeakers  CardType = "speakers"
	CardQuestions CardType = "questions"
	CardMinutes   CardType = "minutes"
)

// Limits of cards.
const (
	MaxCardText   = 1000  // bytes of a title or a question
	MaxOptionText = 300   // bytes
	MaxOptions    = 20    // options per poll; the minimum is two
	MaxVoters     = 800   // eligible voters in a decision
	MaxBallots    = 10000 // people counted in a poll or as signers of minutes
	MaxCardItems  = 500   // speakers or questions per card
	MaxAsked      = 20    // questions per person
	MaxSpeakTime  = time.Hour
	MaxCards      = 100   // cards returned for each selector in a CardQuery
	MaxNamed      = 50    // people listed by name, unless CardQuery.Names is set
	MaxMinutes    = 20000 // final lines covered by one CardMinutes card
)

// CardSpec holds the settings that are fixed when a card is created.
type CardSpec struct {
	Type      CardType
	Title     string
	Until     time.Time // automatic closing time; zero means never
	Language  string    // for the posted result and minutes: "en" or "pt-BR"
	HideNames bool      // hide who voted or asked; members' nodes still store the names

	Options    []string // poll options; empty for a decision (for, against, abstain)
	Several    bool     // allow multiple choices
	HideCounts bool     // hide vote counts until the poll closes
	// Answer lists the correct options of a quiz, counting from 1. Until the card closes, only its author
	// sees them.
	Answer []int

	// Majority makes a poll a decision (a formal vote). In an election, it is what each candidate needs; a returned Card has
	// that in Tally.Majority.
	Majority Majority
	// Voters lists who may vote in a decision, by name or ID. Empty means everyone in the room. It is not set
	// in a returned Card.
	Voters []string
	Quorum int // minimum number of votes, including abstentions

	// First and Last are the ids of the messages with which minutes begin and end. Without them, minutes begin with
	// the first message of today, and end with the newest final one.
	First, Last string

	// The following fields are those of a formal meeting. The Options of an agenda are its first items, and those of an
	// election are its candidates. A decision without Voters becomes a motion if the room has a roll.

	Entries    []RollEntry // the first entries of a roll; not set in a returned Card
	QuorumRule string      // as for DoQuorum; a vote has the quorum of the roll unless this or Quorum is set
	Text       string      // the wording of a motion
	Draft      string      // the id of a draft on the agenda, which supplies what is left out. Only an amended motion can have its own Title and Text
	Seats      int         // of an election
	// Tellers makes a motion or an election a paper ballot, and names those who confirm its count. It is not set in a
	// returned Card.
	Tellers []string
	ByHands bool // the motion or election is a show of hands, whose totals the chair enters
	// Excluded names the entries of the roll that have no vote in this motion or election, because of a conflict of
	// interest. They still count towards the quorum.
	Excluded []string

	Place, ChairName, Secretary string // for minutes
	Conversation                bool   // the minutes include the messages
}

// Majority is the threshold that a decision needs to pass. Abstentions count neither for nor against.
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

// Verdict is the outcome of a decision.
type Verdict string

// The verdicts.
const (
	Carried    Verdict = "carried"
	NotCarried Verdict = "not-carried"
	NoQuorum   Verdict = "no-quorum"
)

// Action is what a Move does.
type Action string

// The actions. A card's "chair" is its author or any administrator.
const (
	DoClose Action = "close" // chair only: close a card of any type

	DoVote Action = "vote" // replace one's vote with Choices; empty retracts it

	DoHand  Action = "hand"  // raise one's hand
	DoLower Action = "lower" // lower one's hand or end one's turn; the chair may set Item
	DoNext  Action = "next"  // chair only: give the floor to Item, or the next in line, if any
	DoUp    Action = "up"    // chair only: move Item up one position
	DoTime  Action = "time"  // chair only: set the speaking time to Seconds; 0 is unlimited

	DoAsk    Action = "ask"    // ask the question Text
	DoUpvote Action = "upvote" // upvote the question Item
	DoUnvote Action = "unvote" // retract an upvote
	DoAnswer Action = "answer" // chair only: mark Item as answered
	DoReopen Action = "reopen" // chair only: mark Item as unanswered
	DoRemove Action = "remove" // chair or asker: remove the question Item

	DoSign Action = "sign" // sign minutes
)

// Move is an action on a card, such as a vote.
type Move struct {
	Do      Action
	Choices []int  // option numbers, counting from 1
	Item    string // a CardItem.ID
	Text    string
	Seconds int

	For     string      // with DoVote: the entry of the roll whose proxy the voter holds, or whose ballot the chair enters
	Abstain bool        // with DoVote, instead of Choices: abstain in a motion or an election
	Roll    []RollEntry // with DoEnrol
	Replace bool        // with DoEnrol: Present and Proxy replace the stored values even if they are false or empty
	Totals  []Weight    // of a paper ballot: the votes for each option, with the abstentions last
	Cast    Weight      // of a paper ballot: all ballots; needed only if there are several seats

	Mover, Seconder string   // with DoAdd and DoRevise: the names of those who move and second a motion; DoAdmit takes Seconder
	Majority        Majority // with DoAdd and DoRevise: what a motion or an amendment needs; empty means a simple majority
	Seats           int      // with DoAdd and DoRevise: makes the draft an election for that many seats
}

// CardQuery selects the cards that match any of IDs, Open, Roll, Agenda and Newest.
type CardQuery struct {
	Room     string
	Username string   // the viewer; "" means the node's own user
	IDs      []string // message IDs; messages that are not cards are skipped
	Open     bool     // select the open cards, except rolls
	Roll     bool     // select the roll that the room uses
	Agenda   bool     // select the newest official agenda, even if its meeting has ended
	Newest   int      // select this many of the newest cards, open or closed
	Names    bool     // list all people by name, ignoring MaxNamed
}

// Card is the state of a card as one viewer sees it.
type Card struct {
	ID     string // ID of the card's message
	RoomID string
	CardSpec
	Author Person
	Time   time.Time
	// Unofficial reports that no administrator opened the card, so its verdict is not a decision of the room.
	// A person on a phone is never an administrator.
	Unofficial bool

	// Items depends on the card's type:
	//   - poll: the options
	//   - speakers: the current speaker, then those waiting, then those who have spoken
	//   - questions: the most upvoted first, answered ones last
	//   - minutes: the signatures
	//   - agenda: each item, followed by its motions and elections, each motion followed by its amendments
	//   - motion, election: the options, with the abstention last
	Items []CardItem
	Voted int  // number of people whose vote counts
	Quiz  bool // the poll has a correct Answer

	Closed   bool
	ClosedBy Person
	ClosedAt time.Time // by the clock of the closing node
	State    State     // Final once the closing move is final; the card is then immutable
	Index    uint64    // final index of the closing move

	// Overdue reports that Until has passed, so the card accepts no more moves, but it is not closed yet.
	// Before closing it, a node collects outstanding moves from members and mailboxes.
	Overdue          bool
	AwaitedMailboxes []string // the names of the mailboxes that this node must reach before it closes an overdue card
	AwaitedMembers   []string // the absent members whose votes this node waits for before it closes an overdue card
	// Abandoned reports that no remaining member can close the card: its author has left, and the room has no
	// administrator. The card stays open unless its author returns.
	Abandoned bool

	Chair  bool // the viewer may close the card
	Barred bool // the viewer is not eligible to vote in the decision
	Late   bool // the viewer's last move was ordered after the close and is ignored

	OwnVote    string // the message ID of the viewer's last vote that had an effect, or ""
	LateVoters int    // the people who voted after the close, or whose votes arrived after it
	// LeftBehindVoters counts the people with a vote that is ignored, because it came from a computer that the group has left
	// behind, and whoever offered to go on did not have it.
	LeftBehindVoters int

	Listed  int      // number of eligible voters in a decision
	Missing []Person // eligible voters who have not voted, at most MaxNamed
	Verdict Verdict  // set when a decision is closed

	Seconds int // time limit per speaker; 0 means none

	Topic string // the agenda item that the card belongs to, with its number
	Roll  *Roll  // of a roll, a motion or an election
	Tally *Tally // of a motion or an election
	Shown string // of an agenda: what the chair has put on the projector; see DoShow

	ReplacedBy string // of minutes: the ID of later minutes that correct them
}

// CardItem is an option, a speaker, a question or a signature.
type CardItem struct {
	ID     string    // for Move.Item; an option's ID is its number
	Text   string    // text of an option or question
	By     Person    // the speaker, asker or signer
	Time   time.Time // when called, asked or signed, by the clock of the move's node
	Count  int       // votes
	People []Person  // an option's voters; omitted if more than MaxNamed have voted
	Chosen bool      // the viewer voted for this item
	Own    bool      // By is the viewer
	Now    bool      // By is speaking
	Done   bool      // By has spoken, or the question is answered

	Weight Weight // of the votes for an option of a motion or an election

	// The following fields are those of an agenda, where Now marks the current item. Done marks the earlier items, and the
	// drafts whose newest vote is closed.

	Number  int     // of an item, counting from 1
	Parent  string  // the id of the point that this one is below
	Card    string  // the id of the newest vote on a draft
	Verdict Verdict // of that vote, once it is closed

	Point           PointType
	Note            string    // of an item; see DoNote
	NotedAt         time.Time // when the note last changed
	Mover, Seconder string
	Majority        Majority
	Seats           int  // of an election
	Proposed        bool // By has proposed the point, and the chair has not admitted it yet
	Provisional     bool // the close of the vote is not final, so Verdict may still change
}

// MinutesForm is an output format for minutes.
type MinutesForm string

// The formats of minutes.
const (
	MinutesPage MinutesForm = "html" // a single page that embeds the data needed to verify it
	MinutesText MinutesForm = "text" // the page's content as plain text, for review before signing
)
