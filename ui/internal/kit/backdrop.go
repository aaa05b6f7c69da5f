package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"
)

// backdrop takes the clicks beside a dialog.
type backdrop struct {
	Paint
	sheet *Sheet
}

// addBackdrop puts a backdrop into the shade that the toolkit draws behind the dialog, which is the layer's first container.
func (s *Sheet) addBackdrop() {
	b := &backdrop{sheet: s}
	b.Place = func(fyne.Size) []fyne.CanvasObject { return nil }
	b.ExtendBaseWidget(b)
	walkVisible(s.Popup.layer, func(o fyne.CanvasObject, _, _ fyne.Position, _ fyne.Size) bool {
		shade, ok := o.(*fyne.Container)
		if ok {
			shade.Add(b)
		}
		return ok
	}, nil)
}

// Tapped acts like Escape, unless the dialog demands an answer or its action is running.
func (b *backdrop) Tapped(e *fyne.PointEvent) {
	switch s := b.sheet; {
	case s.isHolding():
		s.holdClick(e.AbsolutePosition)
	case s.Stays, s.Dismiss.Disabled(), !s.Dismiss.Visible():
	case s.Action == nil:
		s.Hide()
	case s.Action.Importance == widget.DangerImportance, s.busyIfDisabled && s.Action.Disabled():
	case s.edited():
		s.askDiscard()
	default:
		s.Hide()
	}
}
