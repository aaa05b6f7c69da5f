package ui

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func TestTheCardOfAPersonBlocksOrOpensADirectConversation(t *testing.T) {
	n, s := inRooms(t)
	m := chat.Member{Title: "Bob", People: []chat.Person{{Name: "Bob", ID: "bob", Owner: true}}}
	s.win.dialogs.members.ShowPerson(*s.room("a"), nil, &m, "")
	s.Press(phrase.Block)
	s.Press(phrase.Block)
	s.WaitForCalls(n, "block", "block bob true")
	s.Until("the question is gone", func() bool { return !s.SheetOpen() })
	s.win.dialogs.members.ShowPerson(*s.room("a"), nil, &m, "")
	s.Press(phrase.WriteTo)
	s.Until("it is open", func() bool { return s.win.shown.Room == "with-bob" && !s.SheetOpen() })
	if s.win.room.Header.Invite.Visible() {
		t.Error("one can invite there")
	}
}

func TestADirectRequestStandsInPlaceOfTheComposer(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.Kind, r.Waiting = chat.Direct, chat.Waiting{Reason: chat.WaitRequest} })
	n.Mu.Unlock()
	n.Signal()
	s.Until("it asks", func() bool { return !s.win.room.Editor.Root.Visible() })
	test.Tap(s.win.room.Closed.Direct.Accept)
	s.WaitForCalls(n, "answer", "answer a true")
	s.Until("one can write", s.win.room.Editor.Root.Visible)
}
