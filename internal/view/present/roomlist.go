package present

import (
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/markup"
)

// Arrange splits rooms into the main list and the "Archived" folder. In both, pinned rooms come first and
// empty rooms last; otherwise the order is preserved, except that merged messages move a room up.
// A [SilentRequest] is omitted. Rooms that are not joined, or whose ids are in inUse, never count as empty.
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
	rooms = raiseMerged(rooms)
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

// activeAt returns the time by which the room list sorts r, or zero if r is empty. Messages from the other side of a
// partition count from their arrival, because they can be older than the messages above them.
func activeAt(r *chat.Room) time.Time {
	if r.Last == nil {
		return time.Time{}
	}
	if n := len(r.Merges); n > 0 && r.Merges[n-1].To.After(r.Last.Time) {
		return r.Merges[n-1].To
	}
	return r.Last.Time
}

// raiseMerged takes rooms in the order of [chat.ByNewest], and returns them ordered by [activeAt]. It does not modify
// its argument.
func raiseMerged(rooms []chat.Room) []chat.Room {
	endsInMerge := func(r chat.Room) bool { return r.Last != nil && activeAt(&r).After(r.Last.Time) }
	if !slices.ContainsFunc(rooms, endsInMerge) {
		return rooms
	}
	return slices.SortedStableFunc(slices.Values(rooms), func(a, b chat.Room) int {
		if a.Last == nil || b.Last == nil {
			return chat.ByNewest(a, b)
		}
		return activeAt(&b).Compare(activeAt(&a))
	})
}

// SilentRequest reports whether another person has opened a direct conversation but written nothing yet. Such
// rooms are hidden from the reader.
func SilentRequest(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRequest && r.Last == nil }

// IsUnread reports whether a room has unread messages, or is marked as unread.
func IsUnread(r *chat.Room) bool { return r.Unread > 0 || r.Settings.MarkedUnread }

// ArchiveLine returns the contents of the "Archived" row: the names of the first rooms, and the number of
// unread rooms.
func ArchiveLine(archived []chat.Room) (names string, unread int) {
	const named = 12 // more room names do not fit on one line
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

// NextRoom returns the id of the next room after open that satisfies wanted, or of the previous one if by is
// -1, wrapping around. If open is not in rooms, the search starts at one end. It returns "" if no other room
// matches.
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

// maxSettings is the maximum number of queued settings changes.
const maxSettings = 32

// Settings serializes changes to room settings. The node only accepts complete settings, so each change is a
// read-modify-write that starts after the previous one finishes. Use it only on the reader's goroutine.
type Settings struct {
	Calls *Calls
	Node  SettingsNode

	waiting []func() // queued changes; the first is running
}

// Change applies change to a room's settings in the background, and calls done with the result.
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
			s.waiting = s.waiting[1:]
			if len(s.waiting) > 0 {
				s.waiting[0]()
			}
			done(err)
		})
	})
	if len(s.waiting) == 1 {
		s.waiting[0]()
	}
}
