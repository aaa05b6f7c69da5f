package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/node/invite"
	"tertulia/ui/internal/welcome"
)

// OpenInvite offers to join the room of an invite link received from outside the window. It never joins
// without confirmation.
func (w *Window) OpenInvite(link string) {
	if w.main.Visible() {
		w.offerInvite(link)
		return
	}
	w.invited = link
	w.onboarding.Invite.SetText(link)
	if w.onboarding.Starting.Visible() {
		w.onboarding.Focus()
	}
}

// offerInvite opens the join dialog, replacing any earlier one. If the user is already in the room, it opens
// the room instead.
func (w *Window) offerInvite(link string) {
	if w.offered != nil {
		w.offered.Hide()
	}
	if to, err := invite.Parse(link, w.session.Now()); err == nil {
		id := to.Room.String()
		if slices.ContainsFunc(w.shown.View.Rooms, func(r chat.Room) bool { return r.ID == id && r.State == chat.Joined }) {
			w.openRoom(id)
			return
		}
	}
	w.offered = w.dialogs.invites.AskJoin(link)
}

func (w *Window) buildOnboarding() {
	o := welcome.New(w.session.Now, func() []*fyne.MenuItem {
		return languageMenu(func(l Language) {
			w.choose(func(s *Settings) { s.Language = l })
			w.rebuild()
		})
	})
	w.onboarding = o
	done := func(err error) {
		o.Work(false)
		if err != nil {
			w.notice.Fail(err)
			return
		}
		w.notice.Hide()
		w.session.OpenRoom(w.shown.Room, present.Place{})
	}
	o.OnName = func(name string) {
		o.Work(true)
		w.session.Do(func(ctx context.Context) error { return w.session.source.Node.SetUsername(ctx, name) }, func(err error) {
			done(err)
			if o.Starting.Visible() { // this step appeared before the reply, while its controls were disabled
				o.Focus()
			}
		})
	}
	o.OnCreate = func(room string) {
		o.Work(true)
		w.dialogs.rooms.CreateRoom(room, chat.Lamport, done)
	}
	o.OnJoin = func(invite string) {
		o.Work(true)
		waiting := w.invited
		// Clear the pending invite now: it is either used or superseded, and the room may appear before
		// JoinRoom completes.
		w.invited = ""
		w.dialogs.invites.JoinRoom(invite, func(err error) {
			if err != nil && w.invited == "" {
				w.invited = waiting
			}
			done(err)
		})
	}
	o.OnReturn = func() {
		d := w.dialogs.settings
		ways := welcome.Ways{Link: d.AskLinkCode}
		if w.elsewhere() {
			ways.Own = w.useOwn
		} else if w.config.Use != nil {
			ways.Elsewhere = d.AskElsewhere
		}
		if w.config.Restore != nil && !w.elsewhere() && len(w.shown.View.Rooms) == 0 { // restoring replaces all data
			ways.Restore = d.AskRestore
		}
		ways.Show(w.win)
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
	case choosing && w.nearby == nil:
		w.nearby = w.dialogs.invites.WatchNearby(func(rooms []chat.Nearby) {
			if w.onboarding.Near.Set(rooms) {
				w.onboarding.Root.Refresh()
			}
		})
	case !choosing && w.nearby != nil:
		w.nearby()
		w.nearby = nil
	}
	if link := w.invited; link != "" && w.main.Visible() {
		w.invited = ""
		w.offerInvite(link)
	}
}
