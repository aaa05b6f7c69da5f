package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/welcome"
)

// OpenInvite offers to join the room of an invite link received from outside the window. It never joins
// without confirmation.
func (w *Window) OpenInvite(link string) {
	if w.main.Visible() {
		w.offerInvite(link)
		return
	}
	w.pendingInvite = link
	w.onboarding.Invite.SetText(link)
	if w.onboarding.Starting.Visible() {
		w.onboarding.Focus()
	}
}

// offerInvite opens the join dialog, replacing any earlier one. If the user is already in the room, it opens
// the room instead.
func (w *Window) offerInvite(link string) {
	if w.joinDialog != nil {
		w.joinDialog.Hide()
	}
	if to, err := invite.Parse(link, w.session.Now()); err == nil {
		id := to.Room.String()
		isJoined := func(r chat.Room) bool { return r.ID == id && r.State == chat.Joined }
		if slices.ContainsFunc(w.shown.View.Rooms, isJoined) {
			w.openRoom(id)
			return
		}
	}
	w.joinDialog = w.dialogs.invites.AskJoin(link)
}

func (w *Window) buildOnboarding() {
	o := welcome.New(w.session.Now, func() []*fyne.MenuItem {
		return languageMenu(func(l Language) {
			w.changeSettings(func(s *Settings) { s.Language = l })
			w.rebuild()
		})
	})
	w.onboarding = o
	for _, field := range []*kit.Entry{o.Name.Entry, o.Room.Entry, o.Invite.Entry} {
		field.OnShortcut = w.shortcut
	}
	done := func(err error) {
		o.SetBusy(false)
		if err != nil {
			w.notice.Fail(err)
			return
		}
		w.notice.Hide()
		w.session.OpenRoom(w.shown.Room, present.Place{})
	}
	o.OnName = func(name string) {
		o.SetBusy(true)
		setName := func(ctx context.Context) error { return w.session.source.Node.SetUsername(ctx, name) }
		w.session.Do(setName, func(err error) {
			done(err)
			if o.Starting.Visible() { // this step appeared before the reply, while its controls were disabled
				o.Focus()
			}
		})
	}
	o.OnCreate = func(room string) {
		o.SetBusy(true)
		w.dialogs.rooms.CreateRoom(room, chat.Lamport, done)
	}
	o.OnJoin = func(invite string) {
		o.SetBusy(true)
		waiting := w.pendingInvite
		// Clear the pending invite now: it is either used or superseded, and the room may appear before
		// JoinRoom completes.
		w.pendingInvite = ""
		w.dialogs.invites.JoinRoom(invite, func(err error) {
			if err != nil && w.pendingInvite == "" {
				w.pendingInvite = waiting
			}
			done(err)
		})
	}
	o.OnReturn = func() {
		d := w.dialogs.settings
		ways := welcome.ReturnOptions{Link: d.AskLinkCode}
		if w.isRemote() {
			ways.Own = w.useLocalNode
		} else if w.config.Use != nil {
			ways.Elsewhere = d.AskRemoteNode
		}
		if w.config.Restore != nil && !w.isRemote() && len(w.shown.View.Rooms) == 0 { // restoring replaces all data
			ways.Restore = d.AskRestore
		}
		ways.Show(d.Host)
	}
	if open := w.dialogs.invites.OnMailbox; open != nil {
		o.Invite.OnMailbox = func(link string) { open(link) }
	}
	o.OnSettings = w.showSettings
	o.OnImport = w.dialogs.archive.AskImport
	o.OnFocus = w.win.Canvas().Focus
}

// welcome runs discovery of nearby rooms while the user is choosing a first room. Once the main view is
// visible, it offers any pending invite link.
func (w *Window) welcome(choosing bool) {
	switch {
	case choosing && w.stopNearby == nil:
		w.stopNearby = w.dialogs.invites.WatchNearby(func(rooms []chat.Nearby) {
			if w.onboarding.Near.Set(rooms) {
				w.onboarding.Root.Refresh()
			}
		})
	case !choosing && w.stopNearby != nil:
		w.stopNearby()
		w.stopNearby = nil
	}
	if link := w.pendingInvite; link != "" && w.main.Visible() {
		w.pendingInvite = ""
		w.offerInvite(link)
	}
}
