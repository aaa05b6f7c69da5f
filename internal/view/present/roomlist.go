package present

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/text/markup"
)

// Arrange returns the rooms of the list, and those that are folded into its row "Archived". In both, the pinned
// rooms come first, and empty rooms last. A request without a message is left out. Rooms that are not joined, and
// those whose ids are in inUse, do not count as empty. Otherwise rooms keep their order.
func Arrange(rooms []chat.Room, inUse ...string) (listed, archived []chat.Room) {
	const pinned, usual, last, never = 0, 1, 2, 3
	place := func(r *chat.Room) int {
		switch {
		case r.Settings.Pinned:
			return pinned
		case r.Last != nil, r.State != chat.Joined, len(r.Newcomers) > 0, slices.Contains(inUse, r.ID):
			return usual
		case SilentRequest(*r):
			return never
		}
		return last
	}
	for now := range never {
		for i := range rooms {
			switch r := &rooms[i]; {
			case place(r) != now:
			case r.Settings.Archived:
				archived = append(archived, *r)
			default:
				listed = append(listed, *r)
			}
		}
	}
	return listed, archived
}

// SilentRequest reports whether another person has opened a direct conversation, and has written nothing yet.
// The reader is not told of it.
func SilentRequest(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRequest && r.Last == nil }

// IsUnread reports whether a room has unread messages, or is marked as unread.
func IsUnread(r *chat.Room) bool { return r.Unread > 0 || r.Settings.MarkedUnread }

// ArchiveLine returns what the row "Archived" says: the first names, and how many of the rooms are unread.
func ArchiveLine(archived []chat.Room) (names string, unread int) {
	const named = 12 // rooms; a line has no space for more
	var first []string
	for i := range archived {
		if i < named {
			first = append(first, markup.VisibleLine(archived[i].Name))
		}
		if IsUnread(&archived[i]) {
			unread++
		}
	}
	return strings.Join(first, ", "), unread
}

// NextRoom returns the next wanted room after the open one, or before it if by is -1. After the last comes the first.
// If the open room is not among rooms, the search begins at an end. It returns "" if no other room is wanted.
func NextRoom(rooms []chat.Room, open string, by int, wanted func(*chat.Room) bool) string {
	n, at := len(rooms), slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == open })
	if at < 0 && by < 0 {
		at = 0
	}
	for i := 1; i <= n; i++ {
		if r := &rooms[(at+i*by+n)%n]; r.ID != open && wanted(r) {
			return r.ID
		}
	}
	return ""
}

// SettingsNode is what Settings needs of a node.
type SettingsNode interface {
	Room(ctx context.Context, id string) (chat.Room, error)
	SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error
}

// maxSettings is how many changes of settings may wait.
const maxSettings = 32

// Settings changes the settings of rooms. A node only takes them whole, so each change starts from what the node has
// at that time, after the change before it. Settings is for the reader's goroutine.
type Settings struct {
	Calls *Calls
	Node  SettingsNode

	waiting []func() // the first is under way
}

// Change has change edit the settings of a room, off the reader's goroutine. done gets the node's answer.
func (s *Settings) Change(room string, change func(*chat.RoomSettings), done func(error)) {
	if len(s.waiting) == maxSettings {
		done(Busy())
		return
	}
	save := func(ctx context.Context) error {
		r, err := s.Node.Room(ctx, room)
		if err != nil {
			return err
		}
		change(&r.Settings)
		return s.Node.SetRoomSettings(ctx, room, r.Settings)
	}
	s.waiting = append(s.waiting, func() {
		s.Calls.Do(save, func(err error) {
			if s.waiting = s.waiting[1:]; len(s.waiting) > 0 {
				s.waiting[0]()
			}
			done(err)
		})
	})
	if len(s.waiting) == 1 {
		s.waiting[0]()
	}
}
