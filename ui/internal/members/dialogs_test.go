package members

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

type stage struct {
	*sheetstest.Stage
	dialogs *Dialogs
}

func open(t *testing.T) (*fakenode.Node, *stage) {
	t.Helper()
	s := sheetstest.New(t, locale.English)
	return s.Node, &stage{s, &Dialogs{Host: s.Host, Node: s.Node}}
}

func TestMemberListUpdatesLive(t *testing.T) {
	n, s := open(t)
	s.dialogs.ShowMembers(*s.Room("a"))
	s.Until("the members", s.SheetOpen)
	seen := func(i int) kit.CardWords { return sheetstest.OnTop[*kit.CardButton](s)[i].CardWords }
	change := func(how func()) {
		n.Mu.Lock()
		how()
		n.Mu.Unlock()
		n.Signal()
	}
	change(func() { n.People[1].State = chat.PeerSuspected })
	s.Until("one is away", func() bool { return seen(1).Below == phrase.Away && seen(1).Dot == "" })
	second := seen(1).Title
	change(func() { n.People[1].State, n.People[2].State = chat.PeerLeft, chat.PeerConnected })
	s.Until("each keeps its place", func() bool { return seen(1).Title == second && seen(1).Dot == "" && seen(2).Dot != "" })
	change(func() { n.People[1].State = chat.PeerConnected })
	s.Until("it is back", func() bool { return seen(1).Below == phrase.Present })
	sheetstest.OnTop[*kit.CardButton](s)[1].OnTap()
	change(func() { n.People[1].State = chat.PeerLeft })
	s.Until("it is away in its own sheet, too", func() bool { return sheetstest.OnTop[*kit.Card](s)[0].Below == phrase.Away })
	s.Host.Win.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	change(func() {
		n.People = append(slices.Clone(n.People), chat.Member{Name: "n4", Title: "Dan", PeerID: "peer-n4"})
	})
	s.Until("another comes", func() bool { return len(sheetstest.OnTop[*kit.CardButton](s)) == 4 && s.Reads("4 members") })
}

func TestAuthorAliasIsShownAsComputerOwner(t *testing.T) {
	n, s := open(t)
	n.People[1].Title, n.People[1].People = "Tim", []chat.Person{{Name: "Tim", ID: "id-Tim", Owner: true}, {Name: "Helga", ID: "id-Helga", Owner: true, Namesake: chat.NamesakeKnown}}
	s.dialogs.ShowAuthor(*s.Room("a"), "id-Helga", "Helga")
	s.Until("the sheet", s.SheetOpen)
	if words := s.Words(); sheetstest.OnTop[*kit.Card](s)[0].Title != "Tim" || !strings.Contains(words, "Helga writes at the computer of Tim.") || !strings.Contains(words, "this is really Tim") {
		t.Errorf("the sheet of %s says %q", sheetstest.OnTop[*kit.Card](s)[0].Title, words)
	}
	s.Press(phrase.RemoveMember)
	s.Until("the question", s.SheetOpen)
	if !strings.Contains(s.Words(), "Remove Tim (also wrote as Helga)?") {
		t.Errorf("the question is %q", s.Words())
	}
}

func TestMemberListShowsPersonNamesAndFingerprint(t *testing.T) {
	n, s := open(t)
	n.People[0].Title = "Ana"
	n.People[1].Title, n.People[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "id-Bob", Owner: true}}
	n.People[2].Title, n.People[2].Name = "Bob (~x)", "Bob" // where nobody has written yet
	s.dialogs.ShowMembers(*s.Room("a"))
	s.Until("the members", s.SheetOpen)
	var got []string
	for _, c := range sheetstest.OnTop[*kit.CardButton](s) {
		got = append(got, c.Title+", "+c.Note+", "+c.Below)
	}
	if want := []string{"Ana, You, admin, online", "Bob, , online", "Bob (~x), , not connected · may be somebody else"}; !slices.Equal(got, want) {
		t.Errorf("the members are shown as %q, want %q", got, want)
	}
	test.Tap(sheetstest.OnTop[*kit.CardButton](s)[0])
	s.Press(phrase.Fingerprint)
	if !strings.Contains(s.Words(), n.People[0].Fingerprint) {
		t.Errorf("of this computer it says %q", s.Words())
	}
	s.Press(phrase.CopyFingerprint)
	if got := s.Host.App.Clipboard().Content(); got != n.People[0].Fingerprint {
		t.Errorf("copied %q", got)
	}
}

func TestPromoteAndDemoteMember(t *testing.T) {
	n, s := open(t)
	s.dialogs.ShowMembers(*s.Room("a"))
	s.Until("the members", s.SheetOpen)
	test.Tap(sheetstest.OnTop[*kit.CardButton](s)[1])
	s.Press(phrase.Promote)
	if !strings.Contains(s.Words(), "n2 can then invite people and let them in") {
		t.Fatalf("the sheet says %q", s.Words())
	}
	s.Press(phrase.Promote)
	s.WaitForCalls(n, "promote", "promote peer-n2 in a")
	s.CloseSheets()
	s.dialogs.ShowMembers(*s.Room("a"))
	s.Until("the mark", func() bool {
		return len(sheetstest.OnTop[*kit.CardButton](s)) == 3 && sheetstest.OnTop[*kit.CardButton](s)[1].Note == phrase.Admin
	})
	test.Tap(sheetstest.OnTop[*kit.CardButton](s)[1])
	s.Press(phrase.Demote)
	if !strings.Contains(s.Words(), "Take back n2’s admin rights?") || len(n.CallsWithPrefix("demote")) > 0 {
		t.Fatalf("the sheet says %q", s.Words())
	}
	s.Press(phrase.Demote)
	s.WaitForCalls(n, "demote", "demote peer-n2 in a")
}

func TestRemoveButtonIsHiddenForSeniorAdmin(t *testing.T) {
	n, s := open(t)
	n.People[0].Creator, n.People[0].Admin, n.People[1].Creator, n.People[1].Admin = false, 2, true, 1
	s.dialogs.ShowMembers(*s.Room("a"))
	s.Until("the members", s.SheetOpen)
	for i, may := range []bool{false, false, true} {
		test.Tap(sheetstest.OnTop[*kit.CardButton](s)[i])
		if (s.Button(phrase.RemoveMember) != nil) != may {
			t.Errorf("the %d. member can be removed: %v", i, !may)
		}
		s.Press(phrase.Close)
	}
}

func TestArchiveSenderDialogShowsNameWithoutMemberActions(t *testing.T) {
	n, s := open(t)
	n.People[1].People = []chat.Person{{Name: "Tim", ID: "id-Tim", Owner: true}}
	s.dialogs.ShowAuthor(chat.Room{ID: "a", State: chat.Archived}, "id-Tim", "Tim")
	s.Until("the sheet", s.SheetOpen)
	if card := sheetstest.OnTop[*kit.Card](s)[0]; card.Below != phrase.NameImported || s.Reads(phrase.Member) || len(sheetstest.OnTop[*kit.Button](s)) != 1 {
		t.Errorf("the card says %q, in %q", card.Below, s.Words())
	}
}
