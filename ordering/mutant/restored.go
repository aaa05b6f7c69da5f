package mutant

// Deliberate bugs in a replica whose disk was rolled back (docs/protocol/entries.md#set-back).
const (
	// EarlyPledge sends the signed hard state before the rollback check, so peers consider the replica
	// malicious. It breaks U12.
	EarlyPledge Mutant = "early-pledge"
	// EarlyVector advertises the local entries before the rollback check, so a peer fetches a fork. It breaks
	// U12.
	EarlyVector Mutant = "early-vector"
	// CopyLeads lets a replica whose disk is known to be a copy become leader before the rollback check. It
	// breaks P-1.
	CopyLeads Mutant = "copy-leads"
	// AwaitsLostEntries lets a recovery wait for the entries of a committed record, although nobody has them. It breaks
	// U15.
	AwaitsLostEntries Mutant = "awaits-lost-entries"
	// InheritsBehind lets a new instance inherit the only vote although a member has committed more records. It breaks
	// P-3.
	InheritsBehind Mutant = "inherits-behind"
	// KeepsInheritance lets a new instance keep an inherited vote although a member knows more of the old instance. It
	// breaks P14.
	KeepsInheritance Mutant = "keeps-inheritance"
)
