package ui

import (
	"slices"
	"strings"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestTheInfoOfAConversationListsItsMembers(t *testing.T) {
	n, s := inRooms(t)
	s.win.room.Header.OnAbout()
	s.Until("the members", func() bool { return len(sheetstest.OnTop[*kit.CardButton](s)) == 3 && s.Reads("3 members") })
	s.Press(phrase.WhoJoins)
	if s.Button(phrase.EditRoom) == nil || s.Button(phrase.Approve) == nil {
		t.Error("an admin cannot set what only admins can")
	}
	n.Mu.Lock()
	n.People = slices.Clone(n.People[:2])
	n.People[0].Admin = 0
	n.Mu.Unlock()
	n.Signal()
	s.Until("one is gone", func() bool { return len(sheetstest.OnTop[*kit.CardButton](s)) == 2 && s.Reads("2 members") })
	s.Until("it says so above, too", func() bool { return strings.HasPrefix(sheetstest.OnTop[*kit.Card](s)[0].Below, "2 members") })
	s.Press(phrase.WhoJoins)
	if s.Button(phrase.EditRoom) != nil || s.Button(phrase.Approve) != nil || s.Button(phrase.Offer) == nil {
		t.Error("who is no admin any more can still set what only admins can")
	}
}
