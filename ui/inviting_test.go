package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func TestEachInviteMethodHasWorkingBackButton(t *testing.T) {
	_, s := knowing(t)
	s.win.dialogs.invites.ShowInvite(*s.room("a"))
	for _, way := range []string{phrase.ByPeople, phrase.ByNetwork, phrase.ByPhone, phrase.ByLink} {
		s.Press(way)
		s.Until(way, s.SheetOpen)
		s.picture("way " + way)
		s.Press(phrase.Back)
	}
	if s.Press(phrase.Close); s.SheetOpen() {
		t.Error("a step has stayed open")
	}
}

func TestJoiningAlreadyJoinedRoomShowsNotice(t *testing.T) {
	_, s := inRooms(t)
	s.win.shown.View.Rooms = []chat.Room{{ID: "id-old", Name: "Choir", State: chat.Joined}} // the fake derives the id from the invite
	said := false
	s.win.dialogs.invites.JoinRoom("old", func(error) { said = true })
	s.Until("the answer", func() bool { return said })
	if !s.draws("You are already in “Choir”.") {
		t.Error("nothing is said")
	}
}
