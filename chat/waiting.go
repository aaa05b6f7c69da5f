package chat

// Waiting says what a room waits for, or why this device cannot use it. The zero value
// says that nothing is wrong. The terminal and the window put it into words.
type Waiting struct {
	Reason   WaitReason
	Members  []string // names for people; their meaning depends on Reason
	Enough   int      // WaitReturn: how many of Members have to return; 0 = all
	Away     bool     // WaitApproval: none of Members is online
	Unlinked bool     // WaitRemoved: the person did so, on another device
	Restored bool     // WaitReturn: the votes lie with earlier copies of Members or, without any, of this node
	Index    uint64   // WaitDiffers: the first position at which the orders differ
}

// WaitReason says what is wrong.
type WaitReason string

// The reasons in a room that is Joined.
const (
	WaitAlone   WaitReason = "alone"   // the room has no other members
	WaitNobody  WaitReason = "nobody"  // Members, all the others, cannot be reached
	WaitReturn  WaitReason = "return"  // nothing becomes final until enough of Members, who vote on the order, can be reached
	WaitAnswer  WaitReason = "answer"  // nothing becomes final until Members answer or are left out
	WaitDiffers WaitReason = "differs" // another member has another order: the room is frozen
	WaitRemoved WaitReason = "removed" // Members, who are administrators, removed this device; also if the room Failed
)

// The reasons in a Direct room that is Joined. Members has the other person.
const (
	WaitRequest WaitReason = "request" // the other person asks for it, and waits for a yes
	WaitConsent WaitReason = "consent" // the other person has not said yes yet; one can write all the same
	WaitOver    WaitReason = "over"    // the other person has left it, or refused it
	WaitBlocked WaitReason = "blocked" // the other person is blocked here
)

// WaitArchive is the reason in a room that is Archived: nobody can write there.
const WaitArchive WaitReason = "archive"

// The reasons in a room that is Joining.
const (
	WaitAdmission WaitReason = "admission" // a member was asked to admit this device
	WaitInviters  WaitReason = "inviters"  // none of the members in the invite can be reached
	WaitMember    WaitReason = "member"    // the nodes that answer are not members any more
	WaitInvite    WaitReason = "invite"    // the members that answer do not know the invite yet
	WaitOlder     WaitReason = "older"     // the members that answer have an older program; see WaitNewer
	WaitCreator   WaitReason = "creator"   // this device was removed: only Members, who are administrators, can admit it again
	WaitApproval  WaitReason = "approval"  // an administrator must let this device in: one of Members, if they are known
	WaitMailbox   WaitReason = "mailbox"   // the request waits at a mailbox until a member comes
	WaitHistory   WaitReason = "history"   // the history is being fetched
	WaitRestored  WaitReason = "restored"  // the data directory is an older copy: the node fetches what is missing
)

// The reasons of a room that Failed to be joined.
const (
	WaitExpired  WaitReason = "expired"        // the invite has expired
	WaitRevoked  WaitReason = "revoked"        // the invite was revoked
	WaitUsedUp   WaitReason = "used-up"        // the invite has no uses left
	WaitUnknown  WaitReason = "unknown-invite" // no member knows the invite
	WaitTooOften WaitReason = "too-often"      // this device left the room too often
	WaitFull     WaitReason = "full"           // the room has as many members as it can have
	WaitWrong    WaitReason = "wrong-room"     // the node that answered does not have the room
	WaitNewer    WaitReason = "newer"          // the room needs a newer program; also in a room that is Joining
	WaitDeclined WaitReason = "declined"       // an administrator did not let this device in
	WaitDisk     WaitReason = "disk"           // the room could not be stored
)
