package mutant

// Deliberate bugs in Lamport epochs. Each comment gives the violated rule, the faulty behavior and the
// invariants that it breaks.
const (
	// OwnClock (L6): an entry is final once the replica's own clock is past it. It breaks U1, L-6.
	OwnClock Mutant = "own-clock"
	// TiesByArrival (L5): entries with equal timestamps stay in their order of arrival. It breaks U1, L-3.
	TiesByArrival Mutant = "ties-by-arrival"
	// Uncovered (L6): an entry is final although a member does not have it. L-6, and U1
	// after a view change.
	Uncovered Mutant = "uncovered"
	// BlindClock (L6): a member's acknowledged clock counts before we have all the entries that it wrote up
	// to that Ack. It breaks U1, L-3.
	BlindClock Mutant = "blind-clock"
	// NoFreeze (L9): a member keeps acknowledging new entries after sealing the epoch. It breaks L-5, L-4.
	NoFreeze Mutant = "no-freeze"
	// OwnAckMoves (L9): a member freezes the Acks that it sends after sealing, but uses its unfrozen state to
	// finalize entries locally. It breaks L-4.
	OwnAckMoves Mutant = "own-ack-moves"
	// ForgetSeal (L9): a seal is not stored. It breaks L-5, L-4.
	ForgetSeal Mutant = "forget-seal"
	// AnyAck (L3): an Ack of another epoch counts. It breaks L-4, U1.
	AnyAck Mutant = "any-ack"
	// AckOfDevice (L4): an Ack counts for every instance of its device. It breaks L-6.
	AckOfDevice Mutant = "ack-of-device"
	// AckEarly (L3, L4): an Ack has entries that are not on disk yet. It breaks L-1, L-6.
	AckEarly Mutant = "ack-early"
	// NoSeal (L9): the view changes without first freezing acknowledgements. It breaks L-4, U1.
	NoSeal Mutant = "no-seal"
	// LonelyCut (L9): an epoch ends at the leader's own entries, ignoring the other voters' seals. It breaks L-4, U1.
	LonelyCut Mutant = "lonely-cut"
	// NoViewMember (L9): the view changes although no member of it has answered. It breaks L-4.
	NoViewMember Mutant = "no-view-member"
	// NoQuorum (L9): the view changes although no majority of the voters has answered.
	// L-4.
	NoQuorum Mutant = "no-quorum"
	// ForgetPledge (docs/protocol/entries.md#set-back): replicas do not store their peers' signed hard states, so a
	// disk rollback goes undetected. It breaks L-5.
	ForgetPledge Mutant = "forget-pledge"
	// ForkWins (docs/protocol/entries.md#forks): the fork branch that arrived first becomes final, even if other
	// entries depend on the other branch. It breaks U1.
	ForkWins Mutant = "fork-wins"
	// NoAdoption (L8): no view member links to entries from outside the view, so they never become final. It breaks U8.
	NoAdoption Mutant = "no-adoption"
	// JoinWithoutHistory (L11): a joiner enters the view before it has the history. It breaks U8.
	JoinWithoutHistory Mutant = "join-without-history"
	// SeatWithoutHistory (L11): a replica gets a seat, joins the view or becomes leader while it is still
	// downloading a short history over a slow link. It breaks U8.
	SeatWithoutHistory Mutant = "seat-without-history"
	// WaitForever (L10): a member that blocks finality is never evicted from the view. It breaks U8.
	WaitForever Mutant = "wait-forever"
	// Backdate (L4): a member stays in the view after writing an entry at or below a clock that it
	// acknowledged. It breaks L-1.
	Backdate Mutant = "backdate"
	// BelieveSeal (L9): an epoch ends when any member, even a non-voter, claims to have sealed it. It breaks U8.
	BelieveSeal Mutant = "believe-seal"
	// SilentObserver (L12): a replica does not ask for Acks that it lacks. It breaks U8.
	SilentObserver Mutant = "silent-observer"
)
