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

// The usual reactions are offered in a bar: beside the message under the pointer, and at the top of its menu. The
// last cell leads to all emoji.

const (
	usualCell  float32 = 28
	usualPad   float32 = 3 // around the cells
	usualEmoji float32 = 17
	usualCells         = len(present.UsualReactions) + 1
)

// usualBar is the cells of the bar.
type usualBar struct {
	cells int
	under int // the cell under the pointer, or -1
}

func (b usualBar) size() fyne.Size {
	return fyne.NewSize(float32(b.cells)*usualCell+2*usualPad, usualCell+2*usualPad)
}

// cellAt returns the cell that is nearest to a place of the bar.
func (b usualBar) cellAt(x float32) int { return min(max(int((x-usualPad)/usualCell), 0), b.cells-1) }

// emoji returns that of a cell. It is "" for the last.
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

// offer is the bar beside the message under the pointer. It comes when the pointer is on a bubble, so that a click
// beside one does not react by accident, and stays while the pointer is in that row.
type offer struct {
	usualBar
	root *fyne.Container
	key  string // of the row; "" while the bar is hidden
}

// has reports whether the bar is at a place of the list.
func (o *offer) has(at fyne.Position) bool {
	return o.key != "" && inside(at, o.root.Position(), o.size())
}

func (o *offer) hide() {
	if o.key != "" {
		o.key = ""
		o.root.Hide()
	}
}

// offerAt shows, keeps or hides the bar for a pointer at a place.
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
	l.Bar.Refresh() // which makes the toolkit paint
}

// UsualItem is the bar as an item of a menu.
type UsualItem struct {
	kit.Paint
	bar    usualBar
	choose func(emoji string)
}

// NewUsualItem returns a bar that calls choose with the emoji that is clicked, or with "" for the way to all.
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
