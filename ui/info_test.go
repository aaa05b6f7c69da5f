package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestMessageInfoCanBeCopiedAndLinksToParentMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 2000)
	n.Details = fakenode.SampleInfo()
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) == present.PageMessages })
	overlays := s.win.win.Canvas().Overlays()
	s.win.dialogs.messages.ShowInfo(s.win.shown.Room, s.win.shown.Message("m/1990"))
	s.Until("the sheet", func() bool { return overlays.Top() != nil })
	s.Press(phrase.Copy)
	if got := s.win.app.Clipboard().Content(); !strings.Contains(got, "Delivered to: 3 of 4: n1, n2, n3\n") || !strings.HasPrefix(got, "n4 may not have this message yet. "+phrase.TentativeAbout) {
		t.Errorf("copied %q", got)
	}
	if len(sheetstest.OnTop[*kit.Tappable](s)) > 0 {
		t.Error("details are shown that nobody asked for")
	}
	s.Press(phrase.Details)
	links := sheetstest.OnTop[*kit.Tappable](s)
	if len(links) != 1 {
		t.Fatalf("%d parents can be clicked, want 1", len(links))
	}
	test.Tap(links[0])
	s.Until("the parent", func() bool { return s.win.room.List.Lit == "m/0" })
	if overlays.Top() != nil {
		t.Error("the sheet hides what it went to")
	}
}

func TestInfoOfUnknownMessageShowsNotice(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	s := newStage(t, n)
	s.Until("five messages", func() bool { return len(s.win.shown.Messages) == 5 })
	gone := fakenode.Message(77, "Bob")
	s.win.dialogs.messages.ShowInfo(s.win.shown.Room, &gone)
	s.Until("the notice", s.win.notice.Root.Visible)
}
