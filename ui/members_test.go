package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

func TestTheMembersAreShownAsTheyAreNow(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.showMembers(*s.room("a"))
	s.until("the members", s.sheetOpen)
	seen := func(i int) cardWords { return onTop[*cardButton](s)[i].cardWords }
	change := func(how func()) {
		n.mu.Lock()
		how()
		n.mu.Unlock()
		n.signal()
	}
	change(func() { n.members[1].State = chat.PeerSuspected })
	s.until("one is away", func() bool { return seen(1).below == textAway && seen(1).dot == "" })
	change(func() { n.members[1].State = chat.PeerConnected })
	s.until("it is back", func() bool { return seen(1).below == textPresent })
	onTop[*cardButton](s)[1].OnTap()
	change(func() { n.members[1].State = chat.PeerLeft })
	s.until("it is away in its own sheet, too", func() bool { return onTop[*card](s)[0].below == textAway })
	s.win.win.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	change(func() {
		n.members = append(slices.Clone(n.members), chat.Member{Name: "n4", Title: "Dan", PeerID: "peer-n4"})
	})
	s.until("another comes", func() bool { return len(onTop[*cardButton](s)) == 4 && s.reads("4 members") })
}

func TestTheInfoOfAConversationListsItsMembers(t *testing.T) {
	n, s := inRooms(t)
	s.win.header.OnAbout()
	s.until("the members", func() bool { return len(onTop[*cardButton](s)) == 3 && s.reads("3 members") })
	if s.button(textRename) == nil || len(onTop[*toggle](s)) != 4 {
		t.Error("an admin cannot set what only admins can")
	}
	n.mu.Lock()
	n.members = slices.Clone(n.members[:2])
	n.members[0].Admin = 0
	n.mu.Unlock()
	n.signal()
	s.until("one is gone", func() bool { return len(onTop[*cardButton](s)) == 2 && s.reads("2 members") })
	s.until("it says so above, too", func() bool { return strings.HasPrefix(onTop[*card](s)[0].below, "2 members") })
	if s.button(textRename) != nil || len(onTop[*toggle](s)) != 2 {
		t.Error("who is no admin any more can still set what only admins can")
	}
}

func TestAMemberAtWhichAProgramWritesHasTheMark(t *testing.T) {
	ana, bea, cron := chat.Person{Name: "Ana", ID: "1", Owner: true}, chat.Person{Name: "Bea", ID: "2"}, chat.Person{Name: "Cron", ID: "3", Bot: true}
	other := chat.Person{Name: "Eva", ID: "4", Owner: true}
	for want, people := range map[string][]chat.Person{
		"away": {ana}, "away · Cron (bot)": {ana, cron}, "away · Bea and Cron (bot)": {ana, bea, cron}, "away · also wrote as Eva · Bea": {ana, bea, other},
	} {
		if got := memberWords(&chat.Member{Title: "Ana", People: people}).below; got != want {
			t.Errorf("below %v it says %q, want %q", people, got, want)
		}
	}
}

func TestWhoWritesUnderAnotherNameIsShownAsTheOwnerOfTheComputer(t *testing.T) {
	n, s := inRooms(t)
	n.members[1].Title, n.members[1].People = "Tim", []chat.Person{{Name: "Tim", ID: "id-Tim", Owner: true}, {Name: "Helga", ID: "id-Helga", Owner: true, Namesake: chat.NamesakeKnown}}
	s.win.dialogs.showAuthor(*s.room("a"), "id-Helga", "Helga")
	s.until("the sheet", s.sheetOpen)
	if words := s.words(); onTop[*card](s)[0].title != "Tim" || !strings.Contains(words, "Helga writes at the computer of Tim.") || !strings.Contains(words, "Compare these digits with Tim") {
		t.Errorf("the sheet of %s says %q", onTop[*card](s)[0].title, words)
	}
	s.press(textRemoveMember)
	if !strings.Contains(s.words(), "Remove Tim (also wrote as Helga)?") {
		t.Errorf("the question is %q", s.words())
	}
}
