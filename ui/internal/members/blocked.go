package members

import (
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
)

// ShowBlocked lists the people who are blocked.
func (d *Dialogs) ShowBlocked(people []chat.Person) {
	list := kit.Column(2, kit.Small(kit.Tr(phrase.BlockAbout)))
	s := kit.NewSheet(d.Win, kit.Tr(phrase.BlockedPeople), kit.Tr(phrase.Close), "", list, nil)
	for _, p := range people {
		toggle := kit.NewButton(d.Actions().ToggleBlock(&p).Label, nil, nil)
		toggle.OnTapped = func() {
			to := !p.Blocked
			d.Run(d.Actions().ToggleBlock(&p), nil, func(err error) {
				s.Fail(err)
				if err == nil {
					p.Blocked = to
					toggle.SetText(d.Actions().ToggleBlock(&p).Label)
					list.Refresh()
				}
			})
		}
		card := kit.NewCard(kit.CardWords{Who: p.ID, Title: markup.VisibleLine(p.Called()), Below: p.ID})
		list.Add(kit.WithButton(card, toggle))
	}
	s.Show()
}
