package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestEnterInForwardPickerSendsUnlessArrowKeysHighlightedARow(t *testing.T) {
	for want, keys := range map[int][]fyne.KeyName{1: nil, 2: {fyne.KeyDown, fyne.KeyReturn}} {
		_, s := inRooms(t)
		s.win.room.List.Several.OnForward([]chat.Message{*s.win.shown.Message(s.writes("plan")[0])})
		field := sheetstest.OnTop[*kit.PickerEntry](s)[0]
		test.Type(field, phrase.Notes)
		press(field, fyne.KeyReturn)
		press(field, keys...)
		if field.PlaceHolder != kit.Hint(phrase.TicksEnter) {
			t.Errorf("the field says %q", field.PlaceHolder)
		}
		if ticked := slices.DeleteFunc(slices.Clone(field.Picker.Items), func(i kit.PickItem) bool { return !i.Ticked }); len(ticked) != want {
			t.Errorf("%d are ticked, want %d", len(ticked), want)
		}
		press(field, fyne.KeyReturn)
		s.Until("the notice", func() bool { return s.says("Forwarded to Notes") })
	}
}

func TestKeysScrollASheet(t *testing.T) {
	_, s := inRooms(t)
	s.win.dialogs.settings.ShowShortcuts()
	view := sheetstest.OnTop[*kit.Scroll](s)[0]
	after := func(key fyne.KeyName) float32 {
		press(s.win.win.Canvas().Focused(), key)
		return view.Offset.Y
	}
	line, page, end, home := after(fyne.KeyDown), after(fyne.KeyPageDown), after(fyne.KeyEnd), after(fyne.KeyHome)
	if line <= 0 || page <= line || end != view.Content.Size().Height-view.Size().Height || home != 0 {
		t.Errorf("Down leads to %v, Page Down to %v, End to %v and Home to %v", line, page, end, home)
	}
}

func TestSettingsDropdownIsOperableByKeyboard(t *testing.T) {
	_, s := inRooms(t)
	s.win.showSettings()
	c, sheet := s.win.win.Canvas(), s.Top()
	c.Focus(s.Button(phrase.Theme))
	for _, key := range []fyne.KeyName{fyne.KeyReturn, fyne.KeyEscape, fyne.KeyReturn, fyne.KeyDown, fyne.KeyDown, fyne.KeyReturn} {
		if press(c.Focused(), key); key == fyne.KeyEscape && s.Top() != sheet {
			t.Fatal("Escape does not lead back to the settings")
		}
	}
	if s.win.settings.Look != LookLight || !s.Reads(phrase.Light) || c.Focused() != s.Button(phrase.Theme) {
		t.Errorf("%q is chosen, and the focus is in %T", s.win.settings.Look, c.Focused())
	}
}

func TestAttachSheetClosesImmediatelyAndNextMessageIsSentAfterFiles(t *testing.T) {
	n, s := inGallery(t, 3, nil, nil)
	s.win.uploads.AttachPaths([]string{tempFile(t, "a"), tempFile(t, "b")})
	s.untilAttached(2)
	s.typeKeys("look\nnext\nmore")
	if s.SheetOpen() || s.win.room.Editor.Field.Text != "more" {
		t.Errorf("the composer has %q", s.win.room.Editor.Field.Text)
	}
	s.WaitForCalls(n, "send", "send ", "send look", "send next")
}

func TestQuittingAsksWhileAFileIsUploaded(t *testing.T) {
	n, s := inGallery(t, 3, nil, nil)
	s.win.uploads.AttachPaths([]string{tempFile(t, "slow")})
	s.untilAttached(1)
	s.typeKeys("\nnext\n")
	s.untilPlaceholder("slow", isUploaded)
	s.win.quit()
	if !s.Reads("you must attach them again") {
		t.Errorf("the dialog says %q", s.Words())
	}
	s.WaitForCalls(n, "send", "send next")
}

func TestUploadRetrySendsOnlyFailedFilesWithoutCaption(t *testing.T) {
	n, s := inGallery(t, 3, nil, nil)
	s.win.uploads.AttachPaths([]string{tempFile(t, "a"), tempFile(t, "busy")})
	test.Type(s.untilAttached(2).Caption, "look")
	s.Press(phrase.Send)
	s.win.room.List.OnFile(s.untilPlaceholder("busy", isNotSent))
	s.untilAttached(1)
	s.Press(phrase.Send)
	s.Until("the sheet is gone", func() bool { return !s.win.covered() })
	s.WaitForCalls(n, "send", "send ", "send look")
}

func TestASearchForAnEmojiSaysThatItNeedsAWord(t *testing.T) {
	_, s := inRooms(t)
	p := s.win.rooms.Search
	test.Type(p.Entry, "🍕")
	s.Until("the reason", func() bool { return p.None.Visible() && p.None.String() == phrase.HitsNoWords })
}

func TestDeletingInADirectConversationNamesTheOtherPerson(t *testing.T) {
	_, s := inRooms(t)
	m, room := *s.win.shown.Message(s.writes("plan")[0]), chat.Room{Kind: chat.Direct, State: chat.Joined, Members: 2}
	room.With.Name = "Bruno"
	s.win.dialogs.messages.AskDelete(room, "Ana", []chat.Message{m}, func() {})
	if !s.Reads("for you and for Bruno") {
		t.Errorf("the sheet says %q", s.Words())
	}
}
