package ui

import (
	"fmt"
	"time"

	"tertulia/chat"
)

// dialogs are the sheets of all views.
type dialogs struct {
	*host
	*roomDialogs
	*memberDialogs
	*inviteDialogs
	*archiveDialogs
	*messageDialogs
	*settingsDialogs
}

// newDialogs gives each view's sheets their inputs.
func newDialogs(w *Window) *dialogs {
	l, node, c := w.loop, w.loop.source.Node, &w.config
	h := &host{
		OnEnter: w.entered, Rooms: func() []chat.Room { return w.shown.view.Rooms },
		app: w.app, win: w.win, calls: l.caller, notice: w.notice,
	}
	d := &dialogs{host: h}
	d.inviteDialogs = &inviteDialogs{host: h, node: node, nearbyEvery: func() time.Duration { return l.nearbyEvery }}
	d.memberDialogs = &memberDialogs{host: h, node: node, OnInvite: d.showInvite}
	d.roomDialogs = &roomDialogs{
		host: h, node: node, members: d.memberDialogs,
		Leave: l.leave, OnLeave: w.panes.showRooms, OnJoin: func(invite string) { d.askJoin(invite) },
	}
	d.archiveDialogs = &archiveDialogs{host: h, node: node}
	d.messageDialogs = &messageDialogs{host: h, node: node, say: l.say}
	d.settingsDialogs = &settingsDialogs{
		host: h, node: node, shown: &w.shown, Version: c.Version, Commit: c.Commit, Dir: c.Dir,
		HasPassphrase: c.HasPassphrase, SetPassphrase: c.SetPassphrase, Backup: c.Backup, Restore: c.Restore,
		Links: c.Links, UseLinks: w.useLinks, DeleteRoom: d.deleteRoom,
		Describe: func() string {
			canvas, s := w.win.Canvas(), &w.settings
			return fmt.Sprintf("window %.0fx%.0f, scale %.2f, tray %t\nsettings %s %s %s %s notify=%s tray=%t",
				canvas.Size().Width, canvas.Size().Height, canvas.Scale(), w.tray.hasTray(),
				s.Language, s.Look, s.TextSize, s.Accent, s.Alert, s.CloseToTray)
		},
	}
	return d
}

// buildChat makes the views of the open room, and says what they do in the window.
func (w *Window) buildChat() {
	d, node := w.dialogs, w.loop.source.Node
	e := newEditor(d.host, node, &w.shown, w.loop.say, w.unsentWork)
	e.InSight, e.OnChange, e.OnOtherDraft, e.OnDone = w.atRoom, w.keep, w.listRooms, w.home
	s := newSearcher(d.host, &w.shown, w.loop.search, w.rooms.search)
	saver := &downloads{host: d.host, node: node, shown: &w.shown, WriteClipboard: w.config.CopyPicture}
	c := newConversation(w.loop.loop, &w.shown, e, s, saver, d.messageDialogs, node)
	c.InSight, c.OnChange, c.OnJump, c.OnDone = w.atRoom, w.keep, w.look, w.home
	c.OnInvite = func(link string) { d.askJoin(link) }
	w.conversation = c
	w.uploads = &uploads{
		host: d.host, node: node, Draft: c.caption, ChooseFiles: w.config.ChooseFiles, ReadClipboard: w.config.Paste,
		Accepts: func() bool { return w.atRoom() && !e.composer.Disabled() },
	}
	e.clip.OnTapped, e.composer.OnPaste = w.chooseFile, w.paste
	w.win.SetOnDropped(w.dropped)

	c.back.OnTapped = w.panes.showRooms
	c.header.OnInvite, c.header.OnAbout = w.forOpen(d.showInvite), w.forOpen(d.showRoom)
	c.closed.OnInvite, c.closed.OnRemove = func() { d.askJoin("") }, w.forOpen(d.askLeave)
	c.closed.direct.connect(d.roomDialogs, w.forOpen)
	c.door.OnAnswer = func(who chat.Newcomer, yes bool, done func()) { d.answer(w.shown.room, who, yes, done) }
	c.list.OnPerson = func(id, name string) { w.forOpen(func(room chat.Room) { d.showAuthor(room, id, name) })() }
	c.list.OnEscape, c.list.OnTyped, c.list.OnShortcut = w.escape, w.typedRune, w.typedShortcut
	e.composer.OnEscape, e.composer.OnShortcut = w.escape, w.shortcut

	s.finder.OnShortcut, s.everywhere.OnShortcut = w.shortcut, w.shortcut
	s.everywhere.OnDown = func() { w.win.Canvas().Focus(w.rooms.list) }
	s.OnRoom = func(room string) {
		w.closeSearch()
		w.openRoom(room)
	}
	s.OnMessage = func(room, id string) {
		w.panes.showRoomPane()
		w.loop.goToMessage(room, id)
	}
}
