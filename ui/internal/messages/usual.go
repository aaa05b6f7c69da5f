package messages

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// The quick reaction bar offers the most common emoji. It appears beside the hovered message and at the top
// of a message's menu. Its last cell opens the full emoji picker.

const (
	usualCell  float32 = 28
	usualPad   float32 = 3 // around the cells
	usualEmoji float32 = 17
	usualCells         = len(present.UsualReactions) + 1
)

// usualBar lays out and draws the cells of the quick reaction bar.
type usualBar struct {
	cells int
	under int // the cell under the pointer, or -1
}

func (b usualBar) size() fyne.Size {
	return fyne.NewSize(float32(b.cells)*usualCell+2*usualPad, usualCell+2*usualPad)
}

// cellAt returns the index of the cell nearest to x.
func (b usualBar) cellAt(x float32) int { return min(max(int((x-usualPad)/usualCell), 0), b.cells-1) }

// emoji returns a cell's emoji, or "" for the last cell, which opens the picker.
func (b usualBar) emoji(cell int) string {
	if cell == b.cells-1 {
		return ""
	}
	return present.UsualReactions[cell]
}

func (b usualBar) draw(k *kit.Sketch) {
	for i := range b.cells {
		x := usualPad + float32(i)*usualCell
		if i == b.under {
			k.Add(canvas.NewCircle(theme.Color(theme.ColorNamePressed)), x, usualPad, usualCell, usualCell)
		}
		k.Emoji(cmp.Or(b.emoji(i), "+"), usualEmoji, x+usualCell/2, usualPad+usualCell/2)
	}
}

// offer is the quick reaction bar beside the hovered message. It appears only once the pointer is on the
// bubble, so that a click beside a bubble does not react by accident. It stays while the pointer is in that
// row.
type offer struct {
	usualBar
	root *fyne.Container
	key  string // key of the hovered row; "" while the bar is hidden
}

// has reports whether the bar is visible and contains the given point of the list.
func (o *offer) has(at fyne.Position) bool {
	return o.key != "" && inside(at, o.root.Position(), o.size())
}

func (o *offer) hide() {
	if o.key != "" {
		o.key = ""
		o.root.Hide()
	}
}

// offerAt shows, updates or hides the reaction bar for the given pointer position.
func (l *List) offerAt(at fyne.Position) {
	const gap = 4
	o, view := &l.offer, l.Size()
	was := *o
	if o.has(at) {
		o.under = o.cellAt(at.X - o.root.Position().X)
	} else {
		i, y := l.rowAt(at.Y)
		if i < 0 || l.Rows[i].Kind != present.RowMessage || l.Selection.dragging || l.Several.Active() {
			o.hide()
			return
		}
		s := l.Shape(i)
		if s.row.Key != o.key && (!inside(at, s.Top.AddXY(0, y), s.Bubble) || l.MayAnswer == nil || !l.MayAnswer(s.row.Key)) {
			o.hide()
			return
		}
		free := view.Width - s.Top.X - s.Bubble.Width
		if s.row.Mine {
			free = s.Top.X
		}
		o.key, o.under, o.cells = s.row.Key, -1, min(max(int((free-gap-2*usualPad)/usualCell), 2), usualCells)
		to := fyne.NewPos(s.Top.X+s.Bubble.Width+gap, max(min(y+s.Height, view.Height)-o.size().Height, 0))
		if s.row.Mine {
			to.X = s.Top.X - gap - o.size().Width
		}
		o.root.Move(to)
	}
	if *o == was {
		return
	}
	k, size := &kit.Sketch{}, o.size()
	k.Add(&canvas.Rectangle{
		FillColor: theme.Color(theme.ColorNameMenuBackground), CornerRadius: size.Height / 2,
		Shadow: canvas.Shadow{Color: theme.Color(theme.ColorNameShadow), BlurRadius: 4, Offset: fyne.NewPos(0, 1)},
	}, 0, 0, size.Width, size.Height)
	o.draw(k)
	o.root.Objects, o.root.Hidden = k.Objects, false
	l.Bar.Refresh() // triggers a repaint
}

// UsualItem is the quick reaction bar as a menu item.
type UsualItem struct {
	kit.Paint
	bar    usualBar
	choose func(emoji string)
}

// NewUsualItem returns a bar that calls choose with the clicked emoji, or with "" to request the full picker.
func NewUsualItem(choose func(emoji string)) *UsualItem {
	u := &UsualItem{bar: usualBar{cells: usualCells, under: -1}, choose: choose}
	u.Min = u.bar.size()
	u.Place = func(fyne.Size) []fyne.CanvasObject {
		k := &kit.Sketch{}
		u.bar.draw(k)
		return k.Objects
	}
	u.ExtendBaseWidget(u)
	return u
}

// Tapped implements fyne.Tappable.
func (u *UsualItem) Tapped(e *fyne.PointEvent) { u.choose(u.bar.emoji(u.bar.cellAt(e.Position.X))) }

// MouseIn implements desktop.Hoverable.
func (u *UsualItem) MouseIn(e *desktop.MouseEvent) { u.MouseMoved(e) }

// MouseMoved implements desktop.Hoverable.
func (u *UsualItem) MouseMoved(e *desktop.MouseEvent) { u.point(u.bar.cellAt(e.Position.X)) }

// MouseOut implements desktop.Hoverable.
func (u *UsualItem) MouseOut() { u.point(-1) }

func (u *UsualItem) point(cell int) {
	if cell != u.bar.under {
		u.bar.under = cell
		u.Refresh()
	}
}
