package mutant

// Mistakes about mailboxes. Each names the rule, then what goes wrong.
const (
	// MailboxUnserved (M1): members take a mailbox for a stranger, so nothing waits there.
	MailboxUnserved Mutant = "mailbox-unserved"
	// MailboxVotes (M3): a mailbox gets a seat although it does not settle.
	MailboxVotes Mutant = "mailbox-votes"
	// MembersVote (M3): members keep their seats beside a settling device, so nothing is final while they are away.
	MembersVote Mutant = "members-vote"
	// FollowsUnseated (B4): voters go on following a leader that has committed the end of its own seat. U8.
	FollowsUnseated Mutant = "follows-unseated"
	// MailboxWithoutLeader (M4): a mailbox votes in a Lamport epoch, where it cannot adopt what members write. U8.
	MailboxWithoutLeader Mutant = "mailbox-without-leader"
	// NoTakingBack (M5): only the creator can go on without a settling device that is lost. U15.
	NoTakingBack Mutant = "no-taking-back"
	// RecoverBlind (P11): it cuts a Lamport epoch before entries that the others have made final. L-4.
	RecoverBlind Mutant = "recover-blind"
	// ApartForEver (L11): it waits for others to fetch a former member's last entries, and asks them for no Ack. U8.
	ApartForEver Mutant = "apart-for-ever"
	// CopySettles (M13): a restored mailbox settles again after one member, which may have missed what it made final.
	CopySettles Mutant = "copy-settles"
	// FinalsStayAtMailbox (M14): a mailbox forwards no attestation, so a member that meets nobody else sees nothing as final.
	FinalsStayAtMailbox Mutant = "finals-stay-at-mailbox"
)
