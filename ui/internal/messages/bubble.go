package messages

import (
	"image/color"
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

func (v *rowView) bindMessage(s Shape, m Metrics) {
	r := &s.row
	v.fill(v.ground, theme.Color(bubbleColor(r)), 2*kit.RadiusBubble)
	ink := kit.ColorText
	v.ground.Shadow = canvas.Shadow{Color: theme.Color(kit.ColorShade), BlurRadius: 2, Offset: fyne.NewPos(0, 1)}
	if r.Note != "" {
		ink = kit.ColorSecondary
	}
	if !s.bare {
		v.show(v.ground, s.Top.X, s.Top.Y, s.Bubble.Width, s.Bubble.Height)
		v.bindSide(&s)
	}

	x, y := s.Top.X+kit.PadBubbleSide, s.Top.Y+kit.PadBubbleTop
	if s.named() {
		v.bindName(s, x, y, m)
	}
	v.bindForwarded(&s, m)
	if s.quote > 0 {
		v.bindQuote(s, x, s.QuoteTop(m), m)
	}
	y = s.textTop(m)
	v.bindGrounds(s, x, y, m)
	hits := typeset.Hits(s.Whole, v.state.found)
	for i := v.from; i < v.to; i++ {
		v.bindLine(&s, i, x, y, m, theme.Color(ink), hits)
	}
	if s.Fold != "" {
		t := v.word(s.Fold, kit.TextSizeSmall, theme.Color(theme.ColorNameHyperlink), fyne.TextStyle{})
		v.show(t, x, y+s.text+m.body-m.small-1, s.Bubble.Width-2*kit.PadBubbleSide, m.small)
	}
	v.bindFile(&s, m)
	v.bindInvite(&s, m)
	v.bindLink(&s, m)
	v.bindRowCard(&s, m)
	v.bindChips(&s, m)
	v.bindClock(s, m)
	if v.state.avatar {
		v.bindAvatar(r)
	}
}

// The pointed tails of speech bubbles. The inner half of each overlaps the bubble's corner.
var (
	beakLeft  = kit.PathIcon("beak-left", `M24 0H12C12 11 8 19 1 22Q0 24 2 24H24z`)
	beakRight = kit.PathIcon("beak-right", `M0 0H12C12 11 16 19 23 22Q24 24 22 24H0z`)
)

// bindSide shapes the author's side of a bubble. Consecutive bubbles meet with small corner radii, and the
// last has a pointed tail.
func (v *rowView) bindSide(s *Shape) {
	const size = 14
	top := &v.ground.TopLeftCornerRadius
	bottom := &v.ground.BottomLeftCornerRadius
	beak := beakLeft
	x := s.Top.X
	if s.row.Mine {
		top = &v.ground.TopRightCornerRadius
		bottom = &v.ground.BottomRightCornerRadius
		beak = beakRight
		x += s.Bubble.Width
	}
	*bottom = kit.RadiusCorner + 1
	if !s.row.First {
		*top = *bottom
	}
	if s.row.Last {
		tinted := theme.NewColoredResource(beak, bubbleColor(&s.row))
		v.show(canvas.NewImageFromResource(tinted), x-size/2, s.Height-size, size, size)
	}
}

func (v *rowView) bindName(s Shape, x, y float32, m Metrics) {
	r := &s.row
	room := s.Bubble.Width - 2*kit.PadBubbleSide
	tag := typeset.TextWidth(r.Tag, kit.TextSizeTiny, fyne.TextStyle{})
	if r.Tag != "" {
		room -= tag + tagGap
	}
	if r.Verified {
		room -= nameMarkGap + sizeNameMark
	}
	kit.SetText(v.name, typeset.FitLine(r.Name, room, kit.TextSizeSmall, true), kit.AuthorColor(r.Who)).Refresh()
	v.show(v.name, x, y, room, m.small)
	x += typeset.TextWidth(v.name.Text, kit.TextSizeSmall, fyne.TextStyle{Bold: true})
	if r.Verified {
		v.show(kit.VerifiedMark(), x+nameMarkGap, y+(m.small-sizeNameMark)/2+1, sizeNameMark, sizeNameMark)
		x += nameMarkGap + sizeNameMark
	}
	if r.Tag != "" {
		kit.SetText(v.tag, r.Tag, theme.Color(kit.ColorClock)).Refresh()
		x += tagGap
		v.show(v.tag, x, y+m.small-m.tiny-1, tag, m.tiny)
	}
}

func bubbleColor(r *rowview.Row) fyne.ThemeColorName {
	if r.Mine {
		return kit.ColorBubbleMine
	}
	return kit.ColorBubble
}

func (v *rowView) bindQuote(s Shape, x, y float32, m Metrics) {
	q := &s.row.Quote
	width := s.Bubble.Width - 2*kit.PadBubbleSide
	ink := color.Color(kit.AuthorColor(q.Who))
	if q.Who == "" {
		ink = theme.Color(kit.ColorMuted)
	}
	v.quote[0].FillColor, v.quote[1].FillColor = theme.Color(theme.ColorNameHover), ink
	v.quote[0].CornerRadius, v.quote[1].CornerRadius = kit.RadiusCorner, 1.5
	v.show(v.quote[0], x, y, width, s.quote)
	v.show(v.quote[1], x, y, quoteBar, s.quote)
	for i, text := range []string{q.Name, q.Text} {
		t := v.quoted[i]
		t.Text = typeset.FitLine(text, width-quoteInset-4, kit.TextSizeSmall, i == 0)
		t.Color = theme.Color(kit.ColorText)
		if i == 0 {
			t.Color = ink
		}
		t.Refresh()
		v.quote[i].Refresh()
		v.show(t, x+quoteInset, y+4+float32(i)*m.small, width-quoteInset, m.small)
	}
}

func (v *rowView) bindClock(s Shape, m Metrics) {
	muted, read := theme.Color(kit.ColorClock), theme.Color(theme.ColorNamePrimary)
	w := typeset.TextWidth(s.row.Footer, kit.TextSizeTiny, fyne.TextStyle{})
	right := s.Top.X + s.Bubble.Width - kit.PadBubbleSide + 2
	y := s.Top.Y + s.Bubble.Height - m.tiny - kit.PadBubbleTop + 3
	ticks := float32(0)
	if s.row.Delivery != rowview.DeliveryNone {
		ticks = tickWidth + 4
	}
	if s.overlaid {
		corner := s.FileCorner(m)
		right, y = corner.X+s.file.Width-2*pillInset, corner.Y+s.file.Height-m.tiny-pillInset-2
		muted, read = pillInk, pillInk
		v.bindPillOnPicture(right-ticks-w, y, w+max(ticks-4, 0), m)
	}
	if s.bare && !s.overlaid {
		pill := v.patch(bubbleColor(&s.row), m.tiny/2+2)
		v.show(pill, right-ticks-w-pillInset, y-2, w+max(ticks-4, 0)+2*pillInset, m.tiny+4)
	}
	right -= ticks
	v.clock.Text, v.clock.Color = s.row.Footer, muted
	v.show(v.clock, right-w, y, w, m.tiny)
	if s.row.Tentative {
		v.markTentative(right, y+m.tiny, muted)
	}
	y += m.tiny / 2
	switch s.row.Delivery {
	case rowview.DeliveryLocal:
		v.watch(right+12, y, muted)
	case rowview.DeliveryReceived:
		v.tick(0, right+9, y, muted)
	case rowview.DeliveryRead:
		v.tick(0, right+4, y, read)
		v.tick(1, right+9, y, read)
	case rowview.DeliveryNone:
	}
}

// markTentative draws a dotted line under the time, whose lower right corner is at (right, bottom). The mark takes no
// space, so that no bubble changes its size when a message becomes final.
func (v *rowView) markTentative(right, bottom float32, ink color.Color) {
	const size = 1
	width := typeset.TextWidth("00:00", kit.TextSizeTiny, fyne.TextStyle{})
	step := float32(math.Round(float64(width) / float64(len(v.dots)-1))) // whole, so that the dots are evenly spaced
	for i := range v.dots {
		dot := &v.dots[i]
		dot.FillColor = ink
		v.show(dot, right-size-float32(i)*step, bottom-2*size, size, size)
	}
}

// tick draws a check mark around (x, y).
func (v *rowView) tick(i int, x, y float32, ink color.Color) {
	foot := fyne.NewPos(x+3, y+3.5)
	v.strokes(i, fyne.NewPos(x, y+0.5), foot, fyne.NewPos(x+9, y-3.5), 1.5, ink)
}

// watch draws a small clock around (x, y).
func (v *rowView) watch(x, y float32, ink color.Color) {
	const radius, width = 4.5, 1.2
	v.dial.StrokeColor, v.dial.StrokeWidth = ink, width
	v.show(v.dial, x-radius, y-radius, 2*radius, 2*radius)
	v.strokes(0, fyne.NewPos(x, y-2.5), fyne.NewPos(x, y+0.5), fyne.NewPos(x+2, y+0.5), width, ink)
}

// strokes draws two strokes that meet.
func (v *rowView) strokes(i int, from, corner, to fyne.Position, width float32, ink color.Color) {
	first, second := v.ticks[i][0], v.ticks[i][1]
	first.Position1, first.Position2 = from, corner
	second.Position1, second.Position2 = corner, to
	for _, stroke := range v.ticks[i] {
		stroke.StrokeColor, stroke.StrokeWidth = ink, width
		v.Root.Objects = append(v.Root.Objects, stroke)
	}
}
