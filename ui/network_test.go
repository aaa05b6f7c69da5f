package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
)

func TestNetworkPageReplacesMessageListAndUpdatesLive(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	s := newStage(t, n)
	s.Until("the talk", func() bool { return len(s.win.shown.Messages) == len(fakenode.Talk()) })
	page := s.win.pages.network
	s.key(fyne.KeyN, fyne.KeyModifierShortcutDefault|fyne.KeyModifierShift)
	if !page.Visible() || s.win.room.Root.Visible() || s.win.win.Canvas().Focused() != page {
		t.Fatal("Ctrl+Shift+N does not open the network in the place of the messages")
	}
	s.Until("the network", func() bool { return page.Net != nil })
	if got := drawtest.WordsIn(page); !strings.Contains(got, "3 of 5 computers are connected.") || !strings.Contains(got, "last message") || strings.Contains(got, "Epoch") {
		t.Errorf("the page begins with %q", got)
	}
	press(page, fyne.KeyReturn)
	if got := drawtest.WordsIn(page); !strings.Contains(got, "Epoch") || !strings.Contains(got, "same on 3 of 5") {
		t.Errorf("the page says %q", got)
	}
	n.Mu.Lock()
	n.Health.Rooms[0].FinalIndex = 9999
	n.Mu.Unlock()
	n.Signal()
	s.Until("the change", func() bool { return page.Net.Status.FinalIndex == 9999 })
	press(page, fyne.KeyEnd)
	if page.Scroll.Offset.Y == 0 {
		t.Error("End does not scroll")
	}
	press(page, fyne.KeyHome)
	if page.Scroll.Offset.Y != 0 {
		t.Error("Home does not scroll back")
	}
	press(page, fyne.KeyEscape)
	if page.Visible() || !s.win.room.Root.Visible() || s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Error("Escape does not go back to the messages")
	}
	s.win.pages.openNetwork()
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" })
	if page.Visible() {
		t.Error("the network of the room before hides the one that was opened")
	}
}
