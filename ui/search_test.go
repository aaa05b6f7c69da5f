package ui

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
)

func TestRoomListSearchFieldSearchesAllConversations(t *testing.T) {
	_, s := inRooms(t)
	p := s.win.rooms.Search
	if p.Root.Visible() || !s.win.rooms.List.Visible() {
		t.Fatal("the conversations are not there")
	}
	test.Tap(p.Entry)
	test.Type(p.Entry, "harbour")
	s.Until("what was said in one", func() bool { return len(p.Items) == 1 && p.Root.Visible() })
	p.List.Select(0)
	s.Until("the message", func() bool { return s.win.room.List.Lit == "m/2" })
	if !p.Root.Visible() {
		t.Error("the other hits are gone")
	}
	press(p.Entry, fyne.KeyEscape)
	if p.Root.Visible() || p.Entry.Text != "" || s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Error("Escape does not show the conversations again")
	}
	s.win.pages.openSearch()
	press(p.Entry, fyne.KeyDown)
	if s.win.win.Canvas().Focused() != s.win.rooms.List {
		t.Error("Down does not go to the conversations")
	}
}

func TestSearchDuringHistorySyncShowsLoadingAndUpdatesResults(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.ChangeRoom("c", func(r *chat.Room) { r.State = chat.Joined })
	n.ChangeRoom("a", func(r *chat.Room) { r.State, r.Progress = chat.Joining, chat.Progress{Have: 1, Want: 9} })
	n.Mu.Unlock()
	n.Signal()
	s.Until("no composer", s.win.room.Editor.Field.Disabled)
	p := s.win.rooms.Search
	says := func(text string) func() bool {
		return func() bool { return p.None.Visible() && strings.TrimSpace(p.None.String()) == text }
	}
	s.win.pages.openSearch()
	test.Type(p.Entry, "some words")
	s.Until("that more may come", says(phrase.HitsLoading))
	s.win.pages.openFinder()
	p = s.win.room.Search.InRoom.Picker
	test.Type(s.win.room.Search.InRoom.Entry, "words")
	s.Until("that more may come here, too", says(phrase.HitsLoading))
	n.Mu.Lock()
	n.Messages["a"] = fakenode.Messages(present.PageHits)
	n.ChangeRoom("a", func(r *chat.Room) { r.State = chat.Joined })
	n.Mu.Unlock()
	n.Signal()
	s.Until("all that came", func() bool { return len(p.Items) == present.PageHits && !p.None.Visible() })
	if s.win.room.Editor.Field.Disabled() || s.win.win.Canvas().Focused() != s.win.room.Search.InRoom.Entry {
		t.Error("the next word of the search would be a message")
	}
}

func TestGlobalSearchResultsAreSortedNewestFirst(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.Messages["a"] = fakenode.Messages(3)
	for i, year := range []string{"2024", "2020", "2022"} {
		m := &n.Messages["a"][i]
		m.Text = "zebra " + year
		m.Time, _ = time.Parse("2006", year)
	}
	n.Mu.Unlock()
	p := s.win.rooms.Search
	p.Entry.SetText("zebra")
	s.Until("the hits", func() bool { return len(p.Items) == 3 })
	if got := p.Items[0].Text + p.Items[1].Text + p.Items[2].Text; got != "zebra 2024zebra 2022zebra 2020" {
		t.Error(got)
	}
}
