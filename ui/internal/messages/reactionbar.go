package messages

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// The quick reaction bar offers the most common emoji. It appears beside the hovered message and at the top
// of a message's menu. Its last cell opens the full emoji picker.

const (
	reactionCell  float32 = 28
	reactionPad   float32 = 3 // around the cells
	reactionEmoji float32 = 17
	reactionCells         = len(rowview.UsualReactions) + 1
)

// reactionBar lays out and draws the cells of the quick reaction bar.
type reactionBar struct {
	cells int
	under int // the cell under the pointer, or -1
}

func (b reactionBar) size() fyne.Size {
	return fyne.NewSize(float32(b.cells)*reactionCell+2*reactionPad, reactionCell+2*reactionPad)
}

// cellAt returns the index of the cell nearest to x.
func (b reactionBar) cellAt(x float32) int {
	return min(max(int((x-reactionPad)/reactionCell), 0), b.cells-1)
}

// emoji returns a cell's emoji, or "" for the last cell, which opens the picker.
func (b reactionBar) emoji(cell int) string {
	if cell == b.cells-1 {
		return ""
	}
	return rowview.UsualReactions[cell]
}

func (b reactionBar) draw(k *kit.Sketch) {
	for i := range b.cells {
		x := reactionPad + float32(i)*reactionCell
		if i == b.under {
			k.Add(canvas.NewCircle(theme.Color(theme.ColorNamePressed)), x, reactionPad, reactionCell, reactionCell)
		}
		k.Emoji(cmp.Or(b.emoji(i), "+"), reactionEmoji, x+reactionCell/2, reactionPad+reactionCell/2)
	}
}

// hoverBar is the quick reaction bar beside the hovered message. It appears only once the pointer is on the
// bubble, so that a click beside a bubble does not react by accident. It stays while the pointer is in that
// row.
type hoverBar struct {
	reactionBar
	root *fyne.Container
	key  string // key of the hovered row; "" while the bar is hidden
}

// has reports whether the bar is visible and contains the given point of the list.
func (o *hoverBar) has(at fyne.Position) bool {
	return o.key != "" && inside(at, o.root.Position(), o.size())
}

func (o *hoverBar) hide() {
	if o.key != "" {
		o.key = ""
		o.root.Hide()
	}
}

// updateHoverBar shows, updates or hides the reaction bar for the given pointer position.
func (l *List) updateHoverBar(at fyne.Position) {
	const gap = 4
	o := &l.hoverBar
	view := l.Size()
	was := *o
	if o.has(at) {
		o.under = o.cellAt(at.X - o.root.Position().X)
	} else {
		i, y := l.rowAt(at.Y)
		onMessage := i >= 0 && l.Rows[i].Kind == rowview.RowMessage
		if !onMessage || l.Selection.dragging || l.Several.Active() {
			o.hide()
			return
		}
		s := l.Shape(i)
		if s.row.Key != o.key {
			onBubble := inside(at, s.Top.AddXY(0, y), s.Bubble)
			if !onBubble || l.MayAnswer == nil || !l.MayAnswer(s.row.Key) {
				o.hide()
				return
			}
		}
		free := view.Width - s.Top.X - s.Bubble.Width
		if s.row.Mine {
			free = s.Top.X
		}
		o.key = s.row.Key
		o.under = -1
		o.cells = min(max(int((free-gap-2*reactionPad)/reactionCell), 2), reactionCells)
		to := fyne.NewPos(s.Top.X+s.Bubble.Width+gap, max(min(y+s.Height, view.Height)-o.size().Height, 0))
		if s.row.Mine {
			to.X = s.Top.X - gap - o.size().Width
		}
		o.root.Move(to)
	}
	if *o == was {
		return
	}
	k := &kit.Sketch{}
	size := o.size()
	k.Add(&canvas.Rectangle{
		FillColor: theme.Color(theme.ColorNameMenuBackground), CornerRadius: size.Height / 2,
		Shadow: canvas.Shadow{Color: theme.Color(theme.ColorNameShadow), BlurRadius: 4, Offset: fyne.NewPos(0, 1)},
	}, 0, 0, size.Width, size.Height)
	o.draw(k)
	o.root.Objects = k.Objects
	o.root.Hidden = false
	l.Bar.Refresh() // triggers a repaint
}

// QuickReactions is the quick reaction bar as a menu item.
type QuickReactions struct {
	kit.Paint
	bar    reactionBar
	choose func(emoji string)
}

// NewQuickReactions returns a bar that calls choose with the clicked emoji, or with "" to request the full picker.
func NewQuickReactions(choose func(emoji string)) *QuickReactions {
	u := &QuickReactions{bar: reactionBar{cells: reactionCells, under: -1}, choose: choose}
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
func (u *QuickReactions) Tapped(e *fyne.PointEvent) {
	u.choose(u.bar.emoji(u.bar.cellAt(e.Position.X)))
}

// MouseIn implements desktop.Hoverable.
func (u *QuickReactions) MouseIn(e *desktop.MouseEvent) { u.MouseMoved(e) }

// MouseMoved implements desktop.Hoverable.
func (u *QuickReactions) MouseMoved(e *desktop.MouseEvent) { u.point(u.bar.cellAt(e.Position.X)) }

// MouseOut implements desktop.Hoverable.
func (u *QuickReactions) MouseOut() { u.point(-1) }

func (u *QuickReactions) point(cell int) {
	if cell != u.bar.under {
		u.bar.under = cell
		u.Refresh()
	}
}
