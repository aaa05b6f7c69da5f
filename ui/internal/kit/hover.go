package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"
)

// Hover holds what the pointer has called up, such as a tip. It is not drawn below a menu or a sheet: if a key opens
// these, the toolkit does not report that the pointer has left.
type Hover struct {
	widget.BaseWidget
	content fyne.CanvasObject
	covered func() bool
}

// NewHover returns a layer with content, which finds its own place.
func NewHover(content fyne.CanvasObject, covered func() bool) *Hover {
	h := &Hover{content: content, covered: covered}
	h.ExtendBaseWidget(h)
	return h
}

// Visible implements fyne.CanvasObject.
func (h *Hover) Visible() bool { return !h.covered() }

// CreateRenderer implements fyne.Widget.
func (h *Hover) CreateRenderer() fyne.WidgetRenderer {
	return widget.NewSimpleRenderer(Bare(h.content))
}
