package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// writes sends messages, and returns their ids.
func (s *stage) writes(texts ...string) (ids []string) {
	for _, text := range texts {
		s.win.room.Editor.Send(text)
		s.Until("it is sent", func() bool { m := s.win.shown.Messages; return m[len(m)-1].Text == text })
		ids = append(ids, s.win.shown.Messages[len(s.win.shown.Messages)-1].ID)
	}
	return ids
}

func TestPinBarCyclesThroughPinsNewestFirst(t *testing.T) {
	_, s := inRooms(t)
	ids, bar := s.writes("one", "two"), s.win.room.Pins
	for _, id := range ids {
		s.win.room.PinItem(s.win.shown.Message(id)).Action()
	}
	s.Until("both are pinned", func() bool { return len(bar.Pins) == 2 && bar.Root.Visible() })
	for _, want := range []string{ids[1], ids[0], ids[1]} {
		test.Tap(bar.Line)
		s.Until("the list goes to "+want, func() bool { return s.win.shown.Aim.Key == want })
	}
	test.Tap(bar.Unpin)
	s.Press(phrase.Unpin)
	s.win.room.Editor.Change(chat.Draft{Kind: chat.KindDeleted, ReplyTo: ids[1]})
	s.Until("the bar is gone", func() bool { return !bar.Root.Visible() })
}

func TestMessagesAreSelectedCopiedAndForwardedByKeys(t *testing.T) {
	_, s := inRooms(t)
	s.writes("first", "second", "third")
	l := s.win.room.List
	s.key(fyne.KeyUp, kit.Ctrl|kit.Shift)
	press(l, fyne.KeyUp)
	press(l, fyne.KeyUp)
	l.TypedRune(' ')
	var clip kit.Clipboard
	if l.Copy(&clip); !strings.Contains(clip.Text, "]\nfirst\n\nAna, [") || !strings.HasSuffix(clip.Text, "third") || strings.Contains(clip.Text, "second") {
		t.Errorf("copied %q", clip.Text)
	}
	press(l, fyne.KeyReturn)
	field := s.win.win.Canvas().Focused()
	test.Type(field, s.room("b").Name)
	press(field, fyne.KeyReturn)
	field.(*kit.PickerEntry).TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyReturn, Modifier: kit.Ctrl})
	s.Until("the notice", func() bool { return strings.Contains(s.win.notice.Text.String(), "Forwarded to "+s.room("b").Name) })
	s.win.openRoom("b")
	s.Until("both are there", func() bool {
		return s.loadedRoom() == "b" && len(l.Rows) > 1 && l.Rows[len(l.Rows)-1].Body == "third"
	})
	if r := l.Rows[len(l.Rows)-2]; r.Body != "first" || r.Forwarded != "Forwarded from Ana" || l.Several.Active() {
		t.Errorf("the row is %+v; still selected: %t", r, l.Several.Active())
	}
}

func TestForwardSendsCommentAndMessageToAllCheckedRooms(t *testing.T) {
	n, s := inRooms(t)
	s.win.room.List.Several.OnForward([]chat.Message{*s.win.shown.Message(s.writes("plan")[0])})
	c, a := s.win.win.Canvas(), s.room("a").Name
	for _, name := range []string{a, s.room("b").Name, a, phrase.Notes, a} {
		test.Type(c.Focused(), name)
		press(c.Focused(), fyne.KeyReturn)
	}
	test.Type(sheetstest.OnTop[*kit.CaptionEntry](s)[0], "look")
	s.Press(phrase.Send)
	for _, room := range []string{"a", "b", "with-"} {
		s.Until("it is in "+room, func() bool {
			n.Mu.Lock()
			defer n.Mu.Unlock()
			m := n.Messages[room]
			return len(m) > 1 && m[len(m)-2].Text == "look" && m[len(m)-1].Text == "plan"
		})
	}
}

func TestMessagesAreSelectedByClicksAndDeletedForMe(t *testing.T) {
	n, s := inRooms(t)
	ids, l := s.writes("one", "two", "three", "four"), s.win.room.List
	click := func(id string, with fyne.KeyModifier) {
		l.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: l.Corner(id).AddXY(5, 5)}, Button: desktop.MouseButtonPrimary, Modifier: with})
	}
	click(ids[0], kit.Ctrl)
	click(ids[3], kit.Shift)
	click(ids[1], 0)
	test.Tap(l.Several.Remove)
	sheetstest.OnTop[*kit.Toggle](s)[0].SetChecked(false)
	s.Press(phrase.Delete)
	s.Until("they are gone", func() bool { return s.win.shown.Message(ids[2]) == nil && !l.Several.Active() })
	if s.win.shown.Message(ids[1]) == nil || len(n.SentChanges()) > 0 {
		t.Errorf("left %+v, sent %+v", s.win.shown.Messages, n.SentChanges())
	}
}

func TestOpenMessageInfoDropsEarlierVersionsOnDeletion(t *testing.T) {
	n, s := inRooms(t)
	id := s.writes("corrected")[0]
	says := func() bool {
		top := s.win.win.Canvas().Overlays().Top()
		return top != nil && strings.Contains(drawtest.WordsIn(top), "secret")
	}
	s.change(n, func(*chat.Room) { n.Details.Earlier = []chat.Version{{Text: "secret"}} })
	s.win.dialogs.messages.ShowInfo("a", s.win.shown.Message(id))
	s.Until("it shows the earlier text", says)
	s.change(n, func(*chat.Room) { n.Details.Earlier = nil })
	s.win.room.Editor.Change(chat.Draft{Kind: chat.KindDeleted, ReplyTo: id})
	s.Until("the text is gone", func() bool { return s.SheetOpen() && !says() })
}

func TestSelectingByKeysLastsUntilEscape(t *testing.T) {
	_, s := inRooms(t)
	ids, c, selected := s.writes("one", "two"), s.win.win.Canvas(), s.win.room.List.Several
	s.key(fyne.KeyUp, kit.Ctrl|kit.Shift)
	c.Focused().TypedRune(' ')
	press(c.Focused(), fyne.KeyDelete, fyne.KeyReturn, fyne.KeyUp)
	c.Focused().TypedRune(' ')
	if !selected.Has(ids[0]) || selected.Has(ids[1]) || s.SheetOpen() {
		t.Errorf("selected: %+v; a sheet: %t", selected.Messages, s.SheetOpen())
	}
	if press(c.Focused(), fyne.KeyEscape); selected.Active() {
		t.Error("Escape does not end it")
	}
}

func TestPinningFromMenuCancelsReplyStartedByCtrlUp(t *testing.T) {
	_, s := inRooms(t)
	s.writes("one")
	s.key(fyne.KeyUp, kit.Ctrl)
	press(s.win.room.Editor.Field, desktop.KeyMenu)
	for _, item := range s.win.win.Canvas().Focused().(*widget.PopUpMenu).Items {
		if strings.TrimSpace(drawtest.WordsIn(item)) == phrase.Pin {
			test.Tap(item.(fyne.Tappable))
		}
	}
	s.Until("a pin and no answer", func() bool { return len(s.win.room.Pins.Pins) == 1 && s.win.room.Editor.Reply.To.ID == "" })
}
