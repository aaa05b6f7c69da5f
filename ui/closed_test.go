package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

func TestARemovedMemberIsToldSoInPlaceOfTheComposer(t *testing.T) {
	n, s := inRooms(t)
	if !s.win.room.Editor.Root.Visible() || s.win.room.Closed.Root.Visible() {
		t.Fatal("one cannot write where one is a member")
	}
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.Waiting, r.Total = chat.Waiting{Reason: chat.WaitRemoved}, 12 })
	n.Mu.Unlock()
	n.Signal()
	s.Until("the sentence", s.win.room.Closed.Root.Visible)
	if s.win.room.Editor.Root.Visible() || !s.win.room.Editor.Field.Disabled() {
		t.Error("the composer takes text that nobody will get")
	}
	if got := s.win.room.Closed.Why.String(); got != phrase.WaitRemoved {
		t.Errorf("it says %q", got)
	}
	if s.win.room.Waiting.Root.Visible() || !s.win.room.Header.Invite.Disabled() {
		t.Error("it is said twice, or one can invite others")
	}
	test.Tap(s.win.room.Closed.Invite)
	s.Until("a place for a new invite", s.SheetOpen)
	if s.Button(phrase.Join) == nil {
		t.Errorf("the sheet says %q", s.Words())
	}
	s.closeSheets()
	s.win.dialogs.rooms.AskLeave(*s.room("a"))
	if !strings.Contains(s.Words(), "If you keep its messages, they reappear when you join again") {
		t.Errorf("it does not say what becomes of the messages, but %q", s.Words())
	}
	s.Press(phrase.Remove)
	s.WaitForCalls(n, "leave", "leave room a")

	n.Mu.Lock()
	n.ChangeRoom("b", func(r *chat.Room) { r.Waiting = chat.Waiting{Reason: chat.WaitRemoved} })
	n.Mu.Unlock()
	n.Signal()
	s.Until("the next room", func() bool { return s.loadedRoom() == "b" && s.win.room.Closed.Root.Visible() })
	n.Mu.Lock()
	n.ChangeRoom("b", func(r *chat.Room) { r.Waiting = chat.Waiting{} })
	n.Mu.Unlock()
	n.Signal()
	s.Until("the composer again", s.win.room.Editor.Root.Visible)
	if s.win.room.Closed.Root.Visible() || s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Error("who is let in again cannot write at once")
	}
}

func TestAnArchiveSaysThatItCanOnlyBeRead(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) {
		r.State, r.Total, r.Waiting = chat.Archived, 12, chat.Waiting{Reason: chat.WaitArchive}
	})
	n.Mu.Unlock()
	n.Signal()
	s.Until("the sentence", s.win.room.Closed.Root.Visible)
	if got := s.win.room.Closed.Why.String(); got != phrase.WaitArchive {
		t.Errorf("it says %q", got)
	}
	if s.win.room.Editor.Root.Visible() || s.win.room.Closed.Invite.Visible() || roomtext.RoomState(kit.Lang(), s.room("a")) != phrase.Archive {
		t.Error("one can write, or is asked for an invite, or the header does not say what it is")
	}
	for _, item := range s.win.menu.items(*s.room("a"), false) {
		if !slices.Contains([]string{phrase.About, phrase.Search, phrase.SharedPage, "", phrase.Export, phrase.DeleteArchive, phrase.ArchiveRoom, phrase.PinRoom, phrase.MarkUnread, phrase.FolderAdd}, item.Label) {
			t.Errorf("its menu offers %q", item.Label)
		}
	}
	if s.win.room.Header.Invite.Visible() || s.win.room.MayAnswer(&s.win.shown.Messages[0]) {
		t.Error("one can invite others, or answer")
	}
	if s.win.pages.openNetwork(); s.win.pages.network.Visible() {
		t.Error("it has a network")
	}
	for i := range s.win.shown.Rows {
		if r := &s.win.shown.Rows[i]; r.Delivery != rowview.DeliveryNone {
			t.Errorf("%s waits to be delivered", r.Key)
		}
	}
	s.win.dialogs.rooms.AskLeave(*s.room("a"))
	if !strings.Contains(s.Words(), "deleted from this computer") {
		t.Errorf("before it is deleted it asks %q", s.Words())
	}
}

func TestUnjoinableRoomShowsReasonAndCanBeRemoved(t *testing.T) {
	n, s := inRooms(t)
	s.win.openRoom("d")
	s.Until("the reason", s.win.room.Closed.Root.Visible)
	if got := s.win.room.Closed.Why.String(); got != phrase.WaitExpired {
		t.Errorf("it says %q", got)
	}
	labels := []string{}
	for _, item := range s.win.menu.items(*s.room("d"), false) {
		labels = append(labels, item.Label)
	}
	if !slices.Contains(labels, phrase.RemoveRoom) || slices.Contains(labels, phrase.Invite) {
		t.Errorf("the menu offers %q", labels)
	}
	if c := s.win.room.Closed; c.Remove.Text != phrase.RemoveRoom || !c.Buttons.Visible() || c.Direct.Root.Visible() {
		t.Errorf("the button says %q, is hidden, or is there twice", c.Remove.Text)
	}
	test.Tap(s.win.room.Closed.Remove)
	s.WaitForCalls(n, "leave", "leave room d")
	s.Until("another room", func() bool { return s.loadedRoom() == "a" && s.win.room.Editor.Root.Visible() })
}
