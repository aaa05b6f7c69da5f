package chat

import (
	"slices"
	"strings"
	"time"
)

// Member is a device that may write in a room.
type Member struct {
	Name        string   // node id, NAME or NAME~TAG
	Title       string   // name for people: of its first owner or from its request to join, else Name; with an addition where another has that title
	People      []Person // all who write there, in the order of their first messages
	PeerID      string
	Fingerprint string // 8 groups of 4 base32 characters, to compare aloud
	Creator     bool
	Admin       int // 1 for the eldest administrator, 2 for the next; 0 for other members
	Self        bool
	State       PeerState
	LinkedTo    string    // the PeerID of an earlier member that is a device of the same person, or ""
	LetInBy     string    // the administrator that let it in; "" if the room did not ask one
	Seen        time.Time // when this node was last connected with it; zero while it is, or if it never was
	Settles     bool      // the votes of the room are to lie with it
}

// Outranks reports whether m may remove o, or withdraw its right as an administrator.
func (m *Member) Outranks(o *Member) bool {
	return m.Admin > 0 && (o.Admin == 0 || m.Admin < o.Admin)
}

// Namesake says whether m may not be the one that its Title suggests: as Person.Namesake of the owner or,
// where nobody has written yet, by the name from the request to join, or the node id.
func (m *Member) Namesake() Namesake {
	if i := slices.IndexFunc(m.People, func(p Person) bool { return p.Owner }); i >= 0 {
		return m.People[i].Namesake
	}
	if m.Title != m.Name && strings.HasSuffix(m.Title, ")") { // it has an addition, since somebody else has the name
		return NamesakeKnown
	}
	return ""
}

// MembersCalled returns the members that name may mean: a peer id, a node id, a title, or
// the name of an owner. A peer id means one member only, and nobody can take the digits of another's
// key as a name.
func MembersCalled(members []Member, name string) []Member {
	if i := slices.IndexFunc(members, func(m Member) bool { return m.PeerID == name }); i >= 0 {
		return members[i : i+1]
	}
	var called []Member
	for _, m := range members {
		if slices.ContainsFunc(m.People, func(p Person) bool { return p.Owner && p.HasKey(name) }) {
			called = append(called, m)
		}
	}
	if len(called) > 0 {
		return called
	}
	for _, m := range members {
		if m.Name == name || m.Title == name || slices.ContainsFunc(m.People, func(p Person) bool { return p.Owner && p.Name == name }) {
			called = append(called, m)
		}
	}
	return called
}

// PeerState says whether another node can be reached.
type PeerState string

// The states of a peer, as in the event `peer`.
const (
	PeerJoined    PeerState = "joined"    // admitted to a room, but never connected to this node
	PeerConnected PeerState = "connected" // its heartbeats arrive
	PeerSuspected PeerState = "suspected" // its heartbeats have stopped
	PeerLeft      PeerState = "left"      // it said goodbye, or the connection is lost
	PeerForked    PeerState = "forked"    // it signed two messages for one place, and takes no part in the order
)

// Peer is another node, as this one knows it.
type Peer struct {
	Name    string // node id
	Title   string // as Member.Title
	PeerID  string
	State   PeerState
	RTT     time.Duration
	Addr    string
	Near    bool     // connected over the local network
	Relayed bool     // connected through another node
	Via     string   // the title of that node if it is a member, else ""
	HeardBy []string // not connected here: titles of members that are connected with it
}
