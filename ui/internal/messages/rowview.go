package messages

import (
	"image/color"
	"sort"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/typeset"
)

// Limits of what is shown of a long message before it is unfolded.
const (
	foldBytes = 4096
	foldLines = 30 // a message of more is folded,
	foldShown = 24 // to so many
)

// Shape is what a row measures at one width.
type Shape struct {
	row    present.Row
	open   bool           // the message is long, and unfolded
	words  []string       // lines of a row that is no spoken message
	Whole  string         // the shown text of a message; its lines were cut from this
	Lines  []typeset.Line // of a message
	Size   float32        // of its letters
	line   float32        // height of a line of words
	text   float32        // height of the lines
	blocks []area         // upper and lower edges of the blocks of code, in the text
	quoted []area         // likewise for quoted lines
	Fold   string         // the label that unfolds or folds the message; "" for a short one
	Height float32
	Bubble fyne.Size     // of a message; of a merge, of its ground
	Top    fyne.Position // of the bubble
	inline bool          // the clock stands on the last line of text
	quote  float32       // height of the quote above the text, 0 = none
	file   fyne.Size     // of the file above the text
	filed  float32       // its height with the gaps, 0 = none
	Chips  []Chip        // the reactions
	under  float32       // their height

	forwarded float32 // height of the line that says so, 0 = none
}

// area is a stretch of a height.
type area struct{ top, bottom float32 }

// Metrics are the heights of one line of each text size, and its base line.
type Metrics struct {
	body, small, tiny, code float32
	base                    float32 // of a line of a message
	rule                    *typeset.Ruler
}

// measureMetrics measures the sizes of text that are set now.
func measureMetrics() Metrics {
	h := func(size float32) float32 { return fyne.MeasureText("Ég", size, fyne.TextStyle{}).Height }
	m := Metrics{body: h(kit.TextSizeBody), small: h(kit.TextSizeSmall), tiny: h(kit.TextSizeTiny), rule: typeset.NewRuler(kit.TextSizeBody)}
	_, m.base = fyne.CurrentApp().Driver().RenderedTextSize("Ég", kit.TextSizeBody, fyne.TextStyle{}, nil)
	m.code = max(fyne.MeasureText("Ég", kit.TextSizeBody, fyne.TextStyle{Monospace: true}).Height, m.body-2)
	return m
}

// Sizes within a row.
const (
	clockGap   float32 = 10 // text to clock
	tickWidth  float32 = 20 // the ticks of an own message, however many
	quoteInset float32 = 10 // the quote's bar to its text
	quoteBar   float32 = 3
	mergeInset float32 = 14 // the ground of a merge's words to these
	BubbleLeft         = kit.PadEdge + kit.SizeAvatar + 8
)

// shapeOf measures r in a list of the given width; open unfolds it.
func shapeOf(r present.Row, width float32, m Metrics, open bool) Shape {
	s := Shape{row: r}
	switch r.Kind {
	case present.RowDay, present.RowUnread:
		s.words = []string{r.Text}
		s.Height = m.tiny + 8 + kit.PadGroup + kit.PadRow
	case present.RowSystem:
		s.words, _ = typeset.Wrap(r.Text, max(width-4*kit.PadEdge, 40), kit.TextSizeSmall)
		s.Height = float32(len(s.words))*m.small + kit.PadGroup
	case present.RowMerge, present.RowNamesake:
		room := min(width-2*kit.PadEdge, kit.MaxBubbleWidth) - 2*mergeInset
		var widest float32
		s.words, widest = typeset.Wrap(r.Text, max(room, 40), kit.TextSizeSmall)
		s.Bubble = fyne.NewSize(widest+2*mergeInset, float32(len(s.words))*m.small+12)
		s.Top = fyne.NewPos((width-s.Bubble.Width)/2, kit.PadGroup)
		s.Height = s.Top.Y + s.Bubble.Height + kit.PadRow
	case present.RowMessage:
		s.measureMessage(width, m, open)
	}
	return s
}

// measureMessage measures a message, whose bubble is as wide as the widest of its parts.
func (s *Shape) measureMessage(width float32, m Metrics, open bool) {
	r := &s.row
	room := min(width-BubbleLeft-kit.PadEdge-48, kit.MaxBubbleWidth) - 2*kit.PadBubbleSide
	room = max(room, 60)
	if present.IsPicture(&r.File.File) { // a caption is as wide as its picture
		room = min(room, pictures.FrameWidth)
	}
	widest := max(s.layText(room, m, open), s.layFile(room, m))
	clock := clockGap + typeset.TextWidth(r.Clock, kit.TextSizeTiny, fyne.TextStyle{})
	if r.Stand != present.StandingNone {
		clock += tickWidth + 4
	}
	last := &s.Lines[len(s.Lines)-1]
	end := last.Width + clock
	if s.Fold != "" {
		end = typeset.TextWidth(s.Fold, kit.TextSizeSmall, fyne.TextStyle{}) + clock
	}
	reactions, lastOnes := s.layChips(room, m)
	if s.Chips != nil {
		end = lastOnes + clock
	}
	widest = max(widest, reactions)
	s.inline = end <= room && (s.Chips != nil || s.Fold != "" || !last.Block && !last.Right && !r.File.Alone)
	if s.inline {
		widest = max(widest, end)
	}
	widest = max(widest, clock)
	s.Bubble.Height = 2*kit.PadBubbleTop + s.filed + s.text + s.under
	if s.Fold != "" {
		s.Bubble.Height += m.body
	}
	if !s.inline {
		s.Bubble.Height += m.tiny
	}
	if r.First && !r.Mine {
		s.Bubble.Height += m.small + 2
		name := s.nameWidth()
		if r.Tag != "" {
			name += tagGap + typeset.TextWidth(r.Tag, kit.TextSizeTiny, fyne.TextStyle{})
		}
		widest = max(widest, min(name, room))
	}
	widest = max(widest, s.layForwarded(room, m))
	if r.Quote.ID != "" {
		s.quote = 2*m.small + 8
		q := max(typeset.TextWidth(r.Quote.Name, kit.TextSizeSmall, fyne.TextStyle{Bold: true}), typeset.TextWidth(r.Quote.Text, kit.TextSizeSmall, fyne.TextStyle{}))
		widest = max(widest, min(q+quoteInset+8, room))
		s.Bubble.Height += s.quote + 4
	}
	s.Bubble.Width = widest + 2*kit.PadBubbleSide
	s.alignRight(widest)
	s.Top.Y = kit.PadRow
	if r.First {
		s.Top.Y = kit.PadGroup
	}
	s.Top.X = BubbleLeft
	if r.Mine {
		s.Top.X = width - kit.PadEdge - s.Bubble.Width
	}
	s.Height = s.Top.Y + s.Bubble.Height
}

const (
	tagGap       float32 = 6  // name to the tag after it
	nameMarkGap  float32 = 4  // name to the mark after it
	sizeNameMark float32 = 12 // of that mark
)

// largeEmoji is how much larger a few emoji are than text.
const largeEmoji = 2.6

// layText breaks the message into lines, folds it where it is long, and returns
// the width of the widest.
func (s *Shape) layText(room float32, m Metrics, open bool) (widest float32) {
	r := &s.row
	s.Size, s.line = kit.TextSizeBody, m.body
	var passages []markup.Passage
	long, rule := false, m.rule
	switch {
	case r.Note != "" && !(r.Blocked && open):
		s.Whole = r.Note
		passages = []markup.Passage{{Text: r.Note, Spans: []markup.Span{{Text: r.Note, Emphasis: markup.Italic}}}}
	case r.File.Alone:
		s.Lines = []typeset.Line{{}}
		return 0
	case emoji.Few(r.Body):
		s.Whole = markup.Visible(r.Body)
		s.Size *= largeEmoji
		s.line = fyne.MeasureText(r.Body, s.Size, fyne.TextStyle{}).Height
		rule = typeset.NewRuler(s.Size)
		passages = []markup.Passage{{Text: s.Whole, Spans: []markup.Span{{Text: s.Whole}}}}
	default:
		long = len(r.Body) > foldBytes
		text := r.Body
		if long && !open {
			text = markup.Cut(text, foldBytes)
		}
		text = markup.Cut(markup.Visible(text), chat.MaxTextBytes) // escapes take more room than what they stand for
		if long && !open {
			text = markup.CloseFence(text)
		}
		passages = markup.Parse(text)
		s.Whole = present.NameInvites(kit.Lang(), text, passages)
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

// stack puts the lines below each other, and returns the width of the widest.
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
		l.Y = y
		y += m.code
		if s.blocks[len(s.blocks)-1].bottom = y + typeset.BlockPad; l.Last || i == len(s.Lines)-1 {
			y += typeset.BlockPad + typeset.BlockGap
		}
	}
	s.text = y
	return widest
}

// alignRight moves lines that are read from the right to the right edge.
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

// QuoteTop is where the quote begins, below the upper edge of the row.
func (s *Shape) QuoteTop(m Metrics) float32 {
	y := s.Top.Y + kit.PadBubbleTop + s.forwarded
	if s.row.First && !s.row.Mine {
		y += m.small + 2
	}
	return y
}

// textTop is where the lines of a message begin, below the upper edge of the row.
func (s *Shape) textTop(m Metrics) float32 {
	y := s.QuoteTop(m)
	if s.quote > 0 {
		y += s.quote + 4
	}
	return y + s.filed
}

// linesBetween are the lines, from the first up to before the second, that
// meet a stretch of the text's height.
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

// hasText says that there is text of a message at a place in the row.
func (s Shape) hasText(at fyne.Position, m Metrics) bool {
	x, y := at.X-s.Top.X-kit.PadBubbleSide, at.Y-s.textTop(m)
	return s.row.Kind == present.RowMessage && y >= 0 && y < s.text && x >= 0 && x < s.Bubble.Width-2*kit.PadBubbleSide
}

// onName says that the author's name is at a place in the row, or the mark after it.
func (s *Shape) onName(at fyne.Position, m Metrics) bool {
	top := s.Top.Y + kit.PadBubbleTop
	if s.row.Kind != present.RowMessage || !s.row.First || s.row.Mine || at.Y < top || at.Y >= top+m.small {
		return false
	}
	x := at.X - s.Top.X - kit.PadBubbleSide
	return x >= 0 && x < min(s.nameWidth(), s.Bubble.Width-2*kit.PadBubbleSide)
}

// nameWidth is how wide the author's name is, with the mark after it.
func (s *Shape) nameWidth() float32 {
	name := typeset.TextWidth(s.row.Name, kit.TextSizeSmall, fyne.TextStyle{Bold: true})
	if s.row.Verified {
		name += nameMarkGap + sizeNameMark
	}
	return name
}

// linkAt is the address at a place in the row, "" when there is none.
func (s *Shape) linkAt(at fyne.Position, m Metrics) string {
	x, y := at.X-s.Top.X-kit.PadBubbleSide, at.Y-s.textTop(m)
	if s.row.Kind != present.RowMessage || y < 0 || y >= s.text {
		return ""
	}
	from, to := s.linesBetween(y, y)
	for i := from; i < to; i++ {
		for j := range s.Lines[i].Runs {
			if r := &s.Lines[i].Runs[j]; r.Link != "" && x >= r.X && x < r.X+r.Width && y < s.Lines[i].Y+s.line {
				return r.Link
			}
		}
	}
	return ""
}

// rowView draws one row. Views are recycled: bind makes one show another row.
type rowView struct {
	Root    *fyne.Container
	ground  *canvas.Rectangle
	name    *canvas.Text
	tag     *canvas.Text
	clock   *canvas.Text
	ticks   [2][2]*canvas.Line // each tick is a short and a long stroke
	dial    *canvas.Circle     // of the clock in their place
	lit     *canvas.Rectangle  // behind a row that was jumped to
	rule    *canvas.Rectangle  // the unread line
	quote   [2]*canvas.Rectangle
	quoted  [2]*canvas.Text
	face    *canvas.Circle
	letter  *canvas.Text
	texts   []*canvas.Text
	patches []*canvas.Rectangle // behind code, and beside what is quoted
	Picture *canvas.Image
	used    struct{ texts, patches int }

	pictures *pictures.Album[pictures.FileRef]

	row      present.Row
	open     bool
	width    float32
	look     int  // the list's look this view was bound under
	isLit    bool // it was jumped to
	from, to int  // the lines that are bound
}

func newRowView() *rowView {
	v := &rowView{
		Root:   kit.Bare(),
		ground: canvas.NewRectangle(color.Transparent),
		name:   kit.NewText(kit.TextSizeSmall),
		tag:    kit.NewText(kit.TextSizeTiny),
		clock:  kit.NewText(kit.TextSizeTiny),
		dial:   canvas.NewCircle(color.Transparent),
		face:   canvas.NewCircle(color.Transparent),
		letter: kit.NewText(15),
	}
	v.Picture = kit.NewImage(nil, 0)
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
func (v *rowView) bind(s Shape, width float32, m Metrics, view area) {
	v.row, v.open, v.width = s.row, s.open, width
	v.used.texts, v.used.patches = 0, 0
	v.Picture.Image = nil
	v.Root.Objects = v.Root.Objects[:0]
	v.Root.Resize(fyne.NewSize(width, s.Height))
	if v.isLit {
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
		v.bindWords(s, width, kit.PadGroup/2, m, kit.ColorMuted)
	case present.RowMerge, present.RowNamesake:
		ground, ink := kit.ColorNotice, kit.ColorNoticeText
		if s.row.Alarm {
			ground, ink = kit.ColorAlarm, kit.ColorAlarmText
		}
		v.fill(v.ground, theme.Color(ground), 2*kit.RadiusBubble, false, false)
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
	v.fill(v.ground, ground, m.tiny+8, false, false)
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

func (v *rowView) bindMessage(s Shape, m Metrics) {
	r := &s.row
	v.fill(v.ground, theme.Color(bubbleColor(r)), 2*kit.RadiusBubble, r.Last && !r.Mine, r.Last && r.Mine)
	ink := kit.ColorText
	v.ground.Shadow = canvas.Shadow{Color: theme.Color(kit.ColorShade), BlurRadius: 2, Offset: fyne.NewPos(0, 1)}
	if r.Tail {
		ink, v.ground.Shadow = kit.ColorTentative, canvas.Shadow{}
	}
	if r.Note != "" {
		ink = kit.ColorTentative
	}
	v.show(v.ground, s.Top.X, s.Top.Y, s.Bubble.Width, s.Bubble.Height)

	x, y := s.Top.X+kit.PadBubbleSide, s.Top.Y+kit.PadBubbleTop
	if r.First && !r.Mine {
		v.bindName(s, x, y, m)
	}
	v.bindForwarded(&s, m)
	if s.quote > 0 {
		v.bindQuote(s, x, s.QuoteTop(m), m)
	}
	y = s.textTop(m)
	v.bindGrounds(s, x, y)
	for i := v.from; i < v.to; i++ {
		v.bindLine(&s, i, x, y, m, theme.Color(ink))
	}
	if s.Fold != "" {
		t := v.word(s.Fold, kit.TextSizeSmall, theme.Color(theme.ColorNameHyperlink), fyne.TextStyle{})
		v.show(t, x, y+s.text+m.body-m.small-1, s.Bubble.Width-2*kit.PadBubbleSide, m.small)
	}
	v.bindFile(&s, m)
	v.bindChips(&s, m)
	v.bindClock(s, m)
	if r.Last && !r.Mine {
		v.bindFace(s)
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

// bindGrounds draws what is behind the bound lines: the grounds of blocks of
// code, and bars beside what is quoted.
func (v *rowView) bindGrounds(s Shape, x, y float32) {
	if v.from == v.to {
		return
	}
	inView := func(a area) bool { return a.bottom >= s.Lines[v.from].Y && a.top <= s.Lines[v.to-1].Y }
	width := s.Bubble.Width - 2*kit.PadBubbleSide
	for _, b := range s.blocks {
		if inView(b) {
			v.show(v.patch(theme.ColorNameHover, kit.RadiusCorner), x, y+b.top, width, b.bottom-b.top)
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
func (v *rowView) bindLine(s *Shape, i int, x, y float32, m Metrics, ink color.Color) {
	l := &s.Lines[i]
	base := m.base
	if len(l.Runs) > 0 && (l.Block || s.Size != kit.TextSizeBody) {
		base = l.Runs[0].Base
	}
	for j := range l.Runs {
		r := &l.Runs[j]
		c := ink
		switch r.Manner {
		case markup.MannerCode:
			v.show(v.patch(theme.ColorNameHover, kit.RadiusCorner), x+r.X-typeset.CodePad, y+l.Y, r.Width+2*typeset.CodePad, s.line)
		case markup.MannerLink:
			c = theme.Color(theme.ColorNameHyperlink)
		case markup.MannerPlain, markup.MannerBlock:
		}
		switch r.Mention {
		case markup.MentionMe:
			c = theme.Color(theme.ColorNameForegroundOnPrimary)
			v.show(v.patch(theme.ColorNamePrimary, kit.RadiusCorner), x+r.X-1, y+l.Y, r.Width+2, s.line)
		case markup.MentionOther:
			c = theme.Color(theme.ColorNameHyperlink)
		case markup.MentionNone:
		}
		t := v.word(r.Shown(), s.Size, c, r.Style())
		v.show(t, x+r.X, y+l.Y+base-r.Base, r.Width, r.Height) // in a higher one the toolkit moves text down
	}
}

func bubbleColor(r *present.Row) fyne.ThemeColorName {
	switch {
	case r.Mine && r.Tail:
		return kit.ColorBubbleMineTail
	case r.Mine:
		return kit.ColorBubbleMine
	case r.Tail:
		return kit.ColorBubbleTail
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
		t.Text, t.Color = typeset.FitLine(text, width-quoteInset-4, kit.TextSizeSmall, i == 0), theme.Color(kit.ColorText)
		if i == 0 {
			t.Color = ink
		}
		t.Refresh()
		v.quote[i].Refresh()
		v.show(t, x+quoteInset, y+4+float32(i)*m.small, width-quoteInset, m.small)
	}
}

func (v *rowView) bindClock(s Shape, m Metrics) {
	muted := theme.Color(kit.ColorClock)
	w := typeset.TextWidth(s.row.Clock, kit.TextSizeTiny, fyne.TextStyle{})
	right := s.Top.X + s.Bubble.Width - kit.PadBubbleSide + 2
	y := s.Top.Y + s.Bubble.Height - m.tiny - kit.PadBubbleTop + 3
	if s.row.Stand != present.StandingNone {
		right -= tickWidth + 4
	}
	v.clock.Text, v.clock.Color = s.row.Clock, muted
	v.clock.Refresh()
	v.show(v.clock, right-w, y, w, m.tiny)
	y += m.tiny / 2
	switch s.row.Stand {
	case present.StandingHere:
		v.watch(right+12, y, muted)
	case present.StandingReceived:
		v.tick(0, right+9, y, muted)
	case present.StandingRead:
		ink := theme.Color(theme.ColorNamePrimary)
		v.tick(0, right+4, y, ink)
		v.tick(1, right+9, y, ink)
	case present.StandingNone:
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
	v.dial.Refresh()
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
		stroke.Refresh()
		v.Root.Objects = append(v.Root.Objects, stroke)
	}
}

func (v *rowView) bindFace(s Shape) {
	y := s.Height - kit.SizeAvatar
	if p := kit.PortraitOf(s.row.Who, kit.SizeAvatar); p != nil && !s.row.Doubted {
		v.show(p, kit.PadEdge, y, kit.SizeAvatar, kit.SizeAvatar)
		return
	}
	v.face.FillColor = kit.AvatarColor(s.row.Who)
	v.face.Refresh()
	v.show(v.face, kit.PadEdge, y, kit.SizeAvatar, kit.SizeAvatar)
	v.letter.Text, v.letter.Color = kit.Initials(s.row.Name), kit.OnAvatar
	v.letter.Refresh()
	size := v.letter.MinSize()
	v.show(v.letter, kit.PadEdge+(kit.SizeAvatar-size.Width)/2, y+(kit.SizeAvatar-size.Height)/2, size.Width, size.Height)
}

// fill rounds r; a corner that points at the author stays sharp.
func (v *rowView) fill(r *canvas.Rectangle, c color.Color, diameter float32, left, right bool) {
	r.FillColor = c
	r.CornerRadius = diameter / 2
	r.BottomLeftCornerRadius, r.BottomRightCornerRadius = 0, 0
	if left {
		r.BottomLeftCornerRadius = kit.RadiusCorner
	}
	if right {
		r.BottomRightCornerRadius = kit.RadiusCorner
	}
	r.Refresh()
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
	r.Refresh()
	return r
}

func (v *rowView) show(o fyne.CanvasObject, x, y, w, h float32) {
	v.Root.Objects = append(v.Root.Objects, kit.Put(o, x, y, w, h))
}
