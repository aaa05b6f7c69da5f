// Package mutant lists deliberate bugs for mutation testing, one for each protocol rule that safety or
// liveness depends on. The simulator must detect every one of them, which shows that its checks cover the
// rules. Only the simulator enables a mutant, for tests and for the lab; a real node always runs with None.
//
// Each package keeps its bugs in mutants.go, behind hooks named mutantX and mutateX. When you read the rest
// of the package, take every mutantX call as false and skip every mutateX call.
//
// Codes such as L6, U8 and P-7 refer to the rules and invariants in docs/protocol.md.
package mutant

// Mutant identifies one deliberate bug.
type Mutant string

// None selects the correct behavior.
const None Mutant = ""

// All returns every mutant except None.
func All() []Mutant {
	return []Mutant{
		AckEarly, AckOfDevice, AcksEveryClock, AckUncommitted, AnyAck, AnswersFeeds, AnyBase, AnyBranch, AnyConsent,
		AnyEpoch, AnyRelease, AnyoneAdmits, AnyoneLeads, AnyoneReadmits, ApartForEver, ApplyAgain, AsksLate,
		AsksOnce, AwaitsGoneSeals, AwaitsLostEntries, AwaitsNoSuccessor, Backdate, BelieveClaim, BelieveFeed,
		BelieveSeal, BlindClock, BothRecover, CompactUnapplied, CoordinatorBelieved, CopyLeads, CopySettles,
		CountUnapplied, DeliverGaps, DropAcknowledged, EarlyPledge, EarlyVector, ElectsDespiteLeader, EmitTwice,
		EvictsDistant, FixedLagGrace, FixedTicks, FedIsFollowing, FeedUncommitted, FeedsOnward, FinalsStayAtMailbox,
		FollowsFormer, FollowsUnseated, ForgetPledge, ForgetSeal, ForgetsUnspread, ForgetTail, ForgetTerm,
		ForgetVote, ForgetWindow, ForkWins, FormerSeals, ForwardAndForget, HeirOutside, HiddenAdmit,
		IgnoreCheckpoint, IgnoreDecisions, IgnoreDeps, IgnoreRemoval, InstallAtOnce, InviteOutlives, InheritsBehind,
		JoinWithoutHistory, KeepProposed, KeepRemoved, KeepsBundles, KeepsFormerVoter, KeepsInheritance,
		KeepsSplitOrder, LonelyCut, LostTail, MailboxUnserved, MailboxVotes, MailboxWithoutLeader, MembersVote,
		NamesAsStrings, NeverFloods, NoAdoption, NoFreeze, NoHeir, NoQuorum, NoReturn, NoSeal, NoSpreading,
		NoTakingBack, NoViewMember, OffersRemoved, OnlyNearVoters, OwnAckMoves, OwnClock, ParkCut, ParkSealed,
		ParkSnapshot, PairOfFive, PausesUnanswered, PromiseLazily, ProposeEarly, RecoverBlind, RecoverInTerm,
		ReplacesFormerVoters, RestAtOnce, RestartIndex, SeatOfDevice, SeatWithoutHistory, SelfRank, ShowRepeats,
		SilentObserver, SnapshotAhead, SnapshotBehind, SnapshotOldConf, SparesTheView, SpreadsNothingOld,
		StaleAdmission, StaleStanding, StandsForever, TakesOverAtOnce, TakesOverBehind, TiesByArrival, Uncovered,
		VoidAdmits, VoteTwice, WaitForLearner, WaitForever, WakesBlind, WideView, YoungerDecides,
	}
}
