package kit

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
)

// OfferBack gives a sheet a first button that closes it, and then calls back to show the step before.
func (s *Sheet) OfferBack(back func()) {
	s.Buttons.Objects = slices.Insert(s.Buttons.Objects, 0, fyne.CanvasObject(NewButton(Tr(phrase.Back), theme.NavigateBackIcon(), func() {
		s.Hide()
		back()
	})))
	Relayout(s.Buttons)
}
