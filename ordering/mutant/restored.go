package mutant

// Mistakes of a replica whose disk was set back (docs/protocol.md#set-back).
const (
	// EarlyPledge: it shows its pledge before it has met a member, and is taken for a liar. U12.
	EarlyPledge Mutant = "early-pledge"
	// EarlyVector: it says what it holds before it has met a member, and that fetches a fork. U12.
	EarlyVector Mutant = "early-vector"
	// CopyLeads: it knows that its disk is a copy, and leads before it has met a member. P-1.
	CopyLeads Mutant = "copy-leads"
)
