package welcome

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// ReturnOptions holds the actions that let a returning user reach existing conversations, on another computer or in a
// backup. Nil actions are not offered.
type ReturnOptions struct {
	Link, Restore, Elsewhere, Own func()
}

// Show opens a dialog that lists the actions.
func (w ReturnOptions) Show(win fyne.Window) {
	list := kit.Column(0)
	s := kit.NewSheet(win, kit.Tr(phrase.DeviceHave), kit.Tr(phrase.Close), "", list, nil)
	offer := func(icon fyne.Resource, title, about string, next func()) {
		if next != nil {
			list.Add(kit.NewStepRow(icon, kit.Tr(title), kit.Tr(about), func() {
				s.Hide()
				next()
			}))
		}
	}
	offer(theme.ComputerIcon(), phrase.DeviceJoin, phrase.DeviceJoinAbout, w.Link)
	offer(theme.HistoryIcon(), phrase.Restore, phrase.RestoreWhy, w.Restore)
	offer(theme.StorageIcon(), phrase.Elsewhere, phrase.ElsewhereWhy, w.Elsewhere)
	offer(theme.HomeIcon(), phrase.OwnNode, phrase.NodeSeekingAll, w.Own)
	s.Show()
}
