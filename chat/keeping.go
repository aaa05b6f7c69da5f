package chat

// A member's computer that stays on can be a keeper of a group. A keeper carries all of the group's files within its quota, and
// answers more of its invites. If the keeper is an administrator or settles the order, it also runs a mailbox for the
// direct conversations between the members.

// KeeperMailboxBytes limits what the mailbox of a keeper stores for all direct conversations together.
const KeeperMailboxBytes = 2_000_000_000

// KeepOptions says whether this computer is a keeper of a group.
type KeepOptions struct {
	Room string
	On   bool
	// Settle also makes this computer settle the order, which needs an administrator. Turning On off always ends that role,
	// if this computer may decide so.
	Settle bool
}

// Keeping describes what this computer and others do to keep a group going.
type Keeping struct {
	On          bool      // this computer is a keeper
	Settles     bool      // this computer settles the order
	HoldsDirect bool      // its mailbox is offered for the members' direct conversations
	FileBytes   int64     // the quota for the files that it carries, in all rooms together
	Reach       LinkReach // from where the members can reach it
	Others      []string  // the titles of the other keepers
	// SettlesLater means that Settles takes effect only once most of the current voters have been online together.
	SettlesLater bool
	// Awaited has the titles of the members that this computer must meet before it settles the order again, because it was
	// restored or moved. It takes precedence over SettlesLater.
	Awaited []string
	// MailboxPort is the TCP and UDP port on which the keeper's mailbox listens. It is 0 unless HoldsDirect is set.
	MailboxPort int
}
