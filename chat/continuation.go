package chat

import (
	"slices"
	"strings"
	"time"
)

// A group that has reached a dead end, such as the loss of its creator's computer, can continue in a new room, its successor.
// One member offers that, and each other member decides whether to follow.

// ContinueOptions describes the successor that a member offers.
type ContinueOptions struct {
	Room    string
	Without []string // the members to leave behind, as for MembersCalled
	// Notice is the text of the message that announces the offer. The node appends a link for members whose version cannot
	// follow. "" selects an English text.
	Notice string
	// LostSince is the time since which somebody else may have the computers in Without. Their edits, votes, removals and
	// changes of settings since then are undone. The zero time means now.
	//
	// With WarnRemovedCreator, the creator's computer is left behind too. Without other computers, the zero time then means the
	// first change that the warning is about.
	LostSince time.Time
	// Preview changes nothing. The result is then the room itself, and its only offer is the one that would be made.
	Preview bool
}

// Offer is a member's offer to continue a room in a successor.
type Offer struct {
	Successor string   // the ID of the new room
	By        string   // the Member.Title of the member who offers it, and who is the successor's creator
	LeftOut   []string // the computers of the members who are not in the successor
	Included  bool     // this node may follow
	Removed   []string // the computers that are in the successor, although they were removed from this room since the loss
	Relayed   bool     // By has only followed the offer, because this node does not know the device that has made it
	Unlinks   []string // the user's own computers that following removes from the user's devices
	Disputed  bool     // another offer leaves the computer behind that has made this one
	// FollowOn is the node id of the user's computer that can follow and bring this one along, if the offer does not know this one.
	FollowOn string
	// LostSince is ContinueOptions.LostSince.
	LostSince time.Time
}

func (o *Offer) equal(other *Offer) bool {
	isSameOffer := o.Successor == other.Successor && o.By == other.By && o.Relayed == other.Relayed
	hasSameMembers := slices.Equal(o.LeftOut, other.LeftOut) && slices.Equal(o.Removed, other.Removed)
	hasSameEffects := o.LostSince.Equal(other.LostSince) && slices.Equal(o.Unlinks, other.Unlinks) && o.Disputed == other.Disputed
	hasSameEffects = hasSameEffects && o.FollowOn == other.FollowOn
	return isSameOffer && hasSameEffects && o.Included == other.Included && hasSameMembers
}

func sameOffers(a, b []Offer) bool {
	return slices.EqualFunc(a, b, func(x, y Offer) bool { return x.equal(&y) })
}

// ComputerName returns a member's title together with its node id. A person who has lost a computer is often a member
// twice, under one name.
func ComputerName(title, nodeID string) string {
	suffix := " (" + nodeID + ")"
	if title == nodeID || strings.HasSuffix(title, suffix) {
		return title
	}
	return title + suffix
}
