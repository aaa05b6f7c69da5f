package chat

import "time"

// GrantKind is what a Grant is used with.
type GrantKind string

// The kinds of a Grant.
const (
	GrantClient GrantKind = "client" // a client on another machine, by an attach link
	GrantHook   GrantKind = "hook"   // a program that posts into a room
	GrantPhone  GrantKind = "phone"  // a person on a phone, in one room; see Visit
)

// Grant lets one person use this node from outside. Its secret is told once, when it is
// made; the node keeps only a hash.
type Grant struct {
	ID       string // 12 hex digits
	Kind     GrantKind
	Username string    // the name under which its holder acts
	Room     string    // with GrantHook and GrantPhone: the id of the room
	Owner    bool      // with GrantClient: its holder may do all that the node's own person may
	Expires  time.Time // zero: never
	Used     time.Time // about when it was used last; zero: never
}

// GrantOptions are what a new Grant is for.
type GrantOptions struct {
	Kind     GrantKind
	Username string
	Room     string
	Owner    bool
	Expires  time.Duration // 0: never
}
