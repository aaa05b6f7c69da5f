package chat

import "context"

// Claims lets an administrator decide that two browsers, or two entries in the member list, are one person.
// A [Node] may implement it. People are named by their id or their name.
type Claims interface {
	// ConfirmClaim lets the browser that shows number continue as person. It returns once the room's line is durable.
	ConfirmClaim(ctx context.Context, room, person, number string) error
	// RefuseClaim refuses all browsers that currently ask to continue as person.
	RefuseClaim(ctx context.Context, room, person string) error
	// MergePeople retires the phone user person in favour of into. Closed results do not change. In open polls,
	// the vote of person is withdrawn, or moved to into if that is possible.
	MergePeople(ctx context.Context, room, person, into string) error
}

// Claim reports that a new browser asks to continue as a phone user. It omits the browser's number, which an
// administrator must get from the person.
type Claim struct {
	Name     string // the phone user
	PersonID string // their Person.ID
	Through  string // the member to whose computer the browser is connected
}

// ClaimStatus says what a browser's claim is waiting for.
type ClaimStatus struct {
	Name    string   // the person that the browser will be
	Number  string   // the digits that confirm the claim; "" once an administrator has confirmed it
	Holders []string // after that confirmation: the members whose computers may store the person's key
}

// PhoneIdentity is what a browser needs to continue as a phone user.
type PhoneIdentity struct {
	Seed []byte // of the person's key
	Name string
	Read string // the read mark of the browser that confirmed, or ""
	// Proof is what the browser must present as Pass.Proof from now on. It is nil if the browser needs none.
	Proof []byte
}

// SignOuts lets an administrator sign out a lost phone. A [Node] may implement it.
type SignOuts interface {
	// SignOut signs out all browsers of the phone user person, who keeps their name, messages and votes. They continue
	// in a browser that an administrator confirms afterwards. If number is not "", it confirms the browser that shows it.
	SignOut(ctx context.Context, room, person, number string) error
}

// ErrSignedOut refuses a browser that an administrator has signed out.
var ErrSignedOut = Errorf(CodeForbidden, "An administrator has signed this browser out.").
	WithHint("To continue as the same person, sign in again, enter your name, and choose “That is me”.")
