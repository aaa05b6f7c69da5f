package kit

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// OfferBack adds a Back button that closes the dialog and then calls back to show the previous step.
func (s *Sheet) OfferBack(back func()) {
	s.AddButton(NewButton(Tr(phrase.Back), theme.NavigateBackIcon(), func() {
		s.Hide()
		back()
	}))
}

// AddButton puts b at the left end of the button row. It removes the background of b, so that only Action stands out.
func (s *Sheet) AddButton(b *Button) {
	b.Importance = widget.LowImportance
	s.Buttons.Objects = slices.Insert(s.Buttons.Objects, 0, fyne.CanvasObject(b))
	Relayout(s.Buttons)
}
