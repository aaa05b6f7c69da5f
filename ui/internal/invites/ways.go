package invites

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
)

func inviteTitle(room *chat.Room) string {
	return kit.Tr(phrase.InviteTitle, locale.Args{"Room": markup.VisibleLine(room.Name)})
}

// ShowInvite offers the ways into a room, the easiest first. Nobody can join before one is chosen.
func (d *Dialogs) ShowInvite(room chat.Room) {
	ways := kit.Column(0)
	s := kit.NewSheet(d.Win, inviteTitle(&room), kit.Tr(phrase.Close), "", ways, nil)
	offer := func(icon fyne.Resource, title, about string, next func(chat.Room)) {
		if next == nil {
			return
		}
		ways.Add(kit.NewWay(icon, kit.Tr(title), kit.Tr(about), func() {
			s.Hide()
			next(room)
		}))
	}
	if slices.ContainsFunc(d.Rooms(), func(r chat.Room) bool { return r.ID != room.ID && r.Members > 1 && present.MayWrite(&r) }) {
		offer(theme.AccountIcon(), phrase.ByPeople, phrase.ByPeopleAbout, d.OnPeople)
	}
	offer(theme.ComputerIcon(), phrase.ByNetwork, phrase.ByNetworkAbout, d.showNearby)
	offer(kit.PhoneIcon, phrase.ByPhone, phrase.ByPhoneAbout, d.OnPhones)
	offer(theme.MailSendIcon(), phrase.ByLink, phrase.ByLinkAbout, d.ShowLink)
	s.Show()
}

// showNearby says whether computers on this network see a room, and offers to change that.
func (d *Dialogs) showNearby(room chat.Room) {
	about, offer := phrase.OfferAbout, phrase.OfferIf
	if slices.Contains(room.Rules, chat.RuleAsk) {
		about, offer = phrase.OfferAsk, phrase.OfferIfAsk
	}
	var s *kit.Sheet
	state := kit.Paragraph("", theme.SizeNameText, theme.ColorNameForeground, false)
	who := kit.Small(kit.Tr(about))
	draw := func() {
		kit.SetVisible(who, room.Settings.Nearby)
		words, act, importance := offer, phrase.OfferStart, widget.HighImportance
		if room.Settings.Nearby {
			words, act, importance = phrase.OfferShown, phrase.OfferStop, widget.MediumImportance
		}
		kit.SetParagraph(state, kit.Tr(words, locale.Args{"Room": markup.VisibleLine(room.Name)}))
		s.Action.Importance = importance
		s.Action.SetText(kit.Tr(act))
		kit.Relayout(s.Buttons)
		s.Fit()
	}
	s = kit.NewSheet(d.Win, kit.Tr(phrase.ByNetwork), kit.Tr(phrase.Close), kit.Tr(phrase.OfferStart), kit.Column(-6, state, who), func() {
		if !s.Begin() {
			return
		}
		wanted := !room.Settings.Nearby
		(&present.Settings{Calls: d.Calls, Node: d.Node}).Change(room.ID, func(now *chat.RoomSettings) { now.Nearby = wanted }, func(err error) {
			s.Action.Enable()
			if s.Fail(err); err == nil {
				s.Notice.Hide()
				room.Settings.Nearby = wanted
				draw()
			}
		})
	})
	s.OfferBack(func() { d.ShowInvite(room) })
	draw()
	s.Show()
}
