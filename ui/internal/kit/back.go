package kit

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
)

// OfferBack adds a Back button that closes the dialog and then calls back to show the previous step.
func (s *Sheet) OfferBack(back func()) {
	s.Buttons.Objects = slices.Insert(s.Buttons.Objects, 0, fyne.CanvasObject(NewButton(Tr(phrase.Back), theme.NavigateBackIcon(), func() {
		s.Hide()
		back()
	})))
	Relayout(s.Buttons)
}
