package mutant

// Deliberate bugs in package control. Each comment gives the violated rule and the faulty behavior.
const (
	ProposeEarly     Mutant = "propose-early"     // P6: a leader proposes before a record of its own term is applied
	SeatOfDevice     Mutant = "seat-of-device"    // docs/protocol/control-log.md#seats: the Raft id has no instance, so a voter with a wiped disk can vote twice
	ForgetTerm       Mutant = "forget-term"       // P7: after a restart, the term is that of the last record, and the vote is forgotten
	ForgetVote       Mutant = "forget-vote"       // P7: after a restart, the vote is forgotten
	PromiseLazily    Mutant = "promise-lazily"    // P7: the term, vote and records are not synced to disk
	SnapshotAhead    Mutant = "snapshot-ahead"    // P8: a snapshot has an index one above the last applied record
	SnapshotBehind   Mutant = "snapshot-behind"   // P8: a snapshot has an index one below the last applied record
	SnapshotOldConf  Mutant = "snapshot-old-conf" // P13: a snapshot may be older than the newest Raft membership change
	CompactUnapplied Mutant = "compact-unapplied" // P12: compaction drops records that the final list has not applied
	InstallAtOnce    Mutant = "install-at-once"   // P8: a snapshot is installed before its entries are fetched
	CountUnapplied   Mutant = "count-unapplied"   // P13: a Raft membership change counts as done when it is proposed
	AckUncommitted   Mutant = "ack-uncommitted"   // a follower acknowledges its last record, which the leader may not have
	FeedUncommitted  Mutant = "feed-uncommitted"  // P5: observers receive records that are not committed
	DropAcknowledged Mutant = "drop-acknowledged" // P8: an installed snapshot replaces later records that were acknowledged
	RecoverInTerm    Mutant = "recover-in-term"   // P11: a recovery uses a term that the lost voters may have, too
	BothRecover      Mutant = "both-recover"      // P11: of two recoveries at the same record, neither wins
	ForgetTail       Mutant = "forget-tail"       // P11: a recovery drops records that may have been committed
	FedIsFollowing   Mutant = "fed-is-following"  // P5: an observer mistakes the sender of committed records for the leader
	PairOfFive       Mutant = "pair-of-five"      // P4: a voter takes itself and the leader for a majority of five voters
)
