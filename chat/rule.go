package chat

import "slices"

// Rule is an optional restriction that administrators can turn on for a room.
type Rule string

// The rules.
const (
	RuleAsk   Rule = "ask"   // joining needs an administrator's approval
	RuleClass Rule = "class" // only administrators invite people and vote on the order

	RulePhones Rule = "phones" // every member's computer serves the phones that have a valid code
)

// ManyMembers is the room size at which RuleClass is recommended.
const ManyMembers = 17

// MayInvite reports whether the rules of the room let people at this node invite others.
func (r *Room) MayInvite() bool {
	return !r.Private() && (r.Admin || !slices.Contains(r.Rules, RuleClass))
}

// Newcomer is a request to join a room that has RuleAsk.
type Newcomer struct {
	Name      string // the person's name, or else NodeID
	NodeID    string
	PeerID    string
	InvitedBy string // who made the invite; "" if that is not known
	Namesake  Namesake
	RemovedBy string // who previously removed the newcomer, if anyone
	RefusedBy string // in Room.Refused, who refused the request
	Phone     bool   // a person on a phone. PeerID is then the person's id, and InvitedBy the member that serves the page.
}
