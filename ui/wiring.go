package ui

import (
	"fmt"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/capability"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/archive"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/conversation"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/finder"
	"tertulia/ui/internal/invites"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/mailboxes"
	"tertulia/ui/internal/members"
	"tertulia/ui/internal/messages"
	"tertulia/ui/internal/phones"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/settings"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/voice"
)

// dialogs groups the dialogs of all views.
type dialogs struct {
	*sheets.Host
	rooms    *rooms.Dialogs
	members  *members.Dialogs
	invites  *invites.Dialogs
	archive  *archive.Dialogs
	messages *messages.Dialogs
	settings *settings.Dialogs
	phones   *phones.Dialogs // nil if the node serves no phones

	mailboxes *mailboxes.Dialogs // nil if the node does not support mailboxes
}

// newDialogs creates each view's dialogs and wires up their dependencies.
func newDialogs(w *Window) *dialogs {
	l := w.session
	node := w.session.source.Node
	c := &w.config
	h := &sheets.Host{
		OnEnter:  w.entered,
		OnAwait:  w.awaitRoom,
		Rooms:    func() []chat.Room { return w.shown.View.Rooms },
		Warnings: func() []chat.Warning { return w.shown.View.Warnings },
		App:      w.app,
		Win:      w.win,
		Calls:    l.Calls,
		Notice:   w.notice,
		Actor:    l.orderedNode(),
		Settings: &present.Settings{Calls: l.Calls, Node: node},
		MarkRead: l.MarkRoomRead,
	}
	if c.SetAutostart != nil && !w.isRemote() {
		h.StartAtLogin = func() error { return c.SetAutostart(true) }
	}
	d := &dialogs{Host: h}
	d.invites = &invites.Dialogs{Host: h, Node: node, NearbyEvery: func() time.Duration { return l.nearbyEvery }}
	d.members = &members.Dialogs{Host: h, Node: node, OnInvite: d.invites.ShowInvite}
	d.archive = &archive.Dialogs{Host: h, Node: node}
	d.rooms = &rooms.Dialogs{
		Host:     h,
		Node:     node,
		Members:  d.members,
		OnImport: d.archive.AskImport,
		Leave:    l.leave,
		OnLeave:  w.panes.showRooms,
		OnJoin:   func(invite string) { d.invites.AskJoin(invite) },
	}
	d.invites.OnPeople = d.rooms.AskPeople
	if serving := capability.Of(node).Phones; serving != nil {
		d.phones = &phones.Dialogs{
			Host:      h,
			Node:      serving,
			Elsewhere: w.isRemote(),
			Posters:   &w.posters,
			LetIn:     d.rooms.LetIn,
			OnWaiting: d.rooms.AskAbout,
			OnPerson:  d.members.ShowAuthor,
		}
		d.invites.OnPhones = d.phones.ShowRoom
		w.panes.OnLayout = d.phones.FollowWindow
	}
	if mailing := capability.Of(node).Mailboxes; mailing != nil {
		d.mailboxes = &mailboxes.Dialogs{
			Host:         h,
			Node:         mailing,
			Warnings:     func() []chat.Warning { return w.shown.View.Warnings },
			OnLongOutage: l.LookAgain,
			Later:        l.later,
		}
		d.rooms.MailboxPart = d.mailboxes.Section
		d.members.OnSettle = d.mailboxes.AskMember
		d.invites.OnMailbox = func(link string) *kit.Sheet { return d.mailboxes.AskWhere(link, w.shown.Room) }
	}
	d.messages = &messages.Dialogs{Host: h, Node: node, Say: l.Send}
	d.settings = &settings.Dialogs{
		Host:          h,
		Node:          node,
		Shown:         &w.shown,
		Version:       c.Version,
		Commit:        c.Commit,
		Dir:           c.Dir,
		HasPassphrase: c.HasPassphrase,
		SetPassphrase: c.SetPassphrase,
		Backup:        c.Backup,
		Restore:       c.Restore,
		StartAfresh:   c.StartAfresh,
		IsRemote:      w.isRemote,
		Links:         c.Links,
		UseLinks:      w.useLinks,
		DeleteRoom:    d.rooms.DeleteRoom,
		Describe: func() string {
			canvas, s := w.win.Canvas(), &w.settings
			return fmt.Sprintf("window %.0fx%.0f, scale %.2f, tray %t\nsettings %s %s %s %s notify=%s tray=%t",
				canvas.Size().Width, canvas.Size().Height, canvas.Scale(), w.tray.available(),
				s.Language, s.Look, s.TextSize, s.Accent, s.Alert, s.CloseToTray)
		},
	}
	return d
}

// buildChat creates the views of the open room and connects their callbacks to the window.
func (w *Window) buildChat() {
	d, node := w.dialogs, w.session.source.Node
	e := composer.New(d.Host, node, &w.shown, w.session.send, w.viewState.work)
	e.InSight = w.atRoom
	e.OnChange = w.saveState
	e.OnOtherDraft = w.listRooms
	e.OnDone = w.restoreFocus
	w.setUpSpelling(e)
	w.setUpPreviews(e.Previews)
	s := finder.New(d.Host, &w.shown, node, w.rooms.Search)
	saver := &files.Downloads{
		Host:           d.Host,
		Node:           node,
		Shown:          &w.shown,
		WriteClipboard: w.config.CopyPicture,
		Open:           w.config.OpenFile,
		Reveal:         w.config.ShowInFolder,
	}
	desk := cards.New(d.Host, w.session.orderedNode(), &w.shown, w.session.Send)
	desk.Hidden = func() bool { return w.hidden || w.room.Cards != desk || !w.roomShown() }
	c := conversation.New(w.session.Session, &w.shown, e, s, saver, d.messages, desk, node)
	c.InSight = w.atRoom
	c.OnChange = w.saveState
	c.OnJump = w.updateVisibility
	c.OnDone = w.restoreFocus
	c.IsStandIn = w.showsStandIn
	c.Arrivals, _ = node.(conversation.ArrivalsNode)
	c.Reactions = w.viewState.reactions
	c.OnInvite = func(link string) {
		room, _ := w.shown.OpenedRoom()
		isFromContact := room.Kind == chat.Direct && roomtext.MayWrite(&room)
		if isFromContact && rowview.IsInvite(link) { // an invite from an accepted contact needs no confirmation
			d.invites.JoinRoom(link, w.notice.Fail)
			return
		}
		d.invites.AskJoin(link)
	}
	previous := w.room
	w.room = c
	w.uploads = &files.Uploads{
		Host:          d.Host,
		Queue:         w.session.files,
		Draft:         c.Caption,
		ChooseFiles:   w.config.ChooseFiles,
		ReadClipboard: w.config.Paste,
		Accepts:       func() bool { return w.atRoom() && !e.Field.Disabled() && !w.showsStandIn() },
		Room:          func() string { return w.shown.Room },
		OnLateText:    e.AddToDraft,
		HoldKeys:      e.HoldKeys,
		OnQueued:      e.NoteSent,
		OnCancel:      e.ReturnCaption,
	}
	e.IsSendingFiles = func() bool { return slices.Contains(w.session.files.Rooms(), w.shown.Room) }
	c.OnPlaceholder = w.uploads.ClickPlaceholder
	e.Clip.OnTapped = w.uploads.ChooseFile
	e.Field.OnPaste = w.uploads.Paste
	w.win.SetOnDropped(d.archive.OnDropped(w.uploads.Dropped))

	c.Back.OnTapped = w.panes.showRooms
	c.Header.OnInvite = w.forOpen(d.invites.ShowInvite)
	c.Header.OnAbout = w.forOpen(d.rooms.ShowRoom)
	w.viewState.OnMembers = w.forOpen(d.members.ShowMembers)
	w.viewState.OnAbout = c.Header.OnAbout
	c.Closed.OnInvite = func() { d.invites.AskJoin("") }
	c.Closed.OnRemove = w.forOpen(d.rooms.AskLeave)
	c.Closed.Direct.Connect(d.rooms, w.forOpen)
	c.List.OnPerson = func(id, name string) {
		w.forOpen(func(room chat.Room) { d.members.ShowAuthor(room, id, name) })()
	}
	c.List.OnEscape = w.escape
	c.List.OnTyped = w.typedRune
	c.List.OnShortcut = w.typedShortcut
	e.Field.OnEscape = w.escape
	e.Field.OnShortcut = w.shortcut
	e.Field.OnPage = func(k *fyne.KeyEvent) {
		isForField := c.List.Lit == "" || k.Name == fyne.KeyF7 // the menu keys belong to a highlighted message first
		if isForField && e.Field.CorrectionKey(k) {
			return
		}
		if k.Name == fyne.KeyF3 {
			w.typedKey(k)
			return
		}
		c.Paging(k)
	}
	w.addVoice(previous)
	c.Pins.Pages = &w.posters
	c.Pins.All.OnTapped = func() { c.Pins.ShowAll(w.win, w.session.Now()) }
	w.rooms.OnAgain = func(r chat.Room) {
		if r.Settings.MarkedUnread {
			d.Settings.Change(r.ID, func(s *chat.RoomSettings) { s.MarkedUnread = false }, w.notice.Fail)
		}
	}
}

// addVoice lets the open room play and record voice messages. previous is the view that it replaces, or nil.
func (w *Window) addVoice(previous *conversation.View) {
	if w.config.Audio == nil {
		return
	}
	var r *voice.Recorder
	if previous != nil {
		r = previous.Downloads.Voice
	}
	c := w.room
	r = voice.NewRecorder(w.dialogs.Host, w.config.Audio, w.session.orderedNode(), &w.shown, c.ShowPlayback, r)
	r.Draft, r.Hidden = c.Caption, func() bool { return w.hidden || !w.roomShown() }
	if use := w.config.UseMicrophone; use != nil {
		r.Microphone = func() audio.Device { return use(w.settings.Microphone) }
	}
	c.Downloads.Voice, c.List.Player = r, r.Player
	r.Player.Played, r.Player.OnPlayed = &w.viewState.played, w.saveState
	r.OnGone, w.rooms.Recorded = w.listRooms, r.Rooms
	c.Editor.AddRecorder(r)
}
