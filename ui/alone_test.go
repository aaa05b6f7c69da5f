package ui

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

func TestANewConversationOffersToInvite(t *testing.T) {
	_, s := inRooms(t)
	view, alone := s.win.room, &chat.Room{State: chat.Joined, Members: 1, Admin: true}
	if view.ShowHint(alone, false); view.Invite.Visible() {
		t.Error("the button lies over messages")
	}
	if view.ShowHint(alone, true); !view.Invite.Visible() || view.Invite.Size().IsZero() {
		t.Fatal("there is no button")
	}
	test.Tap(view.Invite)
	s.Until("the sheet", s.SheetOpen)
}

func TestInviteOfferStaysUntilFirstMessage(t *testing.T) {
	s := newAssembly(t, 600, 360)
	room, err := s.node.CreateRoom(t.Context(), "Choir", chat.Lamport)
	if err != nil {
		t.Fatal(err)
	}
	offer := s.win.room.Invite
	s.Until("the room in the list", func() bool { return len(s.win.shown.View.Rooms) == 2 })
	s.win.openRoom(room.ID)
	if s.Until("the line of the creator", func() bool { return s.loadedRoom() == room.ID && len(s.win.shown.Messages) == 1 }); !offer.Visible() {
		t.Fatal("the line hides the offer")
	}
	s.pictureIfWanted("alone")
	s.win.room.Editor.Send("hello")
	s.Until("no offer", func() bool { return !offer.Visible() })
}
