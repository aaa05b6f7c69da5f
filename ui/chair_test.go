package ui

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/node"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// chairNode is a real node that counts how often the chair's panel reads it.
type chairNode struct {
	*node.Node
	reads atomic.Int32
}

func (n *chairNode) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	if q.Roll && q.Newest > 0 {
		n.reads.Add(1)
	}
	return n.Node.Cards(ctx, q)
}

// assembly is the window of Ana, who administers a room in which Bo has also written.
type assembly struct {
	*stage
	node *chairNode
}

func newAssembly(t *testing.T, width, height float32) *assembly {
	t.Helper()
	n, err := node.Open(node.Config{NodeID: "desk", Dir: t.TempDir(), Listen: []string{"/ip4/127.0.0.1/tcp/0"}, NoMDNS: true, NoDHT: true})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = n.Run(ctx) })
	t.Cleanup(func() { stop(); running.Wait() })
	<-n.Ready()
	if err = n.SetUsername(ctx, "Ana"); err == nil {
		_, err = n.CreateRoom(ctx, "Garden", chat.Lamport)
	}
	if err != nil {
		t.Fatal(err)
	}
	s := &assembly{node: &chairNode{Node: n}}
	s.stage = newStage(t, s.node)
	s.win.win.Resize(fyne.NewSize(width, height))
	s.arrives(chat.Draft{Username: "Bo", Text: "Good evening"})
	return s
}

// arrives sends d past the window, and waits for the next snapshot.
func (s *assembly) arrives(d chat.Draft) string {
	s.t.Helper()
	s.Until("the room", func() bool { return s.win.shown.Room != "" })
	before := s.win.shown.RoomChanges
	d.Room = "Garden"
	sent, err := s.node.Send(s.t.Context(), d)
	if err != nil {
		s.t.Fatal(err)
	}
	s.Until("the change", func() bool { return s.win.shown.RoomChanges != before })
	return sent.ID
}

// front returns the open dialog, or else the panel.
func (s *assembly) front() fyne.CanvasObject {
	if s.SheetOpen() {
		return s.Top()
	}
	return s.win.chair.Side
}

func (s *assembly) shows(text string) {
	s.t.Helper()
	s.Until(text, func() bool { return s.front().Visible() && strings.Contains(drawtest.WordsIn(s.front()), text) })
}

// clicks clicks where a text is drawn in the open dialog or the panel.
func (s *assembly) clicks(text string) {
	s.t.Helper()
	s.shows(text)
	at, ok := findDrawn(s.front(), text)
	if !ok {
		s.t.Fatalf("%q is not a line of %q", text, drawtest.WordsIn(s.front()))
	}
	test.TapCanvas(s.win.win.Canvas(), s.win.app.Driver().AbsolutePositionForObject(s.front()).Add(at))
}

func (s *assembly) submits(button string) {
	s.t.Helper()
	form := s.Top()
	s.Press(button)
	s.Until("the form closes", func() bool { return s.Top() != form })
}

func TestTheChairRunsAMeetingFromThePanelBesideTheConversation(t *testing.T) {
	s := newAssembly(t, 1280, 800)
	if s.win.chair.Side.Visible() || s.node.reads.Load() > 0 {
		t.Fatal("the panel is open or was read without an agenda")
	}
	s.win.dialogs.OnChair()
	s.clicks(phrase.ChairNewRoll)
	s.shows(phrase.ChairEverybody)
	s.pictureIfWanted("chair-roll-form")
	test.Type(sheetstest.OnTop[*kit.LinesEntry](s)[0], "Ana\nBo\nAna")
	s.Press(phrase.Continue)
	s.shows("repeats the name")
	names := sheetstest.OnTop[*kit.LinesEntry](s)[0]
	names.SetText(strings.TrimSuffix(names.Text, "Ana") + "Cy")
	s.submits(phrase.Continue)
	s.shows("Ana · Bo · Cy")
	s.pictureIfWanted("chair-roll-preview")
	s.submits(phrase.Save)
	s.shows("represented: 0 of 3")

	agenda := s.arrives(chat.Draft{Card: &chat.CardSpec{Type: chat.CardAgenda, Title: "Agenda", Options: []string{"The roof of the tool shed, and who is to pay for it", "Accounts"}}})
	s.arrives(chat.Draft{ReplyTo: agenda, Move: &chat.Move{Do: chat.DoAdd, Item: "1", Text: "Mend the roof\nBy May."}})
	s.shows("Mend the roof")
	s.clicks(phrase.ChairFirstItem)
	s.shows(phrase.ChairPut)
	s.pictureIfWanted("chair-panel")
	s.clicks(phrase.ChairPut)
	s.shows("0 of 3 have voted")
	s.pictureIfWanted("chair-vote")
	s.clicks(phrase.PollEnd)
	s.shows("Not voted yet: 3 of 3.")
	s.submits(phrase.PollEnd)
	s.shows(phrase.AgendaNext)

	s.win.win.Resize(fyne.NewSize(600, 360))
	reads := s.node.reads.Load()
	s.arrives(chat.Draft{Username: "Bo", Text: "Next, please"})
	if s.win.chair.Side.Visible() || s.node.reads.Load() > reads+1 { // one read may have been under way
		t.Error("the panel is open or is read in a narrow window")
	}
}

func TestChairSearchesRollOf500AndOpensPaperBallotInSmallWindow(t *testing.T) {
	s := newAssembly(t, 600, 360)
	sheet := []string{"Name\tVotes"}
	for i := range 500 {
		sheet = append(sheet, fmt.Sprintf("Flat %d\t1", i+1))
	}
	s.win.dialogs.OnChair()
	s.clicks(phrase.ChairNewRoll)
	s.shows(phrase.ChairEverybody)
	s.win.app.Clipboard().SetContent(strings.Join(sheet, "\r\n"))
	sheetstest.OnTop[*kit.LinesEntry](s)[0].TypedShortcut(&fyne.ShortcutPaste{Clipboard: s.win.app.Clipboard()})
	s.submits(phrase.Continue)
	s.shows("Names: 500. Votes: 500.")
	s.pictureIfWanted("chair-small-pasted")
	s.submits(phrase.Save)
	s.shows("0 of 500")
	s.pictureIfWanted("chair-small")
	s.clicks("Present or represented: 0 of 500")
	s.shows(phrase.ChairAddNames)
	s.pictureIfWanted("chair-small-roll")
	test.Type(sheetstest.OnTop[*kit.Entry](s)[0], "499")
	s.clicks("Flat 499")
	s.shows("1 of 500")
	s.pictureIfWanted("chair-small-found")
	s.Press(phrase.Close)
	s.shows("1 of 500")

	s.win.dialogs.Open(s.win.dialogs.Actions().MeetingMenu(s.win.shown.Room), "election")
	s.shows(phrase.ChairSeats)
	sheetstest.OnTop[*kit.Entry](s)[0].SetText("Board")
	sheetstest.OnTop[*kit.LinesEntry](s)[0].SetText("Di\nEd")
	sheetstest.OnTop[*kit.Dropdown](s)[1].SetSelectedIndex(2) // the first one is the majority
	s.Press(phrase.ChairOpenVote)
	s.shows(phrase.ChairNeedsTellers)
	s.pictureIfWanted("chair-small-election")
	for _, text := range sheetstest.OnTop[*widget.RichText](s) {
		if at := s.win.app.Driver().AbsolutePositionForObject(text); text.String() == phrase.ChairNeedsTellers && at.Y < 180 {
			t.Errorf("the notice is at %v, above the fields", at)
		}
	}
	tellers := sheetstest.OnTop[*kit.PickerEntry](s)[0]
	test.Type(tellers, "Bo")
	tellers.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	s.win.win.Resize(fyne.NewSize(1280, 800))
	s.pictureIfWanted("chair-tellers")
	s.submits(phrase.ChairOpenVote)
	s.shows("Not confirmed yet by Bo")
}
