package ui

import (
	"os"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// says reports whether some text in the window begins with start.
func (s *stage) says(start string) bool {
	return slices.ContainsFunc(s.win.Words(), func(w Word) bool { return strings.HasPrefix(w.Text, start) })
}

func (s *stage) pictureIfAsked(name string) {
	if os.Getenv("TERTULIA_SHOTS") != "" {
		s.picture(name)
	}
}

func TestShortcutsWorkAfterUserIsRemovedFromRoom(t *testing.T) {
	n, s := inRooms(t)
	s.change(n, func(r *chat.Room) { r.Waiting.Reason = chat.WaitRemoved; r.Members++ })
	if got := s.win.win.Canvas().Focused(); got != s.win.room.List {
		t.Fatalf("the focus is in a %T", got)
	}
	s.win.room.List.TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyN, Modifier: kit.Ctrl})
	if !s.SheetOpen() || !s.says(phrase.NewRoom) {
		t.Error("Ctrl+N asks for no new conversation")
	}
}

func TestEscapeDoesNotSkipUnreadMessages(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 60)
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) > 0 })
	for _, unread := range []int{5, 0} {
		s.win.room.List.ScrollBy(500)
		s.win.shown.View.Rooms = slices.Clone(s.win.shown.View.Rooms)
		s.win.shown.View.Rooms[0].Unread = unread
		if s.win.escape(); s.win.room.List.Stuck != (unread == 0) {
			t.Errorf("with %d unread, the list is at the end: %t", unread, s.win.room.List.Stuck)
		}
	}
}

func TestEmptyConversationSortsFirstOnlyWhileOpen(t *testing.T) {
	_, s := knowing(t)
	first := func() string { return s.win.rooms.Rooms[0].ID }
	s.win.dialogs.members.OpenDirect("zoe", "Zoe")
	s.Until("it is open", func() bool { return s.loadedRoom() == "with-zoe" })
	place := func() int {
		return slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.ID == "with-zoe" })
	}
	if place() > slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.Last != nil }) {
		t.Errorf("while it is open, it is at %d", place())
	}
	s.win.openRoom("a")
	s.Until("it has moved down", func() bool {
		return first() != "with-zoe" && place() > slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.Last != nil })
	})
}

func TestDraftPreviewStripsMarkupAndDoesNotHideRemovalNotice(t *testing.T) {
	n, s := inRooms(t)
	s.win.room.Editor.Field.SetText("one **two**")
	s.win.openRoom("b")
	s.Until("the draft", func() bool { return s.loadedRoom() == "b" && s.says("one two") })
	s.change(n, func(r *chat.Room) { r.Waiting.Reason, r.Unread = chat.WaitRemoved, 0; r.Members++ })
	if s.says("one two") || !s.says(phrase.Removed) {
		t.Error("the draft hides the removal")
	}
}

func TestDialogButtonsDoNotMoveWhilePeopleAreSearchedAndTicked(t *testing.T) {
	_, s := knowing(t)
	for name, open := range map[string]func(){
		"new": s.win.dialogs.rooms.AskNewRoom,
		"forward": func() {
			s.win.dialogs.messages.AskForward("a", "Ana", s.win.shown.Messages[len(s.win.shown.Messages)-1:], func() {})
		},
	} {
		open()
		var field []*kit.PickerEntry
		s.Until("the people", func() bool {
			field = sheetstest.OnTop[*kit.PickerEntry](s)
			return len(field) > 0 && slices.ContainsFunc(field[0].Picker.Items, func(i kit.PickItem) bool { return i.Title == "Zoe" })
		})
		at := func() fyne.Position { return s.win.app.Driver().AbsolutePositionForObject(s.Button(phrase.Cancel)) }
		want := at()
		for _, text := range []string{"nobody", "zo", ""} {
			if field[0].SetText(text); text == "" {
				press(field[0], fyne.KeyReturn)
			}
			if got := at(); got != want {
				t.Errorf("%s: after %q, Cancel has moved from %v to %v", name, text, want, got)
			}
		}
		if name == "forward" && !s.says("Forwarding “") {
			t.Error("it does not say what is forwarded")
		}
		s.pictureIfAsked("ticks-" + name)
		s.closeSheets()
	}
}

func TestSearchResultsAreGroupedUnderHeadings(t *testing.T) {
	_, s := knowing(t)
	p := s.win.rooms.Search
	test.Type(p.Entry, "o")
	s.Until("three kinds", func() bool {
		got := ""
		for _, item := range p.Items {
			got += item.Heading
		}
		return strings.HasPrefix(got, phrase.Rooms+phrase.FoundPeople+phrase.PageMessages+" · ") && strings.Contains(got, " result")
	})
	s.pictureIfAsked("headings")
}

func TestInviteButtonHasTextOnlyForSoleMemberInWideWindow(t *testing.T) {
	n, s := inRooms(t)
	b := s.win.room.Header.Invite
	for _, c := range []struct {
		members int
		width   float32
		large   bool
	}{{1, 1000, true}, {1, 600, false}, {2, 1000, false}} {
		s.win.win.Resize(fyne.NewSize(c.width, 600))
		s.change(n, func(r *chat.Room) { r.Members = c.members })
		if (b.Text != "") != c.large || b.Text+b.Label != phrase.Invite {
			t.Errorf("%+v: its text is %q, and its tip %q", c, b.Text, b.Label)
		}
	}
}

func TestSoleAdminAdviceIsHiddenWhileRoomHasFewMessages(t *testing.T) {
	n, s := inRooms(t)
	s.change(n, func(r *chat.Room) { r.LoneAdmin, r.Total = true, adviceAfter-1 })
	s.reopen()
	if s.win.room.Advice.Root.Visible() {
		t.Errorf("it says %q", s.win.room.Advice.Text.String())
	}
}

func TestEachItemInTheMenusOfARoomHasAnIcon(t *testing.T) {
	_, s := inRooms(t)
	for _, listed := range []bool{true, false} {
		for _, item := range s.win.menu.itemsAt(listed, *s.room("a"), true) {
			if !item.IsSeparator && item.Icon == nil {
				t.Errorf("%s has none", item.Label)
			}
		}
	}
}
