package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

func TestARemovedMemberIsToldSoInPlaceOfTheComposer(t *testing.T) {
	n, s := inRooms(t)
	if !s.win.writing.Visible() || s.win.closed.root.Visible() {
		t.Fatal("one cannot write where one is a member")
	}
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) { r.Waiting, r.Total = chat.Waiting{Reason: chat.WaitRemoved}, 12 })
	n.mu.Unlock()
	n.signal()
	s.until("the sentence", s.win.closed.root.Visible)
	if s.win.writing.Visible() || !s.win.composer.Disabled() {
		t.Error("the composer takes text that nobody will get")
	}
	if got := s.win.closed.why.String(); got != textWaitRemoved {
		t.Errorf("it says %q", got)
	}
	if s.win.waiting.root.Visible() || !s.win.header.invite.Disabled() {
		t.Error("it is said twice, or one can invite others")
	}
	test.Tap(s.win.closed.invite)
	s.until("a place for a new invite", s.sheetOpen)
	if s.button(textJoin) == nil {
		t.Errorf("the sheet says %q", s.words())
	}
	s.closeSheets()
	s.win.dialogs.askLeave(*s.room("a"))
	if !strings.Contains(s.words(), "messages are there again if you come back") {
		t.Errorf("it does not say what becomes of the messages, but %q", s.words())
	}
	s.press(textRemove)
	s.said(n, "leave", "leave a")

	n.mu.Lock()
	n.changeRoom("b", func(r *chat.Room) { r.Waiting = chat.Waiting{Reason: chat.WaitRemoved} })
	n.mu.Unlock()
	n.signal()
	s.until("the next room", func() bool { return s.win.shown.room == "b" && s.win.closed.root.Visible() })
	n.mu.Lock()
	n.changeRoom("b", func(r *chat.Room) { r.Waiting = chat.Waiting{} })
	n.mu.Unlock()
	n.signal()
	s.until("the composer again", s.win.writing.Visible)
	if s.win.closed.root.Visible() || s.win.win.Canvas().Focused() != s.win.composer {
		t.Error("who is let in again cannot write at once")
	}
}

func TestAnArchiveSaysThatItCanOnlyBeRead(t *testing.T) {
	n, s := inRooms(t)
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) {
		r.State, r.Total, r.Waiting = chat.Archived, 12, chat.Waiting{Reason: chat.WaitArchive}
	})
	n.mu.Unlock()
	n.signal()
	s.until("the sentence", s.win.closed.root.Visible)
	if got := s.win.closed.why.String(); got != textWaitArchive {
		t.Errorf("it says %q", got)
	}
	if s.win.writing.Visible() || s.win.closed.invite.Visible() || roomState(s.room("a")) != textArchive {
		t.Error("one can write, or is asked for an invite, or the header does not say what it is")
	}
	for _, item := range s.win.menu.roomMenuItems(*s.room("a"), false) {
		if !slices.Contains([]string{textAbout, textSearch, textSharedPage, "", textExport, textDeleteArchive}, item.Label) {
			t.Errorf("its menu offers %q", item.Label)
		}
	}
	if s.win.header.invite.Visible() || s.win.mayAnswer(&s.win.shown.messages[0]) {
		t.Error("one can invite others, or answer")
	}
	if s.win.openNetwork(); s.win.network.Visible() {
		t.Error("it has a network")
	}
	for i := range s.win.shown.rows {
		if r := &s.win.shown.rows[i]; r.stand != standingNone {
			t.Errorf("%s waits to be delivered", r.key)
		}
	}
	s.win.dialogs.askLeave(*s.room("a"))
	if !strings.Contains(s.words(), "deleted from this computer") {
		t.Errorf("before it is deleted it asks %q", s.words())
	}
}

func TestARoomThatCannotBeJoinedSaysWhyAndCanGo(t *testing.T) {
	n, s := inRooms(t)
	s.win.openRoom("d")
	s.until("the reason", s.win.closed.root.Visible)
	if got := s.win.closed.why.String(); got != textWaitExpired {
		t.Errorf("it says %q", got)
	}
	labels := []string{}
	for _, item := range s.win.menu.roomMenuItems(*s.room("d"), false) {
		labels = append(labels, item.Label)
	}
	if !slices.Contains(labels, textRemoveRoom) || slices.Contains(labels, textInvite) {
		t.Errorf("the menu offers %q", labels)
	}
	if c := s.win.closed; c.remove.Text != textRemoveRoom || !c.buttons.Visible() || c.direct.root.Visible() {
		t.Errorf("the button says %q, is hidden, or is there twice", c.remove.Text)
	}
	test.Tap(s.win.closed.remove)
	s.said(n, "leave", "leave d")
	s.until("another room", func() bool { return s.win.shown.room == "a" && s.win.writing.Visible() })
}
