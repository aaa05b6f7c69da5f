package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

func TestTheMembersAreShownAsTheyAreNow(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.members.ShowMembers(*s.room("a"))
	s.until("the members", s.sheetOpen)
	seen := func(i int) kit.CardWords { return onTop[*kit.CardButton](s)[i].CardWords }
	change := func(how func()) {
		n.Mu.Lock()
		how()
		n.Mu.Unlock()
		n.Signal()
	}
	change(func() { n.People[1].State = chat.PeerSuspected })
	s.until("one is away", func() bool { return seen(1).Below == phrase.Away && seen(1).Dot == "" })
	change(func() { n.People[1].State = chat.PeerConnected })
	s.until("it is back", func() bool { return seen(1).Below == phrase.Present })
	onTop[*kit.CardButton](s)[1].OnTap()
	change(func() { n.People[1].State = chat.PeerLeft })
	s.until("it is away in its own sheet, too", func() bool { return onTop[*kit.Card](s)[0].Below == phrase.Away })
	s.win.win.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	change(func() {
		n.People = append(slices.Clone(n.People), chat.Member{Name: "n4", Title: "Dan", PeerID: "peer-n4"})
	})
	s.until("another comes", func() bool { return len(onTop[*kit.CardButton](s)) == 4 && s.reads("4 members") })
}

func TestTheInfoOfAConversationListsItsMembers(t *testing.T) {
	n, s := inRooms(t)
	s.win.room.Header.OnAbout()
	s.until("the members", func() bool { return len(onTop[*kit.CardButton](s)) == 3 && s.reads("3 members") })
	if s.button(phrase.Rename) == nil || len(onTop[*kit.Toggle](s)) != 4 {
		t.Error("an admin cannot set what only admins can")
	}
	n.Mu.Lock()
	n.People = slices.Clone(n.People[:2])
	n.People[0].Admin = 0
	n.Mu.Unlock()
	n.Signal()
	s.until("one is gone", func() bool { return len(onTop[*kit.CardButton](s)) == 2 && s.reads("2 members") })
	s.until("it says so above, too", func() bool { return strings.HasPrefix(onTop[*kit.Card](s)[0].Below, "2 members") })
	if s.button(phrase.Rename) != nil || len(onTop[*kit.Toggle](s)) != 2 {
		t.Error("who is no admin any more can still set what only admins can")
	}
}

func TestWhoWritesUnderAnotherNameIsShownAsTheOwnerOfTheComputer(t *testing.T) {
	n, s := inRooms(t)
	n.People[1].Title, n.People[1].People = "Tim", []chat.Person{{Name: "Tim", ID: "id-Tim", Owner: true}, {Name: "Helga", ID: "id-Helga", Owner: true, Namesake: chat.NamesakeKnown}}
	s.win.dialogs.members.ShowAuthor(*s.room("a"), "id-Helga", "Helga")
	s.until("the sheet", s.sheetOpen)
	if words := s.words(); onTop[*kit.Card](s)[0].Title != "Tim" || !strings.Contains(words, "Helga writes at the computer of Tim.") || !strings.Contains(words, "Compare these digits with Tim") {
		t.Errorf("the sheet of %s says %q", onTop[*kit.Card](s)[0].Title, words)
	}
	s.press(phrase.RemoveMember)
	if !strings.Contains(s.words(), "Remove Tim (also wrote as Helga)?") {
		t.Errorf("the question is %q", s.words())
	}
}
