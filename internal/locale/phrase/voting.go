package phrase

// The ballot that opens by itself on a phone.
const (
	VotingTitle  = "Voting"
	VotingSent   = "Your vote has been sent"
	VotingUnsent = "Not sent yet"
)
