package ui

import (
	"testing"

	"fyne.io/fyne/v2"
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

func TestAnswersStayInPlaceWhileNewcomersComeAndGo(t *testing.T) {
	n, s := inRooms(t)
	door := s.win.room.Door
	show := func(newcomers ...chat.Newcomer) [2]fyne.Position {
		changeNode(n, func() { n.ChangeRoom("a", func(r *chat.Room) { r.Newcomers = newcomers }) })
		s.Until("the bar", func() bool { return door.Root.Visible() && door.Next.Visible() == (len(newcomers) > 1) })
		driver := fyne.CurrentApp().Driver()
		return [2]fyne.Position{driver.AbsolutePositionForObject(door.Yes), driver.AbsolutePositionForObject(door.No)}
	}
	withTwo := show(chat.Newcomer{PeerID: "k", Name: "Kim"}, fakenode.Ben)
	withOne := show(fakenode.Ben)
	if withOne != withTwo {
		t.Errorf("the buttons have moved from %v to %v", withTwo, withOne)
	}
}
