package messages

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/caches"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/typeset"
	"tertulia/ui/internal/voice"
)

// rowView draws one row. Views are recycled by calling bind with another row.
type rowView struct {
	card *cards.Drawing // nil unless the row has a card

	Root     *fyne.Container
	ground   *canvas.Rectangle
	name     *canvas.Text
	tag      *canvas.Text
	clock    *canvas.Text
	ticks    [2][2]*canvas.Line   // each tick is a short and a long stroke
	dial     *canvas.Circle       // outline of the clock icon shown instead of ticks
	dots     [10]canvas.Rectangle // the dotted line under the time of a tentative message
	lit      *canvas.Rectangle    // background of a highlighted row
	rule     *canvas.Rectangle    // the unread divider
	quote    [2]*canvas.Rectangle
	quoted   [2]*canvas.Text
	avatar   *fyne.Container
	disc     *canvas.Circle // avatar without a profile picture
	letter   *canvas.Text
	texts    []*canvas.Text
	patches  []*canvas.Rectangle // pool of rectangles, such as code backgrounds and quote bars
	pictures []*pictureView
	Shown    int // number of loaded pictures shown
	used     struct{ texts, patches int }

	gallery *gallery

	row      rowview.Row
	state    rowState
	from, to int // range of text lines that are drawn
}

// rowState is the list state that affects how a row is drawn.
type rowState struct {
	width        float32
	left         float32 // x of the bubble
	themeVersion int     // the list's count of theme changes
	open         bool    // a long message is expanded
	uncovered    bool    // spoilers are revealed
	avatar       bool    // the row draws the author's avatar
	lit          string  // ID of the highlighted message, if in this row
	colors       [2]int  // colours of the author and the quoted author
	found        string  // the search query to highlight
	card         cards.LocalState
	voice        voice.Playback
}

func newRowView() *rowView {
	v := &rowView{
		Root:   kit.Bare(),
		ground: canvas.NewRectangle(color.Transparent),
		name:   kit.NewText(kit.TextSizeSmall),
		tag:    kit.NewText(kit.TextSizeTiny),
		clock:  kit.NewText(kit.TextSizeTiny),
		dial:   canvas.NewCircle(color.Transparent),
		avatar: kit.Bare(),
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

// spareLines is how many off-screen lines are drawn on each side, so that a long message is not rebound on
// every scroll step.
const spareLines = 20

// bind makes v display the row laid out as s. view is the row's visible vertical range. Geometric shapes and
// the time label skip the slow Refresh: they own no texture, and drawBar triggers the repaint.
func (v *rowView) bind(s Shape, state rowState, m Metrics, view area) {
	v.row = s.row
	v.state = state
	v.card = nil
	width := state.width
	v.used.texts = 0
	v.used.patches = 0
	v.Shown = 0
	v.dropPictures(len(s.tiles))
	v.Root.Objects = v.Root.Objects[:0]
	v.Root.Resize(fyne.NewSize(width, s.Height))
	if state.lit != "" {
		v.lit.FillColor = theme.Color(theme.ColorNameSelection)
		v.lit.Refresh()
		v.show(v.lit, 0, 0, width, s.Height+kit.PadRow)
	}
	switch s.row.Kind {
	case rowview.RowDay:
		v.bindDay(s, width, m)
	case rowview.RowUnread:
		v.bindUnread(s, width, m)
	case rowview.RowSystem:
		v.show(v.patch(kit.ColorDay, m.small/2+systemPad), s.Top.X, s.Top.Y, s.Bubble.Width, s.Bubble.Height)
		v.bindWords(s, width, s.Top.Y+systemPad, m, kit.ColorDayText)
	case rowview.RowMerge, rowview.RowNamesake:
		ground, ink := kit.ColorNotice, kit.ColorNoticeText
		if s.row.Alarm {
			ground, ink = kit.ColorAlarm, kit.ColorAlarmText
		} else if s.row.Kind == rowview.RowMerge { // a merge is not a warning, so use neutral colours
			ground, ink = kit.ColorDay, kit.ColorDayText
		}
		v.fill(v.ground, theme.Color(ground), 2*kit.RadiusBubble)
		v.ground.Shadow = canvas.Shadow{}
		v.show(v.ground, s.Top.X, s.Top.Y, s.Bubble.Width, s.Bubble.Height)
		v.bindWords(s, width, s.Top.Y+6, m, ink)
	case rowview.RowMessage:
		text := s.textTop(m)
		v.from, v.to = s.linesBetween(view.top-text, view.bottom-text)
		v.from, v.to = max(v.from-spareLines, 0), min(v.to+spareLines, len(s.Lines))
		v.bindMessage(s, m)
	}
}

// dropPictures releases all pictures but the first n.
func (v *rowView) dropPictures(n int) {
	for _, p := range v.pictures[min(n, len(v.pictures)):] {
		p.file = pictures.FileRef{}
		p.set(nil)
	}
}

// shows reports whether all visible lines of the row are already drawn.
func (v *rowView) shows(s *Shape, m Metrics, view area) bool {
	if s.row.Kind != rowview.RowMessage {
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

// bindPill draws the row's text centred on a rounded background.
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

// bindWords draws the row's text centred.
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
	t.Text = text
	t.TextSize = size
	t.Color = c
	t.TextStyle = style
	t.Refresh()
	return t
}

// patch returns a rectangle from the view's pool, with the given colour and corner radius.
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
