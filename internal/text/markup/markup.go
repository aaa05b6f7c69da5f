// Package markup turns the text of a message into passages and spans: links, code, emphasis, quotes,
// lists and mentions. It also makes hidden characters visible. It knows no toolkit, font or language.
package markup

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tertulia/chat/weblink"
)

// Manner is how a stretch of a message's text is drawn.
type Manner int

// The manners.
const (
	MannerPlain Manner = iota
	MannerLink
	MannerCode  // within a line
	MannerBlock // lines of code, on a ground of their own
)

// Emphasis is a set of ways to make words stand out.
type Emphasis uint8

// The kinds of emphasis.
const (
	Bold Emphasis = 1 << iota
	Italic
	Struck
	Spoiler // it is covered until the reader asks for it
)

var emphases = [...]Emphasis{Bold, Italic, Struck, Spoiler}

// Span is a stretch of text in one manner.
type Span struct {
	Text     string
	At       int // where it begins in the message, in bytes
	Manner   Manner
	Emphasis Emphasis
	Mention  Mention
	Link     string // the whole address, of a link
	Named    bool   // the text of the link is its author's, and may hide where it leads
}

// Passage is a line as it was written, or a block of code.
type Passage struct {
	Text   string // without what makes it a quote or an item of a list
	At     int    // where text begins in the message
	Quoted bool
	Item   Span // the marker of a list item: "-", "12."
	Block  bool
	Spans  []Span

	Language string // that a block names, or ""
}

const fence = "```"

// Parse finds the marks of a text, which Visible has made: links, `code`,
// ```blocks of code```, **bold**, *italic*, __italic__ and ~~struck~~ words, ||spoilers||,
// [named links](https://example.org), and lines that begin with "> " or "- ". An incomplete
// mark stays as it was written.
func Parse(text string) []Passage {
	var out []Passage
	at := 0
	for {
		b, found := findBlock(text[at:])
		if !found {
			return appendLines(out, text[at:], at)
		}
		if b.begins > 0 {
			out = appendLines(out, strings.TrimSuffix(text[at:at+b.begins], "\n"), at)
		}
		code := Span{Text: text[at+b.from : at+b.to], At: at + b.from, Manner: MannerBlock}
		language := strings.TrimSpace(text[at+b.begins+len(fence) : at+b.from])
		out = append(out, Passage{Text: code.Text, At: code.At, Block: true, Spans: []Span{code}, Language: language})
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

// CloseFence ends a block of code that text, which was cut, leaves open.
func CloseFence(text string) string {
	if strings.Count(text, fence)%2 == 1 {
		return text + "\n" + fence
	}
	return text
}

// appendLines adds the lines of text, which begins at a place of the message.
func appendLines(out []Passage, text string, at int) []Passage {
	for line := range strings.SplitSeq(text, "\n") {
		p := Passage{Text: line, At: at}
		at += len(line) + 1
		if rest, ok := strings.CutPrefix(line, "> "); ok {
			p.Quoted = true
			p.Text = rest
		} else if n := itemMark(line); n > 0 {
			p.Item = Span{Text: line[:n], At: p.At}
			p.Text = line[n+1:]
		}
		p.At += len(line) - len(p.Text)
		p.Spans = spansOf(p.Text, p.At)
		out = append(out, p)
	}
	return out
}

// itemMark returns the length of the list marker that begins line, without the space after it, or 0.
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
func spansOf(line string, at int) []Span {
	s := scanner{line: line, at: at}
	for i := 0; i < len(line); {
		switch c := line[i]; c {
		case '`':
			n := codeAt(line[i:])
			if n > 0 {
				s.add(i, Span{Text: line[i+1 : i+n-1], At: at + i + 1, Manner: MannerCode}, i+n)
			}
			i += max(n, 1)
		case '[':
			i += max(s.namedLink(i), 1)
		case '*', '~', '_', '|':
			n := len(line[i:]) - len(strings.TrimLeft(line[i:], string(c)))
			s.mark(i, n)
			i += n
		default:
			n, address := weblink.At(line, i)
			if address != "" {
				s.add(i, Span{Text: line[i : i+n], At: at + i, Manner: MannerLink, Link: address}, i+n)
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
	Span
	begins, ends Emphasis
}

// opener is a mark that may begin an emphasis.
type opener struct {
	piece int
	sign  byte
	Emphasis
}

// add takes in s, which with its marks goes from one place of the line to
// another, and the plain text before it.
func (s *scanner) add(from int, what Span, to int) {
	s.plain(from)
	s.pieces = append(s.pieces, piece{Span: what})
	s.taken = to
}

// plain takes in the text up to a place as it is.
func (s *scanner) plain(to int) {
	if to > s.taken {
		s.pieces = append(s.pieces, piece{Span: Span{Text: s.line[s.taken:to], At: s.at + s.taken}})
		s.taken = to
	}
}

// mark takes in n signs of one kind. They close what is open, else they may open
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
	sign := s.line[i]
	wanted := emphasisOf(sign, n)
	length := func(e Emphasis) int {
		if sign != '*' {
			return n
		}
		return markLength(e)
	}
	if n > most || wanted == 0 {
		return
	}
	if !atStart && !unicode.IsSpace(before) && (atEnd || mayFollowMark(after)) && !goesOnAsName(sign, s.line[i+n:]) {
		for wanted != 0 {
			j := s.opened(sign, wanted)
			if j < 0 {
				break
			}
			o := s.open[j]
			s.open = s.open[:j]
			s.pieces[o.piece].begins, s.pieces[o.piece].Text = o.Emphasis, ""
			s.taken += length(o.Emphasis)
			s.pieces = append(s.pieces, piece{ends: o.Emphasis})
			if wanted &^= o.Emphasis; wanted == 0 {
				return
			}
		}
	}
	if s.taken == i && !atEnd && !unicode.IsSpace(after) && (atStart || mayPrecedeMark(before)) && !endsName(s.line[:i]) {
		for _, e := range emphases {
			if wanted&e != 0 {
				s.plain(s.taken + length(e))
				s.open = append(s.open[max(len(s.open)-deepest, 0):], opener{len(s.pieces) - 1, sign, e})
			}
		}
	}
}

// endsName reports whether s ends with a single underscore, as the first part of test_*_x does.
func endsName(s string) bool { return strings.HasSuffix(s, "_") && !strings.HasSuffix(s, "__") }

// goesOnAsName reports whether the signs before rest belong to a name such as *_test.go or __init__.py.
func goesOnAsName(sign byte, rest string) bool {
	return strings.HasPrefix(rest, "_") && !strings.HasPrefix(rest, "__") ||
		sign == '_' && len(rest) > 1 && rest[0] == '.' && rest[1] >= 'a' && rest[1] <= 'z'
}

// opened finds the last opened of the wanted; -1 when there is none.
func (s *scanner) opened(sign byte, wanted Emphasis) int {
	for i, o := range slices.Backward(s.open) {
		if o.sign == sign && o.Emphasis&wanted != 0 {
			return i
		}
	}
	return -1
}

// emphasisOf returns the emphasis that n signs of a kind stand for.
func emphasisOf(mark byte, n int) Emphasis {
	switch {
	case mark == '*':
		return [...]Emphasis{0, Italic, Bold, Bold | Italic}[min(n, 3)]
	case n != 2:
		return 0
	case mark == '~':
		return Struck
	case mark == '_':
		return Italic
	case mark == '|':
		return Spoiler
	}
	return 0
}

// markLength returns how many signs stand on each side of an emphasis.
func markLength(e Emphasis) int {
	if e == Italic {
		return 1
	}
	return 2
}

// spans are the pieces with their emphasis. Marks that came to nothing join the
// text around them.
func (s *scanner) spans() []Span {
	s.plain(len(s.line))
	out := make([]Span, 0, len(s.pieces))
	var depth [Spoiler + 1]int // an emphasis may stand within one of its kind
	for _, t := range s.pieces {
		depth[t.begins]++
		depth[t.ends]--
		if t.Text == "" {
			continue
		}
		for _, e := range emphases {
			if depth[e] > 0 {
				t.Emphasis |= e
			}
		}
		if n := len(out) - 1; n >= 0 && t.Manner == MannerPlain && out[n].Manner == MannerPlain && out[n].Emphasis == t.Emphasis && out[n].At+len(out[n].Text) == t.At {
			from := out[n].At - s.at
			out[n].Text = s.line[from : t.At-s.at+len(t.Text)]
			continue
		}
		out = append(out, t.Span)
	}
	return out
}

// mayPrecedeMark says that a mark after r can open something: it is not amid a
// word, a formula or a path. Some scripts have no spaces between words.
func mayPrecedeMark(r rune) bool {
	if r < utf8.RuneSelf {
		return r <= ' ' || strings.ContainsRune(`([{<"'-:;,>|*~_`, r)
	}
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana)
}

// mayFollowMark reports whether a character may stand after a closing mark.
func mayFollowMark(r rune) bool {
	return mayPrecedeMark(r) && !strings.ContainsRune("([{<", r) || strings.ContainsRune(")]}.!?", r)
}
