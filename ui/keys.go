package ui

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// shortcut is a key binding that works regardless of the focus, unless a menu or dialog is open.
type shortcut struct {
	key      fyne.KeyName
	modifier fyne.KeyModifier
	do       func()
}

func (w *Window) shortcuts() []shortcut {
	// forChosen binds an action to the room highlighted by keyboard in the list, or else to the open room.
	forChosen := func(offer func(action.Set, *chat.Room) action.Action) func() {
		return func() {
			room, ok := w.rooms.Marked()
			if !ok {
				room, ok = w.shown.OpenedRoom()
			}
			if ok {
				w.dialogs.Do(offer(w.dialogs.Actions(), &room))
			}
		}
	}
	inRoom := func(do func()) func() {
		return func() {
			if w.atRoom() {
				do()
			}
		}
	}
	all := []shortcut{
		{fyne.KeyF, kit.Ctrl, w.pages.openFinder},
		{fyne.KeyK, kit.Ctrl, w.pages.openSearch},
		{fyne.KeyN, kit.Ctrl, w.dialogs.rooms.AskNewRoom},
		{fyne.KeyO, kit.Ctrl, w.uploads.ChooseFile},
		{fyne.KeyR, kit.Ctrl | kit.Shift, inRoom(func() { w.room.Editor.ToggleRecording() })},
		{fyne.KeyE, kit.Ctrl, w.room.Editor.WriteEmoji},
		{fyne.KeyF, kit.Ctrl | kit.Shift, w.pages.openShared},
		{fyne.KeyN, kit.Ctrl | kit.Shift, w.pages.openNetwork},
		{fyne.KeyI, kit.Ctrl | kit.Shift, w.forOpen(w.dialogs.rooms.ShowRoom)},
		{fyne.KeyComma, kit.Ctrl, w.showSettings},
		{fyne.KeySlash, kit.Ctrl, w.dialogs.settings.ShowShortcuts},
		{fyne.KeyW, kit.Ctrl, w.close},
		{fyne.KeyQ, kit.Ctrl, w.quit},
		{fyne.KeyTab, fyne.KeyModifierControl, func() { w.stepRoom(1, anyRoom) }},
		{fyne.KeyTab, fyne.KeyModifierControl | kit.Shift, func() { w.stepRoom(-1, anyRoom) }},
		{fyne.KeyDown, kit.Alt, func() { w.stepRoom(1, anyRoom) }},
		{fyne.KeyUp, kit.Alt, func() { w.stepRoom(-1, anyRoom) }},
		{fyne.KeyDown, kit.Alt | kit.Shift, func() { w.stepRoom(1, present.IsUnread) }},
		{fyne.KeyUp, kit.Alt | kit.Shift, func() { w.stepRoom(-1, present.IsUnread) }},
		{fyne.KeyLeft, kit.Alt, w.panes.showRooms},
		{fyne.KeyUp, kit.Ctrl, func() { w.room.Editor.WhenCurrent(func() { w.room.StepMessage(-1) }) }},
		{fyne.KeyDown, kit.Ctrl, func() { w.room.StepMessage(1) }},
		{fyne.KeyUp, kit.Ctrl | kit.Shift, func() {
			w.room.Editor.WhenCurrent(func() { w.room.List.Several.Extend(-1) })
		}},
		{fyne.KeyDown, kit.Ctrl | kit.Shift, func() { w.room.List.Several.Extend(1) }},
		{fyne.KeyEnd, kit.Ctrl, inRoom(func() { w.room.ToNewest() })},
		{fyne.KeyM, fyne.KeyModifierControl, inRoom(func() { w.room.ToMention() })}, // Command+M minimizes
		{fyne.KeyG, kit.Ctrl, inRoom(func() { w.room.Cards.ShowOpen() })},
		{fyne.KeyP, kit.Ctrl, func() { w.room.Pins.Next() }},
		{fyne.KeyT, kit.Ctrl | kit.Shift, forChosen(action.Set.Pin)},
		{fyne.KeyA, kit.Ctrl | kit.Shift, forChosen(action.Set.Archive)},
		{fyne.KeyS, kit.Ctrl | kit.Shift, forChosen(action.Set.ToggleMute)},
		{fyne.KeyR, kit.Ctrl, forChosen(action.Set.Read)},
	}
	digits := []fyne.KeyName{
		fyne.Key1, fyne.Key2, fyne.Key3, fyne.Key4, fyne.Key5, fyne.Key6, fyne.Key7, fyne.Key8, fyne.Key9,
	}
	for i, key := range digits {
		all = append(all, shortcut{key, kit.Ctrl, func() {
			if rooms := w.rooms.Rooms; i < len(rooms) {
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

// shortcut runs the window's binding for s and reports whether there is one. A focused text field receives
// shortcuts before the window does.
func (w *Window) shortcut(s fyne.Shortcut) bool {
	c, ok := s.(*desktop.CustomShortcut)
	if !ok || c.KeyName == fyne.KeyLeft && !w.panes.narrow { // in a wide window, leave Alt+Left to text fields
		return false
	}
	for _, s := range w.shortcuts() {
		if s.key == c.KeyName && s.modifier == c.Modifier {
			endsWindow := s.key == fyne.KeyQ || s.key == fyne.KeyW
			if (w.main.Visible() || endsWindow) && !w.covered() {
				s.do()
			}
			return true
		}
	}
	return false
}

// covered reports whether a menu or dialog is open.
func (w *Window) covered() bool { return w.win.Canvas().Overlays().Top() != nil }

// typedKey handles keys when no widget has the focus, for example after a click on a button.
func (w *Window) typedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyEscape:
		w.escape()
	case fyne.KeyF3:
		if w.atRoom() {
			w.pages.stepFinder()
		}
	case fyne.KeyPageUp, fyne.KeyPageDown, fyne.KeyHome, fyne.KeyEnd, desktop.KeyMenu, fyne.KeyF10:
		if w.atRoom() {
			w.room.Paging(e)
		}
	}
}

// typedRune passes a typed character to the composer of the open room.
func (w *Window) typedRune(r rune) {
	field := w.room.Editor.Field
	room, _ := w.shown.OpenedRoom()
	switch {
	case !w.atRoom():
	case !field.Disabled():
		w.win.Canvas().Focus(field)
		field.TypedRune(r)
	case room.Waiting.Reason == chat.WaitRequest:
		field.Fill(field.Text + string(r))
		w.notice.InfoBriefly(kit.Tr(phrase.TypedIsDraft), "", w.session.Post)
	default:
		w.notice.InfoBriefly(kit.Tr(phrase.CannotWriteHere), "", w.session.Post)
	}
}

// typedShortcut handles the shortcuts that the message list does not use. Pasted text goes to the composer.
func (w *Window) typedShortcut(s fyne.Shortcut) {
	if w.shortcut(s) || !w.atRoom() || w.room.Editor.Field.Disabled() {
		return
	}
	if _, ok := s.(*fyne.ShortcutPaste); ok {
		w.win.Canvas().Focus(w.room.Editor.Field)
		w.room.Editor.Field.TypedShortcut(s)
	}
}

// atRoom reports whether the conversation is visible and no menu or dialog covers it.
func (w *Window) atRoom() bool {
	return w.roomShown() && !w.covered()
}

// roomShown reports whether the conversation is drawn, even if behind a dialog.
func (w *Window) roomShown() bool {
	showsOnlyList := w.panes.narrow && w.panes.rooms
	return w.main.Visible() && w.room.Root.Visible() && !showsOnlyList
}

// escape closes or cancels the topmost thing that is open, and puts the cursor back into the composer.
func (w *Window) escape() {
	switch {
	case !w.main.Visible() || w.covered():
		return
	case w.panes.narrow && w.panes.rooms:
		w.pages.closeFinder()
		w.rooms.ShowArchived(false)
		return
	case w.pages.network.Visible():
		w.pages.closeNetwork()
	case w.pages.shared.Root.Visible():
		w.pages.closeShared()
	case w.room.Search.InRoom.Root.Visible():
		w.pages.closeFinder()
	case w.rooms.Search.Entry.Text != "":
		w.pages.closeSearch()
	case w.room.List.Several.Active():
		w.room.List.Several.Clear()
	case w.room.List.Unselect():
	case !w.room.Editor.Reply.To.Edits && w.room.Downloads.Voice.Escape():
		if w.covered() {
			return // the question keeps the focus
		}
	case w.room.Editor.Reply.To.ID != "":
		w.room.List.ClearHighlight()
		w.room.Editor.SetReply(rowview.Quote{})
	case w.room.List.ClearHighlight():
	case w.notice.Root.Visible():
		w.notice.Dismiss()
	case w.panes.narrow:
		w.panes.showRooms()
	case w.rooms.ShowArchived(false):
	case !w.room.List.Stuck:
		if room, _ := w.shown.OpenedRoom(); room.Unread == 0 { // scrolling to the end would mark everything as read
			w.room.ToNewest()
		}
	}
	w.restoreFocus()
}

func anyRoom(*chat.Room) bool { return true }

// stepRoom opens the next room in the list for which wanted is true, or the previous one if by is -1. It
// wraps around.
func (w *Window) stepRoom(by int, wanted func(*chat.Room) bool) {
	if next := present.NextRoom(w.rooms.Rooms, w.shown.Room, by, wanted); next != "" {
		w.openRoom(next)
	}
}
