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

// nameplate names the author in a pill that floats at the top of the view.
type nameplate struct {
	root   *fyne.Container
	ground *canvas.Rectangle
	text   *canvas.Text
	shows  plateWords
	row    int // of that author
}

// plateWords is all that a nameplate is drawn from.
type plateWords struct {
	name  string
	ink   color.NRGBA
	width float32
	look  int
}

func newNameplate() *nameplate {
	p := &nameplate{ground: canvas.NewRectangle(color.Transparent), text: kit.NewText(kit.TextSizeSmall)}
	p.text.TextStyle.Bold = true
	p.root = kit.Bare(p.ground, p.text)
	p.root.Hidden = true
	return p
}

// namelessRun returns a row of the run that fills the upper half of the view, if its name is above the view, or -1.
func (l *List) namelessRun() int {
	if len(l.Views) == 0 {
		return -1
	}
	i, y := l.rowAt(l.Size().Height / 2)
	if i < 0 || l.Rows[i].Kind != present.RowMessage || l.Rows[i].Mine || l.Rows[i].Private {
		return -1
	}
	for ; i > l.Anchor && !l.Rows[i].First; i-- {
		y -= l.Height(i - 1)
	}
	if l.Rows[i].First && y+kit.PadGroup+kit.PadBubbleTop+l.Metrics.small/2 >= 0 {
		return -1
	}
	return i
}

// drawName shows the nameplate above a run whose name has scrolled away.
func (l *List) drawName() {
	const top, padSide, padTop = 8, 12, 4
	p := l.plate
	p.row = l.namelessRun()
	if p.root.Hidden = p.row < 0; p.root.Hidden {
		return
	}
	r := &l.Rows[p.row]
	words := plateWords{present.WithTag(r.Name, r.Tag), kit.AuthorColor(r.Who), l.Size().Width, l.look}
	if words == p.shows {
		return
	}
	p.shows, p.text.TextSize = words, kit.TextSizeSmall
	kit.SetText(p.text, typeset.FitLine(words.name, words.width/2, kit.TextSizeSmall, true), words.ink).Refresh()
	width, height := p.text.MinSize().Width, l.Metrics.small+2*padTop
	p.ground.FillColor, p.ground.CornerRadius = theme.Color(theme.ColorNameMenuBackground), height/2
	p.ground.Shadow = canvas.Shadow{Color: theme.Color(theme.ColorNameShadow), BlurRadius: 6, Offset: fyne.NewPos(0, 1)}
	kit.Put(p.text, (words.width-width)/2, top+padTop, width, l.Metrics.small)
	kit.Put(p.ground, (words.width-width)/2-padSide, top, width+2*padSide, height).Refresh()
}

// has reports whether the nameplate is at a place of the list.
func (p *nameplate) has(at fyne.Position) bool {
	return !p.root.Hidden && inside(at, p.ground.Position(), p.ground.Size())
}
