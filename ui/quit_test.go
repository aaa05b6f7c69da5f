package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

// leavingStage is a window in whose room "b" so many members have the person's last message.
type leavingStage struct {
	*stage
	node   *fakenode.Node
	closed bool
}

func withUndelivered(t *testing.T, tray bool) *leavingStage {
	t.Helper()
	s := &leavingStage{node: fakenode.New()}
	fakenode.Populate(s.node)
	s.stage = newStageWith(t, s.node, Config{Settings: stageSettings(), HasTray: func() bool { return tray }})
	s.win.OnClosed(func() { s.closed = true })
	s.Until("the rooms", s.win.main.Visible)
	s.receive(1)
	return s
}

func (s *leavingStage) receive(members int) {
	s.t.Helper()
	changeNode(s.node, func() {
		m := fakenode.Message(0, "Ana")
		m.Mine, m.Received = true, members
		s.node.Messages["a"], s.node.Messages["b"] = nil, []chat.Message{m}
	})
	s.Until("the receipt", func() bool { last := s.room("b").Last; return last != nil && last.Mine && last.Received == members })
}

func TestEveryWayToQuitAsksWhileAMessageIsUndelivered(t *testing.T) {
	s := withUndelivered(t, false)
	for name, quit := range map[string]func(){"closing": s.win.close, "the tray": s.win.tray.OnQuit, "the keys": s.win.quit} {
		if quit(); s.closed || !s.Reads("No other person’s computer has your last message in “Garden” yet") {
			t.Fatalf("%s: closed %t, and the window says %q", name, s.closed, s.Words())
		}
		if s.win.win.Canvas().Focused() != s.Button(phrase.StayOpen) {
			t.Error("Enter alone quits")
		}
		s.Press(phrase.StayOpen)
	}
	if s.receive(2); s.closed {
		t.Fatal("the window quits though it was to stay")
	}
	if s.win.quit(); !s.closed {
		t.Errorf("nothing is at stake, and the window says %q", s.Words())
	}
}

func TestOpenQuitDialogQuitsOnceMessagesAreDelivered(t *testing.T) {
	s := withUndelivered(t, false)
	s.win.quit()
	if s.receive(2); !s.closed {
		t.Errorf("the window still says %q", s.Words())
	}
}

func TestQuittingDoesNotAskOnceTheUsersKeeperHasTheMessage(t *testing.T) {
	s := withUndelivered(t, false)
	changeNode(s.node, func() { s.node.ChangeRoom("b", func(r *chat.Room) { r.KeeperDelivers = true }) })
	s.Until("the keeper has it", func() bool { return s.room("b").KeeperDelivers })
	if s.win.close(); !s.closed {
		t.Errorf("the window says %q", s.Words())
	}
}

func TestQuittingAsksOnAComputerThatKeepsAGroupGoing(t *testing.T) {
	s := withUndelivered(t, false)
	s.receive(2)
	changeNode(s.node, func() { s.node.State.Rooms[0].KeptHere = true })
	s.Until("the keeper", func() bool { return s.room(s.node.State.Rooms[0].ID).KeptHere })
	if s.win.close(); s.closed || !s.Reads(phrase.QuitKeeperTitle) {
		t.Errorf("closed %t, and the window says %q", s.closed, s.Words())
	}
}

func TestQuitDialogOffersToStayInTray(t *testing.T) {
	s := withUndelivered(t, true)
	s.win.quit()
	s.Press(phrase.StayInTray)
	if s.closed || !s.win.hidden || s.SheetOpen() {
		t.Fatalf("closed %t, hidden %t", s.closed, s.win.hidden)
	}
	s.win.tray.OnQuit()
	if s.win.hidden {
		t.Error("the question is asked in a hidden window")
	}
	if s.Press(phrase.QuitAnyway); !s.closed {
		t.Error("the window stays")
	}
}

func TestQuitDialogWithRemoteNodeCountsOnlyUnsentMessages(t *testing.T) {
	s := withUndelivered(t, false)
	s.win.shown.Link.Elsewhere = true
	f := quitDialog{shown: &s.win.shown, unsent: func() []chat.Draft { return []chat.Draft{{Room: "a"}} }, recorded: func() []string { return nil }, uploading: func() []string { return nil }}
	if rooms := f.atStake().undelivered[phrase.QuitMessage]; len(rooms) != 1 || rooms[0] != "“Book circle”" {
		t.Errorf("at stake: %q", rooms)
	}
}

func TestUndeliveredPhraseNamesKindOfPendingItem(t *testing.T) {
	for want, room := range map[string]chat.Room{
		phrase.QuitMessage:      {UndeliveredFiles: 1, Last: &chat.Message{Kind: chat.KindText, Mine: true, Received: 1}},
		phrase.QuitFile:         {UndeliveredFiles: 1, Last: &chat.Message{Kind: chat.KindText, Mine: true, Received: 2}},
		phrase.QuitPhoneMessage: {Last: &chat.Message{Kind: chat.KindText}},
		phrase.QuitChange:       {Last: &chat.Message{Kind: chat.KindRemoved, Received: 1}},
	} {
		if got := undeliveredPhrase(&room); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	video := chat.Message{Kind: chat.KindText, Mine: true, Received: 1, File: &chat.File{State: chat.FileHere}}
	if got := undeliveredPhrase(&chat.Room{UndeliveredFiles: 1, Last: &video}); got != phrase.QuitFile {
		t.Errorf("for a file that is incomplete elsewhere: %q", got)
	}
}
