package members

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestOnlineMembersAreListedFirstAndClickOpensMatchingCard(t *testing.T) {
	n, s := open(t)
	n.People = []chat.Member{{PeerID: "1", Title: "Ana", Self: true}, {PeerID: "2", Title: "Bob"}, {PeerID: "3", Title: "Zoe", State: chat.PeerConnected}}
	s.dialogs.ShowMembers(*s.Room("a"))
	s.Until("the members", s.SheetOpen)
	test.Tap(sheetstest.OnTop[*kit.CardButton](s)[1])
	if got := sheetstest.OnTop[*kit.Card](s)[0].Title; got != "Zoe" {
		t.Errorf("the second card leads to %s", got)
	}
}

func TestUserIsTheCreatorOnlyOnTheCreatingComputer(t *testing.T) {
	for self, want := range []bool{true, false} {
		members := []chat.Member{{PeerID: "desk", Creator: true}, {PeerID: "laptop", LinkedTo: "desk"}}
		members[self].Self = true
		if got := byPerson(members); len(got) != 1 || got[0].Creator != want {
			t.Errorf("the %s shows %+v", members[self].PeerID, got)
		}
	}
}
