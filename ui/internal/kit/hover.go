package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"
)

// Hover is a layer for content shown on hover, such as a tooltip. It is hidden while a menu or dialog is
// open, because Fyne sends no MouseOut when one is opened by keyboard.
type Hover struct {
	widget.BaseWidget
	content fyne.CanvasObject
	covered func() bool
}

// NewHover returns a layer that holds content. The content must position itself.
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
