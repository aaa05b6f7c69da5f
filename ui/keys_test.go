package ui

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// sheets opens each of the window's sheets over the open room.
func (s *stage) sheets() map[string]func() {
	w := s.win
	room := *s.room("a")
	return map[string]func(){
		"a new conversation": w.dialogs.rooms.AskNewRoom,
		"joining":            func() { w.dialogs.invites.AskJoin("") },
		"the invite":         func() { w.dialogs.invites.ShowInvite(room) },
		"the room":           func() { w.dialogs.rooms.ShowRoom(room) },
		"the members":        func() { w.dialogs.members.ShowMembers(room) },
		"another name":       func() { w.dialogs.rooms.AskEdit(room) },
		"another order":      func() { w.dialogs.rooms.AskSwitch(room) },
		"leaving":            func() { w.dialogs.rooms.AskLeave(room) },
		"the settings":       w.showSettings,
		"the program":        w.dialogs.settings.ShowAbout,
		"the shortcuts":      w.dialogs.settings.ShowShortcuts,
		"a day":              func() { w.room.AskDay("2026-11-20") },
		"a message":          func() { w.dialogs.messages.ShowInfo(w.shown.Room, &w.shown.Messages[0]) },
	}
}

func TestEscapeClosesSheetFromAnyFieldAndFocusesComposer(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	for name, open := range s.sheets() {
		t.Run(name, func(t *testing.T) {
			for i, all := 0, 1; i < all; i++ {
				c.Unfocus()
				open()
				s.Until("the sheet", s.SheetOpen)
				var fields []fyne.Focusable
				for _, o := range sheetstest.OnTop[fyne.CanvasObject](s) {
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
				if s.SheetOpen() {
					t.Errorf("a %T keeps Escape for itself", fields[i])
					c.Unfocus()
					s.closeSheets()
				}
				if c.Focused() != s.win.room.Editor.Field {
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
	covers["a menu"] = func() { kit.PopMenu(s.win.win.Canvas(), fyne.NewPos(400, 100), s.win.menu.items(room, true)...) }
	for name, open := range covers {
		open()
		s.Until(name, func() bool { return s.SheetOpen() && s.win.session.Backlog() == 0 })
		before := len(s.win.win.Canvas().Overlays().List())
		for _, k := range s.win.shortcuts() {
			s.win.shortcut(&desktop.CustomShortcut{KeyName: k.key, Modifier: k.modifier})
		}
		if s.win.room.Search.InRoom.Root.Visible() || s.win.pages.network.Visible() || len(s.win.win.Canvas().Overlays().List()) != before || s.win.session.Backlog() > 0 {
			t.Errorf("a shortcut acts behind %s", name)
		}
		s.closeSheets()
	}
}

func TestClosingMenuFocusesComposer(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	c.Unfocus() // as the click on its button does
	s.win.room.MessageMenu("m/1", "", fyne.NewPos(400, 100))
	press(c.Focused(), fyne.KeyEscape)
	if c.Focused() != s.win.room.Editor.Field {
		t.Errorf("the cursor is in %T", c.Focused())
	}
}

func TestShortcutsGoToConversations(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.State.Rooms[4].Unread = 1
	n.Mu.Unlock()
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
		s.Until(fmt.Sprintf("room %s in step %d", step.want, i), func() bool { return s.loadedRoom() == step.want })
	}
	s.key(fyne.Key9, fyne.KeyModifierShortcutDefault) // there are five
	if s.win.shown.Room != "b" {
		t.Error("a room that is not there was opened")
	}
}

func TestCtrlUpReachesEveryMessageAndMenuKeyOpensItsMenu(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 300)
	n.Messages["lobby"][297].Kind = chat.KindJoined
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) > 0 })
	l := s.win.room.List
	up := func() { s.key(fyne.KeyUp, fyne.KeyModifierShortcutDefault) }
	up()
	if l.Lit != "m/299" || s.win.room.Editor.Reply.To.ID != "m/299" {
		t.Fatalf("lit %q, answers %q", l.Lit, s.win.room.Editor.Reply.To.ID)
	}
	up()
	up()
	if l.Lit != "m/296" || s.win.room.Editor.Reply.To.ID != "m/296" {
		t.Errorf("past a system line: lit %q, answers %q", l.Lit, s.win.room.Editor.Reply.To.ID)
	}
	s.key(fyne.KeyDown, fyne.KeyModifierShortcutDefault)
	if l.Lit != "m/298" || s.win.room.Editor.Reply.To.ID != "m/298" {
		t.Errorf("down: lit %q, answers %q", l.Lit, s.win.room.Editor.Reply.To.ID)
	}
	for i := 296; i >= 0; i-- {
		want := fmt.Sprintf("m/%d", i)
		s.Until("the message above", func() bool {
			if l.Lit != want {
				up()
			}
			return l.Lit == want
		})
		if y := s.top(want); y < 0 || y+l.Shape(l.Anchor).Height < 0 {
			t.Fatalf("%s is chosen and not in view", want)
		}
	}
	press(s.win.room.Editor.Field, desktop.KeyMenu)
	menu := s.win.win.Canvas().Focused()
	press(menu, fyne.KeyDown, fyne.KeyReturn)
	if s.win.room.Editor.Reply.To.ID != "m/0" || s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Errorf("the menu's first answers %q, the cursor is in %T", s.win.room.Editor.Reply.To.ID, s.win.win.Canvas().Focused())
	}
	press(s.win.room.Editor.Field, fyne.KeyEscape)
	test.Type(s.win.room.Editor.Field, "x")
	if s.win.room.Editor.Reply.To.ID != "" || s.win.room.Editor.Field.Text != "x" {
		t.Error("Escape does not end the answer")
	}
}

func TestJumpTargetHighlightExpires(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 300)
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) > 0 })
	s.win.room.GoTo("m/200")
	s.Until("the message", func() bool { return s.win.room.List.Lit == "m/200" })
	s.Until("no mark", func() bool { return s.win.room.List.Lit == "" })
	if s.win.room.List.Stuck {
		t.Error("the message is not in view any more")
	}
}
