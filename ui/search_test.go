package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

func TestTheFieldAboveTheConversationsSearchesAllOfThem(t *testing.T) {
	_, s := inRooms(t)
	p := s.win.rooms.search
	if p.root.Visible() || !s.win.rooms.list.Visible() {
		t.Fatal("the conversations are not there")
	}
	test.Tap(p.entry)
	test.Type(p.entry, "harbour")
	s.until("what was said in one", func() bool { return len(p.items) == 1 && p.root.Visible() })
	p.list.Select(0)
	s.until("the message", func() bool { return s.win.list.lit == "m/2" })
	if !p.root.Visible() {
		t.Error("the other hits are gone")
	}
	press(p.entry, fyne.KeyEscape)
	if p.root.Visible() || p.entry.Text != "" || s.win.win.Canvas().Focused() != s.win.composer {
		t.Error("Escape does not show the conversations again")
	}
	s.win.openSearch()
	press(p.entry, fyne.KeyDown)
	if s.win.win.Canvas().Focused() != s.win.rooms.list {
		t.Error("Down does not go to the conversations")
	}
}

func TestASearchWhileHistoryComesSaysSoAndGoesOnWithTheCursor(t *testing.T) {
	n, s := inRooms(t)
	n.mu.Lock()
	n.changeRoom("c", func(r *chat.Room) { r.State = chat.Joined })
	n.changeRoom("a", func(r *chat.Room) { r.State, r.Progress = chat.Joining, chat.Progress{Have: 1, Want: 9} })
	n.mu.Unlock()
	n.signal()
	s.until("no composer", s.win.composer.Disabled)
	p := s.win.rooms.search
	says := func(text string) func() bool {
		return func() bool { return p.none.Visible() && strings.TrimSpace(p.none.String()) == text }
	}
	s.win.openSearch()
	test.Type(p.entry, "some words")
	s.until("that more may come", says(textHitsLoading))
	s.win.openFinder()
	test.Type(s.win.finder.entry, "words")
	n.mu.Lock()
	n.messages["a"] = messages(maxHits)
	n.changeRoom("a", func(r *chat.Room) { r.State = chat.Joined })
	n.mu.Unlock()
	n.signal()
	s.until("that there are older ones", says(textHitsNewest))
	if s.win.composer.Disabled() || s.win.win.Canvas().Focused() != s.win.finder.entry {
		t.Error("the next word of the search would be a message")
	}
}
