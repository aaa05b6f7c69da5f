package ui

import (
	"bytes"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// trayWait is how long a window that starts hidden waits for a tray to appear. At login, the tray may start
// later than this program.
const trayWait = 10 * time.Second

// ShowInTray is an alternative to Show that starts with the window hidden. The window opens anyway if the
// desktop turns out to have no tray, but marks nothing as read before the first input.
func (w *Window) ShowInTray() {
	w.hidden, w.unopened = true, true
	w.attention.isIdle = w.config.WatchInput != nil
	w.updateVisibility()
	if !w.tray.available() {
		time.AfterFunc(trayWait, func() { kit.Post(w.TrayChanged) })
	}
}

// Raise brings the window to the front at the user's request, restoring it from the tray if necessary.
func (w *Window) Raise() {
	w.attention.noteInput()
	w.unhide()
}

// unhide is like Raise, but does not assume that the user is there.
func (w *Window) unhide() {
	w.hidden, w.unopened = false, false
	w.updateVisibility()
	w.win.Show()
	w.win.RequestFocus()
}

// OnClosed registers f to be called when the window is closed, as opposed to hidden in the tray.
func (w *Window) OnClosed(f func()) { w.win.SetOnClosed(f) }

// Quitting drops the window's pending timers and updates. Call it before the toolkit stops.
func (w *Window) Quitting() { kit.StopPosting() }

// OpenRoom raises the window and opens the given room.
func (w *Window) OpenRoom(room string) {
	w.Raise()
	if roomtext.HasRoom(w.shown.View.Rooms, room) {
		w.openRoom(room)
	}
}

// OpenLink raises the window and offers to join the room of an invite link.
func (w *Window) OpenLink(link string) {
	w.Raise()
	w.OpenInvite(link)
}

// TrayChanged must be called when the desktop's tray appears or disappears.
func (w *Window) TrayChanged() {
	if w.hidden && !w.tray.available() {
		w.unhide()
	}
}

func (t *tray) available() bool { return t.exists != nil && t.exists() }

// build installs the tray menu, even if the desktop's tray has not appeared yet, because Fyne can only start
// its tray support before the app runs.
func (t *tray) build() {
	app, ok := t.app.(desktop.App)
	if !ok || t.exists == nil {
		return
	}
	quit := fyne.NewMenuItem(kit.Tr(phrase.Quit), t.OnQuit)
	quit.IsQuit = true
	app.SetSystemTrayMenu(fyne.NewMenu(kit.Tr(phrase.AppName), fyne.NewMenuItem(kit.Tr(phrase.Open), t.OnOpen), quit))
}

// quit exits the program. It asks for confirmation if that would lose or interrupt something.
func (w *Window) quit() {
	if unsent := w.uploads.TakeUnconfirmed(); unsent != nil {
		w.uploads.Queue.Keep(unsent)
	}
	w.room.Editor.Previews.Flush()
	w.room.Downloads.Voice.Finish()
	w.session.files.ReleaseTexts()
	w.quitDialog.uploading = w.session.files.Rooms
	w.quitDialog.unsent, w.quitDialog.recorded = w.session.Waiting, w.room.Downloads.Voice.Rooms
	if w.quitDialog.atStake().none() {
		w.end()
		return
	}
	w.Raise()
	w.quitDialog.ask(w.win)
}

func (w *Window) end() {
	if w.unopened { // the toolkit does not close a window that was never open
		w.app.Quit()
		return
	}
	w.win.Close()
}

// mark puts a dot on the icon in the tray while there are unread messages.
func (t *tray) mark(unread bool) {
	app, ok := t.app.(desktop.App)
	if !ok || t.exists == nil || unread == t.marked {
		return
	}
	t.marked = unread
	icon := kit.AppIcon()
	if unread {
		const dot = `<circle cx="392" cy="120" r="108" fill="#dc2626" stroke="#ffffff" stroke-width="24"/></svg>`
		icon = fyne.NewStaticResource("unread.svg", bytes.Replace(icon.Content(), []byte("</svg>"), []byte(dot), 1))
	}
	app.SetSystemTrayIcon(icon)
}

// close handles the window's close button.
func (w *Window) close() {
	if !w.settings.CloseToTray || !w.tray.available() {
		w.quit()
		return
	}
	w.hide()
}

// hide puts the window into the tray.
func (w *Window) hide() {
	w.quitDialog.cancel()
	w.room.Downloads.Voice.Finish()
	w.hidden = true
	w.updateVisibility() // before Hide, which is slow
	w.win.Hide()
	if !w.settings.ToldOfTray && w.config.Notify != nil {
		w.config.Notify(Notification{
			Title: kit.Tr(phrase.TrayRuns),
			Text:  kit.Tr(phrase.TrayRunsAbout),
			Open:  kit.Tr(phrase.Open),
		})
		w.changeSettings(func(s *Settings) { s.ToldOfTray = true })
	}
}

// tray is the program's icon in the desktop's tray.
type tray struct {
	OnOpen, OnQuit func()

	app fyne.App
	// exists reports whether the desktop currently has a tray. It is nil if the desktop never has one.
	exists func() bool
	marked bool // the icon shows the unread dot
}
