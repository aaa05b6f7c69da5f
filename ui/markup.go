package ui

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"tertulia/chat/weblink"
)

// manner is how a stretch of a message's text is drawn.
type manner int

const (
	mannerPlain manner = iota
	mannerLink
	mannerCode  // within a line
	mannerBlock // lines of code, on a ground of their own
)

// emphasis is a set of ways to make words stand out.
type emphasis uint8

const (
	bold emphasis = 1 << iota
	italic
	struck
)

// span is a stretch of text in one manner.
type span struct {
	text     string
	at       int // where it begins in the message, in bytes
	manner   manner
	emphasis emphasis
	mention  mention
	link     string // the whole address, of a link
}

// styleOf returns how the toolkit draws a span.
func styleOf(s *span) fyne.TextStyle {
	return fyne.TextStyle{
		Monospace:     s.manner == mannerCode || s.manner == mannerBlock,
		Bold:          s.emphasis&bold != 0,
		Italic:        s.emphasis&italic != 0,
		Strikethrough: s.emphasis&struck != 0,
	}
}

// passage is a line as it was written, or a block of code.
type passage struct {
	text   string // without what makes it a quote or an item of a list
	at     int    // where text begins in the message
	quoted bool
	item   span // what begins an item of a list: "-", "12."
	block  bool
	spans  []span
}

const fence = "```"

// passagesOf finds the marks of a text, which visible has made: links, `code`,
// ```blocks of code```, **bold**, *italic* and ~~struck~~ words, and lines that
// begin with "> " or "- ". What is no whole mark stays as it was written.
func passagesOf(text string) []passage {
	var out []passage
	at := 0
	for {
		b, found := findBlock(text[at:])
		if !found {
			return appendLines(out, text[at:], at)
		}
		if b.begins > 0 {
			out = appendLines(out, strings.TrimSuffix(text[at:at+b.begins], "\n"), at)
		}
		code := span{text: text[at+b.from : at+b.to], at: at + b.from, manner: mannerBlock}
		out = append(out, passage{text: code.text, at: code.at, block: true, spans: []span{code}})
		if at += b.ends; at == len(text) {
			return out
		}
	}
}

// codeBlock is where a block of code is: with its marks, and without.
type codeBlock struct{ begins, from, to, ends int }

// findBlock finds the first block of code. It stands on lines of its own, and
// may begin with the name of its language.
func findBlock(text string) (b codeBlock, found bool) {
	b.begins = strings.Index(text, fence)
	if b.begins < 0 {
		return b, false
	}
	b.from = b.begins + len(fence)
	n := strings.Index(text[b.from:], fence)
	if n < 0 || strings.TrimSpace(text[b.from:b.from+n]) == "" {
		return b, false
	}
	b.to = b.from + n
	b.ends = b.to + len(fence)
	if first, _, ok := strings.Cut(text[b.from:b.to], "\n"); ok && strings.IndexFunc(first, notName) < 0 {
		b.from += len(first) + 1
	}
	if b.to > b.from && text[b.to-1] == '\n' {
		b.to--
	}
	if b.ends < len(text) && text[b.ends] == '\n' {
		b.ends++
	}
	return b, true
}

func notName(r rune) bool {
	return r >= utf8.RuneSelf || !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("+-#._", r)
}

// closeFence ends a block of code that text, which was cut, leaves open.
func closeFence(text string) string {
	if strings.Count(text, fence)%2 == 1 {
		return text + "\n" + fence
	}
	return text
}

// appendLines adds the lines of text, which begins at a place of the message.
func appendLines(out []passage, text string, at int) []passage {
	for line := range strings.SplitSeq(text, "\n") {
		p := passage{text: line, at: at}
		at += len(line) + 1
		if rest, ok := strings.CutPrefix(line, "> "); ok {
			p.quoted = true
			p.text = rest
		} else if n := itemMark(line); n > 0 {
			p.item = span{text: line[:n], at: p.at}
			p.text = line[n+1:]
		}
		p.at += len(line) - len(p.text)
		p.spans = spansOf(p.text, p.at)
		out = append(out, p)
	}
	return out
}

// itemMark is the length of what makes line an item of a list, without the space
// after it; 0 when it is none.
func itemMark(line string) int {
	const deepest, digits = 8, 3
	mark := strings.TrimLeft(line, " ")
	if len(line)-len(mark) > deepest {
		return 0
	}
	mark, words, ok := strings.Cut(mark, " ")
	if !ok || strings.Trim(words, " *-") == "" {
		return 0
	}
	number := strings.TrimRight(mark, ".)")
	isNumber := number != "" && len(number) <= digits && len(mark) == len(number)+1 &&
		strings.IndexFunc(number, func(r rune) bool { return r < '0' || r > '9' }) < 0
	if mark != "-" && mark != "*" && mark != "•" && !isNumber {
		return 0
	}
	return len(line) - len(words) - 1
}

// spansOf finds the marks within a line, which begins at a place of the message.
func spansOf(line string, at int) []span {
	s := scanner{line: line, at: at}
	for i := 0; i < len(line); {
		switch c := line[i]; c {
		case '`':
			n := codeAt(line[i:])
			if n > 0 {
				s.add(i, span{text: line[i+1 : i+n-1], at: at + i + 1, manner: mannerCode}, i+n)
			}
			i += max(n, 1)
		case '*', '~':
			n := len(line[i:]) - len(strings.TrimLeft(line[i:], string(c)))
			s.mark(i, n)
			i += n
		default:
			n, address := weblink.At(line, i)
			if address != "" {
				s.add(i, span{text: line[i : i+n], at: at + i, manner: mannerLink, link: address}, i+n)
			}
			i += n
		}
	}
	return s.spans()
}

// codeAt is the length of the code in s, marks included, that begins with a
// mark; 0 when there is none.
func codeAt(s string) int {
	if n := strings.IndexByte(s[1:], '`'); n > 0 {
		return n + 2
	}
	return 0
}

// scanner cuts a line into pieces.
type scanner struct {
	line   string
	at     int
	pieces []piece
	taken  int      // bytes of line that are in pieces
	open   []opener // marks that may still be closed
}

// piece is a span, and what begins or ends with it.
type piece struct {
	span
	begins, ends emphasis
}

// opener is a mark that may begin an emphasis.
type opener struct {
	piece int
	emphasis
}

// add takes in s, which with its marks goes from one place of the line to
// another, and the plain text before it.
func (s *scanner) add(from int, what span, to int) {
	s.plain(from)
	s.pieces = append(s.pieces, piece{span: what})
	s.taken = to
}

// plain takes in the text up to a place as it is.
func (s *scanner) plain(to int) {
	if to > s.taken {
		s.pieces = append(s.pieces, piece{span: span{text: s.line[s.taken:to], at: s.at + s.taken}})
		s.taken = to
	}
}

// mark takes in n stars or tildes. They close what is open, else they may open
// something, else they are text.
func (s *scanner) mark(i, n int) {
	const (
		most    = 3 // bold and italic
		deepest = 64
	)
	s.plain(i)
	before, _ := utf8.DecodeLastRuneInString(s.line[:i])
	after, _ := utf8.DecodeRuneInString(s.line[i+n:])
	atStart, atEnd := i == 0, i+n == len(s.line)
	wanted := emphasisOf(s.line[i], n)
	if n > most || wanted == 0 {
		return
	}
	if !atStart && !unicode.IsSpace(before) && (atEnd || mayFollowMark(after)) {
		for wanted != 0 {
			j := s.opened(wanted)
			if j < 0 {
				break
			}
			o := s.open[j]
			s.open = s.open[:j]
			s.pieces[o.piece].begins, s.pieces[o.piece].text = o.emphasis, ""
			s.taken += markLength(o.emphasis)
			s.pieces = append(s.pieces, piece{ends: o.emphasis})
			if wanted &^= o.emphasis; wanted == 0 {
				return
			}
		}
	}
	if s.taken == i && !atEnd && !unicode.IsSpace(after) && (atStart || mayPrecedeMark(before)) {
		for _, e := range []emphasis{bold, italic, struck} {
			if wanted&e != 0 {
				s.plain(s.taken + markLength(e))
				s.open = append(s.open[max(len(s.open)-deepest, 0):], opener{len(s.pieces) - 1, e})
			}
		}
	}
}

// opened finds the last opened of the wanted; -1 when there is none.
func (s *scanner) opened(wanted emphasis) int {
	for i, o := range slices.Backward(s.open) {
		if o.emphasis&wanted != 0 {
			return i
		}
	}
	return -1
}

func emphasisOf(mark byte, n int) emphasis {
	switch {
	case mark == '~' && n == 2:
		return struck
	case mark == '~':
		return 0
	}
	return [...]emphasis{0, italic, bold, bold | italic}[min(n, 3)]
}

func markLength(e emphasis) int {
	if e == italic {
		return 1
	}
	return 2
}

// spans are the pieces with their emphasis. Marks that came to nothing join the
// text around them.
func (s *scanner) spans() []span {
	s.plain(len(s.line))
	out := make([]span, 0, len(s.pieces))
	var within emphasis
	for _, t := range s.pieces {
		within = within&^t.ends | t.begins
		if t.text == "" {
			continue
		}
		t.emphasis = within
		if n := len(out) - 1; n >= 0 && t.manner == mannerPlain && out[n].manner == mannerPlain && out[n].emphasis == within && out[n].at+len(out[n].text) == t.at {
			from := out[n].at - s.at
			out[n].text = s.line[from : t.at-s.at+len(t.text)]
			continue
		}
		out = append(out, t.span)
	}
	return out
}

// mayPrecedeMark says that a mark after r can open something: it is not amid a
// word, a formula or a path. Some scripts have no spaces between words.
func mayPrecedeMark(r rune) bool {
	if r < utf8.RuneSelf {
		return r <= ' ' || strings.ContainsRune(`([{<"'-:;,>|*~`, r)
	}
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana)
}

// mayFollowMark is the same of what stands behind a mark that closes.
func mayFollowMark(r rune) bool {
	return mayPrecedeMark(r) && !strings.ContainsRune("([{<", r) || strings.ContainsRune(")]}.!?", r)
}
