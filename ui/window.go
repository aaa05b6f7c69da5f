// Package ui is the frame of the window. It owns the settings, the tray, the shortcuts and what is kept
// over a restart. It knows nothing of networks, disks or orders.
//
// A present.Session hands the window immutable snapshots. Each large view is a package below
// ui/internal. A view gets a few inputs and On… callbacks, never the Window; wiring.go connects them.
// All widgets live on the toolkit's goroutine, and hold no locks.
package ui

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/conversation"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/poster"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/welcome"
)

// Window is the one window of the program.
type Window struct {
	app     fyne.App
	win     fyne.Window
	session *connection

	next chan *connection // takes the place of session in Run

	config   Config
	settings Settings
	front    bool // the window has the focus
	hidden   bool // it is in the tray
	unopened bool // it has been there since the start
	looking  bool // the person is looking at the open room

	memory     *memory
	room       *conversation.View
	uploads    *files.Uploads
	pages      *pages
	menu       *roomMenus
	tray       tray
	posters    poster.Files
	onboarding *welcome.Page
	absence    *welcome.Absence
	rooms      *rooms.List
	notice     *kit.Notice
	dialogs    *dialogs
	main       *fyne.Container
	panes      *panes

	shown   present.Snapshot
	nearby  func()     // stops the look for rooms nearby while the first one is chosen; nil when there is none
	invited string     // an invite from outside that waits for the window to be ready
	offered *kit.Sheet // that asks about the last such invite
	leaving farewell

	revealed func() // to be called when another page of the window is shown
}

// New makes the window; it shows nothing of the node before Run. It is to be
// called, like every method but Run, on the toolkit's goroutine.
func New(app fyne.App, config Config) (*Window, error) {
	if config.Settings == (Settings{}) {
		config.Settings = DefaultSettings()
	}
	followDesktop(app)
	if err := config.Settings.apply(app); err != nil {
		return nil, err
	}
	w := &Window{app: app, next: make(chan *connection, 1), config: config, settings: config.Settings, front: true, looking: true}
	w.tray = tray{OnOpen: w.Raise, OnQuit: w.quit, app: app, exists: config.HasTray}
	w.leaving = farewell{OnQuit: w.end, OnTray: w.hide, shown: &w.shown, hasTray: w.tray.available}
	app.SetIcon(kit.AppIcon())
	w.win = app.NewWindow(kit.Tr(phrase.AppName))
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
		w.notice.Say(kit.Tr(phrase.Reset), "")
	}
	return w, nil
}

// build makes all widgets, in the language and the size of text that are set.
func (w *Window) build() {
	w.notice = kit.NewNotice()
	was := cmp.Or(w.panes, &panes{width: w.config.State.ListWidth})
	w.panes = &panes{OnChange: w.paned, OnTurn: w.home, rooms: was.rooms, width: was.width}
	w.dialogs = newDialogs(w)
	w.rooms = rooms.NewList()
	w.buildChat()
	w.buildMain()
	w.buildOnboarding()
	w.buildAbsence()
	root := &kit.Whole{Tip: kit.NewTip(), OnSize: func() { w.keep() }, OnBare: w.home}
	content := container.New(root, container.NewStack(w.main, w.onboarding.Root, w.absence.Root), w.notice.Root, kit.NewHover(root.Tip.Root, w.covered))
	w.revealed = func() { kit.Relayout(content) }
	w.notice.OnSize = w.revealed
	w.main.Hide()
	w.onboarding.Root.Hide()
	w.win.SetContent(content)
	w.win.SetTitle(kit.Tr(phrase.AppName))
	w.tray.build()
}

// rebuild makes all widgets again and shows what was shown. No sheet is open.
func (w *Window) rebuild() {
	w.pages.closeShared()
	w.pages.closeNetwork()
	was := w.shown
	at := w.room.List.Place()
	w.memory.work.Drafts[was.Room], w.memory.places[was.Room] = w.room.Editor.Draft(), at
	typed := w.onboarding
	w.build()
	w.onboarding.Name.Entry.SetText(typed.Name.Entry.Text)
	w.onboarding.Room.Entry.SetText(typed.Room.Entry.Text)
	w.onboarding.Invite.SetText(typed.Invite.Entry.Text)
	w.onboarding.Near.Set(typed.Near.Rooms)
	w.shown = present.Snapshot{Jumps: was.Jumps}
	if was.View.NodeID == "" {
		return // nothing was shown yet
	}
	w.show(&was)
	if at != (present.Place{}) {
		w.room.List.GoTo(present.Aim{Kind: present.AimPlace, Key: at.ID, Bottom: at.Bottom})
	}
	w.session.LookAgain() // for rows in the language that is set now
}

// retitle has the window's title count what is unread, as a task bar shows it, and marks the
// icon in the tray.
func (w *Window) retitle() {
	unread := present.UnreadIn(w.shown.View.Rooms)
	w.tray.mark(unread > 0)
	title := kit.Tr(phrase.AppName)
	if unread > 0 {
		title += " (" + kit.Lang().Unread(unread) + ")"
	}
	if w.win.Title() != title {
		w.win.SetTitle(title)
	}
}

// Show opens the window.
func (w *Window) Show() { w.win.Show() }

func (w *Window) buildMain() {
	w.pages = newPages(w.room, w.session, &w.shown, w.panes)
	w.pages.OnDone, w.pages.OnCover, w.pages.network.OnShortcut = w.home, w.look, w.shortcut
	w.pages.connectSearch(w.rooms, w.shortcut, w.openRoom, func(person string) { w.dialogs.members.OpenDirect(person, w.notice.Fail) })
	w.menu = &roomMenus{dialogs: w.dialogs, pages: w.pages, shown: &w.shown}
	w.room.Header.OnMenu, w.room.Header.OnPhones = w.menu.showForOpen, w.forOpen(w.dialogs.invites.OnPhones)
	if d := w.dialogs; d.phones != nil { // unlike the header's button, this way has a step before it
		d.invites.OnPhones = func(room chat.Room) { d.phones.ShowStep(room, func() { d.invites.ShowInvite(room) }) }
	}

	w.rooms.OnOpen = w.openRoom
	w.rooms.OnNotes = func() { w.dialogs.members.OpenDirect("", w.notice.Fail) }
	w.rooms.OnNew, w.rooms.OnJoin = w.dialogs.rooms.AskNewRoom, func() { w.dialogs.invites.AskJoin("") }
	w.rooms.OnMenu, w.rooms.OnSettings = w.menu.show, w.showSettings

	room := container.NewStack(w.room.Root, w.pages.network, w.pages.shared.Root)
	w.panes.side, w.panes.room, w.panes.back = w.rooms.Root, room, w.room.Back
	w.panes.edge = kit.NewEdge(w.panes.drag, w.keep)
	w.main = container.NewStack(kit.NewGround(theme.ColorNameBackground, 0), container.New(w.panes, w.rooms.Root, room, w.panes.edge))
	w.panes.size = w.main.Size
}

// show brings every widget up to the snapshot s.
func (w *Window) show(s *present.Snapshot) {
	before := w.shown
	if s.Room != before.Room { // before the bars of the next room move the list
		w.memory.places[before.Room] = w.room.List.Place()
	}
	w.shown = *s
	pictures.Portraits.Set(s.View.Portraits)
	kit.Seating = s.Seating()
	if s.Looks != before.Looks || !slices.EqualFunc(s.View.Rooms, before.View.Rooms, sameCompany) {
		w.dialogs.MembersChanged()
	}
	if s.Looks != before.Looks && w.dialogs.phones != nil {
		w.dialogs.phones.FindOpen(w.room.Header.SetPhones)
	}
	defer w.leaving.follow()
	if s.Revisions != before.Revisions {
		w.dialogs.messages.Revised()
	}
	w.retitle()
	if w.absence.Set(s) {
		w.revealed()
		return
	}
	if s.View.Username == "" || !hasRooms(s) {
		w.main.Hide()
		w.onboarding.Set(s)
		w.welcome(s.View.Username != "")
		w.revealed()
		return
	}
	entered := s.Room != before.Room || w.onboarding.Root.Visible()
	w.onboarding.Root.Hide()
	w.main.Show()
	w.revealed()
	w.room.Search.RoomsChanged(before.View.Rooms)
	room, ok := s.OpenedRoom()
	if !ok {
		w.listRooms()
		return
	}
	w.room.Header.Set(room)
	w.pages.network.SetDelivery(present.DeliveryText(kit.Lang(), s))
	trouble, whyClosed := present.RoomTexts(kit.Lang(), &s.View, &room)
	if s.Link.Differs == room.ID {
		trouble = kit.Tr(phrase.WaitDiffers)
	}
	offered := w.dialogs.mailboxes != nil && w.room.Waiting.Offer(w.dialogs.mailboxes.Offer(&room))
	if resized := w.room.Waiting.Set(trouble); w.room.Door.Set(&room) || resized || offered {
		kit.Relayout(w.room.Root)
	}
	if docked := w.room.Cards.Follow(); w.room.Pins.Set(s.Pins, present.MayPin(&room)) || docked {
		kit.Relayout(w.room.Root)
	}
	w.room.Listed = s.Room
	if s.Room != before.Room {
		w.room.List.Several.Clear()
		w.room.List.Clear(s.Jumps == before.Jumps || s.Aim.Kind == present.AimEnd)
		if s.Room == present.SuccessorOf(before.Room, before.View.Rooms, s.View.Rooms) {
			w.memory.work.Drafts[s.Room] = composer.Draft{Text: w.room.Editor.Field.Text}
		}
		w.room.Editor.SwapDraft(before.Room, s.Room)
		w.pages.closeFinder()
	}
	w.listRooms()
	if s.Room != before.Room || s.Jumps != before.Jumps {
		w.pages.closeNetwork()
	}
	if s.Room == before.Room && s.Jumps == before.Jumps && s.Newer && w.room.List.Stuck {
		// The person went to the end while an older page was on its way.
		w.session.GoToNewest()
		return
	}
	// All that takes height from the list comes before the list goes to its place.
	w.memory.advise(w.notice.Advice, &room, s.View.Warnings, entered, trouble != "")
	writesAgain := w.room.AllowWriting(&room, whyClosed)
	w.room.ShowMessages(s, room.Total, s.Jumps != before.Jumps)
	if s.Room != before.Room || s.Jumps != before.Jumps && s.Aim.Kind == present.AimMessage {
		w.pages.closeShared()
	}
	w.pages.shared.Renew()
	w.room.TellNew(&room)
	w.room.Stuck(w.room.List.Stuck)
	w.room.ShowHint(&room, len(s.Rows) == 0)
	if _, searches := w.win.Canvas().Focused().(*kit.PickerEntry); writesAgain && !searches {
		w.win.Canvas().Focus(w.room.Editor.Field)
	}
	if field := w.room.Editor.Field; field.Disabled() && w.win.Canvas().Focused() == field {
		w.win.Canvas().Unfocus() // the toolkit drops the shortcuts that a disabled field would get
		w.home()
	}
	if entered {
		w.home()
		w.welcome(false)
	}
	w.keep()
}

// hasRooms reports whether there is a room to show.
func hasRooms(s *present.Snapshot) bool {
	return slices.ContainsFunc(s.View.Rooms, func(r chat.Room) bool { return r.ID == s.Room || !present.SilentRequest(r) })
}

// sameCompany reports whether two rooms have the same mailboxes, and as many people on phones or waiting to be let in.
func sameCompany(a, b chat.Room) bool {
	return a.Phones == b.Phones && a.PhonesHere == b.PhonesHere && len(a.Newcomers) == len(b.Newcomers) &&
		slices.Equal(a.Mailboxes, b.Mailboxes) && slices.Equal(a.Settlers, b.Settlers)
}

// listRooms brings the list of rooms up to date.
func (w *Window) listRooms() {
	drafts := map[string]string{}
	for room, d := range w.memory.work.Drafts {
		if strings.TrimSpace(d.Text) != "" && room != w.shown.Room {
			drafts[room] = d.Text
		}
	}
	open := w.shown.Room
	if w.panes.narrow && w.panes.rooms {
		open = "" // so that each room can be chosen
	}
	w.rooms.Set(&w.shown, open, drafts)
}

func (w *Window) openRoom(room string) {
	w.panes.showRoomPane()
	if room == w.shown.Room {
		w.pages.closeShared()
		w.pages.closeNetwork()
		w.home()
		return
	}
	w.notice.Hide()
	w.session.OpenRoom(room, w.memory.places[room])
}

// home puts the cursor into the composer, or into the view that replaces it.
func (w *Window) home() {
	w.room.List.Animate()
	w.room.Cards.Redraw()
	var to fyne.Focusable = w.room.Editor.Field
	switch {
	case !w.main.Visible():
		return
	case w.panes.narrow && w.panes.rooms:
		to = w.rooms.List
	case w.pages.network.Visible():
		to = w.pages.network
	case w.pages.shared.Root.Visible():
		to = w.pages.shared.Shelf
	case w.room.List.Several.Active(), w.room.Editor.Field.Disabled():
		to = w.room.List
	}
	w.win.Canvas().Focus(to)
}

// entered opens a room that was made or joined just now.
func (w *Window) entered(room string) {
	w.panes.showRoomPane()
	w.rooms.Lift(room)
	w.session.OpenRoom(room, present.Place{})
}

// forOpen makes show one of the open room, if there is one.
func (w *Window) forOpen(show func(chat.Room)) func() {
	return func() {
		if room, ok := w.shown.OpenedRoom(); ok {
			show(room)
		}
	}
}
