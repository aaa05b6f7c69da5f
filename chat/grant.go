package chat

import "time"

// GrantKind is the kind of access that a Grant gives.
type GrantKind string

// The kinds of a Grant.
const (
	GrantClient GrantKind = "client" // a client on another machine, by an attach link
	GrantHook   GrantKind = "hook"   // a program that posts into a room
	GrantPhone  GrantKind = "phone"  // a person on a phone, in one room; see Visit
)

// Grant gives one person remote access to this node. Its secret is shown only at creation; the node stores
// just a hash.
type Grant struct {
	ID       string // 12 hex digits
	Kind     GrantKind
	Username string    // the name under which its holder acts
	Room     string    // with GrantHook and GrantPhone: the id of the room
	Owner    bool      // with GrantClient: has all rights of the node's own user
	Expires  time.Time // zero: never
	Used     time.Time // approximate time of last use; zero if never used
}

// GrantOptions configures a new Grant.
type GrantOptions struct {
	Kind     GrantKind
	Username string
	Room     string
	Owner    bool
	Expires  time.Duration // 0: never
}
