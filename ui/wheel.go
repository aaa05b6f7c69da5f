package ui

import (
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"
)

// The toolkit scrolls 25 pixels for a notch of a wheel where other programs scroll
// about 100.

// notched is e as far as a notch of a wheel goes elsewhere. On macOS the system says
// how far that is.
func notched(e *fyne.ScrollEvent) *fyne.ScrollEvent {
	const more = 4
	if runtime.GOOS == "darwin" {
		return e
	}
	far := *e
	far.Scrolled = fyne.NewDelta(e.Scrolled.DX*more, e.Scrolled.DY*more)
	return &far
}

// notches turns the wheel into whole rows. It keeps the rest, since a touchpad scrolls a few pixels at a time.
type notches float32

// rows returns how many rows of a height to go down.
func (n *notches) rows(e *fyne.ScrollEvent, height float32) int {
	*n -= notches(notched(e).Scrolled.DY / height)
	whole := int(*n)
	*n -= notches(whole)
	return whole
}

// scroll shows a part of what is higher than it.
type scroll struct{ container.Scroll }

func newScroll(content fyne.CanvasObject) *scroll {
	s := &scroll{}
	s.Direction, s.Content = container.ScrollVerticalOnly, content
	s.ExtendBaseWidget(s)
	return s
}

// Scrolled implements fyne.Scrollable.
func (s *scroll) Scrolled(e *fyne.ScrollEvent) { s.Scroll.Scrolled(notched(e)) }

// wheel lies over a list, which does not say when it is scrolled, and takes the wheel
// alone.
type wheel struct {
	widget.BaseWidget
	list *widget.List
}

func newWheel(list *widget.List) *wheel {
	w := &wheel{list: list}
	w.ExtendBaseWidget(w)
	return w
}

// CreateRenderer implements fyne.Widget.
func (w *wheel) CreateRenderer() fyne.WidgetRenderer {
	return widget.NewSimpleRenderer(container.NewWithoutLayout())
}

// Scrolled implements fyne.Scrollable.
func (w *wheel) Scrolled(e *fyne.ScrollEvent) {
	w.list.ScrollToOffset(w.list.GetScrollOffset() - notched(e).Scrolled.DY)
}
