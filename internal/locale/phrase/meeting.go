package phrase

// Cards in the window.
const (
	Meeting      = "Meeting"
	MeetMenu     = "Polls and meetings"
	MeetOpen     = "Show all that is open"
	MeetNew      = "New"
	MeetNone     = "Nothing is open now."
	MeetMore     = "{{.Count}} more"
	MeetShowAll  = "Show all {{.Count}}"
	MeetEach     = "Each speaker has"
	MeetMinutes  = "{{.Count}} min"
	MeetSeconds  = "{{.Count}} seconds"
	MeetPage     = "Page {{.Some}} of {{.All}}"
	MeetResult   = "Result"
	MeetCSVAbout = "The file opens in a spreadsheet."
)

// Meeting texts shared by the window and the web page.
const (
	MeetUnsent    = "Your vote waits to be sent. No other member’s computer has it yet."
	MeetStranded  = "This computer was removed, and does not know whether your vote has reached anybody."
	MeetNoQuorum  = "The quorum is not reached: {{.Some}} of the {{.All}} votes needed."
	MeetAlone     = "Nobody else is online. Votes that have not reached you yet may not count. Until the close is final, a vote by somebody who has not heard of it may still count."
	MeetAway      = "Away: {{.Names}}. Votes that have not reached this computer may not count. Until the close is final, a vote by somebody who has not heard of it may still count."
	MeetNotVoted  = "Not voted yet: {{.Some}} of {{.All}}."
	MeetSignFinal = "A signature cannot be taken back."
	MeetAtLeast   = "at least {{.Count}} online"
)

// Forms for creating cards.
const (
	MeetNewPoll     = "New poll"
	MeetNewDecision = "New decision"
	MeetQuestion    = "Question"
	MeetProposal    = "Proposal"
	MeetTopic       = "Topic"
	MeetTitle       = "Title"
	MeetEmpty       = "Write something here."
	MeetTooLong     = "This is too long. Make it shorter."
	MeetOptions     = "Options"
	MeetAddOption   = "Add an option"
	MeetTwoOptions  = "A poll needs at least two options."
	MeetTwice       = "This option appears twice."
	MeetSeveral     = "Several answers"
	MeetQuizAbout   = "Tick the right answer. It is shown after voting closes."
	MeetTickRight   = "Tick which answer is right."
	MeetHideCounts  = "Show results only after voting closes"
	MeetHideNames   = "Do not show names"
	MeetCloses      = "Closes after"
	MeetMajority    = "Majority needed"
	MeetVoters      = "Who may vote"
	MeetVotersWhy   = "The list cannot change after the vote begins. This stops one phone from voting under several names."
	MeetEverybody   = "Everybody"
	MeetTicked      = "{{.Some}} of {{.All}} may vote"
	MeetSilent      = "Not on the list of voters until they write something here: {{.Names}}"
	MeetNoVoters    = "Tick at least one person who may vote."
	MeetQuorum      = "Quorum"
	MeetQuorumHint  = "How many must vote (optional)"
	MeetQuorumWrong = "Write a number up to {{.Count}}, or nothing."
	MeetSelect      = "To begin the minutes at another message, select a message and choose Minutes in its menu."
	MeetFrom        = "The minutes cover everything from “{{.First}}” up to now."
	MeetFromTo      = "The minutes cover everything from “{{.First}}” to “{{.Last}}”."
	MeetEvidence    = "The page of the minutes carries every signed vote. Whoever gets it can see who voted how, also where names are not shown."
)

// The projector.
const (
	MeetWall      = "Show on a projector"
	MeetWallAbout = "Your browser shows the open poll, the speakers and the top questions, and the code to join while phones can join. Move it to the projector, or open this address on the computer there."
	MeetWallWho   = "Anybody on this network who has the address can see the projector’s page."
	MoreThan      = "more than {{.Count}}"
	MeetToday     = "The minutes cover today, up to now."
)
