package ui

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/network"
)

func networkOf(change func(*chat.Room, *chat.Status)) *network.State {
	s := fakenode.AboutNetwork()
	r := chat.Room{ID: "a", Name: "Book circle", Order: chat.Leader, State: chat.Joined, Members: 5, Online: 3}
	if change != nil {
		change(&r, &s)
	}
	return network.NewState(&r, &s, fakenode.Circle())
}

func TestWordsOfTheNetworkPageDoNotOverlapInPortuguese(t *testing.T) {
	test.NewTempApp(t)
	inPortuguese(t)
	checkPages(t)
}

func checkPages(t *testing.T) {
	t.Helper()
	long := fakenode.Circle()
	long[1].Name = strings.Repeat("a long name ", 5)
	status := fakenode.AboutNetwork()
	pages := map[string]*network.State{"asked": nil, "as it is": networkOf(nil)}
	room := chat.Room{ID: "a", State: chat.Joined, Members: 5, Online: 3}
	pages["long names"] = network.NewState(&room, &status, long)
	many, members := fakenode.Crowd(40)
	pages["a crowd"] = network.NewState(&room, &many, members)
	pages["an alarm"] = networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Diverged = 7 })
	for name, n := range pages {
		for _, width := range []float32{300, 460, 500, 796, 980, 1600} {
			s := &kit.Sketch{Width: width}
			network.DrawNetwork(s, n, fakenode.Start)
			var words []fyne.CanvasObject
			for _, o := range s.Objects {
				if drawtest.WordsIn(o) != "" {
					words = append(words, o)
				}
			}
			t.Run(fmt.Sprint(name, " ", width), func(t *testing.T) { drawtest.CheckApart(t, words, fyne.NewSize(width, s.Y)) })
		}
	}
}

func TestTheNetworkOpensInPlaceOfTheMessagesAndFollowsChanges(t *testing.T) {
	n := fakenode.New()
	furnish(n)
	s := newStage(t, n)
	s.until("the talk", func() bool { return len(s.win.shown.Messages) == len(talk()) })
	page := s.win.pages.network
	s.key(fyne.KeyN, fyne.KeyModifierShortcutDefault|fyne.KeyModifierShift)
	if !page.Visible() || s.win.room.Root.Visible() || s.win.win.Canvas().Focused() != page {
		t.Fatal("Ctrl+Shift+N does not open the network in the place of the messages")
	}
	s.until("the network", func() bool { return page.Net != nil })
	if got := drawtest.WordsIn(page); !strings.Contains(got, "3 of 5 are online.") || !strings.Contains(got, "same on 3 of 5") {
		t.Errorf("the page says %q", got)
	}
	n.Mu.Lock()
	n.Health.Rooms[0].FinalIndex = 9999
	n.Mu.Unlock()
	n.Signal()
	s.until("the change", func() bool { return page.Net.Status.FinalIndex == 9999 })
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
	s.until("the other room", func() bool { return s.win.shown.Room == "b" })
	if page.Visible() {
		t.Error("the network of the room before hides the one that was opened")
	}
}
