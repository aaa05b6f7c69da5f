package kit

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// Choices is a list whose items are activated by click, Enter or Space. It keeps no selection; each cell
// draws its own selected state. While the list is focused, a focus ring marks the current item.
type Choices struct {
	widget.List
	OnChoose func(i int)
	Begin    func() int // the item to highlight on gaining focus; nil keeps the last

	Focused bool
	Marked  int
}

// NewChoices returns a list. The arguments are as for widget.NewList.
func NewChoices(length func() int, cell func() fyne.CanvasObject, fill func(i int, cell fyne.CanvasObject)) *Choices {
	l := &Choices{}
	l.Length, l.HideSeparators = length, true
	l.CreateItem = func() fyne.CanvasObject {
		ring := canvas.NewRectangle(color.Transparent)
		ring.StrokeWidth = 2
		return container.NewStack(cell(), ring)
	}
	l.UpdateItem = func(i int, o fyne.CanvasObject) {
		parts := o.(*fyne.Container).Objects
		fill(i, parts[0])
		ring := parts[1].(*canvas.Rectangle)
		ring.StrokeColor = theme.Color(theme.ColorNamePrimary)
		ring.CornerRadius = theme.Size(theme.SizeNameSelectionRadius)
		SetVisible(ring, l.Focused && i == l.Marked)
	}
	l.OnHighlighted = func(i int) {
		was := l.Marked
		l.Marked = i
		l.RefreshItem(was)
		l.RefreshItem(i)
	}
	l.OnSelected = func(i int) {
		l.UnselectAll() // so that it can be chosen again
		l.OnChoose(i)
	}
	l.ExtendBaseWidget(l)
	return l
}

// FocusGained implements fyne.Focusable.
func (l *Choices) FocusGained() {
	l.Focused = true
	if l.Begin != nil {
		l.Highlight(l.Begin())
	}
	l.List.FocusGained()
}

// FocusLost implements fyne.Focusable.
func (l *Choices) FocusLost() {
	l.Focused = false
	l.List.FocusLost()
}

// TypedKey implements fyne.Focusable.
func (l *Choices) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyReturn, fyne.KeyEnter:
		l.List.TypedKey(&fyne.KeyEvent{Name: fyne.KeySpace})
	case fyne.KeyEscape:
		ForwardKey(l, e)
	case fyne.KeyPageUp, fyne.KeyPageDown, fyne.KeyHome, fyne.KeyEnd:
		scrollSheet(l, e)
	default:
		l.List.TypedKey(e)
	}
}
