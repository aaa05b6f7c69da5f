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
