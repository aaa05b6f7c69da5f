package mutant

// Deliberate bugs involving mailboxes. Each comment gives the violated rule and the faulty behavior.
const (
	// MailboxUnserved (M1): members treat a mailbox as an unknown device and send it no entries.
	MailboxUnserved Mutant = "mailbox-unserved"
	// MailboxVotes (M3): a mailbox gets a seat without being a designated voter.
	MailboxVotes Mutant = "mailbox-votes"
	// MembersVote (M3): members remain voters alongside a designated voter, so nothing becomes final while
	// they are offline.
	MembersVote Mutant = "members-vote"
	// FollowsUnseated (B4): voters keep following a leader that has committed its own removal from the
	// voters. It breaks U8.
	FollowsUnseated Mutant = "follows-unseated"
	// MailboxWithoutLeader (M4): a mailbox votes in a Lamport epoch, although it cannot write the linking
	// entries that make members' entries final. It breaks U8.
	MailboxWithoutLeader Mutant = "mailbox-without-leader"
	// KeepsFormerVoter (B13): a leader that may not vote waits for a successor, although a former member's seat
	// blocks the epoch that the successor needs. It breaks U8.
	KeepsFormerVoter Mutant = "keeps-former-voter"
	// ReplacesFormerVoters (B13): the leader takes the seats of former members only after a view change, which cannot
	// end while they are the majority. It breaks U8.
	ReplacesFormerVoters Mutant = "replaces-former-voters"
	// NoTakingBack (M5): only the creator can recover from the loss of a designated voter. It breaks U15.
	NoTakingBack Mutant = "no-taking-back"
	// KeepsSplitOrder (P11): a replica keeps an order that differs from that of the device that has recovered the room.
	// It breaks P11.
	KeepsSplitOrder Mutant = "keeps-split-order"
	// OffersRemoved (H6): a member does not link to the entry of a removed device, which the others therefore refuse.
	// It breaks U8.
	OffersRemoved Mutant = "offers-removed"
	// RecoverBlind (P11): a recovery ends a Lamport epoch without the entries that peers have already made
	// final. It breaks L-4.
	RecoverBlind Mutant = "recover-blind"
	// ApartForEver (L11): a peer that lacks only a former member's last entries never counts as caught up,
	// and is not asked for Acks. It breaks U8.
	ApartForEver Mutant = "apart-for-ever"
	// CopySettles (M13): a mailbox restored from backup resumes ordering after checking with only one member,
	// which may have missed final entries.
	CopySettles Mutant = "copy-settles"
	// FinalsStayAtMailbox (M14): a mailbox forwards no attestation, so a member that meets nobody else sees nothing as final.
	FinalsStayAtMailbox Mutant = "finals-stay-at-mailbox"
)
