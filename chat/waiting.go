package chat

// Waiting describes what a room is waiting for, or why this device cannot use it. The zero value means that
// nothing is wrong. Front ends turn it into text.
type Waiting struct {
	Reason   WaitReason
	Members  []string // display names; their meaning depends on Reason
	Enough   int      // WaitReturn, WaitAnswer: how many of Members are needed; 0 = all, or as many as have a vote
	Away     bool     // WaitApproval: none of Members is online. WaitNobody: there is no quorum without them
	Unlinked bool     // WaitRemoved: the user removed this device from another device
	// Restored, with WaitReturn, means that the missing voters are the pre-restore instances of Members, or
	// of this node if Members is empty.
	Restored bool
	Index    uint64 // WaitDiffers: the first position at which the orders differ
	// Removed, with WaitReturn, means that Members have left or were removed, but still have their votes. With
	// WaitConsent, it means that the two people no longer share a room, so the other person does not take the request.
	// With WaitBlocked, it means that the blocked person has also left or refused the conversation.
	// With WaitOver, it means that the other person's only computer in the conversation is one that a group has left behind.
	// With WaitRemoved, it means that the user's lost computer has removed this one.
	// With WaitInviters, it means that the invite came from a device that the user has since unlinked.
	// With WaitFollower, it means that the offer has been withdrawn.
	Removed bool
	// Former, with WaitReturn, lists former members whose votes are missing. Members may have taken over these votes. If
	// they have not, their return makes nothing final.
	Former []string
	// Recorded, with WaitInviters, means that a member or a mailbox has stored this device's request to join. The request
	// then outlives the invite.
	Recorded bool
	// Unfollowed, with WaitNobody in a successor, means that a member is online, but has yet to follow the offer.
	Unfollowed bool
	// Together, with WaitReturn, means that a restored computer has no vote until the other voters are online at the same time.
	Together bool
}

// WaitReason says what is wrong.
type WaitReason string

// The reasons in a room that is Joined.
const (
	WaitAlone   WaitReason = "alone"   // the room has no other members
	WaitNobody  WaitReason = "nobody"  // none of the other members (Members) is reachable
	WaitReturn  WaitReason = "return"  // no quorum: more of the voters in Members must come online
	WaitAnswer  WaitReason = "answer"  // nothing becomes final until Members answer or leave the view
	WaitDiffers WaitReason = "differs" // the order differs from another member's; the room is frozen
	WaitRemoved WaitReason = "removed" // Members, who are administrators, removed this device; also if the room Failed
)

// The reasons in a Direct room that is Joined. Members has the other person.
const (
	WaitRequest WaitReason = "request" // the other person's request awaits our answer
	WaitConsent WaitReason = "consent" // the other person has not accepted yet; writing is allowed
	WaitOver    WaitReason = "over"    // the other person left or declined
	WaitBlocked WaitReason = "blocked" // the other person is blocked here
)

// WaitUnaccepted is the reason in a Joined room whose members do not accept this device, because Members, who let it
// in, were removed or demoted before the others had learnt of it. A new invite gets this device's messages delivered.
const WaitUnaccepted WaitReason = "unaccepted"

// WaitSplit is the reason in a Joined room whose members have made messages final in two different orders, because a
// restored computer went on without the members that knew more. Members lists those on the other side, as far as
// known. Writing is allowed, and the room's creator repairs it with RecoverRoom.
const WaitSplit WaitReason = "split"

// WaitSuperseded is the reason in a Joined successor whose user has since followed a rival offer. Writing is allowed, but reaches only
// the members who have followed to this successor.
const WaitSuperseded WaitReason = "superseded"

// WaitArchive is the reason in a room that is Archived: nobody can write there.
const WaitArchive WaitReason = "archive"

// The reasons in a room that is Joining.
const (
	WaitAdmission WaitReason = "admission" // a member was asked to admit this device
	WaitInviters  WaitReason = "inviters"  // none of the members in the invite can be reached; Members has the inviter if it is a linked device
	WaitMember    WaitReason = "member"    // the nodes that answer are not members any more
	WaitInvite    WaitReason = "invite"    // the members that answer lack the invite, or a request from before it expired
	WaitOlder     WaitReason = "older"     // the members that answer run an older version; see WaitNewer
	WaitCreator   WaitReason = "creator"   // this device was removed: only Members, who are administrators, can admit it again
	WaitApproval  WaitReason = "approval"  // an administrator must let this device in: one of Members, if they are known
	WaitMailbox   WaitReason = "mailbox"   // a mailbox holds the request until a member comes online
	WaitFollower  WaitReason = "follower"  // nobody who is in the successor of a room has answered; see Offer
	WaitHistory   WaitReason = "history"   // the history is being fetched
	WaitRestored  WaitReason = "restored"  // the data directory is an older copy: the node fetches what is missing
)

// The reasons of a room that Failed to be joined.
const (
	WaitExpired    WaitReason = "expired"        // the invite has expired
	WaitRevoked    WaitReason = "revoked"        // the invite was revoked
	WaitUsedUp     WaitReason = "used-up"        // the invite has no uses left
	WaitUnknown    WaitReason = "unknown-invite" // no member knows the invite
	WaitTooOften   WaitReason = "too-often"      // this device left the room too often
	WaitGuestLimit WaitReason = "guest-limit"    // the inviter has brought in as many devices as anybody but the creator may
	WaitFull       WaitReason = "full"           // the room has reached its member limit
	WaitWrong      WaitReason = "wrong-room"     // the node that answered does not have the room
	WaitNewer      WaitReason = "newer"          // the room needs a newer version; also used while Joining
	WaitDeclined   WaitReason = "declined"       // an administrator did not let this device in
	WaitDisk       WaitReason = "disk"           // the room could not be stored
	WaitLeft       WaitReason = "left"           // this restored device had left after its backup, and has written messages since
)
