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
	at := 0 // offset of the text that is not parsed yet
	for {
		rest := text[at:]
		b, found := findBlock(rest)
		if !found {
			return appendLines(out, rest, at)
		}
		if b.start > 0 {
			out = appendLines(out, strings.TrimSuffix(rest[:b.start], "\n"), at)
		}
		code := Span{Text: rest[b.codeStart:b.codeEnd], At: at + b.codeStart, Manner: MannerBlock}
		out = append(out, Passage{
			Text:     code.Text,
			At:       code.At,
			Block:    true,
			Spans:    []Span{code},
			Language: strings.TrimSpace(rest[b.start+len(fence) : b.codeStart]),
		})
		at += b.end
		if at == len(text) {
			return out
		}
	}
}

// codeBlock holds the byte offsets of a code block.
type codeBlock struct {
	start, end         int // including the fences, and a line break after the closing fence
	codeStart, codeEnd int // excluding the fences, the language name and their line breaks
}

// findBlock finds the first fenced code block in text. The opening fence may be followed by a language name.
func findBlock(text string) (b codeBlock, found bool) {
	b.start = strings.Index(text, fence)
	if b.start < 0 {
		return b, false
	}
	b.codeStart = b.start + len(fence)
	content, _, closed := strings.Cut(text[b.codeStart:], fence)
	if !closed || strings.TrimSpace(content) == "" {
		return b, false
	}
	b.codeEnd = b.codeStart + len(content)
	b.end = b.codeEnd + len(fence)
	if firstLine, _, ok := strings.Cut(content, "\n"); ok && isLanguageName(firstLine) {
		b.codeStart += len(firstLine) + len("\n")
	}
	if strings.HasSuffix(text[b.codeStart:b.codeEnd], "\n") {
		b.codeEnd--
	}
	if strings.HasPrefix(text[b.end:], "\n") {
		b.end++
	}
	return b, true
}

// isLanguageName reports whether s is empty or can name a programming language, as "go" and "c++" do.
func isLanguageName(s string) bool {
	for _, r := range s {
		if r >= utf8.RuneSelf {
			return false
		}
		isAlphanumeric := unicode.IsLetter(r) || unicode.IsDigit(r)
		if !isAlphanumeric && !strings.ContainsRune("+-#._", r) {
			return false
		}
	}
	return true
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
		} else if n := listMarkerLength(line); n > 0 {
			p.Item = Span{Text: line[:n], At: p.At}
			p.Text = line[n+1:]
		}
		p.At += len(line) - len(p.Text)
		p.Spans = spansOf(p.Text, p.At)
		out = append(out, p)
	}
	return out
}

// listMarkerLength returns the length of the list marker that begins line, or 0. The length includes the indentation,
// but not the space after the marker.
func listMarkerLength(line string) int {
	const maxIndent = 8 // spaces
	unindented := strings.TrimLeft(line, " ")
	indent := len(line) - len(unindented)
	if indent > maxIndent {
		return 0
	}
	marker, words, ok := strings.Cut(unindented, " ")
	if !ok || strings.Trim(words, " *-") == "" { // "* * *" is not a list
		return 0
	}
	isBullet := marker == "-" || marker == "*" || marker == "•"
	if !isBullet && !isItemNumber(marker) {
		return 0
	}
	return indent + len(marker)
}

// isItemNumber reports whether marker is a number of up to three digits followed by "." or ")".
func isItemNumber(marker string) bool {
	const maxDigits = 3
	number := strings.TrimRight(marker, ".)")
	if len(marker) != len(number)+1 {
		return false
	}
	if number == "" || len(number) > maxDigits {
		return false
	}
	return !strings.ContainsFunc(number, func(r rune) bool { return r < '0' || r > '9' })
}

// spansOf parses the inline markup of a line. at is the offset of the line in the message.
func spansOf(line string, at int) []Span {
	s := scanner{line: line, at: at}
	for i := 0; i < len(line); {
		switch line[i] {
		case '`':
			i += max(s.inlineCode(i), 1)
		case '[':
			i += max(s.namedLink(i), 1)
		case '*', '~', '_', '|':
			i += s.delimiterRun(i)
		default:
			i += s.bareLink(i)
		}
	}
	return s.spans()
}

// scanner tokenizes the inline markup of one line.
type scanner struct {
	line     string
	at       int // offset of line in the message
	pieces   []piece
	consumed int      // bytes of line that pieces covers
	open     []opener // stack of unclosed delimiters
}

// piece is a span, with the emphasis that opens or closes there.
type piece struct {
	Span
	begins, ends Emphasis
}

// opener is a delimiter that opens an emphasis if it is closed later. Until then, it is a piece of plain text.
type opener struct {
	piece int  // index in scanner.pieces
	char  byte // the delimiter's character, such as '*'
	Emphasis
}

// inlineCode parses the code that the backtick at offset i opens. It returns the length with both backticks, or 0 if
// the code is empty or not closed.
func (s *scanner) inlineCode(i int) (length int) {
	code, _, closed := strings.Cut(s.line[i+1:], "`")
	if !closed || code == "" {
		return 0
	}
	length = len(code) + len("``")
	s.add(i, i+length, Span{Text: code, At: s.at + i + 1, Manner: MannerCode})
	return length
}

// bareLink parses the e-mail address or URL at offset i, if there is one. In either case it returns the number of
// bytes to advance.
func (s *scanner) bareLink(i int) (length int) {
	length, address := weblink.MailAt(s.line, i)
	if address == "" {
		length, address = weblink.At(s.line, i)
	}
	if address != "" {
		s.add(i, i+length, Span{Text: s.line[i : i+length], At: s.at + i, Manner: MannerLink, Link: address})
	}
	return length
}

// add emits any pending plain text, and then span, which occupies line[from:to] including its delimiters.
func (s *scanner) add(from, to int, span Span) {
	s.addPlain(from)
	s.pieces = append(s.pieces, piece{Span: span})
	s.consumed = to
}

// addPlain emits the unconsumed text before the offset to as plain text.
func (s *scanner) addPlain(to int) {
	if to > s.consumed {
		text := Span{Text: s.line[s.consumed:to], At: s.at + s.consumed}
		s.pieces = append(s.pieces, piece{Span: text})
		s.consumed = to
	}
}

// delimiterRun handles the identical delimiter characters at offset i, and returns their number. They close an open
// emphasis if possible, otherwise open one if possible, and otherwise remain text.
func (s *scanner) delimiterRun(i int) (length int) {
	char := s.line[i]
	end := i + 1
	for end < len(s.line) && s.line[end] == char {
		end++
	}
	s.addPlain(i)
	length = end - i
	denoted := emphasisOf(char, length)
	if denoted == 0 {
		return length
	}
	before, after := s.line[:i], s.line[end:]
	if canClose(before, char, after) && s.closeEmphasis(char, denoted) {
		return length
	}
	if canOpen(before, after) {
		s.openEmphasis(char, denoted)
	}
	return length
}

// canOpen reports whether a delimiter between the texts before and after can open an emphasis.
func canOpen(before, after string) bool {
	next, _ := utf8.DecodeRuneInString(after)
	if after == "" || unicode.IsSpace(next) {
		return false
	}
	previous, _ := utf8.DecodeLastRuneInString(before)
	atWordStart := before == "" || mayPrecedeMark(previous)
	return atWordStart && !endsName(before)
}

// canClose reports whether a delimiter of the character char between the texts before and after can close an
// emphasis.
func canClose(before string, char byte, after string) bool {
	previous, _ := utf8.DecodeLastRuneInString(before)
	if before == "" || unicode.IsSpace(previous) {
		return false
	}
	next, _ := utf8.DecodeRuneInString(after)
	atWordEnd := after == "" || mayFollowMark(next)
	return atWordEnd && !continuesName(char, after)
}

// openEmphasis consumes the delimiter of each emphasis in the set wanted, and pushes it on the stack of openers.
func (s *scanner) openEmphasis(char byte, wanted Emphasis) {
	const maxOpen = 64 // older openers are dropped, to bound the work of innermostOpener
	for _, e := range emphases {
		if wanted&e == 0 {
			continue
		}
		s.addPlain(s.consumed + delimiterLength(char, e))
		excess := max(len(s.open)-maxOpen, 0)
		s.open = append(s.open[excess:], opener{piece: len(s.pieces) - 1, char: char, Emphasis: e})
	}
}

// closeEmphasis closes each emphasis in the set wanted that is open, and consumes its delimiter. It reports whether
// it has closed any.
func (s *scanner) closeEmphasis(char byte, wanted Emphasis) (closed bool) {
	for wanted != 0 {
		i := s.innermostOpener(char, wanted)
		if i < 0 {
			break
		}
		o := s.open[i]
		s.open = s.open[:i] // unclosed delimiters inside the emphasis remain text

		opening := &s.pieces[o.piece]
		opening.begins = o.Emphasis
		opening.Text = ""

		s.pieces = append(s.pieces, piece{ends: o.Emphasis})
		s.consumed += delimiterLength(char, o.Emphasis)
		wanted &^= o.Emphasis
		closed = true
	}
	return closed
}

// endsName reports whether s ends with a single underscore, as the first part of test_*_x does.
func endsName(s string) bool { return strings.HasSuffix(s, "_") && !strings.HasSuffix(s, "__") }

// continuesName reports whether the delimiter before rest is part of a file name such as *_test.go or
// __init__.py.
func continuesName(char byte, rest string) bool {
	if strings.HasPrefix(rest, "_") {
		return !strings.HasPrefix(rest, "__")
	}
	if char != '_' || len(rest) < 2 {
		return false
	}
	return rest[0] == '.' && 'a' <= rest[1] && rest[1] <= 'z' // a file extension
}

// innermostOpener returns the index of the last opener with this character and one of the wanted emphases, or -1.
func (s *scanner) innermostOpener(char byte, wanted Emphasis) int {
	for i, o := range slices.Backward(s.open) {
		if o.char == char && o.Emphasis&wanted != 0 {
			return i
		}
	}
	return -1
}

// emphasisOf returns the emphasis denoted by n repetitions of char, or 0.
func emphasisOf(char byte, n int) Emphasis {
	switch {
	case char == '*' && n == 1:
		return Italic
	case char == '*' && n == 2:
		return Bold
	case char == '*' && n == 3:
		return Bold | Italic
	case char == '_' && n == 2:
		return Italic
	case char == '~' && n == 2:
		return Struck
	case char == '|' && n == 2:
		return Spoiler
	}
	return 0
}

// delimiterLength returns the number of repetitions of char that denote the single emphasis e.
func delimiterLength(char byte, e Emphasis) int {
	if char == '*' && e == Italic {
		return 1
	}
	return 2
}

// spans returns the pieces with their emphasis resolved. Unmatched delimiters are merged into the surrounding
// text.
func (s *scanner) spans() []Span {
	s.addPlain(len(s.line))
	out := make([]Span, 0, len(s.pieces))
	var depth [Spoiler + 1]int // nesting depth per emphasis; the element 0 is ignored
	for _, p := range s.pieces {
		depth[p.begins]++
		depth[p.ends]--
		if p.Text == "" {
			continue
		}
		for _, e := range emphases {
			if depth[e] > 0 {
				p.Emphasis |= e
			}
		}
		if len(out) > 0 && canMerge(&out[len(out)-1], &p.Span) {
			last := &out[len(out)-1]
			from := last.At - s.at
			last.Text = s.line[from : from+len(last.Text)+len(p.Text)]
			continue
		}
		out = append(out, p.Span)
	}
	return out
}

// canMerge reports whether a and b are plain text with the same emphasis, and b directly follows a in the message.
func canMerge(a, b *Span) bool {
	bothPlain := a.Manner == MannerPlain && b.Manner == MannerPlain
	adjacent := a.At+len(a.Text) == b.At
	return bothPlain && adjacent && a.Emphasis == b.Emphasis
}

// mayPrecedeMark reports whether an opening delimiter may follow r. Delimiters inside a word, formula or path
// do not count, except in scripts that have no spaces between words.
func mayPrecedeMark(r rune) bool {
	if r < utf8.RuneSelf {
		return r <= ' ' || strings.ContainsRune(`([{<"'-:;,>|*~_`, r)
	}
	inWord := unicode.IsLetter(r) || unicode.IsDigit(r)
	return !inWord || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana)
}

// mayFollowMark reports whether r may follow a closing delimiter.
func mayFollowMark(r rune) bool {
	switch r {
	case ')', ']', '}', '.', '!', '?':
		return true
	case '(', '[', '{', '<':
		return false
	}
	return mayPrecedeMark(r)
}
