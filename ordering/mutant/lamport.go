package mutant

// Mistakes in the rules of a Lamport epoch. Each names the rule, then the invariants
// that it breaks.
const (
	// OwnClock (L6): an entry is final once the replica's own clock is past it. U1, L-6.
	OwnClock Mutant = "own-clock"
	// Uncovered (L6): an entry is final although a member does not have it. L-6, and U1
	// after a view change.
	Uncovered Mutant = "uncovered"
	// BlindClock (L6): a member's clock counts before the chain of that member is here up
	// to its Ack. U1, L-3.
	BlindClock Mutant = "blind-clock"
	// NoFreeze (L9): a sealed member goes on acknowledging in the sealed epoch. L-5, L-4.
	NoFreeze Mutant = "no-freeze"
	// OwnAckMoves (L9): a sealed member's Acks stay at its seal, but L6 here uses what it
	// has now. L-4.
	OwnAckMoves Mutant = "own-ack-moves"
	// ForgetSeal (L9): a seal is not stored. L-5, L-4.
	ForgetSeal Mutant = "forget-seal"
	// AnyAck (L3): an Ack of another epoch counts. L-4, U1.
	AnyAck Mutant = "any-ack"
	// AckOfDevice (L4): an Ack counts for every instance of its device. L-6.
	AckOfDevice Mutant = "ack-of-device"
	// AckEarly (L3, L4): an Ack has entries that are not on disk yet. L-1, L-6.
	AckEarly Mutant = "ack-early"
	// NoSeal (L9): the view changes without a seal. L-4, U1.
	NoSeal Mutant = "no-seal"
	// LonelyCut (L9): the cut is what the leader itself has. L-4, U1.
	LonelyCut Mutant = "lonely-cut"
	// NoViewMember (L9): the view changes although no member of it has answered. L-4.
	NoViewMember Mutant = "no-view-member"
	// NoQuorum (L9): the view changes although no majority of the voters has answered.
	// L-4.
	NoQuorum Mutant = "no-quorum"
	// ForgetPledge (docs/protocol.md#set-back): replicas do not remember what others have
	// promised, so one whose disk was set back does not learn of it. L-5.
	ForgetPledge Mutant = "forget-pledge"
	// ForkWins (docs/protocol.md#forks): of two branches, the one that came first gets
	// into the final list, even if the others depend on the other one. U1.
	ForkWins Mutant = "fork-wins"
	// NoAdoption (L8): nobody adopts entries of members outside the view. U8.
	NoAdoption Mutant = "no-adoption"
	// JoinWithoutHistory (L11): a joiner enters the view before it has the history. U8.
	JoinWithoutHistory Mutant = "join-without-history"
	// SeatWithoutHistory (L11): a replica gets a seat, a place in the view or the lead while a short history
	// still comes to it over a slow link. U8.
	SeatWithoutHistory Mutant = "seat-without-history"
	// WaitForever (L10): a member stays in the view although entries wait for it. U8.
	WaitForever Mutant = "wait-forever"
	// Backdate (L4): a member stays in the view although it writes what its Acks ruled out. L-1.
	Backdate Mutant = "backdate"
	// BelieveSeal (L9): an epoch ends when any member says that it is sealed. U8.
	BelieveSeal Mutant = "believe-seal"
	// SilentObserver (L12): a replica does not ask for Acks that it lacks. U8.
	SilentObserver Mutant = "silent-observer"
)
