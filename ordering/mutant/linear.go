package mutant

// Deliberate bugs in the final list. Each comment gives the violated rule, the faulty behavior and the
// invariants that it breaks.
const (
	// DeliverGaps (P2): an entry is emitted although the one before it was not. It breaks U4.
	DeliverGaps Mutant = "linear-deliver-gaps"
	// IgnoreDeps (P2): an entry is emitted before one that it depends on. It breaks U5.
	IgnoreDeps Mutant = "linear-ignore-deps"
	// AnyBranch (docs/protocol/entries.md#forks): the next entry of a chain may be on another
	// branch than the emitted ones. It breaks U3, U12.
	AnyBranch Mutant = "linear-any-branch"
	// AnyEpoch (P2): a Batch that names another epoch is applied. It breaks U1.
	AnyEpoch Mutant = "linear-any-epoch"
	// AnyBase (L9): an epoch gets a second successor. It breaks U11.
	AnyBase Mutant = "linear-any-base"
	// EmitTwice (P2): an entry that was proposed twice is emitted twice. It breaks U2, P-5.
	EmitTwice Mutant = "linear-emit-twice"
	// ApplyAgain (P2, P12): a record that comes again after a restart is applied again.
	// U2, P-5.
	ApplyAgain Mutant = "linear-apply-again"
	// RestartIndex (U6): the first batch of a new term begins at index 1. It breaks U1, U6.
	RestartIndex Mutant = "linear-restart-index"
	// ShowRepeats (L7): a message that was handed to two nodes is shown twice. It breaks U1, U2.
	ShowRepeats Mutant = "linear-show-repeats"
	// ForgetWindow (L7): a restarted replica loses its deduplication window and shows duplicates that its
	// peers hide. It breaks U1, U6.
	ForgetWindow Mutant = "linear-forget-window"
	// KeepRemoved (H6): an entry ordered after its author's removal is still shown. It breaks U1.
	KeepRemoved Mutant = "linear-keep-removed"
	// VoidAdmits (H6): a device admitted by a concurrently removed member is a member in the graph but not in
	// the final order. It breaks U1.
	VoidAdmits Mutant = "linear-void-admits"
	// StaleAdmission (H6): an Admit undoes a concurrent removal if it is ordered after it. It breaks U1.
	StaleAdmission Mutant = "linear-stale-admission"
	// NoReturn (H6): entries of a readmitted device stay void. It breaks U1.
	NoReturn Mutant = "linear-no-return"
	// IgnoreCheckpoint (docs/protocol/control-log.md#checkpoints): a replica does not freeze when its order hash differs
	// from a checkpoint. It breaks U6.
	IgnoreCheckpoint Mutant = "linear-ignore-checkpoint"
)
