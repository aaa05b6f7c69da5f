package markup

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Format is a style that can be applied to selected text. Its value is the markup delimiter.
type Format string

// The formats.
const (
	FormatBold    Format = "**"
	FormatItalic  Format = "*"
	FormatStruck  Format = "~~"
	FormatSpoiler Format = "||"
	FormatCode    Format = "`"
	FormatQuote   Format = "> "
)

const markSigns = "*_~|`"

// Toggle adds or removes the format on text[from:to]. It returns the range to replace and its replacement.
// The range is extended to whole words, because delimiters inside a word have no effect.
func (f Format) Toggle(text string, from, to int) (begin, end int, with string) {
	from, to = f.widen(text, from, to)
	part := text[from:to]
	lines := strings.Split(part, "\n")
	switch {
	case f == FormatCode && len(part) > 2*len(fence) && strings.HasPrefix(part, fence) && strings.HasSuffix(part, fence):
		return from, to, strings.Trim(part[len(fence):len(part)-len(fence)], "\n")
	case f == FormatCode && len(lines) > 1:
		return from, to, fence + "\n" + part + "\n" + fence
	}
	for i, line := range lines {
		rest, quoted := strings.CutPrefix(line, string(FormatQuote))
		switch words := strings.TrimSpace(rest[itemMark(rest):]); {
		case f == FormatQuote && strings.HasPrefix(part, string(f)):
			lines[i] = rest
		case f == FormatQuote && !quoted:
			lines[i] = string(f) + line
		case f != FormatQuote && words != "":
			at := strings.LastIndex(line, words)
			lines[i] = line[:at] + f.toggleWords(words) + line[at+len(words):]
		}
	}
	return from, to, strings.Join(lines, "\n")
}

// widen extends a selection to positions where delimiters are valid, and includes any delimiters already
// around it.
func (f Format) widen(text string, from, to int) (begin, end int) {
	if f == FormatQuote {
		rest, _, _ := strings.Cut(text[to:], "\n")
		return strings.LastIndexByte(text[:from], '\n') + 1, to + len(rest)
	}
	part := strings.TrimSpace(text[from:to])
	from += strings.Index(text[from:to], part)
	to = from + len(part)
	for r, n := utf8.DecodeLastRuneInString(text[:from]); n > 0 && f != FormatCode && (!mayPrecedeMark(r) || isPart(r)); {
		from -= n
		r, n = utf8.DecodeLastRuneInString(text[:from])
	}
	for r, n := utf8.DecodeRuneInString(text[to:]); n > 0 && f != FormatCode && (!mayFollowMark(r) || isPart(r)); {
		to += n
		r, n = utf8.DecodeRuneInString(text[to:])
	}
	for from > 0 && to < len(text) && text[from-1] == text[to] && strings.IndexByte(markSigns, text[to]) >= 0 {
		from, to = from-1, to+1
	}
	return from, to
}

// isPart reports whether r is a combining mark of the preceding letter.
func isPart(r rune) bool { return unicode.IsMark(r) && !unicode.Is(unicode.Variation_Selector, r) }

// toggleWords adds or removes the delimiters of f around part of a line.
func (f Format) toggleWords(words string) string {
	mark, n := string(f), 0
	for 2*n+2 < len(words) && words[n] == words[len(words)-1-n] && strings.IndexByte(markSigns, words[n]) >= 0 {
		n++
	}
	before, inner, after := words[:n], words[n:len(words)-n], words[len(words)-n:]
	if f == FormatItalic && (strings.Contains(before, "__") || strings.Contains(inner, "*")) {
		mark = "__" // "*" would merge with the other asterisks
	}
	switch count := strings.Count(before, mark); {
	case count%2 == 1 && !strings.Contains(inner, mark):
		return strings.Replace(before, mark, "", 1) + inner + strings.Replace(after, mark, "", 1)
	case mark != "*" && strings.Count(words, mark)%2 == 0 && strings.Contains(inner, mark):
		return mark + strings.ReplaceAll(words, mark, "") + mark
	case f == FormatCode:
		return before + mark + inner + mark + after
	}
	return mark + words + mark
}

// NamedLink returns the markup for a link, adding "https://" if address has no scheme. ok reports whether the
// result is a clickable link.
func NamedLink(name, address string) (marked string, ok bool) {
	address = strings.TrimSpace(address)
	if !isAddress(address) && !strings.Contains(address, "://") && strings.Contains(address, ".") {
		address = "https://" + address
	}
	name = strings.Join(strings.Fields(strings.NewReplacer("[", "(", "]", ")").Replace(name)), " ")
	if name == "" {
		return address, isAddress(address)
	}
	marked = "[" + name + "](" + address + ")"
	_, found := cutNamedLink(marked)
	return marked, found != "" && found == address
}
