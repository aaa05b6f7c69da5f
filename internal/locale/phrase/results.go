package phrase

// The bar's way to a ballot, and the posted results of lists.
const (
	BallotShow      = "Show ballot"
	ListNoSpeakers  = "Nobody has spoken"
	ListNoQuestions = "No questions were asked"
	ListAnswered    = "Questions answered: {{.Some}} of {{.All}}"
)
