package members

import (
	"slices"

	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
)

// showOnPhone shows the details of a person who joined by phone, and reports whether id is such a person.
// Phone users have no direct messages, verification code or admin rights.
func (d *Dialogs) showOnPhone(room chat.Room, members []chat.Member, id string) bool {
	all := roster.OnPhones(members)
	i := slices.IndexFunc(all, func(p roster.OnPhone) bool { return p.ID == id })
	if i < 0 {
		return false
	}
	p := &all[i]
	rows := kit.Column(0)
	card := kit.Padded(0, 0, 8, 0, kit.NewCard(cardWords(p.Card(kit.Lang()))))
	s := kit.NewSheet(d.Win, kit.Tr(phrase.Member), kit.Tr(phrase.Close), "", kit.Column(6, card,
		kit.Paragraph(d.Actions().PhoneText(p), theme.SizeNameText, theme.ColorNameForeground, false), rows), nil)
	for _, a := range d.Actions().OfPhone(&room, members, p) {
		rows.Add(d.Row(s, a))
	}
	s.Show()
	return true
}
