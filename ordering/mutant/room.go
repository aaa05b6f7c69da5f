package mutant

// Deliberate bugs that mostly trust a malicious member. Each comment gives the violated rule, the faulty
// behavior and the invariant that it breaks.
const (
	// HeirOutside (B9): the only voter shuts down without adding its successor to the view, so nothing more
	// becomes final.
	HeirOutside Mutant = "heir-outside"
	// BelieveClaim (docs/protocol/entries.md#set-back): a replica accepts a peer's claim that it was rolled back,
	// without requiring its own signature as proof. It breaks U12.
	BelieveClaim Mutant = "believe-claim"
	// BelieveFeed (P9): a device without a seat may send records, ask for votes and claim to lead.
	// P-3.
	BelieveFeed Mutant = "believe-feed"
	// WaitForLearner (docs/protocol/control-log.md#seats): a learner that never catches up keeps the others
	// from voting. It breaks U8.
	WaitForLearner Mutant = "wait-for-learner"
	// AnyoneLeads (P9): replicas seal an epoch at the request of any device, not just the leader. It breaks U8.
	AnyoneLeads Mutant = "anyone-leads"
	// VoteTwice (docs/protocol/control-log.md#twice): double votes go undetected. It breaks P-1.
	VoteTwice Mutant = "vote-twice"
)

// FeedsOnward (P5): a record that an observer missed is resent only once the room is idle. It breaks U8.
const FeedsOnward Mutant = "feeds-onward"

// StaleStanding (B12): a delayed, relayed status overwrites a newer one. It breaks P-7.
const StaleStanding Mutant = "stale-standing"

// SparesTheView (L11): a view member's Ack is not requested until the member reports that it has caught up.
// It breaks U8.
const SparesTheView Mutant = "spares-the-view"

// AwaitsGoneSeals (L9): the leader of a large room waits for the seal of a voter whose connection has ended. It
// breaks U8.
const AwaitsGoneSeals Mutant = "awaits-gone-seals"

// NeverFloods (B12): a member that no peer hears counts as cut off, although a longer path may lead to it. It breaks U8.
const NeverFloods Mutant = "never-floods"

// AsksLate (L12): after fetching a long history, a replica waits the usual second before requesting Acks. It
// breaks U8.
const AsksLate Mutant = "asks-late"

// OnlyNearVoters (L10): a leader that reaches most voters only by relay cannot evict a member from the view.
// It breaks U8.
const OnlyNearVoters Mutant = "only-near-voters"

// RestAtOnce (docs/protocol/control-log.md#control-log): a leader stops ticking as soon as nothing is pending, so it
// never resends its last commit index. It breaks U8.
const RestAtOnce Mutant = "rest-at-once"

// PausesUnanswered (docs/protocol/control-log.md#control-log): a leader skips ticks although its voters do not answer, so it
// never steps down (B11). It breaks U8.
const PausesUnanswered Mutant = "pauses-unanswered"

// ParkCut (H6): a replica does not accept a removed member's entries, even though an epoch's cut includes
// them. It breaks U8.
const ParkCut Mutant = "park-cut"

// ParkSnapshot (H6): a replica does not accept a removed member's entries, even though a snapshot covers
// them. It breaks U8.
const ParkSnapshot Mutant = "park-snapshot"

// Deliberate bugs involving a voter that was removed from the room.
const (
	// IgnoreRemoval (B13): a removed leader keeps acting as a member until the removal is in its graph. It
	// breaks U8 if the leader is the only voter.
	IgnoreRemoval Mutant = "ignore-removal"
	// ParkSealed (L9): voters do not accept a removed member's entries, even though another voter sealed the
	// epoch with them. It breaks U8.
	ParkSealed Mutant = "park-sealed"
	// FormerSeals (L9): a removed voter's seal counts even though current members have a quorum, so entries
	// written after the removal get into the epoch's cut. It breaks H6.
	FormerSeals Mutant = "former-seals"
)

// Deliberate bugs in large rooms.
const (
	// NoSpreading (docs/protocol/election.md#large-rooms): the leader does not forward entries, although the members
	// rely on it to. It breaks U8.
	NoSpreading Mutant = "no-spreading"
	// SpreadsNothingOld (docs/protocol/election.md#large-rooms): a new leader does not forward the entries that were written
	// while there was no leader. It breaks U8.
	SpreadsNothingOld Mutant = "spreads-nothing-old"
	// AwaitsNoSuccessor (docs/protocol/election.md#large-rooms): all members begin to compare and forward entries as soon as the
	// leader is lost. It breaks U8.
	AwaitsNoSuccessor Mutant = "awaits-no-successor"
	// ForgetsUnspread (docs/protocol/election.md#large-rooms): if no successor comes, the entries that were written during the
	// wait are left to the periodic comparison. It breaks U8.
	ForgetsUnspread Mutant = "forgets-unspread"
	// AcksEveryClock (L12): the voters of a large room send each other Acks that only raise the clock. It breaks U8.
	AcksEveryClock Mutant = "acks-every-clock"
	// AnswersFeeds (P5): the observers of a large room reply to each record. It breaks U8.
	AnswersFeeds Mutant = "answers-feeds"
	// KeepsBundles (L12): the leader does not forward the view's Acks, although the view relies on it to. It breaks U8.
	KeepsBundles Mutant = "keeps-bundles"
	// WideView (L12): members without a seat are in the view, so everybody waits for them. It breaks U8.
	WideView Mutant = "wide-view"
)
