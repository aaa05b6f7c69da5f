package ui

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/chat"
)

// shortcut is a key that works wherever the cursor is, unless a menu or a sheet is
// open.
type shortcut struct {
	key      fyne.KeyName
	modifier fyne.KeyModifier
	do       func()
}

const (
	ctrl  = fyne.KeyModifierShortcutDefault
	alt   = fyne.KeyModifierAlt
	shift = fyne.KeyModifierShift
)

func (w *Window) shortcuts() []shortcut {
	all := []shortcut{
		{fyne.KeyF, ctrl, w.openFinder},
		{fyne.KeyK, ctrl, w.openSearch},
		{fyne.KeyO, ctrl, w.chooseFile},
		{fyne.KeyE, ctrl, w.writeEmoji},
		{fyne.KeyF, ctrl | shift, w.openShared},
		{fyne.KeyN, ctrl | shift, w.openNetwork},
		{fyne.KeyComma, ctrl, w.showSettings},
		{fyne.KeySlash, ctrl, w.dialogs.showShortcuts},
		{fyne.KeyW, ctrl, w.close},
		{fyne.KeyQ, ctrl, w.win.Close},
		{fyne.KeyTab, fyne.KeyModifierControl, func() { w.stepRoom(1, anyRoom) }},
		{fyne.KeyTab, fyne.KeyModifierControl | shift, func() { w.stepRoom(-1, anyRoom) }},
		{fyne.KeyDown, alt, func() { w.stepRoom(1, anyRoom) }},
		{fyne.KeyUp, alt, func() { w.stepRoom(-1, anyRoom) }},
		{fyne.KeyDown, alt | shift, func() { w.stepRoom(1, unreadRoom) }},
		{fyne.KeyUp, alt | shift, func() { w.stepRoom(-1, unreadRoom) }},
		{fyne.KeyLeft, alt, w.panes.showRooms},
		{fyne.KeyUp, ctrl, func() { w.stepMessage(-1) }},
		{fyne.KeyDown, ctrl, func() { w.stepMessage(1) }},
		{fyne.KeyUp, ctrl | shift, func() { w.list.several.extend(-1) }},
		{fyne.KeyDown, ctrl | shift, func() { w.list.several.extend(1) }},
		{fyne.KeyP, ctrl, func() { w.pins.next() }},
	}
	for i, key := range []fyne.KeyName{fyne.Key1, fyne.Key2, fyne.Key3, fyne.Key4, fyne.Key5, fyne.Key6, fyne.Key7, fyne.Key8, fyne.Key9} {
		all = append(all, shortcut{key, ctrl, func() {
			if rooms := w.shown.view.Rooms; i < len(rooms) {
				w.openRoom(rooms[i].ID)
			}
		}})
	}
	return all
}

func (w *Window) addShortcuts() {
	for _, s := range w.shortcuts() {
		key := &desktop.CustomShortcut{KeyName: s.key, Modifier: s.modifier}
		w.win.Canvas().AddShortcut(key, func(fyne.Shortcut) { w.shortcut(key) })
	}
	w.win.Canvas().SetOnTypedKey(w.typedKey)
	w.win.Canvas().SetOnTypedRune(w.typedRune)
	w.win.Canvas().AddShortcut(&fyne.ShortcutPaste{}, w.typedShortcut)
}

// shortcut does what a shortcut of the window asks for; false when it is none
// of them. A field that is typed in gets shortcuts before the window does.
func (w *Window) shortcut(s fyne.Shortcut) bool {
	c, ok := s.(*desktop.CustomShortcut)
	if !ok || c.KeyName == fyne.KeyLeft && !w.panes.narrow { // which fields have a use for
		return false
	}
	for _, s := range w.shortcuts() {
		if s.key == c.KeyName && s.modifier == c.Modifier {
			if w.main.Visible() && !w.covered() {
				s.do()
			}
			return true
		}
	}
	return false
}

// covered says that a menu or a sheet is over the window.
func (w *Window) covered() bool { return w.win.Canvas().Overlays().Top() != nil }

// typedKey gets the keys that nothing has the focus for, as after a click on a
// button.
func (w *Window) typedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyEscape:
		w.escape()
	case fyne.KeyPageUp, fyne.KeyPageDown, fyne.KeyHome, fyne.KeyEnd, desktop.KeyMenu, fyne.KeyF10:
		if w.atRoom() {
			w.paging(e)
		}
	}
}

// typedRune is the same of what is written: it is meant for the open room.
func (w *Window) typedRune(r rune) {
	if w.atRoom() && !w.composer.Disabled() {
		w.win.Canvas().Focus(w.composer)
		w.composer.TypedRune(r)
	}
}

// typedShortcut gets the shortcuts that the messages have no use for: what is
// pasted is meant for the open room, too.
func (w *Window) typedShortcut(s fyne.Shortcut) {
	if w.shortcut(s) || !w.atRoom() || w.composer.Disabled() {
		return
	}
	if _, ok := s.(*fyne.ShortcutPaste); ok {
		w.win.Canvas().Focus(w.composer)
		w.composer.TypedShortcut(s)
	}
}

// atRoom says that the messages of a room are in the window, and nothing over
// them.
func (w *Window) atRoom() bool {
	return w.main.Visible() && w.chat.Visible() && !(w.panes.narrow && w.panes.rooms) && !w.covered()
}

// escape leaves the topmost of what is open or was begun, and the cursor is where
// people write again.
func (w *Window) escape() {
	switch {
	case !w.main.Visible() || w.covered() || w.panes.narrow && w.panes.rooms:
		return
	case w.network.Visible():
		w.closeNetwork()
	case w.shared.root.Visible():
		w.closeShared()
	case w.finder.root.Visible():
		w.closeFinder()
	case w.rooms.search.entry.Text != "":
		w.closeSearch()
	case w.list.several.active():
		w.list.several.clear()
	case w.list.unselect():
	case w.reply.to.id != "":
		w.list.unlight()
		w.answer(quote{})
	case w.list.unlight():
	case w.notice.root.Visible():
		w.notice.dismiss()
	case w.panes.narrow:
		w.panes.showRooms()
	case !w.list.stuck:
		w.toNewest()
	}
	w.home()
}

func anyRoom(*chat.Room) bool { return true }

func unreadRoom(r *chat.Room) bool { return r.Unread > 0 }

// stepRoom opens the next room down the list, or up it where by is -1, that is
// wanted; after the last comes the first.
func (w *Window) stepRoom(by int, wanted func(*chat.Room) bool) {
	rooms := w.shown.view.Rooms
	n := len(rooms)
	at := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == w.shown.room })
	if at < 0 {
		return
	}
	for i := 1; i < n; i++ {
		if r := &rooms[(at+i*by+i*n)%n]; wanted(r) {
			w.openRoom(r.ID)
			return
		}
	}
}
