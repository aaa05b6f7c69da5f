package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// writes sends messages, and returns their ids.
func (s *stage) writes(texts ...string) (ids []string) {
	for _, text := range texts {
		s.win.send(text)
		s.until("it is sent", func() bool { m := s.win.shown.messages; return m[len(m)-1].Text == text })
		ids = append(ids, s.win.shown.messages[len(s.win.shown.messages)-1].ID)
	}
	return ids
}

func TestTheBarGoesThroughThePinsFromTheNewest(t *testing.T) {
	_, s := inRooms(t)
	ids, bar := s.writes("one", "two"), s.win.pins
	for _, id := range ids {
		s.win.pinItem(s.win.shown.message(id)).Action()
	}
	s.until("both are pinned", func() bool { return len(bar.pins) == 2 && bar.root.Visible() })
	for _, want := range []string{ids[1], ids[0], ids[1]} {
		test.Tap(bar.line)
		s.until("the list goes to "+want, func() bool { return s.win.shown.aim.key == want })
	}
	test.Tap(bar.unpin)
	s.press(textUnpin)
	s.win.change(chat.Draft{Kind: chat.KindDeleted, ReplyTo: ids[1]})
	s.until("the bar is gone", func() bool { return !bar.root.Visible() })
}

func TestMessagesAreSelectedCopiedAndForwardedByKeys(t *testing.T) {
	_, s := inRooms(t)
	s.writes("first", "second", "third")
	l := s.win.list
	s.key(fyne.KeyUp, ctrl|shift)
	press(l, fyne.KeyUp)
	press(l, fyne.KeyUp)
	l.TypedRune(' ')
	var clip draftClip
	if l.copy(&clip); !strings.Contains(clip.text, "]\nfirst\n\nAna, [") || !strings.HasSuffix(clip.text, "third") || strings.Contains(clip.text, "second") {
		t.Errorf("copied %q", clip.text)
	}
	press(l, fyne.KeyReturn)
	field := s.win.win.Canvas().Focused()
	test.Type(field, s.room("b").Name)
	press(field, fyne.KeyReturn)
	field.(*pickEntry).TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyReturn, Modifier: ctrl})
	s.until("both are there", func() bool {
		return s.win.shown.room == "b" && len(l.rows) > 1 && l.rows[len(l.rows)-1].body == "third"
	})
	if r := l.rows[len(l.rows)-2]; r.body != "first" || r.forwarded != "Forwarded from Ana" || l.several.active() {
		t.Errorf("the row is %+v; still selected: %t", r, l.several.active())
	}
}

func TestAForwardGoesWithItsCommentToAllThatAreTicked(t *testing.T) {
	n, s := inRooms(t)
	s.win.list.several.OnForward([]chat.Message{*s.win.shown.message(s.writes("plan")[0])})
	c, a := s.win.win.Canvas(), s.room("a").Name
	for _, name := range []string{a, s.room("b").Name, a, textNotes, a} {
		test.Type(c.Focused(), name)
		press(c.Focused(), fyne.KeyReturn)
	}
	test.Type(onTop[*captionEntry](s)[0], "look")
	s.press(textSend)
	for _, room := range []string{"a", "b", "with-"} {
		s.until("it is in "+room, func() bool {
			n.mu.Lock()
			defer n.mu.Unlock()
			m := n.messages[room]
			return len(m) > 1 && m[len(m)-2].Text == "look" && m[len(m)-1].Text == "plan"
		})
	}
}

func TestMessagesAreSelectedByClicksAndDeletedForMe(t *testing.T) {
	n, s := inRooms(t)
	ids, l := s.writes("one", "two", "three", "four"), s.win.list
	click := func(id string, with fyne.KeyModifier) {
		l.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: l.corner(id).AddXY(5, 5)}, Button: desktop.MouseButtonPrimary, Modifier: with})
	}
	click(ids[0], ctrl)
	click(ids[3], shift)
	click(ids[1], 0)
	test.Tap(l.several.remove)
	onTop[*toggle](s)[0].SetChecked(false)
	s.press(textDelete)
	s.until("they are gone", func() bool { return s.win.shown.message(ids[2]) == nil && !l.several.active() })
	if s.win.shown.message(ids[1]) == nil || len(n.changes()) > 0 {
		t.Errorf("left %+v, sent %+v", s.win.shown.messages, n.changes())
	}
}

func TestAnOpenInfoLosesWhatWasDeleted(t *testing.T) {
	n, s := inRooms(t)
	id := s.writes("corrected")[0]
	says := func() bool {
		top := s.win.win.Canvas().Overlays().Top()
		return top != nil && strings.Contains(wordsIn(top), "secret")
	}
	s.change(n, func(*chat.Room) { n.info.Earlier = []chat.Version{{Text: "secret"}} })
	s.win.dialogs.showInfo("a", s.win.shown.message(id))
	s.until("it shows the earlier text", says)
	s.change(n, func(*chat.Room) { n.info.Earlier = nil })
	s.win.change(chat.Draft{Kind: chat.KindDeleted, ReplyTo: id})
	s.until("the text is gone", func() bool { return s.sheetOpen() && !says() })
}

func TestSelectingByKeysLastsUntilEscape(t *testing.T) {
	_, s := inRooms(t)
	ids, c, selected := s.writes("one", "two"), s.win.win.Canvas(), s.win.list.several
	s.key(fyne.KeyUp, ctrl|shift)
	c.Focused().TypedRune(' ')
	press(c.Focused(), fyne.KeyDelete, fyne.KeyReturn, fyne.KeyUp)
	c.Focused().TypedRune(' ')
	if !selected.has(ids[0]) || selected.has(ids[1]) || s.sheetOpen() {
		t.Errorf("selected: %+v; a sheet: %t", selected.messages, s.sheetOpen())
	}
	if press(c.Focused(), fyne.KeyEscape); selected.active() {
		t.Error("Escape does not end it")
	}
}

func TestTheMenuEndsTheAnswerThatSteppingBegan(t *testing.T) {
	_, s := inRooms(t)
	s.writes("one")
	s.key(fyne.KeyUp, ctrl)
	press(s.win.composer, desktop.KeyMenu)
	for _, item := range s.win.win.Canvas().Focused().(*widget.PopUpMenu).Items {
		if strings.TrimSpace(wordsIn(item)) == textPin {
			test.Tap(item.(fyne.Tappable))
		}
	}
	s.until("a pin and no answer", func() bool { return len(s.win.pins.pins) == 1 && s.win.reply.to.id == "" })
}
