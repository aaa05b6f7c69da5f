package members

import (
	"context"

	"fyne.io/fyne/v2"

	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// noteOpenCards adds notes to the removal dialog about its effect on open votes and speaker lists.
func (d *Dialogs) noteOpenCards(s *kit.Sheet, notes *fyne.Container, room string) {
	node, ok := d.Node.(cardview.Node)
	if notes.Hide(); !ok {
		return
	}
	lang := kit.Lang()
	present.Fetch(d.Calls, func(ctx context.Context) ([]string, error) { return cardview.RemovalNotes(ctx, node, room, lang), nil }, func(all []string, _ error) {
		for _, note := range all {
			notes.Add(kit.Small(note))
			notes.Show()
			s.Fit()
		}
	})
}
