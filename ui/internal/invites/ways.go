package invites

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

func inviteTitle(room *chat.Room) string {
	return kit.Tr(phrase.InviteTitle, locale.Args{"Room": markup.VisibleLine(room.Name)})
}

// ShowInvite lists the methods of inviting people to room, easiest first. Merely opening the dialog grants
// nobody access.
func (d *Dialogs) ShowInvite(room chat.Room) {
	ways := kit.Column(0)
	s := kit.NewSheet(d.Win, inviteTitle(&room), kit.Tr(phrase.Close), "", ways, nil)
	offer := func(icon fyne.Resource, title, about string, next func(chat.Room)) {
		if next == nil {
			return
		}
		ways.Add(kit.NewStepRow(icon, kit.Tr(title), kit.Tr(about), func() {
			s.Hide()
			next(room)
		}))
	}
	hasContacts := func(r chat.Room) bool { return r.ID != room.ID && r.Members > 1 && roomtext.MayWrite(&r) }
	if slices.ContainsFunc(d.Rooms(), hasContacts) {
		offer(theme.AccountIcon(), phrase.ByPeople, phrase.ByPeopleAbout, d.OnPeople)
	}
	offer(theme.ComputerIcon(), phrase.ByNetwork, phrase.ByNetworkAbout, d.showNearby)
	offer(kit.PhoneIcon, phrase.ByPhone, phrase.ByPhoneAbout, d.OnPhones)
	offer(theme.MailSendIcon(), phrase.ByLink, phrase.ByLinkAbout, d.ShowLink)
	s.First = ways.Objects[0].(*kit.Row).Button
	s.Show()
}

// showNearby opens the dialog that controls whether room is advertised on the local network.
func (d *Dialogs) showNearby(room chat.Room) {
	about, offer := phrase.OfferAbout, phrase.OfferIf
	if slices.Contains(room.Rules, chat.RuleAsk) {
		about, offer = phrase.OfferAsk, phrase.OfferIfAsk
	}
	var s *kit.Sheet
	state := kit.Paragraph("", theme.SizeNameText, theme.ColorNameForeground, false)
	who := kit.Small(kit.Tr(about))
	hide := kit.NewRow(kit.RowWords{Icon: theme.VisibilityOffIcon(), Title: kit.Tr(phrase.OfferStop)}, func() {}) // separate from Action, so that a double click does not toggle twice
	limits := kit.Small("")
	shown := kit.Column(2, limits, who, hide)
	duration := roomtext.VisibilityTimes[0]
	durationWords := kit.RowWords{Icon: theme.HistoryIcon(), Title: kit.Tr(phrase.VisibleFor)}
	durationRow := kit.NewChoiceRow(durationWords, roomtext.VisibilityTimes, duration, kit.Lang().Timer,
		func(chosen time.Duration) { duration = chosen })
	draw := func() {
		words, act := offer, phrase.OfferStart
		if room.VisibleHere {
			words, act = phrase.OfferShown, phrase.Done
		}
		kit.SetVisible(shown, room.VisibleHere)
		kit.SetVisible(durationRow, !room.VisibleHere)
		kit.SetVisible(s.Dismiss, !room.VisibleHere)
		kit.SetParagraph(limits, roomtext.VisibilityText(kit.Lang(), &room, time.Now()))
		kit.SetParagraph(state, kit.Tr(words, locale.Args{"Room": markup.VisibleLine(room.Name)}))
		s.Action.SetText(kit.Tr(act))
		kit.Relayout(s.Buttons)
		s.Fit()
	}
	change := func(wanted bool) {
		if !s.Begin() {
			return
		}
		settings := &present.Settings{Calls: d.Calls, Node: d.Node}
		until := time.Now().Add(duration).UnixMilli()
		setNearby := func(now *chat.RoomSettings) { now.Nearby, now.NearbyUntil = wanted, until }
		settings.Change(room.ID, setNearby, func(err error) {
			s.Action.Enable()
			s.Fail(err)
			if err == nil && s.Popup.Visible() {
				s.Notice.Hide()
				setNearby(&room.Settings)
				room.VisibleHere = wanted
				draw()
				if wanted {
					s.Canvas.Focus(s.Action)
				}
			}
		})
	}
	hide.Button.OnTapped = func() { change(false) }
	body := kit.Column(-6, state, durationRow, shown)
	s = kit.NewSheet(d.Win, kit.Tr(phrase.ByNetwork), kit.Tr(phrase.Close), kit.Tr(phrase.OfferStart), body, func() {
		if room.VisibleHere {
			s.Hide()
			return
		}
		change(true)
	})
	s.OfferBack(func() { d.ShowInvite(room) })
	draw()
	s.Show()
}
