package ui

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"tertulia/chat/emoji"
	"tertulia/chat/search"
)

// Sizes of a message's text, beside those of letters.
const (
	codePad   float32 = 3  // code to the edge of its ground, within a line
	blockPad  float32 = 7  // the same, of a block
	blockGap  float32 = 3  // block to the text around it
	quotedPad float32 = 10 // a quoted line to the edge, where a bar stands
	itemGap   float32 = 6  // what begins an item of a list to its words
	minFlow   float32 = 40 // of words, however far they are moved in
	maxRuled          = 4096
	wideSlack float32 = 1 // by which a line may exceed its room: kerning
	leftMark          = "\u200e"
	rightMark         = "\u200f"
)

// line is one drawn line of text.
type line struct {
	runs   []run
	width  float32
	block  bool    // of a block of code
	first  bool    // first of its block
	last   bool    // last of it
	quoted bool    // a bar stands beside it
	right  bool    // its paragraph is read from the right, and stands there
	at     int     // where its paragraph begins in the message
	y      float32 // of its upper edge, below that of the text
}

// run is a stretch of a line that is drawn at once. The runs of a line stand in
// the order in which they are drawn.
type run struct {
	span
	item   bool // it begins an item of a list
	level  level
	x      float32
	width  float32
	height float32
	base   float32 // upper edge to base line
}

// shown is what is drawn of r. A mark that has no shape keeps the toolkit from
// moving signs at the ends of a run that is read from the right.
func (r *run) shown() string {
	switch {
	case r.item:
		return strings.NewReplacer("-", "•", "*", "•").Replace(r.text)
	case r.level.right():
		return rightMark + r.text
	}
	return r.text
}

// style is that of the span; letters that are read from the right have no italics.
func (r *run) style() fyne.TextStyle {
	style := styleOf(&r.span)
	style.Italic = style.Italic && !r.level.right()
	return style
}

// text is the line as it was written, without the spaces at its end.
func (l *line) text() string {
	runs := slices.Clone(l.runs)
	slices.SortFunc(runs, func(a, b run) int { return a.at - b.at })
	var b strings.Builder
	for i := range runs {
		b.WriteString(runs[i].text)
	}
	return strings.TrimRight(b.String(), " ")
}

// ruler breaks text of one size into lines. It breaks them by the widths of
// single characters, which it learns, and measures only what it made: measuring
// a word at a time takes long for long texts.
type ruler struct {
	size  float32
	ascii [typefaces][utf8.RuneSelf]float32
	other [typefaces]map[rune]float32
}

const typefaces = 5 // regular, bold, italic, both, and that of code

func typeface(style fyne.TextStyle) (n int) {
	if style.Monospace {
		return typefaces - 1
	}
	if style.Bold {
		n++
	}
	if style.Italic {
		n += 2
	}
	return n
}

func newRuler(size float32) *ruler {
	u := &ruler{size: size}
	for i := range u.other {
		u.other[i] = map[rune]float32{}
	}
	return u
}

// advance is about how far r moves the text on.
func (u *ruler) advance(r rune, style fyne.TextStyle) float32 {
	face := typeface(style)
	if r < utf8.RuneSelf {
		w := &u.ascii[face][r]
		if *w == 0 {
			*w = textWidth(string(r), u.size, style)
		}
		return *w
	}
	known := u.other[face]
	w, ok := known[r]
	if !ok {
		if len(known) >= maxRuled {
			clear(known)
		}
		w = textWidth(string(r), u.size, style)
		known[r] = w
	}
	return w
}

// rough is about the width of s, or something beyond limit.
func (u *ruler) rough(s string, style fyne.TextStyle, limit float32) (w float32) {
	for _, r := range s {
		if w += u.advance(r, style); w > limit {
			break
		}
	}
	return w
}

// fit returns how many bytes of s fit in width, at least one character. No mark
// is parted from its letter.
func (u *ruler) fit(s string, width float32, style fyne.TextStyle) int {
	n := len(s)
	var w float32
	for i, r := range s {
		if w += u.advance(r, style); w > width && i > 0 {
			n = i
			break
		}
	}
	for n > 0 && textWidth(s[:n], u.size, style) > width+wideSlack {
		n = emoji.LastStart(s[:n])
	}
	whole := n
	for n > 0 && n < len(s) && emoji.JoinsOn(s[:n], s[n:]) {
		n = emoji.LastStart(s[:n])
	}
	if n == 0 {
		n = whole
	}
	if n == 0 && s != "" {
		_, n = utf8.DecodeRuneInString(s)
	}
	return n
}

// flow breaks passages into lines no wider than room, and returns the width of
// the widest.
func (u *ruler) flow(passages []passage, room float32) (lines []line, widest float32) {
	f := flow{ruler: u, room: room}
	for i := range passages {
		if p := &passages[i]; p.block {
			f.block(p)
		} else {
			f.passage(p)
		}
	}
	return f.lines, f.widest
}

// flow is text on its way into lines.
type flow struct {
	ruler  *ruler
	room   float32
	lines  []line
	widest float32

	inset float32 // of the paragraph
	runs  []run   // of the line being filled
	used  float32
}

// passage adds the lines of p, which is no block.
func (f *flow) passage(p *passage) {
	f.inset = 0
	if p.quoted {
		f.inset = quotedPad
	}
	item := run{span: p.item, item: true}
	if item.text != "" {
		f.measure(&item)
		f.inset = min(item.width+itemGap, f.room/2)
	}
	from := len(f.lines)
	for i := range p.spans {
		f.fill(&p.spans[i])
	}
	f.end()
	levels, whole := passageLevels(p)
	for i := from; i < len(f.lines); i++ {
		l := &f.lines[i]
		l.quoted, l.right, l.at = p.quoted, whole.right(), p.at
		if levels != nil {
			l.runs = arranged(l.runs, p.at, levels)
		}
		f.place(l)
		if i == from && item.text != "" {
			if l.right {
				item.x = l.width - item.width
			}
			l.runs = append(l.runs, item)
		}
		f.widest = max(f.widest, l.width)
	}
}

// passageLevels are those of the bytes of p. Links and code are read from the left,
// whatever is in them.
func passageLevels(p *passage) ([]level, level) {
	const firstRight = 0x590
	if strings.IndexFunc(p.text, func(r rune) bool { return r >= firstRight }) < 0 {
		return nil, 0
	}
	text := []byte(p.text)
	for i := range p.spans {
		if s := &p.spans[i]; s.manner != mannerPlain {
			copy(text[s.at-p.at:], strings.Repeat("a", len(s.text)))
		}
	}
	return levelsOf(string(text))
}

// place finds where the runs of l stand.
func (f *flow) place(l *line) {
	if !l.right {
		l.width = f.inset
	}
	for i := range l.runs {
		r := &l.runs[i]
		pad := padOf(r.manner)
		f.measure(r)
		r.x = l.width + pad
		l.width += r.width + 2*pad
	}
	if l.right {
		l.width += f.inset
	}
}

func (f *flow) measure(r *run) {
	size, base := fyne.CurrentApp().Driver().RenderedTextSize(r.shown(), f.ruler.size, r.style(), nil)
	r.width, r.height, r.base = size.Width, size.Height, base
}

// end closes the line being filled.
func (f *flow) end() {
	f.lines = append(f.lines, line{runs: f.runs})
	f.runs, f.used = nil, 0
}

// padOf is what code has on both sides.
func padOf(m manner) float32 {
	switch m {
	case mannerCode:
		return codePad
	case mannerBlock:
		return blockPad
	case mannerPlain, mannerLink:
	}
	return 0
}

// fill adds a span to the line being filled, and to further ones.
func (f *flow) fill(s *span) {
	text, style, pads := s.text, styleOf(s), 2*padOf(s.manner)
	room := max(f.room-f.inset, minFlow)
	begin := 0 // of what the line has taken in, and is not in runs yet
	f.used += pads
	next := func(at int) {
		f.put(s, begin, at)
		f.end()
		f.used = pads
	}
	for at := 0; at < len(text); {
		word := at + len(text[at:]) - len(strings.TrimLeft(text[at:], " "))
		to := len(text)
		if n := strings.IndexByte(text[word:], ' '); n >= 0 {
			to = word + n
		}
		w := f.ruler.rough(text[at:to], style, room)
		switch {
		case f.used+w <= room:
			f.used += w
			at = to
		case at > begin || len(f.runs) > 0:
			next(at)
			begin, at = word, word
		case word == len(text): // spaces alone
			begin, at = word, word
		default:
			begin = word
			at = word + f.ruler.fit(text[word:to], room-pads, style)
			f.used = room
		}
	}
	f.put(s, begin, len(text))
}

// put adds a part of s to the line being filled.
func (f *flow) put(s *span, from, to int) {
	if from == to {
		return
	}
	r := run{span: *s}
	r.text, r.at = s.text[from:to], s.at+from
	f.runs = append(f.runs, r)
}

// block adds lines of code.
func (f *flow) block(p *passage) {
	from, at := len(f.lines), p.at
	f.inset = 0
	for text := range strings.SplitSeq(p.text, "\n") {
		for more := true; more; {
			s := span{text: text, at: at, manner: mannerBlock}
			s.text = text[:f.ruler.fit(text, f.room-2*blockPad, styleOf(&s))]
			l := line{runs: []run{{span: s}}, block: true}
			f.place(&l)
			f.widest = max(f.widest, l.width)
			f.lines = append(f.lines, l)
			text = text[len(s.text):]
			at += len(s.text)
			more = text != ""
		}
		at++ // the line break
	}
	f.lines[from].first, f.lines[len(f.lines)-1].last = true, true
}

// arranged cuts the runs of a line, which stand as they were written, so that
// each is of one level, and puts them into the order in which they are drawn.
// Levels begins at a place of the message.
func arranged(runs []run, at int, levels []level) []run {
	var out []run
	for _, r := range runs {
		if r.manner != mannerPlain {
			r.level = levels[r.at-at]
			out = append(out, r)
			continue
		}
		for r.text != "" {
			piece := r
			piece.level = levels[r.at-at]
			n := 1
			for n < len(r.text) && levels[r.at-at+n] == piece.level {
				n++
			}
			if piece.level.right() {
				n = sameFont(r.text[:n])
			}
			piece.text = r.text[:n]
			out = append(out, piece)
			r.text, r.at = r.text[n:], r.at+n
		}
	}
	inOrder(out)
	return out
}

// inParts cuts one line of plain text into what is drawn at once, leftmost first. What
// follows who wrote it has a direction of its own, and the words that a query finds there are bold.
func inParts(who, line, query string) []run {
	text, whole := strings.CutPrefix(line, who)
	hits := search.Hits(text, query)
	levels, _ := levelsOf(text)
	if !whole || levels == nil && hits == nil {
		return []run{{span: span{text: line}}}
	}
	var parts []run
	at := 0
	for _, h := range hits {
		parts = append(parts, run{span: span{text: text[at:h.From], at: at}}, run{span: span{text: text[h.From:h.To], at: h.From, emphasis: bold}})
		at = h.To
	}
	parts = append(parts, run{span: span{text: text[at:], at: at}})
	if levels != nil {
		parts = arranged(parts, 0, levels)
	}
	return append([]run{{span: span{text: who}}}, parts...)
}

// inOne returns a line of plain text as one piece that the toolkit draws in order: it
// finds the stretches of one direction by itself, and puts each to the right of the one
// before. Marks without a shape part them.
func inOne(line string) string {
	levels, _ := levelsOf(line)
	if levels == nil {
		return line
	}
	var b strings.Builder
	for _, r := range arranged([]run{{span: span{text: line}}}, 0, levels) {
		b.WriteString(leftMark + r.shown())
		if r.level.right() {
			b.WriteString(rightMark)
		}
	}
	return b.String() + leftMark
}

// sameFont is how much of s, which is read from the right, the toolkit draws in
// order: it knows none between scripts and between fonts.
func sameFont(s string) int {
	var script *unicode.RangeTable
	for i := 0; i < len(s); {
		r, width := utf8.DecodeRuneInString(s[i:])
		if emoji.Is(r) {
			if i == 0 {
				return emoji.FirstEnd(s)
			}
			return i
		}
		for _, t := range []*unicode.RangeTable{unicode.Hebrew, unicode.Arabic} {
			if !unicode.IsLetter(r) || !unicode.Is(t, r) {
				continue
			}
			if script != nil && script != t {
				return i
			}
			script = t
		}
		i += width
	}
	return len(s)
}
