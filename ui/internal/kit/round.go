package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
)

// Round is a round button that floats over the messages, with a count on its upper edge.
type Round struct {
	Tappable
	Label string // tooltip shown on hover and focus
	Count string // "" = no badge

	icon             fyne.Resource // nil draws "@"
	hovered, focused bool
}

const sizeRound = 42 // diameter in points

// NewRound returns a hidden button. If icon is nil, the button shows "@".
func NewRound(icon fyne.Resource, tap func()) *Round {
	b := &Round{icon: icon}
	b.OnTap = func() {
		b.hovered = false // the button may go away under the pointer
		b.showTip(false)
		tap()
	}
	b.Min, b.Place = fyne.NewSize(sizeRound, sizeRound+TextHeight(TextSizeTiny)-2), b.draw
	b.ExtendBaseWidget(b)
	b.Hide()
	return b
}

// Set sets the label and the count, and reports whether either changed.
func (b *Round) Set(label, count string) bool {
	changed := b.Label != label || b.Count != count
	b.Label, b.Count = label, count
	return changed
}

func (b *Round) draw(size fyne.Size) []fyne.CanvasObject {
	const icon = 22
	s, top := &Sketch{}, size.Height-sizeRound
	disc := &canvas.Rectangle{
		FillColor:    theme.Color(ColorBubble),
		CornerRadius: sizeRound / 2,
		StrokeColor:  theme.Color(theme.ColorNameInputBorder),
		StrokeWidth:  1,
		Shadow: canvas.Shadow{
			Color:      theme.Color(theme.ColorNameShadow),
			BlurRadius: 4,
			Offset:     fyne.NewPos(0, 1),
		},
	}
	if b.focused {
		disc.StrokeColor, disc.StrokeWidth = theme.Color(theme.ColorNamePrimary), 3
	}
	s.Add(disc, 0, top, sizeRound, sizeRound)
	if b.hovered {
		s.Add(canvas.NewCircle(theme.Color(theme.ColorNameHover)), 0, top, sizeRound, sizeRound)
	}
	if b.icon != nil {
		s.Add(canvas.NewImageFromResource(b.icon), (sizeRound-icon)/2, top+(sizeRound-icon)/2, icon, icon)
	} else {
		s.Emoji("@", icon-2, sizeRound/2, top+sizeRound/2-1)
	}
	if b.Count != "" {
		wide := new(Sketch).Badge(b.Count, false, 0, 0)
		s.Badge(b.Count, false, (sizeRound+wide)/2, 0)
	}
	return s.Objects
}

// showTip redraws the button and shows or hides its tooltip.
func (b *Round) showTip(on bool) {
	b.Refresh()
	driver := fyne.CurrentApp().Driver()
	c := driver.CanvasForObject(b)
	if c == nil || rootLayoutOf(c) == nil {
		return
	}
	if tip := rootLayoutOf(c).Tip; on {
		tip.Show(b.Label, driver.AbsolutePositionForObject(b).AddXY(-8, b.Size().Height-sizeRound+4), c.Content())
	} else {
		tip.Hide()
	}
}

// AccessibilityLabel implements fyne.Accessible.
func (b *Round) AccessibilityLabel() string { return b.Label }

// AccessibilityRole implements fyne.Accessible.
func (b *Round) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// MouseIn implements desktop.Hoverable.
func (b *Round) MouseIn(*desktop.MouseEvent) {
	b.hovered = true
	b.showTip(true)
}

// MouseMoved implements desktop.Hoverable.
func (b *Round) MouseMoved(*desktop.MouseEvent) {}

// MouseOut implements desktop.Hoverable.
func (b *Round) MouseOut() {
	b.hovered = false
	b.showTip(false)
}

// FocusGained implements fyne.Focusable.
func (b *Round) FocusGained() {
	b.focused = true
	b.showTip(true)
}

// FocusLost implements fyne.Focusable.
func (b *Round) FocusLost() {
	b.focused = false
	b.showTip(false)
}

// TypedRune implements fyne.Focusable. Space is handled here rather than in TypedKey, because the character
// event follows the key event and would reach the next focused widget.
func (b *Round) TypedRune(r rune) {
	if r == ' ' {
		b.OnTap()
	}
}

// TypedKey implements fyne.Focusable.
func (b *Round) TypedKey(k *fyne.KeyEvent) {
	if k.Name == fyne.KeyReturn || k.Name == fyne.KeyEnter {
		b.OnTap()
		return
	}
	ForwardKey(b, k)
}
