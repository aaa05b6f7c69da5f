package members

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// OpenDirect opens the direct chat with the person who has the given ID, or the user's notes if the ID is
// empty. name is its title until the node has answered.
func (d *Dialogs) OpenDirect(person, name string) {
	d.Write(d.Actions().Write(person), name)
}

// addActions adds a member's rows to the body of the dialog s. The action that writes to the member comes first, as the primary
// action, then identify, and the destructive actions come last.
func (d *Dialogs) addActions(s *kit.Sheet, body *fyne.Container, name string, identify *kit.Row, all []action.Action) {
	usual, destructive := []fyne.CanvasObject{identify}, []fyne.CanvasObject{}
	for _, a := range all {
		switch {
		case a.Icon == action.IconWrite:
			a.Primary = true
			write := kit.NewRow(sheets.RowWords(a), func() {
				s.Hide()
				d.Write(a, name)
			})
			body.Add(kit.Padded(2, 6, 0, 0, write))
			s.First = write.Button // Enter would otherwise close the dialog, and the next text would go to the group
		case a.Danger:
			destructive = append(destructive, d.Row(s, a))
		default:
			usual = append(usual, d.Row(s, a))
		}
	}
	body.Objects = slices.Concat(body.Objects, usual, destructive)
}

// advanced returns the closed section of the dialog s in which an admin decides whether m settles the order of room.
func (d *Dialogs) advanced(s *kit.Sheet, room chat.Room, m *chat.Member) fyne.CanvasObject {
	label := d.Actions().ToggleSettling(room.ID, action.AsSettler(&room, m)).Label
	fold := kit.NewFold(kit.Tr(phrase.Advanced), kit.NewStepRow(theme.ComputerIcon(), label, kit.Tr(phrase.SettleAbout), func() {
		s.Hide()
		d.OnSettle(room, m)
	}))
	fold.OnSize = s.Fit
	return fold.Root
}
