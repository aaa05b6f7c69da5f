package mutant

// Mistakes in package election. Raft's terms keep the final order safe from most of
// them, so they mainly break liveness.
const (
	// NamesAsStrings ranks "node2" above "node10". P-7: the wrong voter leads in the
	// end.
	NamesAsStrings Mutant = "election: names are compared as strings"

	// CoordinatorBelieved takes the sender of any COORDINATOR for the leader, whatever
	// its term (B7). A leader hands over to it, and a follower starts no election while
	// it hears the sender. P-7: after a late message, the wrong voter leads in the end.
	// U8: if the sender does not lead, nobody does.
	CoordinatorBelieved Mutant = "election: COORDINATOR is believed without a term"

	// ElectsDespiteLeader lets a voter start an election if it ranks above the leader
	// that it hears, and the others forget that leader for it (B4, B8). P-8, P-6.
	ElectsDespiteLeader Mutant = "election: a living leader is challenged"

	// TakesOverAtOnce hands over to a voter of higher rank without T_hold (B8). P-6:
	// the leader changes each time that voter returns.
	TakesOverAtOnce Mutant = "election: no hold-off before a takeover"

	// TakesOverBehind hands over to a voter that lacks records (B8). P-6.
	TakesOverBehind Mutant = "election: takeover by a voter that is not caught up"

	// AsksOnce sends ELECTION only once (B4). U8, P-7: after one lost message or
	// campaign, there is never a leader again.
	AsksOnce Mutant = "election: edge-triggered"

	// StandsForever waits for the result of a campaign without T_camp (B6). U8, P-7:
	// voters that still follow an old leader do not answer, and no other campaign
	// follows.
	StandsForever Mutant = "election: a candidate waits for good"

	// FollowsFormer waits until a leader that was removed hands over (B13). U8: that
	// leader may not know of its removal, and it gets no entries any more.
	FollowsFormer Mutant = "election: a removed leader is not deposed"

	// WakesBlind may start an election right after a sleep (B10). P-6: if all voters
	// sleep and wake together, and the leader wakes last, it is replaced although it is
	// alive (scene 19).
	WakesBlind Mutant = "election: no pause after waking"
)
