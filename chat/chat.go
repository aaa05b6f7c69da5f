// Package chat has the values that people-facing code works with: rooms, messages,
// members, the state of the network, and errors that people read.
//
// A message here is what a person reads. What nodes exchange (entries, runs, vectors)
// is in package ordering, and only packages below node know it. All types here are plain
// values: nobody changes one that was handed over.
package chat

import "strings"

// DefaultRoom is the room of a client that names none.
const DefaultRoom = "lobby"

// Limits on what people may enter.
const (
	MaxTextBytes = 65536 // UTF-8 bytes of one message
	MaxNameRunes = 64    // characters of a user, node or room name
	MaxPage      = 1000  // messages in one Page
)

// Order is the way in which a room reaches its final order.
type Order string

// The two orders of a room.
const (
	Lamport Order = "lamport" // leaderless: a message is final when every member of the view has acknowledged past it
	Leader  Order = "leader"  // an elected leader sequences messages: one is final when a majority has stored it
)

// Person is somebody who writes. Two persons may have the same name.
type Person struct {
	Name, ID string
	Tag      string // as Message.Tag
	Bot      bool   // a program; known of a Member's people, as is what follows
	Owner    bool   // the device is that person's
	Verified bool   // the person here has compared the code with this one: see Comparison
	Blocked  bool   // the person here does not want to hear from this one
	Namesake Namesake
	Phone    bool // the person writes on a page that the device serves; known of a Member's people
	Here     bool // with Phone: the page is open at this node

	// With Phone, Elsewhere means that the page is open at another member, and Away that it is connected to no member
	// in reach. Both are false if the member that serves the page runs an earlier version, which does not report this.
	Elsewhere, Away bool
}

// Called returns how people are told of p.
func (p *Person) Called() string { return Called(p.Name, p.Tag) }

// Called returns how people are told of somebody: by name, with the Message.Tag where there is one.
func Called(name, tag string) string {
	if tag == "" {
		return name
	}
	return name + " (" + tag + ")"
}

// HasKey reports whether ref names p by the digits that a Message.Tag has, alone or behind the name. They do so
// also while p needs no tag.
func (p *Person) HasKey(ref string) bool {
	if behind, ok := strings.CutPrefix(ref, p.Name+" ("); ok {
		ref = strings.TrimSuffix(behind, ")")
	}
	digits := strings.ReplaceAll(ref, " ", "")
	return len(digits) == tagDigits && strings.HasPrefix(p.ID, strings.ToLower(digits))
}

const tagDigits = 8 // of a person's id

// NamesOf returns how people are told of persons.
func NamesOf(persons []Person) []string {
	names := make([]string, len(persons))
	for i := range persons {
		names[i] = persons[i].Called()
	}
	return names
}

// Namesake says that somebody writes under the name of another person whom this node knew
// before, or one that looks like it. It is another person, or the same one with a new key.
type Namesake string

// The kinds. Nobody is the namesake of somebody who came together with them, in the history of a room.
const (
	NamesakeKnown    Namesake = "known"    // wrote here before
	NamesakeVerified Namesake = "verified" // and was verified
	NamesakeOwn      Namesake = "own"      // is the person here
)
