package chat

import "slices"

// Rule is what administrators may ask of a room beyond the usual.
type Rule string

// The rules.
const (
	RuleAsk   Rule = "ask"   // an administrator lets newcomers in
	RuleClass Rule = "class" // only administrators invite people, and only their devices settle the order
)

// ManyMembers is from how many members on administrators are advised to have RuleClass.
const ManyMembers = 17

// MayInvite reports whether the rules of the room let people at this node invite others.
func (r *Room) MayInvite() bool {
	return !r.Private() && (r.Admin || !slices.Contains(r.Rules, RuleClass))
}

// Newcomer asks to join a room with RuleAsk.
type Newcomer struct {
	Name      string // of the person, else NodeID
	NodeID    string
	PeerID    string
	InvitedBy string // who made the invite; "" if that is not known
	Namesake  Namesake
	RemovedBy string // who removed it from the room before; "" if nobody did
	RefusedBy string // of Room.Refused: who did not let it in
	Phone     bool   // a person on a phone. PeerID is then the person's id, and InvitedBy the member that serves the page.
}
