package phrase

// This file has the texts for the chair of a meeting, translated in ../translations/chair.LANGUAGE.json.

// The panel.
const (
	ChairPanel        = "Chair the meeting"
	ChairNow          = "Now"
	ChairSpeakers     = "Speakers"
	ChairOpenSpeakers = "Open a list of speakers"
	ChairProjector    = "On the projector"
	ChairAutomatic    = "Whatever is happening now"
	ChairMinutes      = "Draw up the minutes"
	ChairNeedsTitle   = "Write a title."
	ChairNoNumber     = "“{{.Text}}” is not a number. Write it like 1200 or 2.5."
)

// The agenda.
const (
	ChairNewAgenda    = "Write the agenda"
	ChairItems        = "Items, one on each line"
	ChairCurrent      = "Current item"
	ChairFirstItem    = "Begin the meeting"
	ChairBegin        = "Begin this item"
	ChairAddItem      = "Add an item"
	ChairAddMotion    = "Add a motion"
	ChairAddAmendment = "Add an amendment"
	ChairWording      = "Wording (optional)"
	ChairCorrect      = "Correct the text"
	ChairDown         = "Move down"
	ChairDrop         = "Take off the agenda"
	ChairDropSure     = "Take “{{.Name}}” off the agenda, with any motions and amendments under it? Results of votes remain."
	ChairEnd          = "End the meeting"
)

// Motions and elections.
const (
	ChairPut           = "Put to the vote"
	ChairPutHow        = "Put to the vote…"
	ChairOpenVote      = "Open the vote"
	ChairItsVote       = "Its vote…"
	ChairPaper         = "Secret vote on paper"
	ChairPaperAbout    = "You enter the count, and the tellers confirm it."
	ChairTellers       = "Tellers"
	ChairNeedsTellers  = "Choose at least one teller."
	ChairAwaitsTellers = "Not confirmed yet by {{.Names}}"
	ChairTally         = "Enter the count"
	ChairTallyAbout    = "Enter the votes that were counted. The tellers then confirm these numbers on their own screens."
	ChairTallyWeights  = "Count each ballot with its weight."
	ChairCast          = "All ballots, including abstentions"
	ChairElection      = "New election"
	ChairCandidates    = "Candidates, one on each line"
	ChairSeats         = "Seats"
	ChairNeedsSeats    = "Write the number of seats, such as 1 or 3."
	ChairElected       = "Elected: {{.Names}}"
	ChairTied          = "Tied: {{.Names}}"
	ChairRunOffOf      = "Run-off: {{.Title}}"
	ChairVoid          = "Void the vote"
	ChairVoidAbout     = "The vote on “{{.Name}}” will not count. The minutes keep it, with your reason. This cannot be undone."
	ChairReason        = "Reason"
)

// The voter roll.
const (
	ChairNewRoll       = "Set up the voter roll"
	ChairAddNames      = "Add names"
	ChairNames         = "Names, one on each line"
	ChairNamesAbout    = "Type who may vote, or paste from a spreadsheet. For weighted votes, begin with the line “Name, Votes”."
	ChairEverybody     = "Add everybody in this conversation"
	ChairNeedsNames    = "There is no name to add."
	ChairUnderstood    = "Check this before you save. Names: {{.Count}}. Votes: {{.All}}."
	ChairQuorumHint    = "Optional: 7, 2/3, 50% or >50%"
	ChairMarkOnline    = "Mark all who are online as present"
	ChairReset         = "Reset for a new meeting"
	ChairResetSure     = "Everybody is marked as absent, and all proxies end. Names and weights remain."
	ChairWhoIsHere     = "Who is present"
	ChairUnlinked      = "No device yet"
	ChairVotes         = "Votes: {{.Count}}"
	ChairPerson        = "Who is this in the conversation?"
	ChairPersonAbout   = "Choose who votes as {{.Name}}. People who already have an entry are not listed."
	ChairProxy         = "Record a proxy"
	ChairProxyAbout    = "Choose who votes for {{.Name}}. A vote that is already open is not affected."
	ChairEndProxy      = "End the proxy"
	ChairWeight        = "Weight of the vote"
	ChairNeedsWeight   = "A weight must be above 0."
	ChairStrike        = "Take off the roll"
	ChairStrikeSure    = "{{.Name}} cannot take part in later votes, and the proxies that they hold end."
	ChairEndSure       = "This closes the agenda for good, with any motions that were not put to the vote. Open votes, lists of speakers and the voter roll stay as they are."
	ChairArrivals      = "Online, but not marked as present"
	ChairArrivalsAbout = "Choose a person to mark them as present. They can then take part in the next vote. Leave guests as they are."
	ChairNoEntry       = "Not linked to a name on the roll"
	ChairWhichEntry    = "Who is {{.Name}} on the roll?"
)
