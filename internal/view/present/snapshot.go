package present

import (
	"cmp"
	"slices"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
)

// Place is where the view of a room stands: the lower edge of a message below
// the room's header. The zero place is the end of the room.
type Place struct {
	ID     string
	Bottom float32
	stay   bool // reading goes on here, also if there are unread messages above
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

// Snapshot is all that a reader sees at one moment. Nobody changes it later.
type Snapshot struct {
	View         chat.View
	Looks        int    // when it differs from that of the snapshot before, members may have changed
	Room         string // id of the open room, "" = none
	Rows         []Row
	Messages     []chat.Message
	Pins         []chat.Message
	Cards        cardview.Shown
	Revisions    int // counts the times when any message may have changed
	Older, Newer bool
	Skipped      bool                // a jump has led past unread messages, and nothing counts as read until the first was in view
	Passed       map[string][]string // by room, the mentions that the node counts as read, though they were not seen
	Jumps        int                 // when it differs from that of the snapshot before, go to Aim
	Aim          Aim
	Before       uint64 // messages of the room before those held
	Names        NameBook
	Members      []chat.Member // of the open room
	Link         Link
}

// OpenedRoom is the open room as the view has it.
func (s *Snapshot) OpenedRoom() (chat.Room, bool) { return FindRoom(s.View.Rooms, s.Room) }

// Message returns a message of the open room, or nil if it is not held.
func (s *Snapshot) Message(id string) *chat.Message {
	if i := IndexOf(s.Messages, id); i >= 0 {
		return &s.Messages[i]
	}
	return nil
}

// People returns the people of the open room: the last to write first, then the others by name.
func (s *Snapshot) People() []chat.Person {
	last := map[string]int{}
	for i := range s.Messages {
		last[s.Messages[i].SenderID] = i + 1
	}
	var all []chat.Person
	for id, p := range s.Names {
		if p.ID = id; id != "" && p.Name != "" {
			all = append(all, p)
		}
	}
	slices.SortFunc(all, func(a, b chat.Person) int {
		return cmp.Or(last[b.ID]-last[a.ID], cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return all
}
