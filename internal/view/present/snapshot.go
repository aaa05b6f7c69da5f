package present

import (
	"cmp"
	"slices"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
)

// remotePhonesOf is like CountRemotePhones, but counts only once for each member list. last is the session's previous
// snapshot or nil, and shared may be nil.
func remotePhonesOf(members []chat.Member, last *Snapshot, shared *memo.Cache) roomtext.RemotePhones {
	type key struct{ members memo.SliceID[chat.Member] }
	if last != nil && memo.IDOf(last.Members) == memo.IDOf(members) {
		return last.Phones
	}
	return memo.Get(shared, key{memo.IDOf(members)}, func() roomtext.RemotePhones { return roomtext.CountRemotePhones(members) })
}

// Place is a scroll position: a message, and the distance of its lower edge from the room's header. The zero
// value is the end of the room.
type Place struct {
	ID     string
	Bottom float32
	stay   bool // keep marking messages as read even if unread ones are above
}

// ScrollTarget is the position to which the message list should scroll.
type ScrollTarget struct {
	Kind   ScrollKind
	Key    string  // message ID
	Bottom float32 // for [ScrollToPlace]; see Place
}

// ScrollKind is the type of a scroll target.
type ScrollKind int

// The kinds of scroll target.
const (
	ScrollToMessage ScrollKind = iota // show and highlight the message
	ScrollToUnread                    // show the unread divider
	ScrollToTop                       // put the message at the top, below its date separator
	ScrollToPlace                     // restore a saved Place
	ScrollToEnd                       // show the newest message and auto-scroll from then on
)

// Snapshot is everything that a reader sees at one moment. It is immutable.
type Snapshot struct {
	View         chat.View
	Looks        int    // incremented when members may have changed
	Room         string // id of the open room, "" = none
	Choice       int    // the number of the last choice that has taken effect; see Session.Choose
	Opening      bool   // the open room is not loaded yet; see OpeningOf
	Rows         []rowview.Row
	Messages     []chat.Message
	Shared       bool // other sessions may have the same Rows and Messages; see OpenViewer
	Pins         []chat.Message
	Cards        cardview.Shown
	Revisions    int // incremented when any message may have changed
	RoomChanges  int // incremented when the open room has new or changed messages or moves
	Older, Newer bool
	// Skipped is true after a jump past unread messages, or after one was inserted above the visible messages.
	// Nothing is marked as read until the first unread message has been visible.
	Skipped bool
	// Passed lists, by room, the mentions that the node counts as read although the reader never saw them.
	Passed map[string][]string
	// Visited lists, by room, the mentions that the reader saw although the node counts them as unread.
	Visited map[string][]string
	Jumps   int // incremented when the list should scroll to Aim
	Aim     ScrollTarget
	Before  uint64 // number of messages before the loaded range
	Names   rowview.NameBook
	Members []chat.Member         // members of the open room
	Phones  roomtext.RemotePhones // of the open room
	Link    Link
}

// OpenedRoom returns the open room from s.View.
func (s *Snapshot) OpenedRoom() (chat.Room, bool) { return roomtext.FindRoom(s.View.Rooms, s.Room) }

// OpenedRoomRef is like OpenedRoom without the copy. It returns an empty room if none is open.
func (s *Snapshot) OpenedRoomRef() *chat.Room { return roomtext.RoomIn(s.View.Rooms, s.Room) }

// Agenda returns the id of an open agenda of the open room, or "".
func (s *Snapshot) Agenda() (id string) {
	for _, v := range s.Cards.ByID {
		if v.Type == chat.CardAgenda && !v.Closed {
			id = max(id, v.ID)
		}
	}
	return id
}

// Message returns a message of the open room, or nil if it is not loaded.
func (s *Snapshot) Message(id string) *chat.Message {
	if i := IndexOf(s.Messages, id); i >= 0 {
		return &s.Messages[i]
	}
	return nil
}

// People returns the people in the open room: recent authors first, newest first, and then the rest by name.
func (s *Snapshot) People() []chat.Person {
	last := map[string]int{}
	for i := range s.Messages {
		last[s.Messages[i].SenderID] = i + 1
	}
	var all []chat.Person
	for id, p := range s.Names {
		p.ID = id
		if id != "" && p.Name != "" {
			all = append(all, p)
		}
	}
	slices.SortFunc(all, func(a, b chat.Person) int {
		return cmp.Or(last[b.ID]-last[a.ID], cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return all
}
