package mutant

// Deliberate bugs that keep a timeout of the local network on a slow link (B14).
const (
	// FixedTicks: a leader ticks every 100 ms on any link, so it steps down before its voters can answer (B11). It
	// breaks U8.
	FixedTicks Mutant = "fixed-ticks"
	// FixedLagGrace: a voter whose answers take over a second does not stay caught up under load, so it cannot take
	// over (B8). It breaks P-7.
	FixedLagGrace Mutant = "fixed-lag-grace"
	// EvictsDistant: a view member has 5 s to acknowledge on any link, so a retransmission evicts it (L10). It
	// breaks B14.
	EvictsDistant Mutant = "evicts-distant"
)
