// Package ui is the window: it shows snapshots of a node and turns what a
// person does into calls of it. It knows nothing of networks, disks or orders.
//
// One goroutine, in loop.go, waits for changes, reads what the window needs and
// hands over an immutable state; the widgets live on the toolkit's goroutine
// alone and hold no locks. Widgets report through On… callbacks and decide
// nothing: what is to be done stands in this file.
package ui

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// Window is the one window of the program.
type Window struct {
	app  fyne.App
	win  fyne.Window
	loop *connection

	next chan *connection // takes the place of loop in Run

	config   Config
	settings Settings
	front    bool // the window has the focus
	hidden   bool // it is in the tray
	unopened bool // it has been there since the start
	looking  bool // the person has the open room before the eyes

	*memory
	*conversation
	*uploads
	*pages
	menu       *roomMenus
	tray       tray
	onboarding *onboarding
	absence    *absence
	rooms      *roomList
	notice     *notice
	dialogs    *dialogs
	main       *fyne.Container
	panes      *panes

	shown   state
	nearby  func() // stops the look for rooms nearby while the first one is chosen; nil when there is none
	invited string // an invite from outside that waits for the window to be ready
	offered *sheet // that asks about the last such invite

	revealed func() // to be called when another page of the window is shown
}

// New makes the window; it shows nothing of the node before Run. It is to be
// called, like every method but Run, on the toolkit's goroutine.
func New(app fyne.App, config Config) (*Window, error) {
	if config.Settings == (Settings{}) {
		config.Settings = DefaultSettings()
	}
	if err := config.Settings.apply(app); err != nil {
		return nil, err
	}
	w := &Window{app: app, next: make(chan *connection, 1), config: config, settings: config.Settings, front: true, looking: true}
	w.tray = tray{OnOpen: w.Raise, OnQuit: w.quit, app: app, exists: config.HasTray}
	app.SetIcon(appIcon())
	w.win = app.NewWindow(tr(textAppName))
	w.win.SetPadded(false)
	w.win.SetMaster()
	w.win.SetCloseIntercept(w.close)
	size := fyne.NewSize(1100, 680) // fits a laptop with 768 lines
	if config.State.Width > 0 {
		size = fyne.NewSize(config.State.Width, config.State.Height)
	}
	w.win.Resize(size)
	w.connect(config.Source)
	w.build()
	w.addShortcuts()
	app.Lifecycle().SetOnEnteredForeground(func() { w.setFront(true) })
	app.Lifecycle().SetOnExitedForeground(func() { w.setFront(false) })
	if config.Trouble != nil {
		w.notice.say(tr(textReset), "")
	}
	return w, nil
}

// build makes all widgets, in the language and the size of text that are set.
func (w *Window) build() {
	w.notice = newNotice()
	w.panes = &panes{OnChange: w.paned, OnTurn: w.home, rooms: w.panes != nil && w.panes.rooms}
	w.dialogs = newDialogs(w)
	w.rooms = newRoomList()
	w.buildChat()
	w.buildMain()
	w.buildOnboarding()
	w.buildAbsence()
	root := &whole{tip: newTip(), OnSize: func() { w.keep() }, OnBare: w.home}
	content := container.New(root, container.NewStack(w.main, w.onboarding.root, w.absence.root), w.notice.root, root.tip.root)
	w.revealed = func() { relayout(content) }
	w.notice.OnSize = w.revealed
	w.main.Hide()
	w.onboarding.root.Hide()
	w.win.SetContent(content)
	w.win.SetTitle(tr(textAppName))
	w.tray.buildTray()
}

// rebuild makes all widgets again and shows what was shown. No sheet is open.
func (w *Window) rebuild() {
	w.closeShared()
	w.closeNetwork()
	was := w.shown
	at := w.list.position()
	w.drafts[was.room], w.places[was.room] = w.draft(), at
	w.build()
	w.shown = state{jumps: was.jumps}
	if was.view.NodeID == "" {
		return // nothing was shown yet
	}
	w.show(&was)
	if at != (place{}) {
		w.list.goTo(aim{kind: aimPlace, key: at.id, bottom: at.bottom})
	}
	w.loop.lookAgain() // for rows in the language that is set now
}

// retitle has the window's title count what is unread, as a task bar shows it, and marks the
// icon in the tray. Muted rooms do not count.
func (w *Window) retitle() {
	unread := 0
	for i := range w.shown.view.Rooms {
		if r := &w.shown.view.Rooms[i]; r.Settings.Notify != chat.NotifyNone {
			unread += r.Unread
		}
	}
	w.tray.markTray(unread > 0)
	title := tr(textAppName)
	if unread > 0 {
		title += " (" + count(uint64(unread)) + ")"
	}
	if w.win.Title() != title {
		w.win.SetTitle(title)
	}
}

// Show opens the window.
func (w *Window) Show() { w.win.Show() }

func (w *Window) buildMain() {
	w.pages = newPages(w.conversation, w.loop, &w.shown, w.panes)
	w.pages.OnDone, w.pages.OnCover, w.network.OnShortcut = w.home, w.look, w.shortcut
	w.menu = &roomMenus{dialogs: w.dialogs, pages: w.pages, shown: &w.shown}
	w.header.OnMenu = w.menu.openMenu

	w.rooms.OnOpen = w.openRoom
	w.rooms.OnNotes = func() { w.dialogs.openDirect("", w.notice.fail) }
	w.rooms.OnNew, w.rooms.OnJoin = w.dialogs.askNewRoom, func() { w.dialogs.askJoin("") }
	w.rooms.OnMenu, w.rooms.OnSettings = w.menu.roomMenu, w.showSettings

	room := container.NewStack(w.chat, w.network, w.shared.root)
	w.panes.side, w.panes.room, w.panes.back = w.rooms.root, room, w.back
	w.main = container.NewStack(newGround(theme.ColorNameBackground, 0), container.New(w.panes, w.rooms.root, room))
	w.panes.size = w.main.Size
}

// show brings every widget up to the snapshot s.
func (w *Window) show(s *state) {
	before := w.shown
	w.shown = *s
	portraits.set(s.view.Portraits)
	if s.looks != before.looks {
		w.dialogs.membersChanged()
	}
	if s.revisions != before.revisions {
		w.dialogs.revised()
	}
	w.retitle()
	if w.absence.set(s) {
		w.revealed()
		return
	}
	if s.view.Username == "" || len(s.view.Rooms) == 0 {
		w.main.Hide()
		w.onboarding.set(s)
		w.welcome(s.view.Username != "")
		w.revealed()
		return
	}
	entered := s.room != before.room || w.onboarding.root.Visible()
	w.onboarding.root.Hide()
	w.main.Show()
	w.revealed()
	w.roomsChanged(before.view.Rooms)
	room, ok := s.openRoom()
	if !ok {
		w.listRooms()
		return
	}
	w.header.set(room)
	trouble, whyClosed := roomTexts(&s.view, &room)
	if s.link.differs == room.ID {
		trouble = tr(textWaitDiffers)
	}
	if resized := w.waiting.set(trouble); w.door.set(&room) || resized {
		relayout(w.chat)
	}
	if w.pins.set(s.pins, mayPin(&room)) {
		relayout(w.chat)
	}
	w.listed = s.room
	if s.room != before.room {
		w.places[before.room] = w.list.position()
		w.list.several.clear()
		w.list.clear(s.jumps == before.jumps || s.aim.kind == aimEnd)
		if s.room == successorOf(before.room, before.view.Rooms, s.view.Rooms) {
			w.drafts[s.room] = draft{text: w.composer.Text}
		}
		w.swapDraft(before.room, s.room)
		w.closeFinder()
	}
	w.listRooms()
	if s.room != before.room || s.jumps != before.jumps {
		w.closeNetwork()
	}
	if s.room == before.room && s.jumps == before.jumps && s.newer && w.list.stuck {
		// The person went to the end while an older page was on its way.
		w.loop.goToNewest()
		return
	}
	w.showMessages(s, room.Total, s.jumps != before.jumps)
	if s.room != before.room || s.jumps != before.jumps && s.aim.kind == aimMessage {
		w.closeShared()
	}
	w.shared.renew()
	w.tellNew(room.Unread)
	w.stuck(w.list.stuck)
	w.showHint(&room, len(s.rows) == 0)
	if _, searches := w.win.Canvas().Focused().(*pickEntry); w.allowWriting(&room, whyClosed) && !searches {
		w.win.Canvas().Focus(w.composer)
	}
	if entered {
		w.home()
		w.welcome(false)
	}
	w.advise(w.notice, &room)
	w.keep()
}

// showMessages brings the messages up to date; of the room there are so many in all. With
// jump the list goes where the snapshot says.
func (c *conversation) showMessages(s *state, all uint64, jump bool) {
	if jump {
		c.list.stuck = s.aim.kind == aimEnd
	}
	c.list.before, c.list.all = s.before, all
	c.list.setRows(s.rows, s.older, s.newer)
	c.list.several.hold(s.messages)
	c.forgetDeleted()
	if !jump {
		return
	}
	c.list.goTo(s.aim)
	c.seeking = false
	c.OnJump()
	if s.aim.kind == aimMessage {
		c.fade(s.aim.key)
	}
}

// listRooms brings the list of rooms up to date.
func (w *Window) listRooms() {
	drafts := map[string]string{}
	for room, d := range w.drafts {
		if strings.TrimSpace(d.text) != "" && room != w.shown.room {
			drafts[room] = d.text
		}
	}
	open := w.shown.room
	if w.panes.narrow && w.panes.rooms {
		open = "" // so that each room can be chosen
	}
	w.rooms.set(&w.shown, open, drafts)
}

func (w *Window) openRoom(room string) {
	w.panes.showRoomPane()
	if room == w.shown.room {
		w.closeShared()
		w.closeNetwork()
		w.home()
		return
	}
	w.notice.hide()
	w.loop.openRoom(room, w.places[room])
}

// home puts the cursor where people write, or into what stands in that place.
func (w *Window) home() {
	var to fyne.Focusable = w.composer
	switch {
	case !w.main.Visible():
		return
	case w.panes.narrow && w.panes.rooms:
		to = w.rooms.list
	case w.network.Visible():
		to = w.network
	case w.shared.root.Visible():
		to = w.shared.shelf
	case w.list.several.active():
		to = w.list
	}
	w.win.Canvas().Focus(to)
}

// entered opens a room that was made or joined just now.
func (w *Window) entered(room string) {
	w.panes.showRoomPane()
	w.loop.openRoom(room, place{})
}

// forOpen makes show one of the open room, if there is one.
func (w *Window) forOpen(show func(chat.Room)) func() {
	return func() {
		if room, ok := w.shown.openRoom(); ok {
			show(room)
		}
	}
}
