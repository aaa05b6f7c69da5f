package mutant

// Mistakes in what a replica believes of a member that lies. Each names the rule, then the
// invariant that it breaks.
const (
	// HeirOutside has the only voter stop without taking its heir into the view. B9: nothing becomes final any more.
	HeirOutside Mutant = "heir-outside"
	// BelieveClaim (docs/protocol.md#set-back): a replica takes a member's word that it has
	// written or promised more than its disk has, without a signature of its own. U12.
	BelieveClaim Mutant = "believe-claim"
	// BelieveFeed (P9): a device without a seat may send records, ask for votes and claim to lead.
	// P-3.
	BelieveFeed Mutant = "believe-feed"
	// WaitForLearner (docs/protocol.md#seats): a learner that never catches up keeps the others
	// from voting. U8.
	WaitForLearner Mutant = "wait-for-learner"
	// AnyoneLeads (P9): any device may have a view sealed. U8.
	AnyoneLeads Mutant = "anyone-leads"
	// VoteTwice (docs/protocol.md#twice): nobody compares the votes of others. P-1.
	VoteTwice Mutant = "vote-twice"
)

// FeedsOnward (P5): an observer that has missed a record gets it again only when the room pauses. U8.
const FeedsOnward Mutant = "feeds-onward"

// StaleStanding (B12): a standing that was long on its way through others replaces a newer one. P-7.
const StaleStanding Mutant = "stale-standing"

// SparesTheView (L11): a member of the view is not asked for its Ack until it has said that it has caught up. U8.
const SparesTheView Mutant = "spares-the-view"

// AsksLate (L12): a replica that has fetched a long history waits its second before it asks for Acks. U8.
const AsksLate Mutant = "asks-late"

// OnlyNearVoters (L10): a leader that reaches most voters only through others cannot drop a member from the view. U8.
const OnlyNearVoters Mutant = "only-near-voters"

// RestAtOnce (docs/protocol.md#control-log): a leader rests as soon as nothing is pending, and never repeats its last commit. U8.
const RestAtOnce Mutant = "rest-at-once"

// ParkCut (H6): a replica keeps the entries of a removed member parked, though the cut of an epoch names them. U8.
const ParkCut Mutant = "park-cut"

// ParkSnapshot (H6): the same, though a snapshot covers them. U8.
const ParkSnapshot Mutant = "park-snapshot"

// Mistakes about a voter that was removed.
const (
	// IgnoreRemoval (B13): a leader goes on as a member while its graph lacks its removal. U8, if it is the only voter.
	IgnoreRemoval Mutant = "ignore-removal"
	// ParkSealed (L9): the voters keep the entries of a removed member parked, though a seal names them. U8.
	ParkSealed Mutant = "park-sealed"
	// FormerSeals (L9): the seal of a removed voter counts, though the members have a majority. H6: what it
	// writes after its removal gets into the cut.
	FormerSeals Mutant = "former-seals"
)

// Mistakes in large rooms.
const (
	// NoSpreading (docs/protocol.md#large-rooms): the leader passes nothing on, though the others count
	// on it. U8.
	NoSpreading Mutant = "no-spreading"
	// WideView (L12): members without a seat are in the view, so everybody waits for them. U8.
	WideView Mutant = "wide-view"
)
