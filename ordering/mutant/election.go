package mutant

// Deliberate bugs in package election. Raft's terms protect the final order from most of them, so they mainly
// break liveness.
const (
	// NamesAsStrings ranks "node2" above "node10", so the wrong voter ends up leading. It breaks P-7.
	NamesAsStrings Mutant = "election: names are compared as strings"

	// CoordinatorBelieved treats the sender of any COORDINATOR message as the leader, regardless of term
	// (B7). A leader transfers to the sender, and followers start no election while it is reachable. A
	// delayed message then leaves the wrong leader (P-7) or none (U8).
	CoordinatorBelieved Mutant = "election: COORDINATOR is believed without a term"

	// ElectsDespiteLeader lets a voter that outranks a live leader start an election, and makes the others
	// abandon that leader (B4, B8). It breaks P-8 and P-6.
	ElectsDespiteLeader Mutant = "election: a living leader is challenged"

	// TakesOverAtOnce transfers leadership to a higher-ranking voter without the hold time (B8), so the
	// leader changes whenever that voter reconnects. It breaks P-6.
	TakesOverAtOnce Mutant = "election: no hold-off before a takeover"

	// TakesOverBehind transfers leadership to a voter that lacks records (B8). It breaks P-6.
	TakesOverBehind Mutant = "election: takeover by a voter that is not caught up"

	// AsksOnce never retries an election (B4), so one lost message or campaign leaves the room without a
	// leader forever. It breaks U8 and P-7.
	AsksOnce Mutant = "election: edge-triggered"

	// StandsForever disables the campaign timeout (B6), so a campaign hangs if voters that still follow an
	// old leader ignore it. It breaks U8 and P-7.
	StandsForever Mutant = "election: a candidate waits for good"

	// FollowsFormer never deposes a leader that was removed from the room (B13). That leader receives no more
	// entries and may never see its removal. It breaks U8.
	FollowsFormer Mutant = "election: a removed leader is not deposed"

	// WakesBlind allows an election right after system sleep (B10). If all voters sleep together and the
	// leader wakes last, it is needlessly replaced (scene 19). It breaks P-6.
	WakesBlind Mutant = "election: no pause after waking"
)
