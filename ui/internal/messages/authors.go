package messages

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// The face of an author stands beside the end of a run, and the name above its beginning. Where these are out of
// view, the face stays at the edge of the view, and the name stands above the face. Direct conversations and notes have neither.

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

// nameplate names an author in small letters above the face. It stays in the margin, so it covers no message.
type nameplate struct {
	root      *fyne.Container
	text, tag *canvas.Text
	shows     plateWords
	row       int // that carries the face
}

// plateWords is all that a nameplate is drawn from.
type plateWords struct {
	name, tag   string
	color, look int
}

// plateWidth leaves a little air on both sides of the margin.
const plateWidth = BubbleLeft - 6

func newNameplate() *nameplate {
	p := &nameplate{text: kit.NewText(kit.TextSizeTiny), tag: kit.NewText(kit.TextSizeTiny)}
	p.text.TextStyle.Bold = true
	p.root = kit.Bare(p.text, p.tag)
	p.root.Hidden = true
	return p
}

// namelessRun returns the row with the face of the run whose name is above the view, and its upper edge. The row is -1
// if there is no such run.
func (l *List) namelessRun() (i int, y float32) {
	if len(l.Views) == 0 || l.Several.Active() { // circles fill the margin
		return -1, 0
	}
	i, y = l.Anchor, l.Offset
	if r := &l.Rows[i]; r.Kind != present.RowMessage || r.Mine || r.Private || r.First && y+kit.PadGroup+kit.PadBubbleTop+l.Metrics.small/2 >= 0 {
		return -1, 0
	}
	for ; i < l.Last; i, y = i+1, y+l.Height(i) {
		if l.hasFace(i, l.Last) {
			return i, y
		}
	}
	return -1, 0
}

// drawName shows the nameplate of a run whose name has scrolled away.
func (l *List) drawName() {
	p := l.plate
	i, y := l.namelessRun()
	if p.row, p.root.Hidden = i, i < 0; i < 0 {
		return
	}
	r, line := &l.Rows[i], l.Metrics.tiny
	height := line
	if r.Tag != "" {
		height += line
	}
	kit.Put(p.root, 0, l.faceTop(i, y)-height-2, BubbleLeft, height)
	words := plateWords{r.Name, r.Tag, kit.Seating.Color(r.Who), l.look}
	if words == p.shows {
		return
	}
	p.shows = words
	name := r.Name
	if typeset.TextWidth(name, kit.TextSizeTiny, p.text.TextStyle) > plateWidth {
		name, _, _ = strings.Cut(name, " ")
	}
	kit.SetText(p.text, typeset.FitLine(name, plateWidth, kit.TextSizeTiny, true), kit.AuthorColor(r.Who))
	kit.SetText(p.tag, typeset.FitLine(r.Tag, plateWidth, kit.TextSizeTiny, false), theme.Color(kit.ColorMuted))
	for n, t := range []*canvas.Text{p.text, p.tag} {
		t.TextSize = kit.TextSizeTiny
		width := t.MinSize().Width
		kit.Put(t, min(kit.PadEdge+(kit.SizeAvatar-width)/2, BubbleLeft-3-width), float32(n)*line, width, line).Refresh()
	}
}

// has reports whether the nameplate is at a place of the list.
func (p *nameplate) has(at fyne.Position) bool {
	return !p.root.Hidden && inside(at, p.root.Position(), p.root.Size())
}
