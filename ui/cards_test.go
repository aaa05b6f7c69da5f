package ui

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/phones"
	"tertulia/ui/internal/sheetstest"
)

// cardNode has cards in its lobby. It keeps the drafts of cards and moves, and changes no card for them.
type cardNode struct {
	*fakenode.Node
	cards  []chat.Card
	drafts []chat.Draft
	refuse error
}

func (n *cardNode) Cards(context.Context, chat.CardQuery) ([]chat.Card, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return slices.Clone(n.cards), nil
}

func (n *cardNode) Minutes(_ context.Context, _, _ string, form chat.MinutesForm, w io.Writer) error {
	_, err := fmt.Fprintf(w, "Present: Ana\n\nThe minutes as %s", form)
	return err
}

func (n *cardNode) Send(_ context.Context, d chat.Draft) (chat.Sent, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	if n.refuse == nil {
		n.drafts = append(n.drafts, d)
	}
	return chat.Sent{}, n.refuse
}

func (n *cardNode) change(do func()) {
	n.Mu.Lock()
	do()
	n.Mu.Unlock()
	n.Report(chat.Changes{All: true})
}

// meeting is a window on a cardNode.
type meeting struct {
	*stage
	node *cardNode
}

func newMeeting(t *testing.T, all ...chat.Card) *meeting {
	t.Helper()
	n := &cardNode{Node: fakenode.New(), cards: all}
	fakenode.Lobby(n.Node, len(all)+1)
	n.People = []chat.Member{
		{Title: "Ana", PeerID: "1", Self: true, People: []chat.Person{{Name: n.State.Username, ID: "ana", Owner: true}, {Name: "Kim", ID: "kim", Phone: true}}},
		{Title: "Bruno", PeerID: "2", People: []chat.Person{{Name: "Bruno", ID: "bruno", Owner: true}, {Name: "clock", ID: "bot", Bot: true}}},
		{Title: "Carla", PeerID: "3"},
	}
	for i := range all {
		m := &n.Messages[n.State.Rooms[0].ID][i+1]
		m.Card, m.Text, m.Mine, all[i].ID = all[i].Type, "in words", all[i].Chair, m.ID
	}
	s := &meeting{newStage(t, n), n}
	s.Until("the cards", func() bool { return len(s.win.shown.Messages) > 0 && len(s.win.shown.Cards.ByID) == len(all) })
	return s
}

func cardOf(t chat.CardType, title string, items ...string) chat.Card {
	c := chat.Card{CardSpec: chat.CardSpec{Type: t, Title: title}, Time: time.Now(), State: chat.Tentative}
	for i, text := range items {
		c.Items = append(c.Items, chat.CardItem{ID: fmt.Sprint(i + 1), Text: text, By: chat.Person{Name: text}})
	}
	return c
}

// findDrawn returns where a text is drawn in an object, from the corner of that.
func findDrawn(o fyne.CanvasObject, text string) (fyne.Position, bool) {
	if t, is := o.(*canvas.Text); is {
		return fyne.NewPos(4, 8), t.Text == text
	}
	for _, c := range drawtest.Children(o) {
		if at, ok := findDrawn(c, text); ok && c.Visible() {
			return at.Add(c.Position()), true
		}
	}
	return fyne.Position{}, false
}

// click clicks on a text in the list of messages.
func (s *meeting) click(text string) {
	s.t.Helper()
	l := s.win.room.List
	at, ok := findDrawn(l, text)
	if !ok {
		s.t.Fatalf("%q is not among %q", text, drawtest.WordsIn(l))
	}
	l.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: at}, Button: desktop.MouseButtonPrimary})
	l.MouseUp(nil)
	l.Tapped(&fyne.PointEvent{Position: at})
}

// sent waits for the next draft.
func (s *meeting) sent() (d chat.Draft) {
	s.t.Helper()
	s.Until("a draft", func() bool {
		s.node.Mu.Lock()
		defer s.node.Mu.Unlock()
		if len(s.node.drafts) == 0 {
			return false
		}
		d, s.node.drafts = s.node.drafts[0], s.node.drafts[1:]
		return true
	})
	return d
}

func (s *meeting) moved(want chat.Move) {
	s.t.Helper()
	if d := s.sent(); d.Kind != chat.KindMove || !reflect.DeepEqual(*d.Move, want) || s.win.shown.Cards.ByID[d.ReplyTo] == nil {
		s.t.Errorf("sent %+v with %+v, want %+v", d, d.Move, want)
	}
}

func (s *meeting) form(i int) []*kit.Entry {
	s.win.room.Cards.NewItems()[i].Action()
	s.Until("the form", s.SheetOpen)
	return sheetstest.OnTop[*kit.Entry](s)
}

func (s *meeting) tick(label string, nth int) {
	toggles := slices.DeleteFunc(sheetstest.OnTop[*kit.Toggle](s), func(t *kit.Toggle) bool { return t.Text != label })
	toggles[nth].SetChecked(!toggles[nth].Checked)
}

func (s *meeting) press(keys ...fyne.KeyName) {
	for _, k := range keys {
		s.win.win.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: k})
	}
}

func TestClickCastsVoteAndRejectedVoteIsNotRestoredToComposer(t *testing.T) {
	poll := cardOf(chat.CardPoll, "Lunch?", "soup", "salad")
	poll.Chair = true
	s := newMeeting(t, poll)
	s.click("salad")
	s.moved(chat.Move{Do: chat.DoVote, Choices: []int{2}})
	s.click("Close the vote")
	s.Press("Close the vote")
	s.moved(chat.Move{Do: chat.DoClose})
	s.Until("no question", func() bool { return !s.SheetOpen() })

	s.node.change(func() { s.node.refuse = chat.Errorf(chat.CodeExpired, "Too late.") })
	s.click("soup")
	s.Until("the refusal", s.win.notice.Root.Visible)
	s.win.room.Editor.RestoreUnsent(chat.Draft{Room: s.win.shown.Room, Text: "Lunch?", Card: &poll.CardSpec}, s.node.refuse)
	s.win.room.Editor.Field.OnEditLast()
	if d := s.win.room.Editor.Draft(); d.Text == "in words" || d.Text == "Lunch?" || d.Reply.ID == s.node.cards[0].ID {
		t.Errorf("the composer has %+v", d)
	}
	for _, item := range s.win.room.ChangeItems(&s.win.shown.Messages[1]) {
		if item.Label == "Edit" {
			t.Error("a card can be edited")
		}
	}
}

func TestCheckedOptionsAreSentAsOneVote(t *testing.T) {
	poll := cardOf(chat.CardPoll, "Days?", "Monday", "Tuesday", "Friday")
	poll.Several, poll.Items[1].Chosen = true, true
	s := newMeeting(t, poll)
	for _, text := range []string{"You voted", "Monday", "Tuesday", "Friday", "Vote"} {
		s.click(text)
	}
	s.moved(chat.Move{Do: chat.DoVote, Choices: []int{1, 3}})
}

func TestCardBarOpensKeyboardNavigableSheetOfAllCards(t *testing.T) {
	s := newMeeting(t, cardOf(chat.CardQuestions, "Ask", strings.Fields("a b c d e f g h")...), cardOf(chat.CardSpeakers, "Debate"))
	bar := s.win.room.Cards.Bar
	if words := drawtest.WordsIn(bar.Line); !strings.Contains(words, "Debate") || !strings.Contains(words, "1 more") || bar.Action.Text != "Raise hand" {
		t.Errorf("the bar says %q and %q", words, bar.Action.Text)
	}
	test.Tap(bar.Action)
	s.moved(chat.Move{Do: chat.DoHand})
	s.click("Show all 8")
	if _, ok := findDrawn(s.Top(), "h"); !ok {
		t.Error("the last question is not in the sheet")
	}
	s.press(fyne.KeyDown)
	s.node.change(func() { // the chosen question stays chosen where it goes
		s.node.cards[0].Items = slices.Clone(s.node.cards[0].Items)
		slices.Reverse(s.node.cards[0].Items)
	})
	s.Until("the new order", func() bool { return sheetstest.OnTop[*cards.Widget](s)[0].View.Items[0].Text == "h" })
	s.press(fyne.KeyReturn)
	s.moved(chat.Move{Do: chat.DoUpvote, Item: "2"})
	s.press(fyne.KeyDown, fyne.KeyDown, fyne.KeyReturn)
	test.Type(s.win.win.Canvas().Focused(), " Why? ")
	s.press(fyne.KeyReturn)
	s.moved(chat.Move{Do: chat.DoAsk, Text: "Why?"})
	s.Until("the card again", func() bool { return s.Button("Send") == nil })
	s.press(fyne.KeyEscape)

	s.win.shortcut(&desktop.CustomShortcut{KeyName: fyne.KeyG, Modifier: kit.Ctrl})
	s.node.change(func() {
		for i := range s.node.cards {
			s.node.cards[i].Closed, s.node.cards[i].State = true, chat.Final
		}
	})
	s.Until("no bar", func() bool { return !bar.Root.Visible() })
	if faces := sheetstest.OnTop[*cards.Widget](s); len(faces) != 2 || !faces[0].View.Final {
		t.Errorf("the sheet has %d cards, want both with their end", len(faces))
	}
}

func TestPollFormAddsOptionFieldsAndKeepsInputAfterErrors(t *testing.T) {
	s := newMeeting(t)
	lines := s.form(0)
	test.Type(s.win.win.Canvas().Focused(), "Capital?")
	test.Type(lines[0], "Rio")
	if s.Press("Create"); !s.Reads("at least two options") {
		t.Errorf("the form says %q", s.Words())
	}
	test.Type(lines[1], " ")
	test.Type(sheetstest.OnTop[*kit.Entry](s)[2], "Brasília")
	s.tick("Quiz", 0)
	s.tick("Do not show names", 0)
	if s.Press("Create"); !s.Reads("which answer is right") || !s.Reads("not a secret ballot") {
		t.Errorf("the form says %q", s.Words())
	}
	s.tick("Right answer", 0)
	s.tick("Right answer", 2)
	s.node.change(func() { s.node.refuse = chat.Errorf(chat.CodeBusy, "Not now.") })
	s.Press("Create")
	s.Until("the refusal", func() bool { return s.Reads("Not now.") })
	s.node.change(func() { s.node.refuse = nil })
	s.Press("Create")
	want := chat.CardSpec{Type: chat.CardPoll, Title: "Capital?", Language: "en", HideNames: true, HideCounts: true, Options: []string{"Rio", "Brasília"}, Answer: []int{2}}
	if got := *s.sent().Card; !reflect.DeepEqual(got, want) {
		t.Errorf("opened %+v, want %+v", got, want)
	}
}

func TestDecisionFormValidatesQuorumAndSendsCheckedVoters(t *testing.T) {
	s := newMeeting(t)
	lines := s.form(1)
	if !s.Reads("under several names") || !s.Reads("until they write something here: Carla") {
		t.Errorf("the form says %q", s.Words())
	}
	test.Type(s.win.win.Canvas().Focused(), "Buy it")
	s.tick("Everybody", 0)
	if s.Press("Create"); !s.Reads("at least one person") {
		t.Errorf("the form says %q", s.Words())
	}
	s.tick("Everybody", 0)
	search := lines[1]
	test.Type(search, "kim")
	search.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	lines[0].SetText("3")
	if s.Press("Create"); !s.Reads("up to 2") {
		t.Errorf("the form says %q", s.Words())
	}
	lines[0].SetText("2")
	s.Press("Create")
	got := s.sent().Card
	if slices.Sort(got.Voters); !slices.Equal(got.Voters, []string{"ana", "bruno"}) || got.Quorum != 2 || got.Majority != chat.MajoritySimple {
		t.Errorf("opened %+v", got)
	}
}

func TestMinutesAreReadBeforeTheyAreSignedAndCanBeSaved(t *testing.T) {
	s := newMeeting(t, cardOf(chat.CardMinutes, "Board"))
	s.click("Read and sign")
	if !s.Button("Sign").Disabled() {
		t.Error("minutes can be signed before they are shown")
	}
	s.Until("the text", func() bool { return strings.Contains(drawtest.WordsIn(s.Top()), "The minutes as text") })
	if !s.Reads("cannot be taken back") {
		t.Errorf("the sheet says %q", s.Words())
	}
	s.Press("Sign")
	s.moved(chat.Move{Do: chat.DoSign})
	s.Until("no sheet", func() bool { return !s.SheetOpen() })

	s.click("Save as a page")
	path := filepath.Join(t.TempDir(), "minutes.html")
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(path)
	s.Press("Save")
	s.Until("the offer to open it", func() bool { return s.Button("Open") != nil })
	if got, err := os.ReadFile(path); !strings.HasSuffix(string(got), "as html") {
		t.Errorf("the file has %q, %v", got, err)
	}
	s.Press("Close")

	all := s.win.shown.Messages
	s.win.room.Cards.MessageItems(&all[0], all)[0].Action()
	s.Press("Create")
	if got := s.sent().Card; got.First != all[0].ID || got.Last != all[1].ID {
		t.Errorf("opened %+v", got)
	}
}

func TestProjectorAddressDoesNotCountAsOpenToPhones(t *testing.T) {
	s := newMeeting(t)
	room, _ := s.win.shown.OpenedRoom()
	s.win.dialogs.phones.ShowProjector(room)
	s.Until("the address", func() bool { return s.Reads("192.168.1.7") })
	open := []string{"not read yet"}
	finder := &phones.Dialogs{Host: s.win.dialogs.phones.Host, Node: s.node} // the window's own takes turns with its header
	finder.FindOpen(func(rooms []string) { open = rooms })
	s.Until("no room that is open to phones", func() bool { return len(open) == 0 })
	s.Press(phrase.PhonesStop)
	s.WaitForCalls(s.node.Node, "phones revoke", "phones revoke p1")
}

func TestTheMenuOfACardNamesTheVotersSavesTheResultAndSetsTheTime(t *testing.T) {
	poll, speakers := cardOf(chat.CardPoll, "Lunch?", "soup", "salad"), cardOf(chat.CardSpeakers, "Debate")
	poll.Voted, poll.Items[0].Count, poll.Items[0].People, speakers.Chair = 20, 20, fakenode.OnPhones(20), true
	s := newMeeting(t, poll, speakers)
	choose := func(card, item int) {
		v := s.win.shown.Cards.ByID[s.win.shown.Messages[card+1].ID]
		spots := cards.Draw(v, 300, cards.LocalState{}).Spots
		s.win.room.Cards.Press(v, &spots[len(spots)-1], fyne.Position{})
		s.press(append(slices.Repeat([]fyne.KeyName{fyne.KeyDown}, item+1), fyne.KeyReturn)...)
	}
	choose(0, 0)
	s.Until("the last voter", func() bool { return s.SheetOpen() && strings.Contains(drawtest.WordsIn(s.Top()), "Otto 20") })
	s.Press("Close")

	choose(0, 1)
	path := filepath.Join(t.TempDir(), "result.csv")
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(path)
	s.Press("Save")
	s.Until("the offer to open it", func() bool { return s.Button("Open") != nil })
	if got, err := os.ReadFile(path); !strings.Contains(string(got), "soup") {
		t.Errorf("the file has %q, %v", got, err)
	}
	s.Press("Close")

	choose(1, 0)
	s.Selects()[0].SetSelected("5 min")
	s.Press("Save")
	s.moved(chat.Move{Do: chat.DoTime, Seconds: 300})
}

func TestAPostedResultNamesOnlyTheTitleAndTheOutcome(t *testing.T) {
	poll := cardOf(chat.CardPoll, "Lunch?", "a", "b", "c", "d", "e", "f", "g", "h", "salad")
	poll.Closed, poll.State, poll.Voted, poll.Items[8].Count = true, chat.Final, 1, 1
	s := newMeeting(t)
	s.node.change(func() {
		all := s.node.Messages[s.node.State.Rooms[0].ID]
		all[len(all)-1].Kind, all[len(all)-1].Text, all[len(all)-1].Result = chat.KindText, "in words", &poll
		all[len(all)-1].ReplyTo = all[0].ID
	})
	s.Until("the result", func() bool { return strings.Contains(drawtest.WordsIn(s.win.room.List), "salad (100%)") })
	if s.picture("result"); strings.Count(drawtest.WordsIn(s.win.room.List), "Lunch?") != 1 {
		t.Errorf("the list has %q", drawtest.WordsIn(s.win.room.List))
	}
}

func TestRemoveMemberDialogNotesThatBallotStillCounts(t *testing.T) {
	s := newMeeting(t, cardOf(chat.CardPoll, "Lunch?", "soup", "salad"))
	room, _ := s.win.shown.OpenedRoom()
	s.win.dialogs.Do(s.win.dialogs.Actions().Remove(&room, &chat.Member{Title: "Bruno", PeerID: "2"}))
	s.Until("the note", func() bool { return s.Reads(phrase.RemovalBallot) })
}
