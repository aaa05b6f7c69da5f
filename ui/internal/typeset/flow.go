// Package typeset wraps the passages of package markup into lines, with support for bidirectional text. A
// [Ruler] produces a [Line] of positioned runs for each line. The package uses Fyne only to measure text, and
// does not deal with widgets or colours.
package typeset

import (
	"slices"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"tertulia/chat/emoji"
	"tertulia/internal/text/markup"
)

// Spacing within a message's text.
const (
	CodePad         float32 = 3  // padding around inline code
	BlockPad        float32 = 7  // padding around a code block
	BlockGap        float32 = 3  // between a code block and the surrounding text
	quotedPad       float32 = 10 // indent of a quoted line, for the quote bar
	itemGap         float32 = 6  // between a list marker and its text
	minFlow         float32 = 40 // minimum text width, however large the indent
	maxCachedWidths         = 4096
	wideSlack       float32 = 1 // tolerated overflow of a line, for kerning
	leftMark                = "\u200e"
	RightMark               = "\u200f"
)

// Line is one drawn line of text.
type Line struct {
	Runs   []Run
	Width  float32
	Block  bool    // part of a code block
	First  bool    // first line of its code block
	Last   bool    // last line of its code block
	Quoted bool    // part of a quotation
	Right  bool    // the paragraph is right-to-left and right-aligned
	At     int     // offset of the line's paragraph in the message
	Y      float32 // top of the line, relative to the top of the text
}

// Run is a part of a line that is drawn as one text object. A line's runs are in visual order.
type Run struct {
	markup.Span
	item   bool // the run is a list item's marker
	Level  level
	Token  markup.Token // syntax highlighting class, in a code block
	X      float32
	Width  float32
	Height float32
	Base   float32 // distance from the top to the baseline
}

// Shown returns the text to draw for r. A right-to-left run gets an invisible direction mark, so that Fyne
// does not move the punctuation at its ends.
func (r *Run) Shown() string {
	switch {
	case r.item:
		return strings.NewReplacer("-", "•", "*", "•").Replace(r.Text)
	case r.Level.Right():
		return RightMark + drawable(r.Text)
	}
	return drawable(r.Text)
}

// Style returns the text style of r. Right-to-left text is never italic.
func (r *Run) Style() fyne.TextStyle {
	style := styleOf(&r.Span)
	style.Italic = style.Italic && !r.Level.Right()
	return style
}

// text returns the line in logical order, without trailing spaces.
func (l *Line) text() string {
	runs := slices.Clone(l.Runs)
	slices.SortFunc(runs, func(a, b Run) int { return a.At - b.At })
	var b strings.Builder
	for i := range runs {
		b.WriteString(runs[i].Text)
	}
	return strings.TrimRight(b.String(), " ")
}

// Ruler wraps text of one font size into lines. It estimates line breaks from cached character widths and
// measures only the resulting runs, because measuring every word is slow for long texts.
type Ruler struct {
	size  float32
	ascii [typefaces][utf8.RuneSelf]float32
	other [typefaces]map[rune]float32
}

const typefaces = 5 // regular, bold, italic, bold italic and monospace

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

// NewRuler returns a ruler for the given font size.
func NewRuler(size float32) *Ruler {
	u := &Ruler{size: size}
	for i := range u.other {
		u.other[i] = map[rune]float32{}
	}
	return u
}

// advance returns the approximate width of r.
func (u *Ruler) advance(r rune, style fyne.TextStyle) float32 {
	face := typeface(style)
	if r < utf8.RuneSelf {
		w := &u.ascii[face][r]
		if *w == 0 {
			*w = TextWidth(string(r), u.size, style)
		}
		return *w
	}
	known := u.other[face]
	w, ok := known[r]
	if !ok {
		if len(known) >= maxCachedWidths {
			clear(known)
		}
		w = TextWidth(string(r), u.size, style)
		known[r] = w
	}
	return w
}

// rough estimates the width of s. It stops early once the width exceeds limit.
func (u *Ruler) rough(s string, style fyne.TextStyle, limit float32) (w float32) {
	for _, r := range s {
		w += u.advance(r, style)
		if w > limit {
			break
		}
	}
	return w
}

// fit returns how many bytes of s fit in width, but at least one character. It avoids separating a combining
// mark from its letter.
func (u *Ruler) fit(s string, width float32, style fyne.TextStyle) int {
	n := len(s)
	var w float32
	for i, r := range s {
		w += u.advance(r, style)
		if w > width && i > 0 {
			n = i
			break
		}
	}
	for n > 0 && TextWidth(s[:n], u.size, style) > width+wideSlack {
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

// Flow breaks passages into lines no wider than room, and returns the width of
// the widest.
func (u *Ruler) Flow(passages []markup.Passage, room float32) (lines []Line, widest float32) {
	f := flow{ruler: u, room: room}
	for i := range passages {
		if p := &passages[i]; p.Block {
			f.block(p)
		} else {
			f.passage(p)
		}
	}
	return f.lines, f.widest
}

// flow is the state of one line wrapping operation.
type flow struct {
	ruler  *Ruler
	room   float32
	lines  []Line
	widest float32

	inset float32 // indent of the current paragraph
	runs  []Run   // runs of the current line
	used  float32
}

// passage adds the lines of p, which must not be a code block.
func (f *flow) passage(p *markup.Passage) {
	f.inset = 0
	if p.Quoted {
		f.inset = quotedPad
	}
	item := Run{Span: p.Item, item: true}
	if item.Text != "" {
		f.measure(&item)
		f.inset = min(item.Width+itemGap, f.room/2)
	}
	from := len(f.lines)
	for i := range p.Spans {
		f.fill(&p.Spans[i])
	}
	f.end()
	levels, whole := passageLevels(p)
	for i := from; i < len(f.lines); i++ {
		l := &f.lines[i]
		l.Quoted = p.Quoted
		l.Right = whole.Right()
		l.At = p.At
		if levels != nil {
			l.Runs = arranged(l.Runs, p.At, levels)
		}
		f.place(l)
		if i == from && item.Text != "" {
			if l.Right {
				item.X = l.Width - item.Width
			}
			l.Runs = append(l.Runs, item)
		}
		f.widest = max(f.widest, l.Width)
	}
}

// passageLevels returns the bidi level of each byte of p, and of p as a whole. URLs and code are always
// left-to-right, and hidden markup delimiters have no direction.
func passageLevels(p *markup.Passage) ([]level, level) {
	const firstRight = 0x590
	if strings.IndexFunc(p.Text, func(r rune) bool { return r >= firstRight }) < 0 {
		return nil, 0
	}
	text := make([]byte, len(p.Text))
	for i := range p.Spans {
		if s := &p.Spans[i]; isWords(s) {
			copy(text[s.At-p.At:], s.Text)
		} else {
			copy(text[s.At-p.At:], strings.Repeat("a", len(s.Text)))
		}
	}
	return levelsOf(string(text))
}

// isWords reports whether s is ordinary text, as opposed to code or a URL.
func isWords(s *markup.Span) bool { return s.Manner == markup.MannerPlain || s.Named }

// place measures the runs of l and sets their X.
func (f *flow) place(l *Line) {
	if !l.Right {
		l.Width = f.inset
	}
	for i := range l.Runs {
		r := &l.Runs[i]
		pad := padOf(&r.Span)
		f.measure(r)
		r.X = l.Width + pad
		l.Width += r.Width + 2*pad
	}
	if l.Right {
		l.Width += f.inset
	}
}

func (f *flow) measure(r *Run) {
	size, base := fyne.CurrentApp().Driver().RenderedTextSize(r.Shown(), f.ruler.size, r.Style(), nil)
	r.Width = size.Width
	r.Height = size.Height
	r.Base = base
}

// end finishes the current line.
func (f *flow) end() {
	f.lines = append(f.lines, Line{Runs: f.runs})
	f.runs, f.used = nil, 0
}

// padOf returns the padding on each side of a span that has a background.
func padOf(s *markup.Span) float32 {
	switch {
	case s.Manner == markup.MannerCode:
		return CodePad
	case s.Mention == markup.MentionMe:
		return CodePad + 1
	}
	return 0
}

// fill adds a span to the current line, wrapping as needed.
func (f *flow) fill(s *markup.Span) {
	text := s.Text
	style := styleOf(s)
	pads := 2 * padOf(s)
	room := max(f.room-f.inset, minFlow)
	begin := 0 // start of the text on this line that is not yet in f.runs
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
		case word == len(text): // only spaces remain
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
func (f *flow) put(s *markup.Span, from, to int) {
	if from == to {
		return
	}
	r := Run{Span: *s}
	r.Text, r.At = s.Text[from:to], s.At+from
	f.runs = append(f.runs, r)
}

// block adds the lines of a code block. A long line wraps at a space if there is one after its indentation.
func (f *flow) block(p *markup.Passage) {
	from := len(f.lines)
	at := 0
	tokens := p.Tokens()
	for text := range strings.SplitSeq(p.Text, "\n") {
		for more := true; more; more = text != "" {
			n := f.ruler.fit(text, f.room-2*BlockPad, fyne.TextStyle{Monospace: true})
			space := strings.LastIndexByte(text[:n], ' ')
			if n < len(text) && space > 0 && strings.TrimSpace(text[:space]) != "" {
				n = space + 1
			}
			f.codeLine(text[:n], p.At+at, tokens[at:at+n])
			text, at = text[n:], at+n
		}
		at++ // the line break
	}
	f.lines[from].First, f.lines[len(f.lines)-1].Last = true, true
}

// codeLine adds one line of a block, with a run for each token. An empty line has one run.
func (f *flow) codeLine(text string, at int, tokens []markup.Token) {
	l := Line{Block: true, Width: BlockPad}
	for from, to := 0, 0; from < len(text) || l.Runs == nil; from = to {
		r := Run{X: l.Width}
		for ; to < len(text) && tokens[to] == tokens[from]; to++ {
			r.Token = tokens[to]
		}
		r.Span = markup.Span{Text: text[from:to], At: at + from, Manner: markup.MannerBlock}
		f.measure(&r)
		l.Runs, l.Width = append(l.Runs, r), l.Width+r.Width
	}
	l.Width += BlockPad
	f.lines, f.widest = append(f.lines, l), max(f.widest, l.Width)
}

// arranged splits runs in logical order so that each has one bidi level, and returns them in visual order.
// levels[0] belongs to the message offset at.
func arranged(runs []Run, at int, levels []level) []Run {
	var out []Run
	for _, r := range runs {
		if !isWords(&r.Span) {
			r.Level = levels[r.At-at]
			out = append(out, r)
			continue
		}
		for r.Text != "" {
			piece := r
			piece.Level = levels[r.At-at]
			n := 1
			for n < len(r.Text) && levels[r.At-at+n] == piece.Level {
				n++
			}
			if piece.Level.Right() {
				n = sameFont(r.Text[:n])
			}
			piece.Text = r.Text[:n]
			out = append(out, piece)
			r.Text, r.At = r.Text[n:], r.At+n
		}
	}
	inOrder(out)
	return out
}

// VisualRuns splits a line of plain text that starts with the author prefix who into runs, from left to right.
// The text after the prefix has its own direction, and its matches of query are bold.
func VisualRuns(who, line, query string) []Run {
	text, whole := strings.CutPrefix(line, who)
	hits := Hits(text, query)
	levels, _ := levelsOf(text)
	name := strings.TrimSuffix(who, ": ")
	who = VisualOrder(name) + who[len(name):]
	if !whole {
		return []Run{{Span: markup.Span{Text: VisualOrder(line)}}}
	}
	if levels == nil && hits == nil {
		return []Run{{Span: markup.Span{Text: who + text}}}
	}
	var parts []Run
	at := 0
	for _, h := range hits {
		parts = append(parts, Run{Span: markup.Span{Text: text[at:h.From], At: at}}, Run{Span: markup.Span{
			Text:     text[h.From:h.To],
			At:       h.From,
			Emphasis: markup.Bold,
		}})
		at = h.To
	}
	parts = append(parts, Run{Span: markup.Span{Text: text[at:], At: at}})
	if levels != nil {
		parts = arranged(parts, 0, levels)
	}
	return append([]Run{{Span: markup.Span{Text: who}}}, parts...)
}

// VisualOrder rearranges a line of plain text into a single string that Fyne draws correctly. Fyne detects
// directional runs but always places them left to right, so VisualOrder emits them in visual order, separated by
// invisible direction marks.
func VisualOrder(line string) string {
	levels, _ := levelsOf(line)
	if levels == nil {
		return drawable(line)
	}
	var b strings.Builder
	for _, r := range arranged([]Run{{Span: markup.Span{Text: line}}}, 0, levels) {
		b.WriteString(leftMark + r.Shown())
		if r.Level.Right() {
			b.WriteString(RightMark)
		}
	}
	return b.String() + leftMark
}

// sameFont returns the length of the prefix of the right-to-left text s that uses one script and font. Fyne
// does not order text correctly across such changes.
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

// FitLine truncates a line of plain text to width and prepares it for drawing with [VisualOrder].
func FitLine(s string, width, size float32, bold bool) string {
	return VisualOrder(CutLine(s, width, size, bold))
}

// CutLine truncates s to width, adding an ellipsis if it was shortened.
func CutLine(s string, width, size float32, bold bool) string {
	style := fyne.TextStyle{Bold: bold}
	if s == "" || TextWidth(s, size, style) <= width {
		return s
	}
	ends := markup.Characters(s)
	n := sort.Search(len(ends), func(i int) bool { return TextWidth(s[:ends[i]]+"…", size, style) > width })
	return strings.TrimRight(s[:ends[max(n-1, 0)]], " ") + "…"
}

// styleOf returns how the toolkit draws a span.
func styleOf(s *markup.Span) fyne.TextStyle {
	return fyne.TextStyle{
		Monospace:     s.Manner == markup.MannerCode || s.Manner == markup.MannerBlock,
		Bold:          s.Emphasis&markup.Bold != 0,
		Italic:        s.Emphasis&markup.Italic != 0,
		Strikethrough: s.Emphasis&markup.Struck != 0,
	}
}

// TextWidth returns the width of one line.
func TextWidth(s string, size float32, style fyne.TextStyle) float32 {
	return fyne.MeasureText(drawable(s), size, style).Width
}

// Wrap breaks text into lines no wider than width: at line breaks, else between
// words, else inside a word that fits on no line. It also returns the width of
// the widest line.
func Wrap(text string, width, size float32) (lines []string, widest float32) {
	var passages []markup.Passage
	for p := range strings.SplitSeq(text, "\n") {
		passages = append(passages, markup.Passage{Text: p, Spans: []markup.Span{{Text: p}}})
	}
	drawn, widest := NewRuler(size).Flow(passages, width)
	for _, l := range drawn {
		lines = append(lines, VisualOrder(l.text()))
	}
	return lines, widest
}
