package mutant

// Deliberate bugs in the entry graph.
const (
	// InviteOutlives keeps earlier invites valid after a removal, so the removed device can rejoin. It breaks
	// H6.
	InviteOutlives Mutant = "invite-outlives"
	// AnyoneReadmits lets every member readmit a removed device. It breaks H6.
	AnyoneReadmits Mutant = "anyone-readmits"
	// AnyoneAdmits lets every member admit newcomers although the room has the rule Ask. It breaks H6.
	AnyoneAdmits Mutant = "anyone-admits"
	// YoungerDecides applies an administrator's decision even though a more senior administrator concurrently
	// revoked its rights. It breaks H6.
	YoungerDecides Mutant = "younger-decides"
	// IgnoreDecisions treats administrator decisions as lines of unknown kind, as older versions do. It
	// breaks H6. The simulator also uses it for individual members, to model older versions that the room
	// must tolerate.
	IgnoreDecisions Mutant = "ignore-decisions"
	// AnyConsent lets any member use a removal consent that was given to one specific device. It breaks H6.
	AnyConsent Mutant = "any-consent"
	// AnyRelease accepts an erased entry regardless of who signed the erasure. It breaks L2.
	AnyRelease Mutant = "any-release"
	// NoHeir lets nobody recover a room whose creator was removed by a linked device. It breaks P11.
	NoHeir Mutant = "no-heir"
	// SelfRank lets a non-administrator vote under the Class rule by claiming a high priority. It breaks H5.
	SelfRank Mutant = "self-rank"
	// HiddenAdmit links a member's first entry only to the newest entries, so the member cannot write if none
	// of those depends on its Admit. It breaks L1.
	HiddenAdmit Mutant = "hidden-admit"
)
