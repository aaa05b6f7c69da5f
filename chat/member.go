package chat

import (
	"slices"
	"strings"
	"time"
)

// Member is a device that may write in a room.
type Member struct {
	Name string // node id, NAME or NAME~TAG
	// Title is the display name: the first owner's name, the name in the join request, or else Name. A suffix
	// distinguishes equal titles.
	Title       string
	People      []Person // everyone who writes from the device, by first message
	PeerID      string
	Fingerprint string // 8 groups of 4 base32 characters, to compare aloud
	Creator     bool
	Admin       int // administrator seniority, from 1 (most senior); 0 for other members
	Self        bool
	State       PeerState
	LinkedTo    string    // PeerID of an earlier member that belongs to the same person, or ""
	LetInBy     string    // administrator who approved the join; "" if no approval was needed
	Seen        time.Time // when last connected; zero if connected now or never
	Settles     bool      // designated as a voter; see SettleOptions
	// Leaving reports that the person has left the room, or was removed from it, on another device. This device is a
	// member until it learns of that, or is removed too.
	Leaving bool
}

// Outranks reports whether m may remove o, or withdraw its right as an administrator.
func (m *Member) Outranks(o *Member) bool {
	return m.Admin > 0 && (o.Admin == 0 || m.Admin < o.Admin)
}

// Namesake reports whether m's Title may impersonate someone else. It returns the owner's Person.Namesake. If
// no owner has written yet, it checks whether the name from the join request, or the node ID, is already in
// use.
func (m *Member) Namesake() Namesake {
	if i := slices.IndexFunc(m.People, func(p Person) bool { return p.Owner }); i >= 0 {
		return m.People[i].Namesake
	}
	isNameTaken := m.Title != m.Name && strings.HasSuffix(m.Title, ")")
	if isNameTaken && m.LinkedTo == "" { // a linked device has its owner's name by right
		return NamesakeKnown
	}
	return ""
}

// MembersCalled returns the members that name may refer to, as a peer ID, node ID, title or owner's name.
// Peer IDs and key tags take precedence, so nobody can hijack one by using it as a name.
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
	isNamedOwner := func(p Person) bool { return p.Owner && p.Name == name }
	for _, m := range members {
		if m.Name == name || m.Title == name || slices.ContainsFunc(m.People, isNamedOwner) {
			called = append(called, m)
		}
	}
	return called
}

// PeerState says whether another node can be reached.
type PeerState string

// The states of a peer, as in the event `peer`.
const (
	PeerJoined    PeerState = "joined"    // admitted to a room, but not connected since this node started
	PeerConnected PeerState = "connected" // its heartbeats arrive
	PeerSuspected PeerState = "suspected" // its heartbeats have stopped
	PeerLeft      PeerState = "left"      // it shut down, or the connection was lost
	PeerForked    PeerState = "forked"    // it signed two entries with one seq and is excluded from ordering
)

// Peer is the local node's information about another node.
type Peer struct {
	Name    string // node id
	Title   string // as Member.Title
	PeerID  string
	State   PeerState
	RTT     time.Duration
	Addr    string
	Near    bool     // connected over the local network
	Relayed bool     // connected through another node
	Via     string   // title of the relay if it is a member, else ""
	HeardBy []string // if not connected locally, titles of members connected to it
}
