package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/welcome"
)

// OpenInvite offers to join by a link that came from outside the window. It
// never joins by itself.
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

// offerInvite asks whether to join, in place of an earlier such question. An invite to a room that the person is in opens that.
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
	o := welcome.New(w.session.Now, w.languages)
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
			if o.Starting.Visible() { // it came before the answer, when nothing could be pressed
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
		w.invited = "" // taken, or another preferred; the room may be here before the answer is
		w.dialogs.invites.JoinRoom(invite, func(err error) {
			if err != nil && w.invited == "" {
				w.invited = waiting
			}
			done(err)
		})
	}
	o.OnReturn, o.OnSettings = w.offerReturn, w.showSettings
	o.OnImport = w.dialogs.archive.AskImport
	o.OnFocus = w.win.Canvas().Focus
}

// languages returns the menu that chooses the language on the first screen.
func (w *Window) languages() (items []*fyne.MenuItem) {
	for _, l := range []Language{LanguageEnglish, LanguagePortuguese} {
		item := fyne.NewMenuItem(nameOf(l), func() {
			w.choose(func(s *Settings) { s.Language = l })
			w.rebuild()
		})
		item.Checked = l.resolve() == kit.Lang()
		items = append(items, item)
	}
	return items
}

// offerReturn offers the ways to conversations that the person has on another computer or in a backup.
func (w *Window) offerReturn() {
	ways, d := kit.Column(0), w.dialogs.settings
	s := kit.NewSheet(w.win, kit.Tr(phrase.DeviceHave), kit.Tr(phrase.Close), "", ways, nil)
	offer := func(offered bool, icon fyne.Resource, title, about string, next func()) {
		if offered {
			ways.Add(kit.NewWay(icon, kit.Tr(title), kit.Tr(about), func() {
				s.Hide()
				next()
			}))
		}
	}
	offer(true, theme.ComputerIcon(), phrase.DeviceJoin, phrase.DeviceJoinAbout, d.AskLinkCode)
	// A backup takes the place of all data.
	offer(w.config.Restore != nil && !w.elsewhere() && len(w.shown.View.Rooms) == 0, theme.HistoryIcon(), phrase.Restore, phrase.RestoreWhy, d.AskRestore)
	offer(w.config.Use != nil && !w.elsewhere(), theme.StorageIcon(), phrase.Elsewhere, phrase.ElsewhereWhy, d.AskElsewhere)
	offer(w.elsewhere(), theme.HomeIcon(), phrase.OwnNode, phrase.NodeSeekingAll, w.useOwn)
	s.Show()
}

// welcome looks for rooms nearby while a first room is being chosen. When that
// is over, an invite from outside that still waits is offered.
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
