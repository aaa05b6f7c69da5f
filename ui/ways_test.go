package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestKeyboardJumpsToMentionAndToNewestMessage(t *testing.T) {
	for name, keys := range map[string]func(*stage, *kit.Round){
		"enter": func(s *stage, b *kit.Round) {
			s.win.win.Canvas().Focus(b)
			s.pictureIfAsked("ways-" + b.Count)
			press(b, fyne.KeyReturn)
		},
		"space": func(s *stage, b *kit.Round) {
			s.win.win.Canvas().Focus(b)
			press(b, fyne.KeySpace)
			s.win.win.Canvas().Focused().TypedRune(' ')
		},
		"shortcuts": func(s *stage, b *kit.Round) {
			if b == s.win.room.Mention {
				s.key(fyne.KeyM, fyne.KeyModifierControl)
			} else {
				s.key(fyne.KeyEnd, kit.Ctrl)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			n, s, all := withNews(t)
			keys(s, s.win.room.Mention)
			s.untilInView("m/70")
			keys(s, s.win.room.Newest)
			s.Until("the end", func() bool { return slices.Contains(n.CallsWithPrefix("read"), "read lobby "+all[99].Position) })
			if text := s.win.room.Editor.Field.Text; text != "" {
				t.Errorf("the composer has %q", text)
			}
		})
	}
}

func TestSendingAfterJumpLeavesSkippedMessagesUnread(t *testing.T) {
	n, s, all := withNews(t)
	before := len(n.CallsWithPrefix("read"))
	s.win.room.ToMention()
	s.untilInView("m/70")
	s.writes("yes")
	s.win.room.GoTo("m/50") // by now the session has heard of the answer
	s.untilInView("m/50")
	if read := n.CallsWithPrefix("read")[before:]; len(read) > 0 || !s.win.room.Skipped.Visible() {
		t.Fatalf("the answer has read %v", read)
	}
	press(s.win.room.Editor.Field, fyne.KeyEnd)
	s.Until("End reads all", func() bool {
		return slices.ContainsFunc(n.CallsWithPrefix("read"), func(said string) bool { return said >= "read lobby "+all[99].Position })
	})
}

func TestKeyboardSelectionSkipsSystemMessages(t *testing.T) {
	all := fakenode.Messages(4)
	all[1].Kind, all[3].Kind = chat.KindRemoved, chat.KindRemoved
	_, s := among(t, all...)
	for _, want := range []string{"m/2", "m/0"} {
		if s.key(fyne.KeyUp, kit.Ctrl|kit.Shift); !s.win.room.List.Several.Has(want) {
			t.Errorf("%s is not selected", want)
		}
	}
}

func TestSheetFocusesCloseButtonWhenFocusedWidgetIsRemoved(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	for _, covered := range []bool{false, true} {
		list := kit.NewCardList()
		list.Set([]kit.CardWords{{Title: "Carla"}}, nil)
		sheet, above := kit.NewSheet(s.win.win, "", phrase.Close, "", list.Root, nil), kit.NewSheet(s.win.win, "", phrase.Close, "", kit.Bare(), nil)
		sheet.Show()
		c.Focus(sheetstest.OnTop[*kit.CardButton](s)[0])
		if covered {
			above.Show()
		}
		list.Set(nil, nil)
		sheet.Fit()
		if above.Hide(); c.Focused() != sheet.Dismiss {
			t.Fatalf("covered %t: the focus is on %T", covered, c.Focused())
		}
		if press(c.Focused(), fyne.KeyEscape); s.SheetOpen() {
			t.Errorf("covered %t: Escape does nothing", covered)
		}
	}
}

func TestSoleAdminAdviceBarCoversNoMessageAndOpensMemberList(t *testing.T) {
	n, s := inRooms(t)
	s.change(n, func(r *chat.Room) { r.LoneAdmin, r.Total = true, adviceAfter })
	s.reopen()
	bar, at := s.win.room.Advice, s.win.app.Driver().AbsolutePositionForObject
	s.pictureIfAsked("advice")
	if !bar.Root.Visible() || at(bar.Root).Y+bar.Root.Size().Height > at(s.win.room.List).Y {
		t.Errorf("the bar is at %v, the messages at %v", at(bar.Root), at(s.win.room.List))
	}
	test.Tap(bar.Action)
	s.Until("the members", s.SheetOpen)
}

func TestForwardPickerShowsAtLeastThreeRecipientsInShortWindow(t *testing.T) {
	_, s := inRooms(t)
	id := s.writes("plan")[0]
	s.win.settings.TextSize = TextLargest
	if err := s.win.settings.apply(s.win.app); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		usual := DefaultSettings()
		if err := usual.apply(s.win.app); err != nil {
			t.Error(err)
		}
	})
	s.win.rebuild()
	s.win.win.Resize(fyne.NewSize(600, 360))
	s.win.room.List.Several.OnForward([]chat.Message{*s.win.shown.Message(id)})
	s.pictureIfAsked("forward-low")
	if most := sheetstest.OnTop[*kit.PickerEntry](s)[0].Picker.Most; most < 3 {
		t.Errorf("%d are in sight", most)
	}
}
