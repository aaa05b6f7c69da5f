package minutes

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// From version 2 on, minutes render the formatting of messages. They cannot use package markup for that: its rules and
// its Unicode tables change between releases, and any change would make saved pages fail. This file is a fixed subset
// of those rules. Marks that it does not recognize stay as they were written.

// style is a bit set of text styles.
type style uint8

const (
	bold style = 1 << iota
	italic
	struck
	code
)

// styles maps each delimiter to its style. Spoilers have no style, because minutes hide nothing.
var styles = map[string]style{"**": bold, "*": italic, "__": italic, "~~": struck, "||": 0}

// span is a piece of text in one style.
type span struct {
	text  string
	style style
}

var (
	codeBlock = regexp.MustCompile("(?s)```(?:[A-Za-z0-9+#._-]*\n)?(.+?)\n?```")
	namedLink = regexp.MustCompile(`\[([^\[\]\n]+)\]\((https?://[^\s()]+)\)`)
	bullet    = regexp.MustCompile(`^( *)\* ( *[^ *])`)
)

// formatted splits the text of a message into styled spans, removing the delimiters.
func formatted(text string) (spans []span) {
	done := 0
	for _, at := range codeBlock.FindAllStringSubmatchIndex(text, -1) {
		spans = append(appendLines(spans, text[done:at[0]]), span{text[at[2]:at[3]], code})
		done = at[1]
	}
	return appendLines(spans, text[done:])
}

// appendLines appends the spans of text that has no code block. It merges neighbours of the same style.
func appendLines(spans []span, text string) []span {
	var run strings.Builder
	var current style
	flush := func() {
		if merged := run.String(); current&code != 0 {
			spans = append(spans, span{merged, current})
		} else if merged != "" {
			spans = append(spans, span{namedLink.ReplaceAllString(merged, "$1 ($2)"), current})
		}
		run.Reset()
	}
	for line := range strings.Lines(text) {
		var toggled style
		for _, p := range piecesOf(bullet.ReplaceAllString(line, "$1• $2")) {
			if p.text == "" {
				toggled ^= p.style
				continue
			}
			if toggled|p.style != current {
				flush()
				current = toggled | p.style
			}
			run.WriteString(p.text)
		}
	}
	flush()
	return spans
}

// piecesOf splits a line at its delimiters. Each delimiter of a matched pair becomes an empty piece that
// toggles its style.
func piecesOf(line string) (pieces []span) {
	const signs = "*_~|`"
	open := map[string]int{} // index in pieces of each unclosed delimiter
	var end int
	for i := 0; i < len(line); i = end {
		if n := strings.IndexAny(line[i:], signs); n != 0 {
			end = i + n
			if n < 0 {
				end = len(line)
			}
			pieces = append(pieces, span{text: line[i:end]})
			continue
		}
		if line[i] == '`' {
			if n := strings.IndexByte(line[i+1:], '`'); n > 0 {
				pieces, end = append(pieces, span{line[i+1 : i+1+n], code}), i+n+2
				continue
			}
		}
		end = len(line) - len(strings.TrimLeft(line[i:], line[i:i+1]))
		marks := []string{line[i:end]}
		if marks[0] == "***" {
			marks = []string{"**", "*"}
		}
		for _, mark := range marks {
			s, known := styles[mark]
			if first, isOpen := open[mark]; isOpen && mayClose(line[:i], mark, line[end:]) {
				pieces[first] = span{style: s}
				pieces = append(pieces, pieces[first])
				delete(open, mark)
				continue
			}
			if known && mayOpen(line[:i], line[end:]) {
				open[mark] = len(pieces)
			}
			pieces = append(pieces, span{text: mark})
		}
	}
	return pieces
}

// mayOpen reports whether a delimiter between before and after is at the start of a word, and so can open a
// style.
func mayOpen(before, after string) bool {
	r, _ := utf8.DecodeLastRuneInString(before)
	return after != "" && after[0] > ' ' && (before == "" || isBoundary(r) || strings.ContainsRune("([{<", r))
}

// mayClose reports whether a delimiter between before and after can close a style. It must be at the end of a
// word, and not inside a file name such as __init__.py.
func mayClose(before, mark, after string) bool {
	r, _ := utf8.DecodeRuneInString(after)
	inName := mark == "__" && len(after) > 1 && r == '.' && after[1] >= 'a' && after[1] <= 'z'
	return before[len(before)-1] > ' ' && !inName && (after == "" || isBoundary(r) || strings.ContainsRune(")]}.!?", r))
}

// isBoundary reports whether r may precede an opening delimiter or follow a closing one: white space, most
// punctuation, a symbol, or a character of a script that has no spaces between words.
func isBoundary(r rune) bool {
	return r <= ' ' || strings.ContainsRune(`"'-:;,>|*~_`, r) || r >= 0xA0 && r <= 0xBF && r != 'ª' && r != 'º' ||
		r >= 0x2000 && r <= 0x2BFF || r >= 0x3000 && r <= 0x9FFF || r >= 0xFE00 && r <= 0xFF0F || r >= 0x1F000
}

// formattedHTML renders the text of a message as inline HTML.
func formattedHTML(text string) string {
	var out strings.Builder
	for _, s := range formatted(text) {
		inner := escaped(s.text)
		for bit, tag := range []string{"strong", "em", "s", "code"} {
			if s.style&(1<<bit) != 0 {
				inner = "<" + tag + ">" + inner + "</" + tag + ">"
			}
		}
		out.WriteString(inner)
	}
	return out.String()
}

// formattedText returns the text of a message without markup. Strikethrough keeps its delimiters, because
// dropping them would change the meaning.
func formattedText(text string) string {
	var out strings.Builder
	for _, s := range formatted(text) {
		mark := when(s.style&struck != 0, "~~")
		out.WriteString(mark + s.text + mark)
	}
	return out.String()
}
