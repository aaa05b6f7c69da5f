package ui

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

func TestAnAdminAnswersNewcomersOneByOne(t *testing.T) {
	n, s := inRooms(t)
	door := s.win.room.Door
	if door.Root.Visible() {
		t.Fatal("somebody asks already")
	}
	asks := func(text string) {
		t.Helper()
		s.Until(text, func() bool { return door.Root.Visible() && door.Text.String() == text })
	}
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.Newcomers = []chat.Newcomer{fakenode.Ben, fakenode.Carla} })
	n.Mu.Unlock()
	n.Signal()
	asks("“Ben” would like to join, invited by Ana. (1 of 2)")
	test.Tap(door.Next)
	asks("“Carla” would like to join. (2 of 2)")
	test.Tap(door.Next)
	asks("“Ben” would like to join, invited by Ana. (1 of 2)")
	test.Tap(door.Yes)
	s.WaitForCalls(n, "accept", "accept peer-ben in a")
	asks("“Carla” would like to join.")
	s.Until("the buttons", func() bool { return !door.No.Disabled() })
	test.Tap(door.No)
	s.WaitForCalls(n, "refuse", "refuse peer-carla in a")
	s.Until("nobody waits", func() bool { return !door.Root.Visible() })
}

func TestJoinRequestAwaitingApprovalCanBeCancelled(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.State, r.Waiting.Reason, r.Total = chat.Joining, chat.WaitApproval, 0 })
	n.Mu.Unlock()
	n.Signal()
	s.Until("it says so", func() bool { return s.win.room.Closed.Why.String() == phrase.WaitApproval })
	if s.win.room.Closed.Invite.Visible() {
		t.Error("another invite is asked for")
	}
	if s.win.room.Closed.Remove.Text != phrase.CancelRequest {
		t.Errorf("the button says %q", s.win.room.Closed.Remove.Text)
	}
	test.Tap(s.win.room.Closed.Remove)
	s.WaitForCalls(n, "leave", "leave room a")
}
