package kit

import (
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"
)

// The toolkit scrolls 25 pixels for a notch of a wheel where other programs scroll
// about 100.

// Notched scales a scroll event to the distance that other programs scroll. On macOS, where the system sets
// the distance, it returns e unchanged.
func Notched(e *fyne.ScrollEvent) *fyne.ScrollEvent {
	const more = 4
	if runtime.GOOS == "darwin" {
		return e
	}
	far := *e
	far.Scrolled = fyne.NewDelta(e.Scrolled.DX*more, e.Scrolled.DY*more)
	return &far
}

// Notches converts scroll events into whole rows. It accumulates the remainder, since a touchpad scrolls a
// few pixels at a time.
type Notches float32

// Rows returns how many rows of the given height e scrolls down.
func (n *Notches) Rows(e *fyne.ScrollEvent, height float32) int {
	*n -= Notches(Notched(e).Scrolled.DY / height)
	whole := int(*n)
	*n -= Notches(whole)
	return whole
}

// Scroll is a vertical scroll container with the wheel speed of Notched.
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

// Wheel is a transparent overlay that intercepts only the wheel events of a widget.List, which has no scroll
// callback, and applies Notched to them.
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

// WheelPast wraps e so that the mouse wheel scrolls the enclosing dialog. Fyne's entry would swallow the
// events.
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
