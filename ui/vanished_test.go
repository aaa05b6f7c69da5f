package ui

import (
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/zone"
	"tertulia/internal/testing/fakenode"
)

func TestTheQuoteOfAReplyDisappearsWithItsMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	for _, all := range n.Messages {
		all[2].Disappears = all[2].Time.Add(time.Hour)
	}
	s := newStage(t, n)
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) == 5 })
	e, secret := s.win.room.Editor, s.win.shown.Messages[2]
	if !s.draws("⏳ " + locale.Clock(zone.Local(secret.Time))) {
		t.Error("the message has no mark")
	}
	e.StartReply(&secret)
	s.picture("disappearing")
	test.Type(e.Field, "my answer")
	if err := n.Hide(t.Context(), s.win.shown.Room, []string{secret.ID}); err != nil {
		t.Fatal(err)
	}
	n.Report(chat.Changes{Rooms: map[string]string{s.win.shown.Room: chat.BeforeAll}})
	s.Until("the quote is gone", func() bool { return e.Reply.To.ID == "" })
	if e.Field.Text != "my answer" {
		t.Errorf("the draft is %q", e.Field.Text)
	}
}

func TestEditOfVanishedMessageIsKeptAsDraftOnlyIfModified(t *testing.T) {
	for _, typed := range []string{"", " and more"} {
		n := fakenode.New()
		fakenode.Lobby(n, 5)
		s := newStage(t, n)
		s.Until("the messages", func() bool { return len(s.win.shown.Messages) == 5 })
		e, secret := s.win.room.Editor, s.win.shown.Messages[2]
		test.Type(e.Field, "draft")
		e.StartEdit(&secret)
		test.Type(e.Field, typed)
		if err := n.Hide(t.Context(), s.win.shown.Room, []string{secret.ID}); err != nil {
			t.Fatal(err)
		}
		n.Report(chat.Changes{Rooms: map[string]string{s.win.shown.Room: chat.BeforeAll}})
		s.Until("the edit has ended", func() bool { return e.Reply.To.ID == "" })
		want := "draft"
		if typed != "" {
			want += "\n" + secret.Text + typed
		}
		if e.Field.Text != want {
			t.Errorf("the draft is %q, want %q", e.Field.Text, want)
		}
	}
}
