package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

func TestPersonDialogCanBlockOrOpenDirectConversation(t *testing.T) {
	n, s := inRooms(t)
	m := chat.Member{Title: "Bob", People: []chat.Person{{Name: "Bob", ID: "bob", Owner: true}}}
	s.win.dialogs.members.ShowPerson(*s.room("a"), nil, &m, "")
	s.Press(phrase.Block)
	s.Press(phrase.Block)
	s.Until("the call", onlyCall(n, "is blocked", "bob of  is blocked: true")) // The window passes no room.
	s.Until("the question is gone", func() bool { return !s.SheetOpen() })
	s.win.dialogs.members.ShowPerson(*s.room("a"), nil, &m, "")
	s.win.win.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	s.Until("it is open", func() bool { return s.loadedRoom() == "with-bob" && !s.SheetOpen() })
	if s.win.room.Header.Invite.Visible() {
		t.Error("one can invite there")
	}
}

func TestDirectRequestReplacesComposerUntilAccepted(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.Kind, r.Waiting = chat.Direct, chat.Waiting{Reason: chat.WaitRequest} })
	n.Mu.Unlock()
	n.Signal()
	s.Until("it asks", func() bool { return !s.win.room.Editor.Root.Visible() })
	test.Tap(s.win.room.Closed.Direct.Accept)
	s.Until("the call", onlyCall(n, "is accepted", "a is accepted: true"))
	s.Until("one can write", s.win.room.Editor.Root.Visible)
}

// onlyCall returns a condition that holds when want is the only recorded call that contains part.
func onlyCall(n *fakenode.Node, part, want string) func() bool {
	return func() bool {
		calls := slices.DeleteFunc(n.CallsWithPrefix(""), func(c string) bool { return !strings.Contains(c, part) })
		return slices.Equal(calls, []string{want})
	}
}
