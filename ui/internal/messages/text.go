package messages

import (
	"image/color"
	"slices"
	"sort"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/chat/search"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Limits on how much of a long message is shown until it is expanded.
const (
	foldBytes = 4096
	foldLines = 30 // a message with more lines is collapsed
	foldShown = 24 // lines shown while collapsed
)

// largeEmoji is the font scale for a message that consists of only a few emoji.
const largeEmoji = 2.6

// layText wraps the message into lines, collapses it if it is long, and returns the width of the widest line.
func (s *Shape) layText(room float32, m Metrics, open bool) (widest float32) {
	r := &s.row
	s.Size, s.line = kit.TextSizeBody, m.body
	var passages []markup.Passage
	long, rule := false, m.rule
	switch {
	case r.Note != "" && !(r.Blocked && open):
		s.Whole = r.Note
		passages = []markup.Passage{{Text: r.Note, Spans: []markup.Span{{Text: r.Note, Emphasis: markup.Italic}}}}
	case r.Card != nil:
		s.Lines = []typeset.Line{{}}
		return s.layCard(room)
	case r.File.Alone:
		s.Lines = []typeset.Line{{}}
		return 0
	case emoji.Few(r.Body):
		s.Whole = markup.Visible(r.Body)
		s.Size *= largeEmoji
		s.bare = r.File == rowview.RowFile{} && r.Quote.ID == "" && r.Forwarded == ""
		s.line = fyne.MeasureText(r.Body, s.Size, fyne.TextStyle{}).Height
		rule = typeset.NewRuler(s.Size)
		passages = []markup.Passage{{Text: s.Whole, Spans: []markup.Span{{Text: s.Whole}}}}
	default:
		long = len(r.Body) > foldBytes
		limit := chat.MaxTextBytes // escaping can make the text longer than the original
		if long && !open {
			limit = foldBytes
		}
		text := markup.Fold(markup.Visible(r.Body), limit)
		passages = markup.Parse(text)
		s.invite = r.FirstInvite(passages)
		s.Whole = rowview.NameInvites(kit.Lang(), text, passages)
		linkMailboxes(passages)
		if onlyInvite(r, s.invite) {
			s.Lines = []typeset.Line{{}}
			return 0
		}
		if slices.ContainsFunc(passages, isBlock) {
			room -= copyMargin
		}
		r.Named.Mark(passages)
	}
	s.Lines, _ = rule.Flow(passages, room)
	long = long || len(s.Lines) > foldLines
	switch {
	case (long || r.Blocked) && open:
		s.open, s.Fold = true, kit.Tr(phrase.Fold)
	case r.Blocked:
		s.Fold = kit.Tr(phrase.Reveal)
	case long:
		s.Lines = s.Lines[:min(len(s.Lines), foldShown)]
		s.Fold = kit.Tr(phrase.ShowAll, locale.Args{"Size": kit.Lang().Size(len(r.Body))})
	}
	widest = s.stack(m)
	if s.Fold != "" {
		widest = max(widest, typeset.TextWidth(s.Fold, kit.TextSizeSmall, fyne.TextStyle{}))
	}
	return widest
}

// stack assigns each line its y, and returns the width of the widest line.
func (s *Shape) stack(m Metrics) (widest float32) {
	var y float32
	for i := range s.Lines {
		l := &s.Lines[i]
		widest = max(widest, l.Width)
		if !l.Block {
			l.Y = y
			y += s.line
			if l.Quoted && (i == 0 || !s.Lines[i-1].Quoted) {
				s.quoted = append(s.quoted, area{top: l.Y})
			}
			if l.Quoted {
				s.quoted[len(s.quoted)-1].bottom = y
			}
			continue
		}
		if l.First || len(s.blocks) == 0 {
			if i > 0 {
				y += typeset.BlockGap
			}
			s.blocks = append(s.blocks, area{top: y})
			y += typeset.BlockPad
		}
		widest = max(widest, l.Width+copyMargin)
		l.Y = y
		y += m.code
		s.blocks[len(s.blocks)-1].bottom = y + typeset.BlockPad
		if l.Last || i == len(s.Lines)-1 {
			y += typeset.BlockPad + typeset.BlockGap
		}
	}
	s.text = y
	return widest
}

// alignRight aligns right-to-left lines with the right edge.
func (s *Shape) alignRight(edge float32) {
	for i := range s.Lines {
		l := &s.Lines[i]
		if !l.Right {
			continue
		}
		for j := range l.Runs {
			l.Runs[j].X += edge - l.Width
		}
		l.Width = edge
	}
}

// linesBetween returns the half-open index range of the lines that overlap a vertical range of the text.
func (s *Shape) linesBetween(from, to float32) (int, int) {
	first := sort.Search(len(s.Lines), func(i int) bool { return s.Lines[i].Y > from })
	last := sort.Search(len(s.Lines), func(i int) bool { return s.Lines[i].Y > to })
	return max(first-1, 0), last
}

func (s *Shape) lineHeight(l *typeset.Line, m Metrics) float32 {
	if l.Block {
		return m.code
	}
	return s.line
}

// hasText reports whether a point in the row is within the message's text area.
func (s Shape) hasText(at fyne.Position, m Metrics) bool {
	x, y := at.X-s.Top.X-kit.PadBubbleSide, at.Y-s.textTop(m)
	withinX := x >= 0 && x < s.Bubble.Width-2*kit.PadBubbleSide
	withinY := y >= 0 && y < s.text
	return s.row.Kind == rowview.RowMessage && withinX && withinY
}

// runAt returns the text run at a point in the row, or nil.
func (s *Shape) runAt(at fyne.Position, m Metrics) *typeset.Run {
	x, y := at.X-s.Top.X-kit.PadBubbleSide, at.Y-s.textTop(m)
	if s.row.Kind != rowview.RowMessage || y < 0 || y >= s.text {
		return nil
	}
	from, to := s.linesBetween(y, y)
	for i := from; i < to; i++ {
		for j := range s.Lines[i].Runs {
			if r := &s.Lines[i].Runs[j]; x >= r.X && x < r.X+r.Width && y < s.Lines[i].Y+s.line {
				return r
			}
		}
	}
	return nil
}

// bindGrounds draws the code block backgrounds and quote bars for the lines being drawn.
func (v *rowView) bindGrounds(s Shape, x, y float32, m Metrics) {
	if v.from == v.to {
		return
	}
	inView := func(a area) bool { return a.bottom >= s.Lines[v.from].Y && a.top <= s.Lines[v.to-1].Y }
	width := s.Bubble.Width - 2*kit.PadBubbleSide
	for _, b := range s.blocks {
		if inView(b) {
			v.show(v.patch(theme.ColorNameHover, kit.RadiusCorner), x, y+b.top, width, b.bottom-b.top)
			v.bindCopy(s.copyCorner(b, m))
		}
	}
	for _, q := range s.quoted {
		if !inView(q) {
			continue
		}
		left := x
		if i, _ := s.linesBetween(q.top, q.top); s.Lines[i].Right {
			left += width - quoteBar
		}
		v.show(v.patch(theme.ColorNamePrimary, quoteBar/2), left, y+q.top+1, quoteBar, q.bottom-q.top-2)
	}
}

// bindLine draws line i of a message whose text begins at (x, y).
func (v *rowView) bindLine(s *Shape, i int, x, y float32, m Metrics, ink color.Color, hits []search.Hit) {
	l := &s.Lines[i]
	base := m.base
	if len(l.Runs) > 0 && (l.Block || s.Size != kit.TextSizeBody) {
		base = l.Runs[0].Base
	}
	for j := range l.Runs {
		r := &l.Runs[j]
		if r.Emphasis&markup.Spoiler != 0 && !v.state.uncovered {
			v.bindCover(x+r.X, y+l.Y, r.Width, m)
			continue
		}
		c := ink
		switch r.Manner {
		case markup.MannerCode:
			ground := v.patch(theme.ColorNameHover, kit.RadiusCorner)
			v.show(ground, x+r.X-typeset.CodePad, y+l.Y, r.Width+2*typeset.CodePad, s.line)
		case markup.MannerLink:
			c = theme.Color(theme.ColorNameHyperlink)
		case markup.MannerBlock:
			if name, ok := tokenColors[r.Token]; ok {
				c = theme.Color(name)
			}
		case markup.MannerPlain:
		}
		switch r.Mention {
		case markup.MentionMe:
			c = theme.Color(theme.ColorNameForegroundOnPrimary)
			ground := v.patch(theme.ColorNamePrimary, kit.RadiusCorner)
			v.show(ground, x+r.X-typeset.CodePad, y+l.Y, r.Width+2*typeset.CodePad, s.line)
		case markup.MentionOther:
			c = theme.Color(theme.ColorNameHyperlink)
		case markup.MentionNone:
		}
		for _, hit := range hits {
			if left, width := r.Part(hit.From, hit.To, s.Size); width > 0 {
				mark := v.patch(kit.ColorCrown, kit.RadiusCorner)
				mark.FillColor = faint(mark.FillColor)
				v.show(mark, x+left-1, y+l.Y, width+2, s.lineHeight(l, m))
			}
		}
		t := v.word(r.Shown(), s.Size, c, r.Style())
		v.show(t, x+r.X, y+l.Y+base-r.Base, r.Width, r.Height) // exact height: in a taller box, Fyne shifts the text down
	}
}

// bindCover draws the dotted cover that hides a spoiler.
func (v *rowView) bindCover(x, y, width float32, m Metrics) {
	const dot = "•"
	cover := v.patch(kit.ColorMuted, kit.RadiusCorner)
	cover.FillColor = faint(cover.FillColor)
	v.show(cover, x, y+1, width, m.body-2)
	each := typeset.TextWidth(dot, kit.TextSizeBody, fyne.TextStyle{})
	if n := int((width - 4) / each); n > 0 {
		dots := v.word(strings.Repeat(dot, n), kit.TextSizeBody, theme.Color(kit.ColorMuted), fyne.TextStyle{})
		v.show(dots, x+(width-float32(n)*each)/2, y, float32(n)*each, m.body)
	}
}
