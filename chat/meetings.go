package chat

import "cmp"

// This file has the cards of a formal meeting: the voter roll, the agenda, motions and elections.

// The card types of a formal meeting.
const (
	CardRoll     CardType = "roll"     // who may vote; a room uses its newest open, official roll
	CardAgenda   CardType = "agenda"   // items, with the drafts of their motions
	CardMotion   CardType = "motion"   // a decision by the roll: for, against or abstain
	CardElection CardType = "election" // a choice of candidates for a number of seats
)

// IsEntered reports whether c is a vote whose totals the chair enters: a paper ballot or a show of hands.
func (c *Card) IsEntered() bool { return c.Tally != nil && (c.ByHands || len(c.Tally.Tellers) > 0) }

// IsVote reports whether people vote on cards of type t.
func (t CardType) IsVote() bool { return t == CardPoll || t == CardMotion || t == CardElection }

// Limits of the cards of a meeting.
const (
	MaxRoll        = 600  // entries of a roll
	MaxProxies     = 20   // proxies that one entry holds
	MaxAgendaItems = 200  // items, motions and amendments together
	MaxMotionText  = 8000 // bytes
	MaxCandidates  = 50
	MaxTellers     = 5
	MaxNoteText    = 2000  // bytes of the note on an agenda item
	MaxAllNotes    = 20000 // bytes of all notes of an agenda

	// Proposals that await the chair's decision: on one agenda, and from one person.
	MaxProposals    = 50
	MaxOwnProposals = 3
)

// The actions of a meeting. Only the chair may use them, except for DoPropose and DoAttest.
const (
	DoEnrol   Action = "enrol"   // add the entries Move.Roll to a roll, or update the weights of those with the same names
	DoStrike  Action = "strike"  // take the entry Item off a roll
	DoPresent Action = "present" // mark Item as present, as the person Text if that is set; without Item, all who are in the room
	DoAbsent  Action = "absent"  // mark Item as absent; without Item, mark all as absent and end all proxies
	DoProxy   Action = "proxy"   // let the entry Text vote for the entry Item; without Text, end that proxy
	DoQuorum  Action = "quorum"  // set the quorum of a roll to Text: a weight or share such as "7", "2/3", "50%" or ">50%"

	DoAdd    Action = "add"    // add Text as an agenda item, as a motion or election of the item Item, or as an amendment of the motion Item
	DoRevise Action = "revise" // replace all that DoAdd has set for Item, or the title of the agenda if Item is AgendaTitle
	DoDrop   Action = "drop"   // take Item off the agenda, with its motions and amendments
	DoRaise  Action = "raise"  // move Item up one position among its siblings
	DoBegin  Action = "begin"  // make Item the current item, or else the next one
	DoShow   Action = "show"   // put Item on the projector: a card's id, or an id on the agenda; without Item, the projector chooses
	DoNote   Action = "note"   // set the note of the agenda item Item, for the minutes, to Text; also after the close

	// DoPropose suggests Text as a motion of the item Item, as an amendment of the motion Item, or as a candidate in the
	// election Item. A proposal has no effect on the meeting until the chair admits it. The chair and the proposer can drop it.
	DoPropose Action = "propose"
	DoAdmit   Action = "admit" // turn the proposal Item into a draft or a candidate

	DoVoid   Action = "void"   // void a motion or an election for the reason Text, and close it if it is open
	DoTally  Action = "tally"  // enter the Totals of a paper ballot or a show of hands
	DoAttest Action = "attest" // a teller confirms the Totals of a paper ballot
)

// AgendaTitle is the Move.Item that stands for the title of an agenda.
const AgendaTitle = "0"

// PointType says what an entry of an agenda is.
type PointType string

// The types of point. All but an item and a nomination are drafts, which can be put to the vote. The text of a draft has its
// title on the first line. The further lines hold the wording, or one candidate each.
const (
	PointItem       PointType = "item"
	PointMotion     PointType = "motion"
	PointAmendment  PointType = "amendment"
	PointElection   PointType = "election"
	PointNomination PointType = "nomination" // a proposed candidate
)

// Voided is the verdict of a vote that the chair has voided. Its counts remain.
const Voided Verdict = "void"

// RollEntry is somebody on a voter roll.
type RollEntry struct {
	Name    string // unique on the roll
	Weight  Weight // 0 in a request means OneVote for a new entry, and no change for an existing one
	Person  Person // who votes as this entry; zero if the entry has no device
	Present bool
	Proxy   string // the name of the entry that votes instead
}

// Roll is the state of a voter roll, or its state when a vote was opened or minutes were drawn up.
type Roll struct {
	Entries    []RollEntry // set only with CardQuery.Names, or for a roll of at most MaxNamed entries
	Total      Weight      // of all entries
	Attending  Weight      // of the entries that are present, or whose proxy is
	Quorum     Weight      // the least weight that must take part; 0 means none
	QuorumRule string      // as set by DoQuorum
	Weighted   bool        // an entry has another weight than OneVote
	Holder     string      // the entry that votes for the viewer, if the viewer has given a proxy
	Excluded   Weight      // of the entries that would take part in a vote, but are in CardSpec.Excluded
}

// Eligible returns the weight that takes part in a vote: that of the attending entries, or of all if the chair has marked
// nobody as present. Excluded entries do not count.
func (r *Roll) Eligible() Weight { return cmp.Or(r.Attending, r.Total) - r.Excluded }

// Turnout returns the weight that is measured against the quorum in a vote in which cast has been cast: the attendance, or
// else cast if the chair has marked nobody as present.
func (r *Roll) Turnout(cast Weight) Weight { return cmp.Or(r.Attending, cast) }

// Tally is the state of a motion or an election beyond that of a poll. The card's Items are its options. Those of an
// election are the candidates, followed by an item for votes against all of them if Majority is set, and by an item for
// abstentions.
type Tally struct {
	Cast    Weight   // of all ballots, including abstentions
	Ballots []Ballot // the ballots that the viewer casts: their own first, and then their proxies
	Amends  string   // for an amendment, the title of its motion
	Amended []string // the title and wording of each amendment that was carried before this motion was opened

	Original string // the title and wording of a motion's draft, if the chair has worked the amendments into them

	Mover, Seconder string // of a motion, if its draft names them

	// Elected and Tied hold the numbers of candidates, counting from 1, once an election is closed. The tied candidates
	// compete for the seats that the elected ones leave.
	Elected, Tied []int
	// Majority is what a candidate needs to be elected. If it is empty, those with the most votes are elected.
	Majority Majority

	Tellers []Teller // of a paper ballot
	Entered bool     // the totals of a paper ballot or a show of hands have been entered
	Blank   Weight   // of the entered ballots that no total accounts for; with several seats, there may be more

	// The chair who opened the vote enters the ballots of those who attend without a device. Deviceless lists these ballots,
	// for that chair only.
	Deviceless []Ballot
	// Enterable lists the other ballots that this chair may enter, for example because a phone has failed: those that their
	// owners have not cast themselves. It is empty if the vote was opened so that earlier versions can take part.
	Enterable []Ballot
	// ByChair is the number of ballots that the chair has entered, and EnteredFor names their entries.
	ByChair    int
	EnteredFor []string

	ViewerExcluded bool // the viewer's entry is in CardSpec.Excluded

	VoidReason string
	VoidedBy   Person
}

// Ballot is a vote that the viewer may cast.
type Ballot struct {
	For       string // for Move.For: the name of the entry that the ballot belongs to, or "" for the viewer's own ballot
	Weight    Weight
	Choices   []int // as for Move.Choices
	Abstained bool  // in an election
	ByChair   bool  // the chair has entered it
}

// Teller is a person who counts a paper ballot.
type Teller struct {
	Person    Person
	Confirmed bool // the person has confirmed the current totals
	Own       bool // the person is the viewer
}

// OnlinePeople returns the people of members who are connected, on a computer or on a phone. Each is listed once.
func OnlinePeople(members []Member) (online []Person) {
	listed := map[string]bool{}
	for _, m := range members {
		for _, p := range m.People {
			connected := m.Self || m.State == PeerConnected
			if p.Phone {
				connected = p.Here || p.Elsewhere
			}
			if connected && !listed[p.ID] {
				online = append(online, p)
				listed[p.ID] = true
			}
		}
	}
	return online
}
