package members

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
)

// BlockName returns the label of the action ToggleBlock.
func BlockName(p *chat.Person) string {
	if p.Blocked {
		return phrase.Unblock
	}
	return phrase.Block
}

// ToggleBlock blocks p after confirmation, or unblocks p immediately.
func (d *Dialogs) ToggleBlock(p chat.Person) { d.Do(d.Actions().Block(&p)) }

func (d *Dialogs) setBlocked(person string, blocked bool, done func(error)) {
	d.Calls.Do(func(ctx context.Context) error { return d.Node.SetBlocked(ctx, "", person, blocked) }, done)
}

// ShowBlocked lists the people who are blocked.
func (d *Dialogs) ShowBlocked(people []chat.Person) {
	list := kit.Column(2, kit.Small(kit.Tr(phrase.BlockAbout)))
	s := kit.NewSheet(d.Win, kit.Tr(phrase.BlockedPeople), kit.Tr(phrase.Close), "", list, nil)
	for _, p := range people {
		toggle := kit.NewButton(kit.Tr(BlockName(&p)), nil, nil)
		toggle.OnTapped = func() {
			to := !p.Blocked
			d.setBlocked(p.ID, to, func(err error) {
				s.Fail(err)
				if err == nil {
					p.Blocked = to
					toggle.SetText(kit.Tr(BlockName(&p)))
					list.Refresh()
				}
			})
		}
		card := kit.NewCard(kit.CardWords{Who: p.ID, Title: markup.VisibleLine(p.Called()), Below: p.ID})
		list.Add(kit.WithButton(card, toggle))
	}
	s.Show()
}
