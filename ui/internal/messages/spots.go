package messages

import (
	"cmp"

	"fyne.io/fyne/v2"

	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// Spot is a kind of clickable element in the list.
type Spot int

// The kinds of clickable elements.
const (
	SpotNone Spot = iota
	SpotLink
	SpotQuote
	SpotFold
	SpotFile
	SpotDay
	SpotAvatar
	SpotName
	SpotReaction
	SpotNamedLink
	SpotSpoiler       // a spoiler that is still hidden
	SpotQuickReaction // a cell of the quick reaction bar
	SpotCopy          // the copy button of a code block
	SpotCard          // a control of a card
	SpotReplies       // the number of replies
)

// SpotAt returns the clickable element at a point, with its row's index i (-1 if none) and top y. Depending
// on the element, link is a URL, a reaction's emoji, or the ID of the message with the file.
func (l *List) SpotAt(at fyne.Position) (what Spot, link string, i int, y float32) {
	if l.hoverBar.has(at) {
		cell := l.hoverBar.cellAt(at.X - l.hoverBar.root.Position().X)
		return SpotQuickReaction, l.hoverBar.emoji(cell), l.Find(l.hoverBar.key), 0
	}
	if l.plate.has(at) {
		return SpotAvatar, "", l.plate.row, l.Offset
	}
	for i, y = l.Anchor, l.Offset; i < l.Anchor+len(l.Views); i, y = i+1, y+l.Height(i) {
		if l.hasAvatar(i, l.Last) && inside(at, fyne.NewPos(kit.PadEdge, l.avatarTop(i, y)), fyne.NewSquareSize(kit.SizeAvatar)) {
			return SpotAvatar, "", i, y
		}
	}
	i, y = l.rowAt(at.Y)
	if i < 0 {
		return SpotNone, "", i, y
	}
	s := l.Shape(i)
	in := at.SubtractXY(0, y)
	if s.row.Kind == rowview.RowDay {
		if w := pillWidth(s.row.Text); in.Y >= kit.PadGroup && in.X >= (l.Size().Width-w)/2 && in.X <= (l.Size().Width+w)/2 {
			what = SpotDay
		}
		return what, "", i, y
	}
	if in.X < s.Top.X || in.X > s.Top.X+s.Bubble.Width {
		return SpotNone, "", i, y
	}
	if s.row.Kind == rowview.RowNamesake && in.Y >= s.Top.Y && in.Y <= s.Top.Y+s.Bubble.Height {
		return SpotName, "", i, y
	}
	if s.row.Kind != rowview.RowMessage {
		return SpotNone, "", i, y
	}
	if c := s.chipAt(in, l.Metrics); c != nil && c.Replies {
		return SpotReplies, "", i, y
	} else if c != nil {
		return SpotReaction, c.Emoji, i, y
	}
	quote, text := s.QuoteTop(l.Metrics), s.textTop(l.Metrics)
	hasLinkCard := s.invite.Link != "" || s.linkLines != nil
	switch run := s.runAt(in, l.Metrics); {
	case s.onFile(in, l.Metrics), s.onCard(in, l.Metrics):
		what, link = SpotFile, s.messageAt(in, l.Metrics)
	case s.onName(in, l.Metrics):
		what = SpotName
	case s.quote > 0 && in.Y >= quote && in.Y < quote+s.quote:
		what = SpotQuote
	case s.Fold != "" && in.Y >= text+s.text && in.Y < text+s.text+l.Metrics.body:
		what = SpotFold
	case s.cardSpotAt(in, l.Metrics) != nil:
		what = SpotCard
	case hasLinkCard && in.Y >= s.ChipsTop(l.Metrics)-s.card && in.Y < s.ChipsTop(l.Metrics):
		what, link = SpotLink, cmp.Or(s.invite.Link, s.row.Link.URL)
	case s.copyAt(in, l.Metrics) >= 0:
		what = SpotCopy
	case run == nil:
	case run.Emphasis&markup.Spoiler != 0 && !l.uncovered[s.row.Key]:
		what = SpotSpoiler
	case run.Named:
		what, link = SpotNamedLink, run.Link
	case run.Link != "":
		what, link = SpotLink, run.Link
	}
	return what, link, i, y
}

// inside reports whether a place lies in the rectangle that begins at corner.
func inside(at, corner fyne.Position, size fyne.Size) bool {
	in := at.Subtract(corner)
	return in.X >= 0 && in.X < size.Width && in.Y >= 0 && in.Y < size.Height
}

// rowAt returns the index and top of the row at the given y in the view. The index is -1 if there is no row.
func (l *List) rowAt(at float32) (int, float32) {
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		h := l.Height(i)
		if at >= y && at < y+h {
			return i, y
		}
		y += h
	}
	return -1, 0
}
