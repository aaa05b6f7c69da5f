package mutant

// Deliberate bugs in package sequencer. Each comment gives the violated rule, the faulty behavior and the
// invariant that it breaks.
const (
	// ForwardAndForget (P2): a batch counts as proposed although the log refused it. It breaks U8.
	ForwardAndForget Mutant = "sequencer-forward-and-forget"
	// KeepProposed (P2): a new leader does not propose again what it had proposed in an
	// earlier term. It breaks U8.
	KeepProposed Mutant = "sequencer-keep-proposed"
	// LostTail (P3): followers never resend an overdue entry to the leader. It breaks U8.
	LostTail Mutant = "sequencer-lost-tail"
)
