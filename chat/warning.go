package chat

import "time"

// Warning is a condition that the node's operator should know about. Front ends turn it into text.
type Warning struct {
	Kind    WarningKind
	Room    string // "" if it is not about a room
	RoomID  string
	Members []string      // display names
	Enough  int           // WarnMajority: how many of Members have to return; 0 = all
	Creator bool          // WarnMajority, WarnOldVoter, WarnSplit: this node created the room and can recover it
	Bytes   uint64        // WarnDiskLow: free space
	Index   uint64        // WarnOrder: the first position at which the orders differ
	Time    time.Duration // for WarnUpload, the duration of a voice message
	Port    int           // WarnFirewall: port of the first unreachable peer
	OwnPort int           // WarnFirewall: this node's port
	File    string        // WarnUpload: the file's name
	Count   int           // WarnUndelivered and WarnEditUndelivered: the number of messages or edits
	Former  []string      // WarnMajority: see Waiting.Former

	Removed   bool // WarnMajority: Members were removed from the room, but still have their votes
	OnlyFiles bool // WarnMailboxFull: messages are still accepted
	// Admin reports that this node is an administrator and can fix the problem. It is set for
	// WarnMailboxAway, WarnMailboxRestored and WarnNeedsMailbox.
	Admin bool
	// Member reports that Members[0] is not a mailbox, for WarnMailboxAway and WarnMailboxRestored. With WarnMailboxFull,
	// Members[0] is the keeper whose computer runs the mailbox.
	Member bool

	// PeerID identifies Members[0], for WarnMailboxAway, WarnMailboxUnreached and WarnMailboxDropped.
	PeerID string
	// DNSName is the host name of Members[0], if known, for WarnMailboxAway and WarnMailboxUnreached.
	DNSName  string
	Shortage Shortage // WarnMailboxFull

	// Barrier is the cause of WarnOutOfReach and WarnGuestOutOfReach. With WarnMajority, it means that Members may be
	// running in other networks.
	Barrier Barrier
	// Affects has the ids of the rooms that a WarnOutOfReach or WarnGuestOutOfReach without RoomID is about.
	Affects []string
	// HasKeeper reports, for the same warnings, that the members or the guest belong to a group with a keeper.
	HasKeeper bool

	// For WarnCertificate: what failed, such as "DNS" or "port", the underlying error, and what to do, in English.
	Cause, Detail, Hint string
}

// StopsSettling reports whether w means that a room's voter is reachable but is not making messages final.
func (w Warning) StopsSettling() bool {
	if w.Kind == WarnMailboxDropped || w.Kind == WarnMailboxFull {
		return w.Enough > 0
	}
	return w.Kind == WarnRestored || w.Kind == WarnMailboxWaits || w.Kind == WarnMailboxRestored
}

// WarningKind is the type of a Warning. docs/reference.md lists the remedies.
type WarningKind string

// The warning kinds. Capitalized names in the comments are fields of Warning.
const (
	WarnOrder       WarningKind = "order"       // the final order differs from another member's
	WarnDisk        WarningKind = "disk"        // the disk is not writable
	WarnDiskLow     WarningKind = "disk-low"    // the disk is nearly full
	WarnMajority    WarningKind = "majority"    // nothing becomes final until Enough of Members are back
	WarnFork        WarningKind = "fork"        // Members signed two entries with one sequence number
	WarnStray       WarningKind = "stray"       // Members joined through a removed member, by an ended invite, or despite a refusal
	WarnOutsider    WarningKind = "outsider"    // Members are third parties in a private room; see Room.Outsiders
	WarnWrongPiece  WarningKind = "wrong-piece" // Members sent wrong pieces of a file within the last day
	WarnTwin        WarningKind = "twin"        // another node runs with the same data as this one
	WarnBehind      WarningKind = "behind"      // Members are connected but have lacked final messages for Time
	WarnClock       WarningKind = "clock"       // the clock here is Time ahead of those of Members; negative: behind
	WarnUnreachable WarningKind = "unreachable" // others rely on this node, and other networks cannot reach it
	WarnRelayAway   WarningKind = "relay-away"  // the node is configured to use relays, and none of them answers
	WarnOlder       WarningKind = "older"       // Members have an older version of the program
	WarnName        WarningKind = "name"        // Members use the names of previously known people
	WarnOwnName     WarningKind = "own-name"    // Members use the local user's name
	WarnNewer       WarningKind = "newer"       // Members have a newer version of the program
	WarnLoneAdmin   WarningKind = "lone-admin"  // this node is a room's only administrator; see Room.LoneAdmin
	WarnNewcomer    WarningKind = "newcomer"    // Members ask to join a room: see Room.Newcomers
	WarnNoApproval  WarningKind = "no-approval" // a room lost its last administrator, so joins need no approval
	// WarnSplit means that the room waits for the reason [WaitSplit], with the same Members.
	WarnSplit WarningKind = "split"
	// WarnOldVoter means that Members (or this node, if there are none) were restored or moved, and their old
	// instances are still the voters.
	WarnOldVoter  WarningKind = "old-voter"
	WarnNoNetwork WarningKind = "no-network" // this computer has no network connection
	// WarnFirewall means that Members (or the inviters, if Room is set) were discovered on the local network
	// but cannot be connected to.
	WarnFirewall WarningKind = "firewall"
	WarnTooOld   WarningKind = "too-old" // Members run an incompatible older version
	WarnTooNew   WarningKind = "too-new" // Members run an incompatible newer version
	// WarnStalled means that nothing has become final for Time although a majority is online. Members holds
	// the leader, if that is another node.
	WarnStalled WarningKind = "stalled"
	WarnUpload  WarningKind = "upload" // File was sent from here, and no other member or mailbox has all of it yet

	// WarnMailboxFull means that the mailboxes in Members (or this node, if there are none) are out of space.
	// If Enough > 0, nothing becomes final.
	WarnMailboxFull WarningKind = "mailbox-full"
	// WarnMailboxAway means that nothing becomes final until the designated voters in Members are reachable.
	// The first has been unreachable for Time.
	WarnMailboxAway WarningKind = "mailbox-away"
	// WarnNeedsMailbox means that a room has lacked a majority for a day, which a voting mailbox would
	// prevent.
	WarnNeedsMailbox WarningKind = "needs-mailbox"

	// WarnMailboxUnreached means that the mailbox in Members has been unreachable for Time. It is reported
	// once per mailbox, with one of its rooms, and only if there is no WarnMailboxAway for that mailbox.
	WarnMailboxUnreached WarningKind = "mailbox-unreached"

	// WarnMailboxDropped means that the mailboxes in Members are connected but no longer store the room. If
	// Enough > 0, nothing becomes final without their votes.
	WarnMailboxDropped WarningKind = "mailbox-dropped"

	// WarnRestored means that this node was restored or moved, and resumes making messages final once Members
	// have been online.
	WarnRestored WarningKind = "restored"
	// WarnMailboxWaits means that the only voter, in Members, is connected but makes nothing final. Members
	// is empty if this node is a mailbox that lacks its vote.
	WarnMailboxWaits WarningKind = "mailbox-waits"
	// WarnMailboxRestored means that the designated voters in Members were restored from an older backup, so
	// the room is waiting for their old instances.
	WarnMailboxRestored WarningKind = "mailbox-restored"

	WarnCertificate WarningKind = "certificate" // the node cannot obtain or renew the certificate for its domain

	// WarnOutOfReach means that Members are online in other networks, but cannot be connected to. If Room is set, it
	// is about that room's inviters instead, who may also be off.
	WarnOutOfReach WarningKind = "out-of-reach"
	// WarnGuestOutOfReach means that somebody is trying an invite or a link code, but cannot be connected to.
	WarnGuestOutOfReach WarningKind = "guest-out-of-reach"

	// WarnUndelivered means that Count disappearing messages, which were sent to Room from this device or a linked one,
	// were erased although Members had not confirmed them: after [DeliveryLimit], or for a phone user when their timer
	// ended. It is reported for a week.
	WarnUndelivered WarningKind = "undelivered"
	// WarnEditUndelivered means that Count edits of such messages reached Members only after the messages had
	// disappeared there. It is reported for a week.
	WarnEditUndelivered WarningKind = "edit-undelivered"

	// WarnReinstated means that Members are in the room again, because their removal was overruled. It is reported for
	// 30 days.
	WarnReinstated WarningKind = "reinstated"
	// WarnRemovedAgain means that Members had returned after a removal, and are out again because of another removal that
	// was made before their return. It is reported for 30 days.
	WarnRemovedAgain WarningKind = "removed-again"
	// WarnUninvited means that Members get no messages until they join with a new invite, because they joined through
	// a member who had already been removed.
	WarnUninvited WarningKind = "uninvited"
	// WarnVoidAdmission means that Members were let in by somebody who had lost that right, and have fetched the history.
	// They get no new messages.
	WarnVoidAdmission WarningKind = "void-admission"
	// WarnLateRefusal means that the direct conversation with Members goes on although the user has refused its request,
	// because the user had accepted it on another device. It is reported for a week.
	WarnLateRefusal WarningKind = "late-refusal"
	// WarnLeftBehind means that a room includes a computer of Members that another group has left behind. In a group, it is
	// reported for 30 days.
	WarnLeftBehind WarningKind = "left-behind"
	// WarnMissedSettings means that the room which a successor continues has changes of its name, settings or administrators
	// that the successor has not taken over. It is reported for a week after the offer.
	WarnMissedSettings WarningKind = "missed-settings"
	// WarnMissedMembers means that Members belong to the room that a successor continues, and need an invite to the successor, because
	// the offer did not know them. It is reported for 30 days after the offer.
	WarnMissedMembers WarningKind = "missed-members"
	// WarnLeftOutGuests means that Members came into the room that a successor continues through a lost computer after its loss, so the
	// offer has left them out. It is reported to the successor's administrators for a week after the offer.
	WarnLeftOutGuests WarningKind = "left-out-guests"
	// WarnLostMailbox means that a lost computer has removed the mailboxes in Members from the room that a successor continues, and that
	// they have never been connected in the successor. Only administrators see it.
	WarnLostMailbox WarningKind = "lost-mailbox"
	// WarnRemovedCreator means that the removed computer of Members had created the room, and has made changes that its removal
	// did not know. They stay in effect, unless the room is continued. It is reported for 30 days.
	WarnRemovedCreator WarningKind = "removed-creator"
	// WarnInviteEnded means that an invite that this device has made no longer works, because a device of Members was unlinked,
	// or was removed after its owner. It is reported for a week, or until the next invite.
	WarnInviteEnded WarningKind = "invite-ended"
	// WarnReordered means that a recovery on another device has replaced this device's final order, so that positions and
	// results may have changed. It is reported for a day.
	WarnReordered WarningKind = "reordered"
	// WarnCopied means that the data directory comes from another computer, and that nobody has confirmed that the same
	// person uses it. It is reported for a day.
	WarnCopied WarningKind = "copied"
)

// WarningKinds lists all kinds.
var WarningKinds = []WarningKind{
	WarnOrder,
	WarnDisk,
	WarnDiskLow,
	WarnMajority,
	WarnFork,
	WarnStray,
	WarnOutsider,
	WarnWrongPiece,
	WarnTwin,
	WarnBehind,
	WarnClock,
	WarnUnreachable,
	WarnRelayAway,
	WarnOlder,
	WarnNewer,
	WarnName,
	WarnOwnName,
	WarnLoneAdmin,
	WarnNewcomer,
	WarnNoNetwork,
	WarnFirewall,
	WarnTooOld,
	WarnTooNew,
	WarnStalled,
	WarnUpload,
	WarnMailboxFull,
	WarnMailboxAway,
	WarnNeedsMailbox,
	WarnMailboxDropped,
	WarnNoApproval,
	WarnOldVoter,
	WarnSplit,
	WarnRestored,
	WarnMailboxWaits,
	WarnMailboxRestored,
	WarnMailboxUnreached,
	WarnCertificate,
	WarnOutOfReach,
	WarnGuestOutOfReach,
	WarnUndelivered,
	WarnEditUndelivered,
	WarnReinstated,
	WarnRemovedAgain,
	WarnUninvited,
	WarnLateRefusal,
	WarnInviteEnded,
	WarnReordered,
	WarnCopied,
	WarnLeftBehind,
	WarnVoidAdmission,
	WarnMissedSettings,
	WarnMissedMembers,
	WarnLeftOutGuests,
	WarnLostMailbox,
	WarnRemovedCreator,
}
