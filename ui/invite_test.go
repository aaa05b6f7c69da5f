package ui

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/ui/internal/kit"
)

// onTop lists the objects of a type that are seen in the sheet on top, in reading
// order.
func onTop[T fyne.CanvasObject](s *stage) (found []T) {
	var walk func(fyne.CanvasObject)
	walk = func(o fyne.CanvasObject) {
		if !o.Visible() {
			return
		}
		if o, ok := o.(T); ok {
			found = append(found, o)
		}
		switch o := o.(type) {
		case *fyne.Container:
			for _, c := range o.Objects {
				walk(c)
			}
		case fyne.Widget:
			for _, c := range test.WidgetRenderer(o).Objects() {
				walk(c)
			}
		}
	}
	if top := s.win.win.Canvas().Overlays().Top(); top != nil {
		walk(top)
	}
	return found
}

// button is the one with this text in the sheet on top, nil when there is none.
func (s *stage) button(text string) *kit.Button {
	for _, b := range onTop[*kit.Button](s) {
		if b.Text == text {
			return b
		}
	}
	return nil
}
