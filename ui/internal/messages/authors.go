package messages

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// The face of an author stands beside the end of a run, and the name above its beginning. Where these are out of
// view, they stay at the edge of the view. Direct conversations and notes have neither.

// hasFace reports whether row i carries its author's face. end is the row after the last in view.
func (l *List) hasFace(i, end int) bool {
	r := &l.Rows[i]
	return r.Kind == present.RowMessage && !r.Mine && !r.Private && (r.Last || i == end-1 && !l.Several.Active())
}

// faceTop returns where the face of row i begins. The row's upper edge is at y. The face is as low as the row and the
// view allow, but not above the run.
func (l *List) faceTop(i int, y float32) float32 {
	low := y + l.Height(i) - kit.SizeAvatar
	if l.Several.Active() { // its circle takes the place of the face
		return low
	}
	top := min(low, l.Size().Height-kit.PadList/2-kit.SizeAvatar)
	for ; y > top && i > 0 && !l.Rows[i].First; i-- {
		y -= l.Height(i - 1)
	}
	if l.Rows[i].First {
		top = max(top, min(y+kit.PadGroup, low))
	}
	return top
}

// bindFace draws the face at the top of the row. The list moves it to its place.
func (v *rowView) bindFace(r *present.Row) {
	if p := kit.PortraitOf(r.Who, kit.SizeAvatar); p != nil && !r.Doubted {
		v.face.Objects = append(v.face.Objects[:0], kit.Put(p, 0, 0, kit.SizeAvatar, kit.SizeAvatar))
	} else {
		v.disc.FillColor = kit.AvatarColor(r.Who)
		v.disc.Refresh()
		kit.SetText(v.letter, kit.Initials(r.Name), kit.OnAvatar).Refresh()
		size := v.letter.MinSize()
		v.face.Objects = append(v.face.Objects[:0], kit.Put(v.disc, 0, 0, kit.SizeAvatar, kit.SizeAvatar),
			kit.Put(v.letter, (kit.SizeAvatar-size.Width)/2, (kit.SizeAvatar-size.Height)/2, size.Width, size.Height))
	}
	v.show(v.face, kit.PadEdge, 0, kit.SizeAvatar, kit.SizeAvatar)
}

// nameplate names the author in a strip across the top of the view. The rows scroll under it.
type nameplate struct {
	root         *fyne.Container
	ground, edge *canvas.Rectangle
	text         *canvas.Text
	shows        plateWords
	row          int // of that author
}

// plateWords is all that a nameplate is drawn from.
type plateWords struct {
	name, who string
	width     float32
	look      int
}

func newNameplate() *nameplate {
	p := &nameplate{ground: canvas.NewRectangle(color.Transparent), edge: canvas.NewRectangle(color.Transparent), text: kit.NewText(kit.TextSizeSmall)}
	p.text.TextStyle.Bold = true
	p.root = kit.Bare(p.ground, p.edge, p.text)
	p.root.Hidden = true
	return p
}

// drawName shows the nameplate if the name of the run below it is above the view.
func (l *List) drawName() {
	const pad = 2
	p, height := l.plate, l.Metrics.small+2*pad
	p.root.Hidden = true
	if len(l.Views) == 0 {
		return
	}
	i, y := l.rowAt(height)
	if i < 0 {
		return
	}
	r := &l.Rows[i]
	if r.Kind != present.RowMessage || r.Mine || r.Private || r.First && y+kit.PadGroup+kit.PadBubbleTop >= 0 {
		return
	}
	if words := (plateWords{present.WithTag(r.Name, r.Tag), r.Who, l.Size().Width, l.look}); words != p.shows {
		p.shows, p.text.TextSize = words, kit.TextSizeSmall
		kit.SetText(p.text, typeset.FitLine(words.name, words.width/2, kit.TextSizeSmall, true), kit.AuthorColor(r.Who)).Refresh()
		p.ground.FillColor, p.edge.FillColor = theme.Color(theme.ColorNameHeaderBackground), theme.Color(theme.ColorNameSeparator)
		kit.Put(p.text, BubbleLeft+kit.PadBubbleSide, pad, p.text.MinSize().Width, l.Metrics.small)
		kit.Put(p.ground, 0, 0, words.width, height).Refresh()
		kit.Put(p.edge, 0, height-1, words.width, 1).Refresh()
	}
	p.root.Hidden, p.row = false, i
}

// has reports whether the nameplate is at a place of the list.
func (p *nameplate) has(at fyne.Position) bool {
	return !p.root.Hidden && inside(at, p.root.Position(), p.ground.Size())
}
