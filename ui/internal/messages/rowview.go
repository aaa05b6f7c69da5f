package messages

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/present"
	"tertulia/ui/internal/caches"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/typeset"
)

// rowView draws one row. Views are recycled: bind makes one show another row.
type rowView struct {
	card *cards.Drawing // nil unless the row has one

	Root     *fyne.Container
	ground   *canvas.Rectangle
	name     *canvas.Text
	tag      *canvas.Text
	clock    *canvas.Text
	ticks    [2][2]*canvas.Line // each tick is a short and a long stroke
	dial     *canvas.Circle     // of the clock in their place
	lit      *canvas.Rectangle  // behind a row that was jumped to
	rule     *canvas.Rectangle  // the unread line
	quote    [2]*canvas.Rectangle
	quoted   [2]*canvas.Text
	face     *fyne.Container
	disc     *canvas.Circle // of a face without a picture
	letter   *canvas.Text
	texts    []*canvas.Text
	patches  []*canvas.Rectangle // behind code, and beside what is quoted
	pictures []*pictureView
	Shown    int // pictures that were read
	used     struct{ texts, patches int }

	gallery *gallery

	row      present.Row
	state    rowState
	from, to int // the lines that are bound
}

// rowState is what the list adds to the look of a row.
type rowState struct {
	width     float32
	left      float32 // of the bubble
	look      int     // of the list
	open      bool    // the message is long, and unfolded
	uncovered bool    // its spoilers are shown
	face      bool    // it carries its author's face
	lit       string  // its message that was jumped to
	colors    [2]int  // of its author, and of the quoted one
	found     string  // the query whose hits are marked
	card      cards.Look
}

func newRowView() *rowView {
	v := &rowView{
		Root:   kit.Bare(),
		ground: canvas.NewRectangle(color.Transparent),
		name:   kit.NewText(kit.TextSizeSmall),
		tag:    kit.NewText(kit.TextSizeTiny),
		clock:  kit.NewText(kit.TextSizeTiny),
		dial:   canvas.NewCircle(color.Transparent),
		face:   kit.Bare(),
		disc:   canvas.NewCircle(color.Transparent),
		letter: kit.NewText(15),
	}
	v.name.TextStyle.Bold = true
	v.letter.TextStyle.Bold = true
	v.lit, v.rule = canvas.NewRectangle(color.Transparent), canvas.NewRectangle(color.Transparent)
	v.quoted = [2]*canvas.Text{kit.NewText(kit.TextSizeSmall), kit.NewText(kit.TextSizeSmall)}
	v.quoted[0].TextStyle.Bold = true
	for i := range v.ticks {
		v.quote[i] = canvas.NewRectangle(color.Transparent)
		for j := range v.ticks[i] {
			v.ticks[i][j] = canvas.NewLine(color.Black)
		}
	}
	return v
}

// spareLines are bound beyond those in view, so that not every step of a wheel
// binds a long message anew.
const spareLines = 20

// bind makes v show a row measured as s, of which the stretch in view is given.
// Shapes and the clock need no Refresh, which is slow: they own no texture, and drawBar has the window painted.
func (v *rowView) bind(s Shape, state rowState, m Metrics, view area) {
	v.row, v.state, v.card = s.row, state, nil
	width := state.width
	v.used.texts, v.used.patches, v.Shown = 0, 0, 0
	v.dropPictures(len(s.tiles))
	v.Root.Objects = v.Root.Objects[:0]
	v.Root.Resize(fyne.NewSize(width, s.Height))
	if state.lit != "" {
		v.lit.FillColor = theme.Color(theme.ColorNameSelection)
		v.lit.Refresh()
		v.show(v.lit, 0, 0, width, s.Height+kit.PadRow)
	}
	switch s.row.Kind {
	case present.RowDay:
		v.bindDay(s, width, m)
	case present.RowUnread:
		v.bindUnread(s, width, m)
	case present.RowSystem:
		v.show(v.patch(kit.ColorDay, m.small/2+systemPad), s.Top.X, s.Top.Y, s.Bubble.Width, s.Bubble.Height)
		v.bindWords(s, width, s.Top.Y+systemPad, m, kit.ColorDayText)
	case present.RowMerge, present.RowNamesake:
		ground, ink := kit.ColorNotice, kit.ColorNoticeText
		if s.row.Alarm {
			ground, ink = kit.ColorAlarm, kit.ColorAlarmText
		} else if s.row.Kind == present.RowMerge { // all is well again
			ground, ink = kit.ColorDay, kit.ColorDayText
		}
		v.fill(v.ground, theme.Color(ground), 2*kit.RadiusBubble)
		v.ground.Shadow = canvas.Shadow{}
		v.show(v.ground, s.Top.X, s.Top.Y, s.Bubble.Width, s.Bubble.Height)
		v.bindWords(s, width, s.Top.Y+6, m, ink)
	case present.RowMessage:
		text := s.textTop(m)
		v.from, v.to = s.linesBetween(view.top-text, view.bottom-text)
		v.from, v.to = max(v.from-spareLines, 0), min(v.to+spareLines, len(s.Lines))
		v.bindMessage(s, m)
	}
}

// dropPictures lets go of all pictures but the first n.
func (v *rowView) dropPictures(n int) {
	for _, p := range v.pictures[min(n, len(v.pictures)):] {
		p.file = pictures.FileRef{}
		p.set(nil)
	}
}

// shows says that what is in view of the row is bound.
func (v *rowView) shows(s *Shape, m Metrics, view area) bool {
	if s.row.Kind != present.RowMessage {
		return true
	}
	text := s.textTop(m)
	from, to := s.linesBetween(view.top-text, view.bottom-text)
	return from >= v.from && to <= v.to
}

func (v *rowView) bindUnread(s Shape, width float32, m Metrics) {
	ink := theme.Color(kit.ColorBadge)
	v.rule.FillColor = ink
	v.rule.Refresh()
	v.show(v.rule, kit.PadEdge, kit.PadGroup+(m.tiny+8)/2-0.5, width-2*kit.PadEdge, 1)
	v.bindPill(s, width, m, ink, theme.Color(theme.ColorNameForegroundOnPrimary))
}

func (v *rowView) bindDay(s Shape, width float32, m Metrics) {
	v.bindPill(s, width, m, theme.Color(kit.ColorDay), theme.Color(kit.ColorDayText))
}

// bindPill draws the row's words in the middle, on a round ground.
func (v *rowView) bindPill(s Shape, width float32, m Metrics, ground, ink color.Color) {
	w := pillWidth(s.row.Text)
	v.fill(v.ground, ground, m.tiny+8)
	v.ground.Shadow = canvas.Shadow{}
	v.show(v.ground, (width-w)/2, kit.PadGroup, w, m.tiny+8)
	t := v.word(s.row.Text, kit.TextSizeTiny, ink, fyne.TextStyle{Bold: true})
	v.show(t, (width-w)/2+12, kit.PadGroup+4, w-24, m.tiny)
}

func pillWidth(text string) float32 {
	return typeset.TextWidth(text, kit.TextSizeTiny, fyne.TextStyle{Bold: true}) + 24
}

// bindWords draws the row's words in the middle.
func (v *rowView) bindWords(s Shape, width, y float32, m Metrics, ink fyne.ThemeColorName) {
	for i, text := range s.words {
		t := v.word(text, kit.TextSizeSmall, theme.Color(ink), fyne.TextStyle{})
		w := typeset.TextWidth(text, kit.TextSizeSmall, fyne.TextStyle{})
		v.show(t, (width-w)/2, y+float32(i)*m.small, w, m.small)
	}
}

// fill gives r a colour, and rounds all its corners alike.
func (v *rowView) fill(r *canvas.Rectangle, c color.Color, diameter float32) {
	r.FillColor, r.CornerRadius = c, diameter/2
	r.TopLeftCornerRadius, r.TopRightCornerRadius, r.BottomLeftCornerRadius, r.BottomRightCornerRadius = 0, 0, 0, 0
}

func (v *rowView) word(text string, size float32, c color.Color, style fyne.TextStyle) *canvas.Text {
	if v.used.texts == len(v.texts) {
		v.texts = append(v.texts, kit.NewText(size))
	}
	t := v.texts[v.used.texts]
	v.used.texts++
	t.Text, t.TextSize, t.Color, t.TextStyle = text, size, c, style
	t.Refresh()
	return t
}

// patch is a ground for code, or a bar.
func (v *rowView) patch(ink fyne.ThemeColorName, radius float32) *canvas.Rectangle {
	if v.used.patches == len(v.patches) {
		v.patches = append(v.patches, canvas.NewRectangle(color.Transparent))
	}
	r := v.patches[v.used.patches]
	v.used.patches++
	r.FillColor, r.CornerRadius = theme.Color(ink), radius
	return r
}

func (v *rowView) show(o fyne.CanvasObject, x, y, w, h float32) {
	v.Root.Objects = append(v.Root.Objects, kit.Put(o, x, y, w, h))
	if t, ok := o.(*canvas.Text); ok {
		caches.ShareFonts(t.TextStyle)
	}
}
