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
// view, they stay at the edge of the view.

// hasFace reports whether row i carries its author's face. end is the row after the last in view.
func (l *List) hasFace(i, end int) bool {
	r := &l.Rows[i]
	return r.Kind == present.RowMessage && !r.Mine && (r.Last || i == end-1 && !l.Several.Active())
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

// nameplate names the author at the top of the view.
type nameplate struct {
	root   *fyne.Container
	ground *canvas.Rectangle
	text   *canvas.Text
	shows  plateWords
}

// plateWords is all that a nameplate is drawn from.
type plateWords struct {
	name, who string
	room      float32
	look      int
}

func newNameplate() *nameplate {
	p := &nameplate{ground: canvas.NewRectangle(color.Transparent), text: kit.NewText(kit.TextSizeSmall)}
	p.text.TextStyle.Bold = true
	p.root = kit.Bare(p.ground, p.text)
	p.root.Hidden = true
	return p
}

// drawName shows the nameplate if the name of the topmost run is above the view. The end of the run pushes it out.
func (l *List) drawName() {
	const gap, pad = 2, 2
	p := l.plate
	p.root.Hidden = true
	if len(l.Views) == 0 {
		return
	}
	r, height := &l.Rows[l.Anchor], l.Metrics.small+2*pad
	if r.Kind != present.RowMessage || r.Mine || r.First && l.Offset+kit.PadGroup+kit.PadBubbleTop+l.Metrics.small/2 > 0 {
		return
	}
	end := l.Offset + l.Height(l.Anchor)
	for i := l.Anchor; !l.Rows[i].Last && i+1 < l.Last; i++ {
		end += l.Height(i + 1)
	}
	if words := (plateWords{present.WithTag(r.Name, r.Tag), r.Who, l.Size().Width / 2, l.look}); words != p.shows {
		p.shows, p.text.TextSize = words, kit.TextSizeSmall
		kit.SetText(p.text, typeset.FitLine(words.name, words.room, kit.TextSizeSmall, true), kit.AuthorColor(r.Who)).Refresh()
		width := p.text.MinSize().Width
		p.ground.FillColor, p.ground.CornerRadius = theme.Color(kit.ColorBubble), height/2
		p.ground.StrokeColor, p.ground.StrokeWidth = theme.Color(theme.ColorNameShadow), 1
		kit.Put(p.text, kit.PadBubbleSide, pad, width, l.Metrics.small)
		kit.Put(p.ground, 0, 0, width+2*kit.PadBubbleSide, height).Refresh()
	}
	p.root.Hidden = false
	p.root.Move(fyne.NewPos(BubbleLeft, min(gap, end-height-kit.SizeAvatar/2)))
}

// has reports whether the nameplate is at a place of the list.
func (p *nameplate) has(at fyne.Position) bool {
	return !p.root.Hidden && inside(at, p.root.Position(), p.ground.Size())
}
