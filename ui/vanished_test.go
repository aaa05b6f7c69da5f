package ui

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestTheQuoteOfAReplyDisappearsWithItsMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	s := newStage(t, n)
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) == 5 })
	e, secret := s.win.room.Editor, s.win.shown.Messages[2]
	e.StartReply(&secret)
	test.Type(e.Field, "my answer")
	if err := n.Hide(t.Context(), s.win.shown.Room, []string{secret.ID}); err != nil {
		t.Fatal(err)
	}
	chat.Changes{Rooms: map[string]string{s.win.shown.Room: chat.BeforeAll}}.Tell(n.Changed)
	s.Until("the quote is gone", func() bool { return e.Reply.To.ID == "" })
	if e.Field.Text != "my answer" {
		t.Errorf("the draft is %q", e.Field.Text)
	}
}
