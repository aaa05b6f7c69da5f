package chat

import "time"

// How long an invite is valid.
const (
	InviteLife   = 7 * 24 * time.Hour // by default
	NeverExpires = -time.Millisecond  // until it is revoked or a member is removed
)

// InviteOptions limits an invite. With the zero value, any number of devices can use it
// within InviteLife.
type InviteOptions struct {
	Room    string
	Expires time.Duration // 0: InviteLife
	Uses    int           // 0: any number
}

// Invite is a valid invite to a room.
type Invite struct {
	ID        string    // 12 hex digits
	By        string    // who made it
	Expires   time.Time // zero: never
	Uses      int       // how many devices can use it; 0: any number
	Used      int       // how many have used it, as far as this node knows
	Link      string    // known only to the node that created the invite; otherwise ""
	Revocable bool      // this node can revoke it
}
