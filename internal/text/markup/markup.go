// Package markup parses the Markdown-like text of a message into passages (lines and code blocks) and spans:
// links, code, emphasis, quotes, lists and mentions. It also makes hidden characters visible. It is
// independent of UI toolkit, font and language.
package markup

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tertulia/chat/weblink"
)

// Manner is the kind of a span: plain text, link or code.
type Manner int

// The kinds of span.
const (
	MannerPlain Manner = iota
	MannerLink
	MannerCode  // inline code
	MannerBlock // code block, drawn on its own background
)

// Emphasis is a bit set of text styles.
type Emphasis uint8

// The kinds of emphasis.
const (
	Bold Emphasis = 1 << iota
	Italic
	Struck
	Spoiler // hidden until the reader reveals it
)

var emphases = [...]Emphasis{Bold, Italic, Struck, Spoiler}

// Span is a piece of text with uniform formatting.
type Span struct {
	Text     string
	At       int // byte offset in the message
	Manner   Manner
	Emphasis Emphasis
	Mention  Mention
	Link     string // full URL, if the span is a link
	Named    bool   // the author chose the link text, which may disguise the URL
}

// Passage is one source line, or one code block.
type Passage struct {
	Text   string // without the quote or list marker
	At     int    // byte offset of Text in the message
	Quoted bool
	Item   Span // the marker of a list item: "-", "12."
	Block  bool
	Spans  []Span

	Language string // language of a code block, or ""
}

const fence = "```"

// Parse parses text that has been passed through [Visible]. It recognizes links, `code`, ```blocks of
// code```, **bold**, *italic*, __italic__ and ~~struck~~ words, ||spoilers||, [named
// links](https://example.org), and lines that begin with "> " or "- ". Unmatched delimiters are kept as text.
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
		at += b.ends
		if at == len(text) {
			return out
		}
	}
}

// codeBlock holds the offsets of a code block: begins and ends include the fences, from and to exclude them.
type codeBlock struct{ begins, from, to, ends int }

// findBlock finds the first fenced code block in text. The opening fence may be followed by a language name.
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

// CloseFence appends a closing fence if truncated text ends inside a code block.
func CloseFence(text string) string {
	if strings.Count(text, fence)%2 == 1 {
		return text + "\n" + fence
	}
	return text
}

// appendLines appends a passage for each line of text. at is the offset of text in the message.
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

// spansOf parses the inline markup of a line. at is the offset of the line in the message.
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
			n, address := weblink.MailAt(line, i)
			if address == "" {
				n, address = weblink.At(line, i)
			}
			if address != "" {
				s.add(i, Span{Text: line[i : i+n], At: at + i, Manner: MannerLink, Link: address}, i+n)
			}
			i += n
		}
	}
	return s.spans()
}

// codeAt returns the length of the inline code at the start of s, including backticks, or 0. s must start
// with a backtick.
func codeAt(s string) int {
	if n := strings.IndexByte(s[1:], '`'); n > 0 {
		return n + 2
	}
	return 0
}

// scanner tokenizes the inline markup of one line.
type scanner struct {
	line   string
	at     int
	pieces []piece
	taken  int      // bytes of line consumed so far
	open   []opener // stack of unclosed delimiters
}

// piece is a span, with the emphasis that opens or closes there.
type piece struct {
	Span
	begins, ends Emphasis
}

// opener is a delimiter that opens an emphasis if it is closed later.
type opener struct {
	piece int
	sign  byte
	Emphasis
}

// add emits any pending plain text, and then the span what, which occupies line[from:to] including its
// delimiters.
func (s *scanner) add(from int, what Span, to int) {
	s.plain(from)
	s.pieces = append(s.pieces, piece{Span: what})
	s.taken = to
}

// plain emits the unconsumed text before the offset to as plain text.
func (s *scanner) plain(to int) {
	if to > s.taken {
		s.pieces = append(s.pieces, piece{Span: Span{Text: s.line[s.taken:to], At: s.at + s.taken}})
		s.taken = to
	}
}

// mark handles n identical delimiter characters at offset i. They close an open emphasis if possible,
// otherwise open one if possible, and otherwise remain text.
func (s *scanner) mark(i, n int) {
	const (
		most    = 3 // "***" is bold and italic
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
	if !atStart && !unicode.IsSpace(before) && (atEnd || mayFollowMark(after)) && !continuesName(sign, s.line[i+n:]) {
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
			wanted &^= o.Emphasis
			if wanted == 0 {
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

// continuesName reports whether the delimiter before rest is part of a file name such as *_test.go or
// __init__.py.
func continuesName(sign byte, rest string) bool {
	return strings.HasPrefix(rest, "_") && !strings.HasPrefix(rest, "__") ||
		sign == '_' && len(rest) > 1 && rest[0] == '.' && rest[1] >= 'a' && rest[1] <= 'z'
}

// opened returns the index of the innermost opener with this delimiter and one of the wanted emphases, or -1.
func (s *scanner) opened(sign byte, wanted Emphasis) int {
	for i, o := range slices.Backward(s.open) {
		if o.sign == sign && o.Emphasis&wanted != 0 {
			return i
		}
	}
	return -1
}

// emphasisOf returns the emphasis denoted by n repetitions of mark, or 0.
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

// markLength returns the number of asterisks that denote e.
func markLength(e Emphasis) int {
	if e == Italic {
		return 1
	}
	return 2
}

// spans returns the pieces with their emphasis resolved. Unmatched delimiters are merged into the surrounding
// text.
func (s *scanner) spans() []Span {
	s.plain(len(s.line))
	out := make([]Span, 0, len(s.pieces))
	var depth [Spoiler + 1]int // nesting depth per emphasis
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

// mayPrecedeMark reports whether an opening delimiter may follow r. Delimiters inside a word, formula or path
// do not count, except in scripts that have no spaces between words.
func mayPrecedeMark(r rune) bool {
	if r < utf8.RuneSelf {
		return r <= ' ' || strings.ContainsRune(`([{<"'-:;,>|*~_`, r)
	}
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana)
}

// mayFollowMark reports whether r may follow a closing delimiter.
func mayFollowMark(r rune) bool {
	return mayPrecedeMark(r) && !strings.ContainsRune("([{<", r) || strings.ContainsRune(")]}.!?", r)
}
