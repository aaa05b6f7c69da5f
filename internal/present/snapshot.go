package present

import "tertulia/chat"

// Place is where the view of a room stands: the lower edge of a message below
// the upper edge of the view. The zero place is the end of the room.
type Place struct {
	ID     string
	Bottom float32
}

// Aim says where the list is to go.
type Aim struct {
	Kind   AimKind
	Key    string  // of a message
	Bottom float32 // AimPlace
}

// AimKind tells what an Aim points at.
type AimKind int

// The kinds of aim.
const (
	AimMessage AimKind = iota // light the message up
	AimUnread                 // to the unread line
	AimTop                    // the message begins the view, below its day
	AimPlace                  // to a place
	AimEnd                    // to the newest message, and follow
)

// Snapshot is a snapshot the loop hands to the widgets; nobody changes it later.
type Snapshot struct {
	View         chat.View
	Looks        int    // when it differs from that of the state before, members may have changed
	Room         string // id of the open room, "" = none
	Rows         []Row
	Messages     []chat.Message
	Pins         []chat.Message
	Revisions    int // see feed
	Older, Newer bool
	Jumps        int // when it differs from that of the state before, go to aim
	Aim          Aim
	Before       uint64 // messages of the room before those held
	Names        NameBook
	Link         Link
}
