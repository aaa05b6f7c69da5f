package messages

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// draw displays the rows with indexes in [top, end), starting at y.
func (l *List) draw(top, end int, y float32) {
	wanted := make(map[string]bool, end-top)
	for i := top; i < end; i++ {
		wanted[l.Rows[i].Key] = true
	}
	had := len(l.Views)
	for key, v := range l.Views {
		if !wanted[key] {
			delete(l.Views, key)
			v.dropPictures(0)
			if len(l.spare) < maxViews {
				l.spare = append(l.spare, v)
			}
		}
	}
	if len(l.Views) < had {
		l.sweeper.Refresh()
	}
	width := l.Size().Width
	objects := make([]fyne.CanvasObject, 0, end-top)
	for i := top; i < end; i++ {
		s := l.Shape(i)
		v := l.Views[s.row.Key]
		if v == nil {
			v = l.take()
			l.Views[s.row.Key] = v
		}
		view := area{-y, l.Size().Height - y}
		state := rowState{
			width:        width,
			left:         s.Top.X,
			themeVersion: l.themeVersion,
			open:         s.open,
			uncovered:    l.uncovered[s.row.Key],
			found:        l.found,
			avatar:       l.hasAvatar(i, end),
		}
		state.colors = [2]int{kit.Seating.Color(s.row.Who), kit.Seating.Color(s.row.Quote.Who)}
		state.card = l.Cards.LocalState(s.row.Card)
		state.voice = l.Player.Playback(s.row.Key)
		if s.row.Has(l.Lit) {
			state.lit = l.Lit
		}
		if v.row != s.row || v.state != state || !v.shows(&s, l.Metrics, view) {
			v.bind(s, state, l.Metrics, view)
		}
		if state.avatar {
			v.avatar.Move(fyne.NewPos(kit.PadEdge, l.avatarTop(i, y)-y))
		}
		v.Root.Move(fyne.NewPos(0, y))
		objects = append(objects, v.Root)
		y += s.Height
	}
	l.content.Objects = objects
	l.drawName()
	l.drawBar(top, end)
	l.drawSelection()
	l.Animate()
}

func (l *List) take() *rowView {
	if n := len(l.spare); n > 0 {
		v := l.spare[n-1]
		l.spare = l.spare[:n-1]
		v.row = rowview.Row{}
		return v
	}
	v := newRowView()
	v.gallery = &l.gallery
	return v
}

// drawBar positions the scroll bar relative to the room's whole history. Refreshing the bar also triggers a
// repaint, which changing a container's objects does not.
func (l *List) drawBar(top, end int) {
	view := l.Size().Height
	perRow := float64(l.messages) / float64(max(len(l.Rows), 1))
	all := max(float64(l.All), float64(l.Before)+float64(l.messages))
	shown := float64(end-top) * perRow
	hidden := all - shown
	l.Bar.FillColor = theme.Color(theme.ColorNameScrollBar)
	allVisible := end-top >= len(l.Rows) && !l.Older && !l.newer
	if hidden < 1 || allVisible {
		l.Bar.FillColor = color.Transparent
	}
	length := max(view*float32(shown/max(all, 1)), 28)
	share := float32(0)
	if hidden >= 1 {
		share = float32(min((float64(l.Before)+float64(top)*perRow)/hidden, 1))
	}
	if l.seek > 0 {
		share = float32(float64(l.seek-1) / all)
	}
	if l.Stuck {
		share = 1
	}
	l.Bar.Resize(fyne.NewSize(6, length))
	l.Bar.Move(fyne.NewPos(l.Size().Width-8, (view-length)*share))
	l.Bar.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (l *List) CreateRenderer() fyne.WidgetRenderer { return &listRenderer{list: l} }

type listRenderer struct {
	list *List
	size fyne.Size
}

func (r *listRenderer) Layout(size fyne.Size) {
	l := r.list
	l.content.Resize(size)
	if size != r.size { // Fyne also calls Layout for new objects, such as the reaction bar's
		l.hoverBar.hide()
	}
	widthChanged := r.size.Width > 0 && size.Width != r.size.Width
	if widthChanged && len(l.Rows) > 0 && l.Anchor < len(l.Rows) {
		// Preserve the fraction of the first visible row that is scrolled out of view.
		before := l.Shape(l.Anchor).Height
		clear(l.shapes)
		if before > 0 {
			l.Offset *= l.Height(l.Anchor) / before
		}
	}
	if r.size.Height > 0 {
		l.Offset += size.Height - r.size.Height // the bottom row stays in place
	}
	r.size = size
	l.relayout()
}

func (r *listRenderer) MinSize() fyne.Size { return fyne.NewSize(200, 80) }

func (r *listRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.list.content, r.list.Selection.layer, r.list.plate.root, r.list.Bar, r.list.hover, r.list.sweeper}
}

// Refresh is called when the theme changes. It measures and draws all rows again.
func (r *listRenderer) Refresh() {
	l := r.list
	l.themeVersion++
	l.Metrics = Metrics{}
	clear(l.shapes)
	l.relayout()
}

func (r *listRenderer) Destroy() {}
