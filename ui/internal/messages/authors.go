package messages

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Here a run is a group of consecutive messages by one author. The avatar is drawn beside the run's last
// message and the name above its first. When these scroll out of view, the avatar sticks to the edge of the
// view and the name appears above the avatar. Direct chats and notes show neither.

// hasAvatar reports whether row i draws its author's avatar. end is the index after the last visible row.
func (l *List) hasAvatar(i, end int) bool {
	r := &l.Rows[i]
	if r.Kind != rowview.RowMessage || r.Mine || r.Private {
		return false
	}
	return r.Last || i == end-1 && !l.Several.Active()
}

// avatarTop returns the y of the avatar of row i, whose top is at y. The avatar is as low as the row and the
// view allow, but never above the author's group of messages.
func (l *List) avatarTop(i int, y float32) float32 {
	low := y + l.Height(i) - kit.SizeAvatar
	if l.Several.Active() { // the selection checkbox replaces the avatar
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

// bindAvatar draws the avatar at the top of the row. The list then moves it into position.
func (v *rowView) bindAvatar(r *rowview.Row) {
	if p := kit.PortraitOf(r.Who, kit.SizeAvatar); p != nil && !r.Doubted {
		v.avatar.Objects = append(v.avatar.Objects[:0], kit.Put(p, 0, 0, kit.SizeAvatar, kit.SizeAvatar))
	} else {
		v.disc.FillColor = kit.AvatarColor(r.Who)
		v.disc.Refresh()
		kit.SetText(v.letter, kit.Initials(r.Name), kit.OnAvatar).Refresh()
		size := v.letter.MinSize()
		v.avatar.Objects = append(v.avatar.Objects[:0], kit.Put(v.disc, 0, 0, kit.SizeAvatar, kit.SizeAvatar),
			kit.Put(v.letter, (kit.SizeAvatar-size.Width)/2, (kit.SizeAvatar-size.Height)/2, size.Width, size.Height))
	}
	v.show(v.avatar, kit.PadEdge, 0, kit.SizeAvatar, kit.SizeAvatar)
}

// nameplate is a small label with the author's name above the avatar. It stays in the margin, so it covers no
// message.
type nameplate struct {
	root      *fyne.Container
	text, tag *canvas.Text
	shows     plateWords
	row       int // index of the row with the avatar
}

// plateWords holds the inputs of a nameplate, to detect when it needs redrawing.
type plateWords struct {
	name, tag   string
	color, look int
}

// plateWidth is the width of the left margin, less some padding.
const plateWidth = BubbleLeft - 6

func newNameplate() *nameplate {
	p := &nameplate{text: kit.NewText(kit.TextSizeTiny), tag: kit.NewText(kit.TextSizeTiny)}
	p.text.TextStyle.Bold = true
	p.root = kit.Bare(p.text, p.tag)
	p.root.Hidden = true
	return p
}

// namelessRun finds the group of messages whose author's name has scrolled above the view. It returns the
// index and top of the row with the group's avatar, or an index of -1.
func (l *List) namelessRun() (i int, y float32) {
	if len(l.Views) == 0 || l.Several.Active() { // selection checkboxes occupy the margin
		return -1, 0
	}
	i, y = l.Anchor, l.Offset
	first := &l.Rows[i]
	needsAuthor := first.Kind == rowview.RowMessage && !first.Mine && !first.Private
	nameVisible := first.First && y+kit.PadGroup+kit.PadBubbleTop+l.Metrics.small/2 >= 0
	if !needsAuthor || nameVisible {
		return -1, 0
	}
	for ; i < l.Last; i, y = i+1, y+l.Height(i) {
		if l.hasAvatar(i, l.Last) {
			return i, y
		}
	}
	return -1, 0
}

// drawName shows the nameplate if the topmost author's name has scrolled out of view, unless the top edge
// would cut the nameplate.
func (l *List) drawName() {
	p := l.plate
	i, y := l.namelessRun()
	p.row, p.root.Hidden = i, i < 0
	if i < 0 {
		return
	}
	r, line := &l.Rows[i], l.Metrics.tiny
	height := line
	if r.Tag != "" {
		height += line
	}
	top := l.avatarTop(i, y) - height - 2
	p.root.Hidden = top < 0
	kit.Put(p.root, 0, top, BubbleLeft, height)
	words := plateWords{r.Name, r.Tag, kit.Seating.Color(r.Who), l.themeVersion}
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
		left := min(kit.PadEdge+(kit.SizeAvatar-width)/2, BubbleLeft-3-width)
		kit.Put(t, left, float32(n)*line, width, line).Refresh()
	}
}

// has reports whether the nameplate contains the given point of the list.
func (p *nameplate) has(at fyne.Position) bool {
	return !p.root.Hidden && inside(at, p.root.Position(), p.root.Size())
}
