package kit

import (
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"
)

// The toolkit scrolls 25 pixels for a notch of a wheel where other programs scroll
// about 100.

// Notched is e as far as a notch of a wheel goes elsewhere. On macOS the system says
// how far that is.
func Notched(e *fyne.ScrollEvent) *fyne.ScrollEvent {
	const more = 4
	if runtime.GOOS == "darwin" {
		return e
	}
	far := *e
	far.Scrolled = fyne.NewDelta(e.Scrolled.DX*more, e.Scrolled.DY*more)
	return &far
}

// Notches turns the wheel into whole rows. It keeps the rest, since a touchpad scrolls a few pixels at a time.
type Notches float32

// Rows returns how many rows of a height to go down.
func (n *Notches) Rows(e *fyne.ScrollEvent, height float32) int {
	*n -= Notches(Notched(e).Scrolled.DY / height)
	whole := int(*n)
	*n -= Notches(whole)
	return whole
}

// Scroll shows a part of an object that is higher than the view.
type Scroll struct{ container.Scroll }

// NewScroll returns a view that scrolls content up and down.
func NewScroll(content fyne.CanvasObject) *Scroll {
	s := &Scroll{}
	s.Direction, s.Content = container.ScrollVerticalOnly, content
	s.ExtendBaseWidget(s)
	return s
}

// Scrolled implements fyne.Scrollable.
func (s *Scroll) Scrolled(e *fyne.ScrollEvent) { s.Scroll.Scrolled(Notched(e)) }

// Wheel lies over a list, which does not say when it is scrolled, and takes the wheel
// alone.
type Wheel struct {
	widget.BaseWidget
	list *widget.List
}

// NewWheel returns a wheel for a list.
func NewWheel(list *widget.List) *Wheel {
	w := &Wheel{list: list}
	w.ExtendBaseWidget(w)
	return w
}

// CreateRenderer implements fyne.Widget.
func (w *Wheel) CreateRenderer() fyne.WidgetRenderer {
	return widget.NewSimpleRenderer(container.NewWithoutLayout())
}

// Scrolled implements fyne.Scrollable.
func (w *Wheel) Scrolled(e *fyne.ScrollEvent) {
	w.list.ScrollToOffset(w.list.GetScrollOffset() - Notched(e).Scrolled.DY)
}

// WheelPast returns a line over which the wheel moves the sheet. The toolkit's line would keep the wheel.
func WheelPast(e *Entry) fyne.CanvasObject {
	w := &sheetWheel{}
	w.Place = func(fyne.Size) []fyne.CanvasObject { return nil }
	w.ExtendBaseWidget(w)
	return container.NewStack(e, w)
}

type sheetWheel struct{ Paint }

// Scrolled implements fyne.Scrollable.
func (w *sheetWheel) Scrolled(e *fyne.ScrollEvent) {
	if s := sheetOf(w); s != nil {
		s.scroll.Scrolled(e)
	}
}
