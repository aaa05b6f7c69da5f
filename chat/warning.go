package chat

import "time"

// Warning is something at a node that an administrator should know. The terminal puts it
// into words.
type Warning struct {
	Kind    WarningKind
	Room    string   // "" if it is not about a room
	RoomID  string   //
	Members []string // names for people
	Enough  int      // WarnMajority: how many of Members have to return; 0 = all
	Creator bool     // WarnMajority, WarnOldVoter: this node made the room, and can go on without them
	Bytes   uint64   // WarnDiskLow: that are free
	Index   uint64   // WarnOrder: the first position at which the orders differ
	Time    time.Duration
	Port    int    // WarnFirewall: of the first that is not reached
	OwnPort int    // WarnFirewall: of this node
	File    string // WarnUpload: its name

	OnlyFiles bool // WarnMailboxFull: messages still have space
	Admin     bool // WarnMailboxAway, WarnMailboxRestored, WarnNeedsMailbox: this node is an administrator, and can change that
	Member    bool // WarnMailboxAway, WarnMailboxRestored: the first of Members is a member, not a mailbox

	PeerID   string   // WarnMailboxAway, WarnMailboxUnreached, WarnMailboxDropped: of the first of Members
	DNSName  string   // WarnMailboxAway, WarnMailboxUnreached: of the first of Members; "" if only addresses are known
	Shortage Shortage // WarnMailboxFull
}

// StopsSettling reports whether the warning says that a node which has the votes of a room makes nothing final,
// although it can be reached.
func (w Warning) StopsSettling() bool {
	return w.Kind == WarnRestored || w.Kind == WarnMailboxWaits || w.Kind == WarnMailboxRestored ||
		(w.Kind == WarnMailboxDropped || w.Kind == WarnMailboxFull) && w.Enough > 0
}

// WarningKind says what a Warning is about. docs/reference.md tells what to do.
type WarningKind string

// The kinds.
const (
	WarnOrder       WarningKind = "order"       // another member has another order
	WarnDisk        WarningKind = "disk"        // the disk takes no writes
	WarnDiskLow     WarningKind = "disk-low"    // the disk is nearly full
	WarnMajority    WarningKind = "majority"    // nothing becomes final until Enough of Members are back
	WarnFork        WarningKind = "fork"        // Members signed two messages for one place
	WarnStray       WarningKind = "stray"       // Members came in by an invite that had ended
	WarnOutsider    WarningKind = "outsider"    // Members are the Outsiders of a Room
	WarnWrongPiece  WarningKind = "wrong-piece" // Members sent wrong pieces of a file within the last day
	WarnTwin        WarningKind = "twin"        // a copy of this node's data runs elsewhere, or the original
	WarnBehind      WarningKind = "behind"      // Members are connected, but lack what is final here since Time
	WarnClock       WarningKind = "clock"       // the clock here is Time ahead of those of Members; negative: behind
	WarnUnreachable WarningKind = "unreachable" // others rely on this node, and other networks cannot reach it
	WarnOlder       WarningKind = "older"       // Members have an older version of the program
	WarnName        WarningKind = "name"        // Members have the names of others who were known here before
	WarnOwnName     WarningKind = "own-name"    // Members have the name of the person here
	WarnNewer       WarningKind = "newer"       // Members have a newer one
	WarnLoneAdmin   WarningKind = "lone-admin"  // nobody but this node is an administrator of a room: see Room.LoneAdmin
	WarnNewcomer    WarningKind = "newcomer"    // Members ask to join a room: see Room.Newcomers
	WarnNoApproval  WarningKind = "no-approval" // a room has lost its last administrator, and thereby the approval of newcomers
	WarnOldVoter    WarningKind = "old-voter"   // Members, or without any this node, were restored or moved, and their earlier copies have the votes
	WarnNoNetwork   WarningKind = "no-network"  // this computer is in no network
	WarnFirewall    WarningKind = "firewall"    // Members, or with a Room the inviters, are heard on the local network but not reached
	WarnTooOld      WarningKind = "too-old"     // the program of Members is too old to talk with this one
	WarnTooNew      WarningKind = "too-new"     // this one is too old to talk with theirs
	WarnStalled     WarningKind = "stalled"     // a majority is present, and nothing has become final for Time; Members has the leader, if it is another node
	WarnUpload      WarningKind = "upload"      // File was sent from here, and no other member or mailbox has all of it yet

	WarnMailboxFull  WarningKind = "mailbox-full"  // Members are mailboxes without space; none: this node is the mailbox. With Enough above 0, nothing becomes final
	WarnMailboxAway  WarningKind = "mailbox-away"  // nothing becomes final until Members, which settle the order, can be reached; the first is missing since Time
	WarnNeedsMailbox WarningKind = "needs-mailbox" // a room has waited for a majority for a day; a mailbox that settles would end that

	// WarnMailboxUnreached says that Members has a mailbox that was not reached for Time. It is given once for a
	// mailbox, with one of its rooms, and not beside a WarnMailboxAway about the same mailbox.
	WarnMailboxUnreached WarningKind = "mailbox-unreached"

	// WarnMailboxDropped says that Members are mailboxes that are connected, and keep the room no more. With Enough
	// above 0, nothing becomes final without their votes.
	WarnMailboxDropped WarningKind = "mailbox-dropped"

	WarnRestored        WarningKind = "restored"         // this node was restored or moved, and settles the order again when Members have been online
	WarnMailboxWaits    WarningKind = "mailbox-waits"    // Members has the only voter, which is connected and settles nothing; empty at a mailbox that lacks its vote
	WarnMailboxRestored WarningKind = "mailbox-restored" // Members settle the order and came back from an older backup: the room waits for their old selves
)

// WarningKinds lists all kinds.
var WarningKinds = []WarningKind{
	WarnOrder, WarnDisk, WarnDiskLow, WarnMajority, WarnFork, WarnStray, WarnOutsider, WarnWrongPiece, WarnTwin, WarnBehind, WarnClock, WarnUnreachable, WarnOlder, WarnNewer, WarnName, WarnOwnName, WarnLoneAdmin, WarnNewcomer,
	WarnNoNetwork, WarnFirewall, WarnTooOld, WarnTooNew, WarnStalled, WarnUpload, WarnMailboxFull, WarnMailboxAway, WarnNeedsMailbox, WarnMailboxDropped,
	WarnNoApproval, WarnOldVoter, WarnRestored, WarnMailboxWaits, WarnMailboxRestored, WarnMailboxUnreached,
}
