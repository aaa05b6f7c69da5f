package members

import (
	"context"
	"slices"

	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// showOnPhone shows the details of a person who joined by phone, and reports whether id is such a person.
// Phone users have no direct messages, verification code or admin rights.
func (d *Dialogs) showOnPhone(room chat.Room, members []chat.Member, id string) bool {
	all := present.OnPhones(members)
	i := slices.IndexFunc(all, func(p present.OnPhone) bool { return p.ID == id })
	if i < 0 {
		return false
	}
	p := &all[i]
	card := p.Card(kit.Lang())
	about := locale.Args{"Name": card.Title, "Owner": markup.VisibleLine(p.Host.Title), "Room": markup.VisibleLine(room.Name)}
	writes, advice := phrase.PhoneWrites, phrase.PhoneRemoveThere
	if p.Host.Self {
		writes, advice = phrase.PhoneWritesHere, phrase.PhoneRemoveHere
	}
	if slices.Contains(room.Rules, chat.RuleAsk) {
		advice = phrase.PhoneRemoveAsks
	}
	buttons := container.NewHBox()
	s := kit.NewSheet(d.Win, kit.Tr(phrase.Member), kit.Tr(phrase.Close), "", kit.Column(6, kit.Padded(0, 0, 8, 0, kit.NewCard(cardWords(card))),
		kit.Paragraph(kit.Tr(writes, about), theme.SizeNameText, theme.ColorNameForeground, false), kit.Padded(0, 0, 8, 0, buttons)), nil)
	buttons.Add(kit.NewButton(kit.Tr(BlockName(&p.Person)), nil, func() {
		s.Hide()
		d.ToggleBlock(p.Person)
	}))
	if p.MayRemove(members) && present.MayWrite(&room) {
		buttons.Add(kit.NewButton(kit.Tr(phrase.RemoveMember), theme.DeleteIcon(), func() {
			s.Hide()
			notes := kit.Column(2)
			sure := d.Confirm(kit.Tr(phrase.RemoveTitle, about), kit.Tr(phrase.PhoneRemoveSure, about)+" "+kit.Tr(advice, about), kit.Tr(phrase.Remove), func(s *kit.Sheet) {
				s.Action.Disable()
				d.Calls.Do(func(ctx context.Context) error { return d.Node.RemoveMember(ctx, room.ID, id) }, s.Done)
			}, notes)
			d.noteOpenCards(sure, notes, room.ID)
		}))
	}
	s.Show()
	return true
}
