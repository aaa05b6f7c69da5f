package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
)

func TestReturningToListStopsAtFirstUnreadMessage(t *testing.T) {
	for name, c := range map[string]struct {
		count       int
		leave, back func(*Window)
	}{
		"button":    {60, func(w *Window) { w.room.List.Jump(0) }, func(w *Window) { test.Tap(w.room.Newest) }},
		"away":      {60, func(w *Window) { w.setFront(false) }, func(w *Window) { w.setFront(true) }},
		"dialog":    {60, func(w *Window) { w.showSettings() }, func(w *Window) { w.win.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape}) }},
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
			if s.win.room.SetAtEnd(s.win.room.List.Stuck); s.win.session.Followed() != "" { // as a snapshot does that was on its way
				t.Error("the next change would lead to the end again")
			}
			s.Until("the first of them", func() bool { return slices.Contains(s.win.session.IdsInView(), "m/40") })
			read := func() bool { return slices.Contains(n.CallsWithPrefix("read"), "read lobby "+all[len(all)-1].Position) }
			if read() {
				t.Error("all count as read")
			}
			test.Tap(s.win.room.Newest)
			s.Until("the end", read)
		})
	}
}

// withNews opens a room of 40 messages, looks at its beginning, and lets 60 more come. The 30th of them is a mention.
func withNews(t *testing.T) (*fakenode.Node, *stage, []chat.Message) {
	t.Helper()
	all := fakenode.Messages(100)
	n, s := among(t, all[:40:40]...)
	s.Until("it is read", func() bool { return len(n.CallsWithPrefix("read")) > 0 })
	s.win.room.List.Jump(0)
	n.Mu.Lock()
	n.Messages["lobby"] = all
	n.ChangeRoom("lobby", func(r *chat.Room) {
		r.Unread, r.FirstUnread, r.Mentioned, r.Mentions = 60, "m/40", true, []string{"m/70"}
	})
	n.Mu.Unlock()
	n.Signal()
	s.Until("the news", func() bool { return s.room("lobby").Unread > 0 && len(s.win.shown.Messages) == len(all) })
	return n, s, all
}

func (s *stage) untilInView(id string) {
	s.Until(id+" is in view", func() bool { return slices.Contains(s.win.session.IdsInView(), id) })
}

func TestAJumpPastUnreadMessagesLeavesThemUnread(t *testing.T) {
	n, s, all := withNews(t)
	before := len(n.CallsWithPrefix("read"))
	for _, hit := range []string{"m/80", "m/99", "m/60"} {
		s.win.room.GoTo(hit)
		s.untilInView(hit)
		if !s.win.room.Skipped.Visible() {
			t.Errorf("at %s, nothing leads to what is unread", hit)
		}
	}
	s.win.room.GoTo("m/1") // by now the session has heard of all those views
	s.untilInView("m/1")
	if read := n.CallsWithPrefix("read")[before:]; len(read) > 0 {
		t.Fatalf("the jumps have read %v", read)
	}
	s.win.room.GoTo("m/99")
	s.untilInView("m/99")
	test.Tap(s.win.room.Skipped)
	s.untilInView("m/40")
	s.Until("reading goes on", func() bool { return len(n.CallsWithPrefix("read")) > before && !s.win.shown.Skipped })
	s.win.room.GoTo("m/75")
	s.untilInView("m/75")
	test.Tap(s.win.room.Newest)
	s.Until("the end", func() bool { return slices.Contains(n.CallsWithPrefix("read"), "read lobby "+all[99].Position) })
}

func TestMentionButtonStaysUntilMentionHasBeenVisible(t *testing.T) {
	n, s, all := withNews(t)
	s.win.room.ToNewest()
	s.Until("the end", func() bool { return slices.Contains(n.CallsWithPrefix("read"), "read lobby "+all[99].Position) })
	n.Mu.Lock()
	n.ChangeRoom("lobby", func(r *chat.Room) { r.Unread, r.FirstUnread, r.Mentioned, r.Mentions = 0, "", false, nil })
	n.Mu.Unlock()
	n.Signal()
	s.Until("the node has none", func() bool { return s.room("lobby").Unread == 0 })
	if b := s.win.room.Mention; !b.Visible() || b.Label != "@ 1 for you" || !s.room("lobby").Mentioned {
		t.Fatalf("the mention is gone: the button says %q", b.Label)
	}
	test.Tap(s.win.room.Mention)
	s.untilInView("m/70")
	s.Until("it was seen", func() bool { return !s.win.room.Mention.Visible() && !s.room("lobby").Mentioned })
}

func TestMessagesBehindTheNetworkPageAreNotSeen(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	s := newStage(t, n)
	s.win.setFront(true)
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) > 0 && s.win.session.Seen() })
	s.win.pages.openNetwork()
	if s.win.session.Seen() {
		t.Error("the hidden messages count as seen")
	}
	s.win.pages.closeNetwork()
	s.Until("the messages are seen again", s.win.session.Seen)
}

func TestMessagesAreNotSeenBetweenTwoDialogs(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	s := newStage(t, n)
	s.win.setFront(true)
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) > 0 && s.win.session.Seen() })
	sheet := kit.NewSheet(s.win.win, "First", "Close", "", kit.Small("text"), nil)
	sheet.Show()
	sheet.Hide()
	if s.win.session.Seen() {
		t.Error("the messages count as seen before the next dialog can open")
	}
	s.Until("the messages are seen again", s.win.session.Seen)
}

func TestReturningToTheWindowDoesNotScrollToAMessageInsertedAbove(t *testing.T) {
	all := fakenode.Messages(61)
	n, s := among(t, all[:60:60]...)
	s.Until("it is read", func() bool { return len(n.CallsWithPrefix("read")) > 0 })
	older := all[60]
	older.Position = all[19].Position + "00"
	n.Mu.Lock()
	n.Messages["lobby"] = slices.Insert(slices.Clone(all[:60]), 20, older)
	n.ChangeRoom("lobby", func(r *chat.Room) { r.Unread, r.FirstUnread = 1, older.ID })
	n.Mu.Unlock()
	n.Signal()
	s.Until("a button leads to it", func() bool { return s.win.shown.Skipped })
	s.win.setFront(false)
	s.win.setFront(true)
	if !s.win.room.List.Stuck || s.win.room.Seeking {
		t.Error("the list has left its end")
	}
}
