// Package chat defines the types shared by a node and its front ends: rooms, messages, members, network
// status and user-facing errors. [Node] is the interface through which front ends use a node.
//
// These types describe what users see. The data that nodes exchange (entries, runs, vectors) is defined in
// package ordering and is not exposed to front ends. All types here are plain values, and must not be
// modified once passed to other code.
package chat

import "strings"

// DefaultRoom is the room used when a client does not specify one.
const DefaultRoom = "lobby"

// Limits on user input.
const (
	MaxTextBytes = 65536 // UTF-8 bytes of one message
	MaxNameRunes = 64    // characters of a user, node or room name
	MaxPage      = 1000  // messages in one Page
)

// Order is the algorithm by which a room agrees on the final order of its messages.
type Order string

// The ordering modes.
const (
	Lamport Order = "lamport" // leaderless: a message is final when every member of the view has acknowledged past it
	Leader  Order = "leader"  // an elected leader sequences messages: one is final when a majority has stored it
)

// Person is an author of messages. Names are not unique.
type Person struct {
	Name, ID string
	Tag      string // distinguishes equal names; see Message.Tag
	Bot      bool   // a program; this and the next fields are set in Member.People
	Owner    bool   // owns the member's device
	Verified bool   // the local user has verified this person; see Comparison
	Blocked  bool   // the local user has blocked this person
	Namesake Namesake
	Phone    bool // uses the phone page that the member serves; set in Member.People
	Here     bool // with Phone: the page is open at this node

	// With Phone, Elsewhere means that the page is open at another member, and Away that it is connected to no member
	// in reach. Both are false if the member that serves the page runs an earlier version, which does not report this.
	Elsewhere, Away bool
}

// Called returns p's display name, including the tag if there is one.
func (p *Person) Called() string { return Called(p.Name, p.Tag) }

// Called returns a display name: name, followed by tag in parentheses if it is not empty. See Message.Tag.
func Called(name, tag string) string {
	if tag == "" {
		return name
	}
	return name + " (" + tag + ")"
}

// HasKey reports whether ref identifies p by ID prefix, in the form "TAG" or "Name (TAG)". This works even if
// p.Tag is currently empty.
func (p *Person) HasKey(ref string) bool {
	if behind, ok := strings.CutPrefix(ref, p.Name+" ("); ok {
		ref = strings.TrimSuffix(behind, ")")
	}
	digits := strings.ReplaceAll(ref, " ", "")
	return len(digits) == tagDigits && strings.HasPrefix(p.ID, strings.ToLower(digits))
}

const tagDigits = 8 // leading digits of a person's ID that form the tag

// NamesOf returns the display names of persons.
func NamesOf(persons []Person) []string {
	names := make([]string, len(persons))
	for i := range persons {
		names[i] = persons[i].Called()
	}
	return names
}

// Namesake warns that someone uses a name that equals or resembles that of a person this node saw earlier.
// They may be a different person, or the same person with a new key.
type Namesake string

// The kinds of name clash. People first seen together, in a room's existing history, are not flagged.
const (
	NamesakeKnown    Namesake = "known"    // the earlier person has written here before
	NamesakeVerified Namesake = "verified" // the earlier person was also verified
	NamesakeOwn      Namesake = "own"      // the earlier person is the local user
)
