package ui

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

// sheets opens each of the window's sheets over the open room.
func (s *stage) sheets() map[string]func() {
	w := s.win
	room := *s.room("a")
	return map[string]func(){
		"a new conversation": w.dialogs.askNewRoom,
		"joining":            func() { w.dialogs.askJoin("") },
		"the invite":         func() { w.dialogs.showInvite(room) },
		"the room":           func() { w.dialogs.showRoom(room) },
		"the members":        func() { w.dialogs.showMembers(room) },
		"another name":       func() { w.dialogs.askRename(room) },
		"another order":      func() { w.dialogs.askSwitch(room) },
		"leaving":            func() { w.dialogs.askLeave(room) },
		"the settings":       w.showSettings,
		"the program":        w.dialogs.showAbout,
		"the shortcuts":      w.dialogs.showShortcuts,
		"a day":              func() { w.askDay("2026-11-20") },
		"a message":          func() { w.dialogs.showInfo(w.shown.room, &w.shown.messages[0]) },
	}
}

func TestEscapeClosesASheetWhereverTheCursorIsAndTheComposerHasItThen(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	for name, open := range s.sheets() {
		t.Run(name, func(t *testing.T) {
			for i, all := 0, 1; i < all; i++ {
				c.Unfocus()
				open()
				s.until("the sheet", s.sheetOpen)
				var fields []fyne.Focusable
				for _, o := range onTop[fyne.CanvasObject](s) {
					if f, ok := o.(fyne.Focusable); ok {
						fields = append(fields, f)
					}
				}
				all = len(fields)
				if d, ok := fields[i].(fyne.Disableable); ok && d.Disabled() {
					s.closeSheets()
					continue
				}
				c.Focus(fields[i])
				fields[i].TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
				if s.sheetOpen() {
					t.Errorf("a %T keeps Escape for itself", fields[i])
					c.Unfocus()
					s.closeSheets()
				}
				if c.Focused() != s.win.composer {
					t.Errorf("the cursor is in %T then", c.Focused())
				}
			}
		})
	}
}

func TestNoShortcutActsBehindASheetOrAMenu(t *testing.T) {
	_, s := inRooms(t)
	room := *s.room("a")
	covers := s.sheets()
	covers["a menu"] = func() { popMenu(s.win.win.Canvas(), fyne.NewPos(400, 100), s.win.menu.roomMenuItems(room, true)...) }
	for name, open := range covers {
		open()
		s.until(name, s.sheetOpen)
		before := len(s.win.win.Canvas().Overlays().List())
		for _, k := range s.win.shortcuts() {
			s.win.shortcut(&desktop.CustomShortcut{KeyName: k.key, Modifier: k.modifier})
		}
		if s.win.finder.root.Visible() || s.win.network.Visible() || len(s.win.win.Canvas().Overlays().List()) != before || len(s.win.loop.wants) > 0 {
			t.Errorf("a shortcut acts behind %s", name)
		}
		s.closeSheets()
	}
}

func TestAfterAMenuTheComposerHasTheCursor(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	c.Unfocus() // as the click on its button does
	s.win.messageMenu("m/1", "", fyne.NewPos(400, 100))
	press(c.Focused(), fyne.KeyEscape)
	if c.Focused() != s.win.composer {
		t.Errorf("the cursor is in %T", c.Focused())
	}
}

func TestShortcutsGoToConversations(t *testing.T) {
	n, s := inRooms(t)
	n.mu.Lock()
	n.view.Rooms[4].Unread = 1
	n.mu.Unlock()
	s.elsewhere(n)
	for i, step := range []struct {
		key      fyne.KeyName
		modifier fyne.KeyModifier
		want     string
	}{
		{fyne.KeyTab, fyne.KeyModifierControl, "b"},
		{fyne.KeyTab, fyne.KeyModifierControl, "c"},
		{fyne.KeyTab, fyne.KeyModifierControl | fyne.KeyModifierShift, "b"},
		{fyne.KeyDown, fyne.KeyModifierAlt | fyne.KeyModifierShift, "e"}, // over two without news
		{fyne.KeyDown, fyne.KeyModifierAlt, "a"},                         // after the last comes the first
		{fyne.KeyUp, fyne.KeyModifierAlt, "e"},
		{fyne.Key2, fyne.KeyModifierShortcutDefault, "b"},
	} {
		s.key(step.key, step.modifier)
		s.until(fmt.Sprintf("room %s in step %d", step.want, i), func() bool { return s.win.shown.room == step.want })
	}
	s.key(fyne.Key9, fyne.KeyModifierShortcutDefault) // there are five
	if s.win.shown.room != "b" {
		t.Error("a room that is not there was opened")
	}
}

func TestEveryMessageIsReachedByKeysAndHasItsMenuThere(t *testing.T) {
	n := newFakeNode()
	lobby(n, 300)
	n.messages["lobby"][297].Kind = chat.KindJoined
	s := newStage(t, n)
	s.until("a page", func() bool { return len(s.win.shown.messages) > 0 })
	l := s.win.list
	up := func() { s.key(fyne.KeyUp, fyne.KeyModifierShortcutDefault) }
	up()
	if l.lit != "m/299" || s.win.reply.to.id != "m/299" {
		t.Fatalf("lit %q, answers %q", l.lit, s.win.reply.to.id)
	}
	up()
	up()
	if l.lit != "m/297" || s.win.reply.to.id != "" {
		t.Errorf("at a line that cannot be answered: lit %q, answers %q", l.lit, s.win.reply.to.id)
	}
	s.key(fyne.KeyDown, fyne.KeyModifierShortcutDefault)
	if l.lit != "m/298" || s.win.reply.to.id != "m/298" {
		t.Errorf("down: lit %q, answers %q", l.lit, s.win.reply.to.id)
	}
	for i := 297; i >= 0; i-- {
		want := fmt.Sprintf("m/%d", i)
		s.until("the message above", func() bool {
			if l.lit != want {
				up()
			}
			return l.lit == want
		})
		if y := s.top(want); y < 0 || y+l.shape(l.anchor).height < 0 {
			t.Fatalf("%s is chosen and not in view", want)
		}
	}
	press(s.win.composer, desktop.KeyMenu)
	menu := s.win.win.Canvas().Focused()
	press(menu, fyne.KeyDown, fyne.KeyReturn)
	if s.win.reply.to.id != "m/0" || s.win.win.Canvas().Focused() != s.win.composer {
		t.Errorf("the menu's first answers %q, the cursor is in %T", s.win.reply.to.id, s.win.win.Canvas().Focused())
	}
	press(s.win.composer, fyne.KeyEscape)
	test.Type(s.win.composer, "x")
	if s.win.reply.to.id != "" || s.win.composer.Text != "x" {
		t.Error("Escape does not end the answer")
	}
}

func TestTheMarkOfAMessageThatWasJumpedToFades(t *testing.T) {
	n := newFakeNode()
	lobby(n, 300)
	s := newStage(t, n)
	s.until("a page", func() bool { return len(s.win.shown.messages) > 0 })
	s.win.goTo("m/200")
	s.until("the message", func() bool { return s.win.list.lit == "m/200" })
	s.until("no mark", func() bool { return s.win.list.lit == "" })
	if s.win.list.stuck {
		t.Error("the message is not in view any more")
	}
}
