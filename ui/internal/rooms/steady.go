package rooms

import (
	"slices"
	"time"

	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/chat"
	"tertulia/internal/view/roomtext"
)

// A click must open the room that the user aimed at. So new messages do not reorder the list under the pointer.

const (
	// reorderDelay lets the window first handle the clicks that were made while it was busy.
	reorderDelay = 150 * time.Millisecond
	// pointerRest is how long after its last move the pointer keeps the rows in place.
	pointerRest = 5 * time.Second
)

// steadyRows postpones the changes of the list's order that the user has not asked for.
type steadyRows struct {
	later   func(time.Duration, func()) // runs a function on the toolkit's goroutine
	reorder func()

	pointedAt time.Time // when the pointer last moved over a row; zero once it has left
	isPending bool      // a call of check is scheduled
}

// keep returns the rooms of wanted in the order of shown, followed by the new ones, and schedules the change to wanted.
// all has the current state of the rooms that wanted no longer lists.
func (s *steadyRows) keep(shown, wanted, all []chat.Room) []chat.Room {
	if slices.EqualFunc(shown, wanted, func(a, b chat.Room) bool { return a.ID == b.ID }) {
		return wanted
	}
	var kept []chat.Room
	for i := range shown {
		if room, exists := roomtext.FindRoom(all, shown[i].ID); exists {
			kept = append(kept, room)
		}
	}
	for i := range wanted {
		if !roomtext.HasRoom(shown, wanted[i].ID) {
			kept = append(kept, wanted[i])
		}
	}
	if !s.isPending {
		s.isPending = true
		s.later(reorderDelay, s.check)
	}
	return kept
}

func (s *steadyRows) check() {
	if time.Since(s.pointedAt) < pointerRest {
		s.later(reorderDelay, s.check)
		return
	}
	s.isPending = false
	s.reorder()
}

// isFiledAlike reports whether no room has been pinned, archived or taken out of those places.
func isFiledAlike(before, after []chat.Room) bool {
	return !slices.ContainsFunc(before, func(was chat.Room) bool {
		now, exists := roomtext.FindRoom(after, was.ID)
		return exists && (now.Settings.Pinned != was.Settings.Pinned || now.Settings.Archived != was.Settings.Archived)
	})
}

// MouseIn implements desktop.Hoverable.
func (c *RoomCell) MouseIn(e *desktop.MouseEvent) {
	c.MouseMoved(e)
	c.hovered = true
	c.Refresh()
}

// MouseMoved implements desktop.Hoverable.
func (c *RoomCell) MouseMoved(*desktop.MouseEvent) { c.list.steady.pointedAt = time.Now() }

// MouseOut implements desktop.Hoverable.
func (c *RoomCell) MouseOut() {
	// The pointer may only be crossing the gap between two rows.
	c.list.steady.pointedAt = time.Now().Add(2*reorderDelay - pointerRest)
	c.hovered = false
	c.Refresh()
}
