package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/fakenode"
)

func TestUnreadMessagesAreNotSkipped(t *testing.T) {
	for name, c := range map[string]struct {
		count       int
		leave, back func(*Window)
	}{
		"button":    {60, func(w *Window) { w.room.List.Jump(0) }, func(w *Window) { test.Tap(w.room.Newest) }},
		"away":      {60, func(w *Window) { w.setFront(false) }, func(w *Window) { w.setFront(true) }},
		"long away": {3000, func(w *Window) { w.setFront(false) }, func(w *Window) { w.setFront(true) }},
	} {
		t.Run(name, func(t *testing.T) {
			all := fakenode.Messages(40 + c.count)
			n, s := among(t, all[:40:40]...)
			c.leave(s.win)
			n.Mu.Lock()
			n.Messages["lobby"] = all
			n.ChangeRoom("lobby", func(r *chat.Room) { r.Unread, r.FirstUnread = c.count, "m/40" })
			n.Mu.Unlock()
			n.Signal()
			s.Until("the news", func() bool { return s.room("lobby").Unread > 0 && len(s.win.shown.Messages) > 40 })
			c.back(s.win)
			if s.win.room.Stuck(s.win.room.List.Stuck); s.win.session.Followed() != "" { // as a snapshot does that was on its way
				t.Error("the next change would lead to the end again")
			}
			s.Until("the first of them", func() bool { return slices.Contains(s.win.session.IdsInView(), "m/40") })
			read := func() bool { return slices.Contains(n.Said("read"), "read lobby "+all[len(all)-1].Position) }
			if read() {
				t.Error("all count as read")
			}
			test.Tap(s.win.room.Newest)
			s.Until("the end", read)
		})
	}
}
