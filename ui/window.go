// Package ui implements the frame of the desktop window, using the Fyne toolkit. It owns the settings, the
// tray icon, the keyboard shortcuts and the state that is saved across restarts. It contains no networking,
// storage or ordering logic.
//
// A [Window] displays one [Source] at a time: the local node or a remote one. A present.Session delivers
// immutable snapshots of that node, and the window updates its views from each snapshot. Each large view is a
// package below ui/internal. A view receives a few inputs and On… callbacks, never the Window; wiring.go
// connects them.
//
// All widgets are used only on the toolkit's goroutine, and so need no locks.
package ui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/chair"
	"tertulia/ui/internal/conversation"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/poster"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/welcome"
)

// Window is the program's main window.
type Window struct {
	app     fyne.App
	win     fyne.Window
	session *connection

	next chan *connection // passes the replacement session to Run

	config   Config
	settings Settings
	front    bool // the window has the focus
	hidden   bool // the window is hidden in the tray
	unopened bool // the window started in the tray and was never shown
	looking  bool // the user can see the open room

	attention   attention
	uncoverings int // the calls of overlaysChanged whose uncoveredDelay has not passed

	viewState  *viewState
	room       *conversation.View
	chair      *chair.Panel
	uploads    *files.Uploads
	pages      *pages
	menu       *roomMenus
	tray       tray
	posters    poster.Files
	onboarding *welcome.Page
	connecting *welcome.ConnectingPage
	rooms      *rooms.List
	notice     *kit.Notice
	dialogs    *dialogs
	main       *fyne.Container
	panes      *panes

	shown         present.Snapshot
	stopNearby    func()     // stops discovery of nearby rooms; nil if not running
	pendingInvite string     // an invite link to offer once the main view is visible
	joinDialog    *kit.Sheet // the join dialog for the last invite link
	quitDialog    quitDialog

	relayout func() // redoes the layout; call it after switching pages
}

// New creates the window, which shows no data until Run is called. New and all methods except Run must be
// called on the toolkit's goroutine.
func New(app fyne.App, config Config) (*Window, error) {
	if config.Settings == (Settings{}) {
		config.Settings = DefaultSettings()
	}
	followDesktop(app)
	if err := config.Settings.apply(app); err != nil {
		return nil, err
	}
	w := &Window{
		app:      app,
		next:     make(chan *connection, 1),
		config:   config,
		settings: config.Settings,
		front:    true,
		looking:  true,
	}
	w.attention = attention{
		OnChange: w.updateVisibility,
		later:    func(wait time.Duration, do func()) { w.session.later(wait, do) },
		timeout:  idleAfter,
	}
	w.tray = tray{OnOpen: w.Raise, OnQuit: w.quit, app: app, exists: config.HasTray}
	w.quitDialog = quitDialog{OnQuit: w.end, OnTray: w.hide, shown: &w.shown, hasTray: w.tray.available}
	app.SetIcon(kit.AppIcon())
	w.win = app.NewWindow(kit.Tr(phrase.AppName))
	w.win.SetPadded(false)
	w.win.SetMaster()
	w.win.SetCloseIntercept(w.close)
	size := fyne.NewSize(1100, 680) // fits a laptop screen 768 pixels high
	if config.State.Width > 0 {
		size = fyne.NewSize(config.State.Width, config.State.Height)
	}
	w.win.Resize(size)
	w.connect(config.Source)
	w.build()
	w.addShortcuts()
	app.Lifecycle().SetOnEnteredForeground(w.enterForeground)
	app.Lifecycle().SetOnExitedForeground(func() { w.setFront(false) })
	if config.Trouble != nil {
		w.notice.Info(kit.Tr(phrase.Reset), "")
	}
	return w, nil
}

// build creates all widgets with the current language and text size.
func (w *Window) build() {
	w.notice = kit.NewNotice()
	was := cmp.Or(w.panes, &panes{width: w.config.State.ListWidth})
	w.panes = &panes{OnChange: w.panesChanged, OnTurn: w.restoreFocus, rooms: was.rooms, width: was.width}
	w.dialogs = newDialogs(w)
	w.rooms = rooms.NewList(w.session.later)
	w.buildChat()
	w.dialogs.ChoosePicture = w.uploads.ChoosePicture
	w.buildMain()
	w.buildOnboarding()
	w.buildConnecting()
	root := &kit.RootLayout{
		Tip:     kit.NewTip(),
		OnSize:  func() { w.saveState() },
		OnBare:  w.restoreFocus,
		OnCover: w.overlaysChanged,
	}
	screens := container.NewStack(w.main, w.onboarding.Root, w.connecting.Root)
	content := container.New(root, screens, w.notice.Root, kit.NewHover(root.Tip.Root, w.covered))
	w.relayout = func() { kit.Relayout(content) }
	w.notice.OnSize = w.relayout
	w.main.Hide()
	w.onboarding.Root.Hide()
	w.win.SetContent(content)
	w.win.SetTitle(kit.Tr(phrase.AppName))
	w.tray.build()
}

// rebuild recreates all widgets and restores their content. No dialog may be open.
func (w *Window) rebuild() {
	w.pages.closeShared()
	w.pages.closeNetwork()
	w.room.Editor.Previews.Flush()
	was := w.shown
	at := w.room.List.Place()
	w.viewState.work.Drafts[was.Room] = w.room.Editor.Draft()
	w.keepPlace()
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
		w.room.List.GoTo(present.ScrollTarget{Kind: present.ScrollToPlace, Key: at.ID, Bottom: at.Bottom})
	}
	w.session.LookAgain() // rebuilds the rows in the new language
}

// retitle puts the unread count into the window title, where task bars show it, and updates the dot on the
// tray icon.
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
	w.pages.OnDone = w.restoreFocus
	w.pages.OnCover = w.updateVisibility
	w.pages.network.OnShortcut = w.shortcut
	w.pages.connectSearch(w.rooms, w.shortcut, w.openRoom, w.openMessage, w.dialogs.members.OpenDirect)
	w.room.Playing.OnGo = w.openMessage
	w.menu = &roomMenus{dialogs: w.dialogs, pages: w.pages, folders: w.rooms.Folders, shown: &w.shown}
	w.room.Header.OnMenu = w.menu.showForOpen
	w.room.Header.OnPhones = w.forOpen(w.dialogs.invites.OnPhones)
	if d := w.dialogs; d.phones != nil { // from the invite dialog, unlike from the header, "back" returns to that dialog
		d.invites.OnPhones = func(room chat.Room) { d.phones.ShowStep(room, func() { d.invites.ShowInvite(room) }) }
	}

	w.rooms.Folders.Win = w.win
	w.rooms.Folders.Restore(w.viewState.folders)
	w.rooms.Folders.OnChange = func(all []chat.Folder) {
		w.viewState.folders = all
		w.saveState()
	}
	w.rooms.OnOpen = w.openClickedRoom
	w.rooms.OnNearby = w.dialogs.invites.ShowNearbyRooms
	w.rooms.OnNotes = func() { w.dialogs.members.OpenDirect("", kit.Tr(phrase.Notes)) }
	w.rooms.OnNew = w.dialogs.rooms.AskNewRoom
	w.rooms.OnJoin = func() { w.dialogs.invites.AskJoin("") }
	w.rooms.OnMenu = w.menu.show
	w.rooms.OnSettings = w.showSettings

	w.chair = chair.New(w.dialogs.Host, &w.shown, container.NewStack(w.room.Root, w.pages.network, w.pages.shared.Root))
	w.dialogs.OnChair = w.chair.Show
	room := w.chair.Root
	w.panes.side = w.rooms.Root
	w.panes.room = room
	w.panes.back = w.room.Back
	w.panes.edge = kit.NewEdge(w.panes.drag, w.saveState)
	split := container.New(w.panes, w.rooms.Root, room, w.panes.edge)
	w.main = container.NewStack(kit.NewBackground(theme.ColorNameBackground, 0), split)
	w.panes.size = w.main.Size
}

// show updates every widget from the snapshot s.
func (w *Window) show(s *present.Snapshot) {
	before := w.shown
	if s.Room != before.Room { // before the new room's bars shift the list
		w.keepPlace()
	}
	w.shown = *s
	pictures.Portraits.Set(s.View.Portraits)
	kit.Seating = s.AvatarColors()
	if s.Looks != before.Looks || !slices.EqualFunc(s.View.Rooms, before.View.Rooms, sameParticipants) {
		w.dialogs.MembersChanged()
	}
	if s.Looks != before.Looks && w.dialogs.phones != nil {
		w.dialogs.phones.FindOpen(w.room.Header.SetPhones)
	}
	defer w.quitDialog.update()
	if s.Revisions != before.Revisions {
		w.dialogs.messages.Revised()
	}
	if s.RoomChanges != before.RoomChanges {
		w.dialogs.RoomChanged()
	}
	w.chair.Update(s.RoomChanges != before.RoomChanges || s.Looks != before.Looks)
	w.retitle()
	if w.connecting.Set(s) {
		w.relayout()
		return
	}
	if s.View.Username == "" || !hasRooms(s) {
		w.main.Hide()
		w.onboarding.Set(s)
		w.welcome(s.View.Username != "")
		w.relayout()
		return
	}
	entered := s.Room != before.Room || w.onboarding.Root.Visible()
	w.onboarding.Root.Hide()
	w.main.Show()
	w.relayout()
	w.room.Search.RoomsChanged(before.View.Rooms)
	room, ok := s.OpenedRoom()
	if !ok {
		w.listRooms()
		return
	}
	w.room.Header.Set(room, s.Phones)
	w.pages.network.SetDelivery(present.DeliveryText(kit.Lang(), s))
	trouble, whyClosed := w.roomTexts(&room)
	w.updateBars(s, &room, trouble)
	w.room.Listed = s.Room
	if s.Room != before.Room || before.Opening {
		w.room.List.Several.Clear()
		w.room.List.Clear(s.Jumps == before.Jumps || s.Aim.Kind == present.ScrollToEnd)
	}
	if s.Room != before.Room {
		w.room.Editor.SwapDraft(before.Room, s.Room)
		w.pages.closeFinder()
	}
	w.room.Editor.MoveToSuccessors(before.View.Rooms, s.View.Rooms)
	w.listRooms()
	hasJumped := s.Jumps != before.Jumps && !before.Opening // the user may have opened a page while the room was loading
	if s.Room != before.Room || hasJumped {
		w.pages.closeNetwork()
	}
	isSamePlace := s.Room == before.Room && s.Jumps == before.Jumps
	if isSamePlace && s.Newer && w.room.List.Stuck {
		// The user scrolled to the end while an older page was loading.
		w.session.GoToNewest()
		return
	}
	// Update everything that affects the list's height before scrolling the list.
	w.updateAdvice(s, &room, entered, trouble != "")
	writesAgain := w.room.AllowWriting(&room, whyClosed)
	w.room.ShowMessages(s, room.EarlierTotal+room.Total, s.Jumps != before.Jumps)
	if s.Room != before.Room || hasJumped && s.Aim.Kind == present.ScrollToMessage {
		w.pages.closeShared()
	}
	w.pages.shared.Reload()
	w.room.UpdateUnreadCounts(&room)
	isJustLoaded := s.Room != before.Room || before.Opening
	mayHaveReactions := isJustLoaded || s.Revisions != before.Revisions
	if !s.Opening && mayHaveReactions {
		w.room.FindReactions()
	}
	w.room.SetAtEnd(w.room.List.Stuck)
	hasOnlyJoin := len(s.Messages) == 1 && s.Messages[0].Kind == chat.KindJoined
	onlyCreated := hasOnlyJoin && len(s.Rows) <= 2 && room.Members == 1 // a day, and "You created…"
	isEmpty := !s.Opening && len(s.Rows) == 0
	w.room.ShowHint(&room, isEmpty || onlyCreated)
	if _, searches := w.win.Canvas().Focused().(*kit.PickerEntry); writesAgain && !searches {
		w.win.Canvas().Focus(w.room.Editor.Field)
	}
	if field := w.room.Editor.Field; field.Disabled() && w.win.Canvas().Focused() == field {
		w.win.Canvas().Unfocus() // the toolkit drops the shortcuts that a disabled field would get
		w.restoreFocus()
	}
	if entered {
		w.restoreFocus()
		w.welcome(false)
	}
	w.room.Editor.MessagesChanged()
	w.saveState()
	if entered || s.Looks != before.Looks {
		w.syncWorkspace()
	}
}

// bannerAction returns the label and the action of the button on the warning bar. The action is nil if there is none.
func (w *Window) bannerAction(room *chat.Room, members []chat.Member, trouble string) (string, func()) {
	if dismiss := w.dismissConflicts(trouble, room); dismiss != nil {
		return kit.Tr(phrase.Close), dismiss
	}
	if w.dialogs.mailboxes != nil {
		if label, action := w.dialogs.mailboxes.Offer(room); action != nil {
			return label, action
		}
	}
	return w.dialogs.rooms.RepairOffer(room, members)
}

// updateBars updates the bars above the messages, and lays out the room again if one of them changed.
// trouble is the text of the warning bar.
func (w *Window) updateBars(s *present.Snapshot, room *chat.Room, trouble string) {
	changed := w.room.Waiting.SetAction(w.bannerAction(room, s.Members, trouble))
	changed = w.room.Internet.Set(roomtext.AsksInternet(&s.View, room)) || changed
	changed = w.room.Claims.Set(room) || changed
	changed = w.room.Waiting.Set(trouble) || changed
	changed = w.room.Door.Set(room) || changed
	if changed {
		kit.Relayout(w.room.Root)
	}
	cardsChanged := w.room.Cards.Update()
	pinsChanged := w.room.Pins.Set(s.Pins, roomtext.MayPin(room))
	if cardsChanged || pinsChanged {
		kit.Relayout(w.room.Root)
	}
}

// updateAdvice updates the advice bar. entered means that the room has just been opened, and trouble that it shows a
// warning bar.
func (w *Window) updateAdvice(s *present.Snapshot, room *chat.Room, entered, trouble bool) {
	if w.showOffers(room) {
		return
	}
	hasMark := !trouble && rowview.HasLastingMark(s.Rows, room, w.session.Now())
	if !w.viewState.explainMark(w.notice.Advice, room.ID, hasMark, w.room.IsWatched()) {
		w.viewState.advise(w.notice.Advice, room, entered, trouble)
	}
}

// roomTexts returns the banner of the open room, and the reason why the user cannot write there.
func (w *Window) roomTexts(room *chat.Room) (banner, whyClosed string) {
	banner, whyClosed = roomtext.RoomTexts(kit.Lang(), &w.shown.View, room)
	banner = w.withoutDismissedConflicts(banner, room)
	switch {
	case w.shown.Link.Differs == room.ID:
		banner = kit.Tr(phrase.WaitDiffers)
	case banner == "" && w.isOffline() && w.panes.narrow: // the room list, which says so otherwise, is hidden
		banner = kit.Tr(phrase.NoNetwork)
	}
	return banner, whyClosed
}

func (w *Window) isOffline() bool {
	return slices.ContainsFunc(w.shown.View.Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnNoNetwork })
}

// keepPlace remembers how far the open room is scrolled.
func (w *Window) keepPlace() {
	if !w.shown.Opening {
		w.viewState.places[w.shown.Room] = w.room.List.Place()
	}
}

// hasRooms reports whether there is a room to show.
func hasRooms(s *present.Snapshot) bool {
	return slices.ContainsFunc(s.View.Rooms, func(r chat.Room) bool {
		return r.ID == s.Room || !present.SilentRequest(r)
	})
}

// sameParticipants reports whether two rooms have the same mailboxes, and as many people on phones or waiting to be let in.
func sameParticipants(a, b chat.Room) bool {
	samePeople := a.Phones == b.Phones && a.PhonesHere == b.PhonesHere && len(a.Newcomers) == len(b.Newcomers)
	return samePeople && slices.Equal(a.Mailboxes, b.Mailboxes) && slices.Equal(a.Settlers, b.Settlers)
}

// listRooms refreshes the room list.
func (w *Window) listRooms() {
	drafts := map[string]string{}
	for room, d := range w.viewState.work.Drafts {
		if strings.TrimSpace(d.Text) != "" && room != w.shown.Room {
			drafts[room] = d.Text
		}
	}
	open := w.shown.Room
	if w.panes.narrow && w.panes.rooms {
		open = "" // select no room, so that any room can be chosen
	}
	w.rooms.Set(&w.shown, open, drafts)
}

// restoreFocus focuses the composer, or the view that replaces it.
func (w *Window) restoreFocus() {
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

// forOpen returns a function that calls show with the open room, if there is one.
func (w *Window) forOpen(show func(chat.Room)) func() {
	return func() {
		if room, ok := w.shown.OpenedRoom(); ok {
			show(room)
		}
	}
}
