package welcome

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ReturnOptions holds the actions that let a returning user reach existing conversations, on another computer or in a
// backup. Nil actions are not offered.
type ReturnOptions struct {
	Link, Restore, Elsewhere, Own func()
}

// Show opens a dialog that lists the actions.
func (w ReturnOptions) Show(h *sheets.Host) {
	list := kit.Column(0)
	s := kit.NewSheet(h.Win, kit.Tr(phrase.DeviceHave), kit.Tr(phrase.Close), "", list, nil)
	offer := func(icon fyne.Resource, title, about string, next func()) {
		if next != nil {
			list.Add(kit.NewStepRow(icon, title, about, func() {
				s.Hide()
				next()
			}))
		}
	}
	join := h.Actions().JoinDevices()
	offer(theme.ComputerIcon(), join.Label, join.Below, w.Link)
	offer(theme.HistoryIcon(), kit.Tr(phrase.Restore), kit.Tr(phrase.RestoreWhy), w.Restore)
	offer(theme.StorageIcon(), kit.Tr(phrase.Elsewhere), kit.Tr(phrase.ElsewhereWhy), w.Elsewhere)
	offer(theme.HomeIcon(), kit.Tr(phrase.OwnNode), kit.Tr(phrase.NodeSeekingAll), w.Own)
	s.Show()
}
