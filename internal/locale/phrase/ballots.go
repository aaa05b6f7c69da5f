package phrase

// Cards of a formal meeting.
const (
	CardMotion    = "Motion"
	CardAmendment = "Amendment"
	CardElection  = "Election"
	CardRoll      = "Voter roll"
	CardAgenda    = "Agenda"
)

// Motions and elections.
const (
	MotionAmends    = "Amendment to “{{.Title}}”"
	MotionAmended   = "With the carried amendments: {{.Titles}}"
	MotionRead      = "Read the whole text"
	ElectionElected = "elected"
	ElectionTied    = "tied"
	ElectionRunoff  = "Hold a run-off"
	ElectionChosen  = "{{.Some}} of {{.All}} chosen"
	BallotOwn       = "Your ballot"
	BallotProxy     = "Proxy for {{.Name}}"
	BallotMissing   = "Ballots still to cast: {{.Names}}"
	BallotWeight    = "Weight of your vote: {{.Count}}"
	BallotGiven     = "{{.Name}} votes for you, with your proxy."
	BallotCast      = "Votes cast: {{.Count}}"
	BallotCastOf    = "Votes cast: {{.Some}} of {{.All}}"
	BallotVoid      = "Void this vote…"
	Voided          = "Void"
	QuorumMet       = "The quorum of {{.Count}} is met"
	QuorumMissed    = "The quorum of {{.Count}} is not met"
)

// Paper ballots.
const (
	PaperKind      = "on paper"
	PaperHandIn    = "Vote on paper, and hand your ballot to a teller"
	PaperTellers   = "Tellers: {{.Names}}"
	PaperConfirmed = "Tellers who have confirmed: {{.Some}} of {{.All}}"
	PaperConfirm   = "Confirm the count"
	PaperEnter     = "Enter the count…"
)

// The roll and the agenda.
const (
	RollAttending      = "Present or represented: {{.Some}} of {{.All}}"
	RollAttendingVotes = "Votes present or represented: {{.Some}} of {{.All}}"
	RollHere           = "present"
	RollNotHere        = "absent"
	RollRepresented    = "represented by {{.Name}}"
	RollDecides        = "The voter roll “{{.Title}}” decides who may vote, with its weights, proxies and quorum."
	AgendaNotBegun     = "No item has begun"
	AgendaNow          = "Now: {{.Title}}"
	AgendaVoting       = "the vote is open"
	AgendaNext         = "Next item"
	AgendaNextSure     = "Begin “{{.Title}}”?"
)

// The form for minutes.
const (
	MeetPlace             = "Place"
	MeetChair             = "Chair"
	MeetSecretary         = "Secretary"
	MeetConversation      = "Include the conversation"
	BallotGuest           = "You can talk, but not vote. If your name is on the voter roll, ask the chair to mark you as present."
	CardNomination        = "Nomination"
	MotionMover           = "Moved by {{.Name}}"
	MotionSeconder        = "Seconded by {{.Name}}"
	HandsKind             = "by a show of hands"
	HandsRaise            = "Raise your hand when the chair asks"
	HandsCounted          = "The chair has counted the hands"
	AgendaEnded           = "The meeting has ended"
	AgendaAwaitsChair     = "The chair has yet to decide on your proposal"
	AgendaRead            = "Read the full texts"
	ProposeMotion         = "Propose a motion"
	ProposeAmendment      = "Propose an amendment"
	ProposeCandidate      = "Nominate a candidate"
	ProposeAbout          = "Write a short title on the first line, and the wording below it. The chair decides whether it goes on the agenda."
	ProposeCandidateAbout = "Write one name. The chair decides whether it goes on the ballot."
	ProposeWithdraw       = "Withdraw the proposal"
	ProposedBy            = "proposed by {{.Name}}"
	BallotHeads           = "The count has only {{.Some}} of {{.All}} votes. Did you count heads instead of their weights?"
	BallotMissingNames    = "Missing: {{.Names}}."
	BallotMissingWeight   = "Missing, with a weight of {{.Count}}: {{.Names}}."
	MotionShare           = "{{.Count}}% of the votes for and against are in favour"
	MotionShareOfAll      = "{{.Count}}% of all eligible votes are in favour"
	QuorumOfPresent       = "{{.Text}}, with {{.Count}} present or represented"
	PaperSure             = "Are these the totals that you counted? If not, cancel and tell the chair."
	BallotBarred          = "You can talk, but not vote on this: when it began, you were not marked as present on the voter roll. If you belong on it, tell the chair before the next vote."
)

// The rules of a vote, as they are applied.
const (
	MajorityPresent      = "More than half of the votes present or represented"
	RuleOfPresent        = "More than half of the {{.Count}} votes that are present or represented, and may be cast"
	RuleOfRoll           = "More than half of the {{.Count}} votes on the roll that may be cast"
	RuleMostVotes        = "Those with the most votes are elected"
	RuleHalfOfValid      = "More than half of the valid votes, without abstentions"
	RuleTwoThirdsOfValid = "Two thirds of the valid votes, without abstentions"
	RuleAllValid         = "All valid votes, without abstentions"
	MotionShareOfPresent = "{{.Count}}% of the votes present or represented are in favour"
	BallotWeighted       = "weighted votes, not people"
	BallotBlank          = "Blank or invalid: {{.Count}}"
	BallotBlankAtLeast   = "Blank or invalid: at least {{.Count}}"
	BallotUnaccounted    = "The totals account for at most {{.Some}} of the {{.All}} votes cast. The others count as blank or invalid."
	BallotUncounted      = "The count has {{.Some}} of the {{.All}} votes that are present or represented."
	BallotEnteredFor     = "The chair entered the ballots of: {{.Names}}"
	BallotEnteredOwn     = "The chair has entered this ballot for you. To replace it, vote yourself."
	BallotExcluded       = "Excluded because of a conflict of interest: {{.Names}}"
	BallotExcludedOwn    = "The chair has excluded you from this vote because of a conflict of interest."
	BallotDetails        = "Details of the vote"
	NoQuorumAnyRule      = "Not carried: no quorum"
	MinutesReplaced      = "Replaced by corrected minutes"
)

// A poll without a winner.
const (
	PollTie = "Tie: {{.Names}}"
)

// The button that leads a proxy holder on.
const (
	BallotNext = "Next: {{.Name}}"
)

// The ballots of a proxy holder that the chair has cast.
const (
	BallotEnteredSome = "Entered by the chair: {{.Names}}"
)
