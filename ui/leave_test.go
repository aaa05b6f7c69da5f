package ui

import (
	"errors"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
)

func TestLeavingRoomOpensNextRoomImmediately(t *testing.T) {
	n, s := inRooms(t)
	n.Hold = make(chan struct{})
	s.win.dialogs.rooms.AskLeave(*s.room("a"))
	s.Until("a question", s.SheetOpen)
	s.Press(phrase.LeaveConfirm)
	s.Until("the next one", func() bool { return len(n.CallsWithPrefix("leaving")) == 1 && s.loadedRoom() == "b" })
	if s.SheetOpen() || s.win.room.Closed.Root.Visible() || roomtext.HasRoom(s.win.shown.View.Rooms, "a") {
		t.Error("what is being left is still shown")
	}
	close(n.Hold)
	s.WaitForCalls(n, "leave ", "leave room a")
}

func TestRoomReappearsInListWhenLeavingFails(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.Fail = errors.New("busy")
	n.Mu.Unlock()
	s.win.dialogs.rooms.AskRemoveRoom(chat.Room{ID: "a"})
	s.Until("the trouble", s.win.notice.Root.Visible)
	s.Until("the conversation", func() bool { return roomtext.HasRoom(s.win.shown.View.Rooms, "a") })
}

func TestLeavingRoomInNarrowWindowShowsRoomList(t *testing.T) {
	n, s := inRooms(t)
	n.People = n.People[:1]
	s.win.win.Resize(fyne.NewSize(600, 620))
	s.win.dialogs.rooms.AskLeave(*s.room("a"))
	s.Until("a question", s.SheetOpen)
	if !s.Reads("You are the only member of “Book circle”. Nobody can let you in again, and its messages are lost.") {
		t.Errorf("the question is %q", s.Words())
	}
	s.Press(phrase.LeaveConfirm)
	s.Until("another room", func() bool { return s.loadedRoom() == "b" })
	if !s.win.rooms.Root.Visible() || s.win.panes.room.Visible() || s.win.win.Canvas().Focused() != s.win.rooms.List {
		t.Error("another conversation is open")
	}
}

func TestQuestionBeforeLeavingSaysThatLinkedDevicesLeaveToo(t *testing.T) {
	n, s := inRooms(t)
	n.People = []chat.Member{{PeerID: "desk", Self: true}, {PeerID: "laptop", LinkedTo: "desk"}, {PeerID: "bob", Admin: 1}}
	s.win.dialogs.rooms.AskLeave(*s.room("a"))
	s.Until("a question", s.SheetOpen)
	if !strings.Contains(s.Words(), phrase.LeaveDevices) {
		t.Errorf("the question is %q", s.Words())
	}
}
