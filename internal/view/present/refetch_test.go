package present

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestReaderKeepsThePlaceWhenTheRoomIsFetchedAgain(t *testing.T) {
	n, s := watchEnd(t)
	all := fakenode.Messages(300)
	n.Messages["a"] = all
	s.Load(t.Context())
	top := all[210].ID
	s.Follow("")
	s.SetInView("a", []string{top, all[211].ID})

	n.Messages["a"] = nil
	n.ChangeRoom("a", func(r *chat.Room) { r.State = chat.Joining })
	s.Load(t.Context())
	s.Follow("a") // an empty list is at its end
	n.Messages["a"] = all
	n.ChangeRoom("a", func(r *chat.Room) { r.State, r.Unread, r.FirstUnread = chat.Joined, 50, all[250].ID })
	s.Load(t.Context())

	if want := (ScrollTarget{Kind: ScrollToTop, Key: top}); s.scrollTarget != want {
		t.Errorf("the list scrolls to %+v, want %+v", s.scrollTarget, want)
	}
	if s.read.reported.arrival >= all[250].Arrival {
		t.Error("messages below the screen are marked as read")
	}
}
