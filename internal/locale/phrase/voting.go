package phrase

// The ballot that opens by itself on a phone.
const (
	VotingTitle   = "Voting"
	VotingCounted = "Your vote is counted"
	VotingUnsent  = "Not sent yet"
)
