package mutant

// Mistakes in the graph of entries.
const (
	// InviteOutlives keeps an invite valid after a removal that has it in its causal past.
	// H6: the removed device comes back by it.
	InviteOutlives Mutant = "invite-outlives"
	// AnyoneReadmits lets every member readmit a removed device. H6.
	AnyoneReadmits Mutant = "anyone-readmits"
	// AnyoneAdmits lets every member admit newcomers although the room has the rule Ask. H6.
	AnyoneAdmits Mutant = "anyone-admits"
	// YoungerDecides lets the decision of an administrator count although an elder has taken away
	// its right meanwhile. H6.
	YoungerDecides Mutant = "younger-decides"
	// IgnoreDecisions takes the decisions of administrators for lines of an unknown kind, as the
	// versions before them do. H6. Worlds also have single members that do so, and bear them.
	IgnoreDecisions Mutant = "ignore-decisions"
	// AnyConsent takes the consent that a device gave to one member for a consent to all. H6.
	AnyConsent Mutant = "any-consent"
	// AnyRelease accepts an entry without its body, whoever has signed the release. L2.
	AnyRelease Mutant = "any-release"
	// NoHeir lets nobody recover a room whose creator was removed by a linked device. P11.
	NoHeir Mutant = "no-heir"
	// SelfRank lets a member of a class vote that gives itself a priority. H5.
	SelfRank Mutant = "self-rank"
	// HiddenAdmit has a first entry link only to the highest entries. L1: its author can write nothing if
	// none of them knows of its Admit.
	HiddenAdmit Mutant = "hidden-admit"
)
