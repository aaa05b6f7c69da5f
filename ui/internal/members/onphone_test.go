package members

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestOneOfManyPeopleOnPhonesIsFoundAndRemoved(t *testing.T) {
	n, s := open(t)
	n.Mu.Lock()
	n.People[1].People = fakenode.OnPhones(300)
	n.Mu.Unlock()
	s.dialogs.ShowMembers(*s.Room("a"))
	s.Until("the members", func() bool { return s.Reads("303 members") })
	cards := func() []*kit.CardButton { return sheetstest.OnTop[*kit.CardButton](s) }
	if s.Press("Show more (263)"); len(cards()) != 2*kit.CardsAtOnce {
		t.Errorf("%d cards are shown", len(cards()))
	}
	sheetstest.OnTop[*kit.Entry](s)[0].SetText("OTTO 300")
	if len(cards()) != 1 || cards()[0].Below != "on a phone, through the computer of n2" {
		t.Fatalf("%d cards are found", len(cards()))
	}
	test.Tap(cards()[0])
	for _, lacked := range []string{phrase.WriteTo, phrase.Promote, phrase.Compare} {
		if s.Button(lacked) != nil {
			t.Errorf("a person on a phone has %q", lacked)
		}
	}
	s.Press(phrase.RemoveMember)
	s.Until("the question", func() bool { return s.Button(phrase.Remove) != nil && s.Reads("another name") })
	if !s.Reads("could come back under another name") || !s.Reads("ask n2 to stop the code") {
		t.Errorf("the question is %q", s.Words())
	}
	s.Press(phrase.Remove)
	s.WaitForCalls(n, "remove", "remove phone-300 from a")
}

func TestAMemberThatIsNoAdminRemovesOnlyThePhonesThatItServes(t *testing.T) {
	n, s := open(t)
	people := fakenode.OnPhones(2)
	n.Mu.Lock()
	n.People[0].Admin, n.People[0].People, n.People[1].People = 0, people[:1], people[1:]
	n.Mu.Unlock()
	for i, through := range []string{"through this computer", "through the computer of n2"} {
		s.dialogs.ShowAuthor(*s.Room("a"), people[i].ID, people[i].Name)
		s.Until(through, func() bool { return s.Reads(through) })
		if offered := s.Button(phrase.RemoveMember) != nil; offered != (i == 0) {
			t.Errorf("%s: Remove is offered: %t", through, offered)
		}
		s.CloseSheets()
	}
}

func TestRemoveDialogDoesNotSuggestApprovalIfAlreadyEnabled(t *testing.T) {
	n, s := open(t)
	n.Mu.Lock()
	n.People[1].People = fakenode.OnPhones(1)
	n.Mu.Unlock()
	room := *s.Room("a")
	room.Rules = []chat.Rule{chat.RuleAsk}
	s.dialogs.ShowAuthor(room, "phone-1", "")
	s.Until("the person", func() bool { return s.Button(phrase.RemoveMember) != nil })
	if got := strings.Count(s.Words(), "through the computer of"); got != 1 {
		t.Errorf("the card names the computer %d times", got)
	}
	s.Press(phrase.RemoveMember)
	s.Until("the question", func() bool { return s.Button(phrase.Remove) != nil && s.Reads("another name") })
	if !s.Reads(phrase.PhoneRemoveAsks) || s.Reads("To prevent that") {
		t.Errorf("the question is %q", s.Words())
	}
}
