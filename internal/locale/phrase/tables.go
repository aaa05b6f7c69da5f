package phrase

// The headings and cells of a card as CSV.
const (
	TableTitle       = "Title"
	TableItem        = "Item"
	TableMotion      = "Motion"
	TableBegan       = "Began (UTC)"
	TableOption      = "Option"
	TableVotes       = "Votes"
	TableVoters      = "Voters"
	TableResult      = "Result"
	TableOpen        = "table open"
	TableProvisional = "provisional"
	TableDidNotVote  = "Did not vote"
	TableExcluded    = "Excluded"
	TableElected     = "Elected"
	TableTied        = "Tied"
	TableNotElected  = "Not elected"
	TableName        = "Name"
	TableKey         = "Key"
	TableTime        = "Time (UTC)"
	TableRightAnswer = "Right answer"
	TableSimple      = "more for than against"
	TableTwoThirds   = "two thirds of the votes for and against"
	TableAbsolute    = "more than half of those who may vote"
	TableUnanimous   = "nobody against"
	TableMayVote     = "May vote"
	TableQuorum      = "Quorum"
	TableMajority    = "Majority needed"
	TableOpened      = "Opened (UTC)"
	TableQuestion    = "Question"
	TableState       = "State"
	TableAnswered    = "table answered"
	TablePresent     = "Present"
	TableProxy       = "Represented by"
	TableHasSpoken   = "Has spoken"
	TableSpeaking    = "Speaking"
	TableWaiting     = "Waiting"
)

// The result of a card as text.
const (
	ReportOpen        = "Still open"
	ReportProvisional = "Provisional result"
	ReportUnofficial  = " (unofficial)"
	ReportOpenedBy    = "Opened by {{.Name}}, not by an administrator."
	ReportVoid        = "The vote on “{{.Title}}” is void: {{.Reason}}"
)
