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

// isDelimiter reports whether c is a character of an inline delimiter.
func isDelimiter(c byte) bool { return strings.IndexByte("*_~|`", c) >= 0 }

// Toggle adds or removes the format on text[from:to]. It returns the range to replace and its replacement.
// The range is extended to whole words, because delimiters inside a word have no effect.
func (f Format) Toggle(text string, from, to int) (begin, end int, with string) {
	if f == FormatQuote {
		begin, end = widenToLines(text, from, to)
		return begin, end, toggleQuote(text[begin:end])
	}
	begin, end = f.widen(text, from, to)
	part := text[begin:end]
	if f == FormatCode {
		if code, ok := cutFences(part); ok {
			return begin, end, strings.Trim(code, "\n")
		}
		if strings.Contains(part, "\n") {
			return begin, end, fence + "\n" + part + "\n" + fence
		}
	}
	lines := strings.Split(part, "\n")
	for i, line := range lines {
		lines[i] = f.toggleLine(line)
	}
	return begin, end, strings.Join(lines, "\n")
}

// widenToLines extends a selection to whole lines.
func widenToLines(text string, from, to int) (begin, end int) {
	begin = strings.LastIndexByte(text[:from], '\n') + 1
	restOfLine, _, _ := strings.Cut(text[to:], "\n")
	return begin, to + len(restOfLine)
}

// toggleQuote unquotes all lines of text if the first one is quoted, and otherwise quotes those that are not.
func toggleQuote(text string) string {
	const marker = string(FormatQuote)
	remove := strings.HasPrefix(text, marker)
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimPrefix(line, marker)
		if !remove {
			lines[i] = marker + lines[i]
		}
	}
	return strings.Join(lines, "\n")
}

// cutFences returns the text between the fences if s is a code block that is not empty.
func cutFences(s string) (code string, ok bool) {
	fenced := strings.HasPrefix(s, fence) && strings.HasSuffix(s, fence)
	if !fenced || len(s) <= 2*len(fence) {
		return "", false
	}
	return s[len(fence) : len(s)-len(fence)], true
}

// toggleLine toggles an inline format on one line. Its quote or list marker and the surrounding spaces stay outside
// the delimiters.
func (f Format) toggleLine(line string) string {
	unquoted := strings.TrimPrefix(line, string(FormatQuote))
	words := strings.TrimSpace(unquoted[listMarkerLength(unquoted):])
	if words == "" {
		return line
	}
	at := strings.LastIndex(line, words)
	return line[:at] + f.toggleWords(words) + line[at+len(words):]
}

// widen trims the spaces of a selection, and extends it to positions where the delimiters of an inline format are
// valid. The result includes any delimiters that are already around it.
func (f Format) widen(text string, from, to int) (begin, end int) {
	trimmed := strings.TrimSpace(text[from:to])
	begin = from + strings.Index(text[from:to], trimmed)
	end = begin + len(trimmed)
	if f != FormatCode { // backticks also work inside a word
		begin = wordStart(text, begin)
		end = wordEnd(text, end)
	}
	for begin > 0 && end < len(text) {
		enclosed := text[begin-1] == text[end] && isDelimiter(text[end])
		if !enclosed {
			break
		}
		begin--
		end++
	}
	return begin, end
}

// wordStart returns the last offset up to at where an opening delimiter is valid.
func wordStart(text string, at int) int {
	for at > 0 {
		r, size := utf8.DecodeLastRuneInString(text[:at])
		if mayPrecedeMark(r) && !isAccent(r) {
			break
		}
		at -= size
	}
	return at
}

// wordEnd returns the first offset from at where a closing delimiter is valid.
func wordEnd(text string, at int) int {
	for at < len(text) {
		r, size := utf8.DecodeRuneInString(text[at:])
		if mayFollowMark(r) && !isAccent(r) {
			break
		}
		at += size
	}
	return at
}

// isAccent reports whether r is a combining mark of the preceding letter.
func isAccent(r rune) bool { return unicode.IsMark(r) && !unicode.Is(unicode.Variation_Selector, r) }

// toggleWords adds or removes the delimiters of f around part of a line.
func (f Format) toggleWords(words string) string {
	opening, inner, closing := cutDelimiters(words)
	mark := string(f)
	if f == FormatItalic && (strings.Contains(opening, "__") || strings.Contains(inner, "*")) {
		mark = "__" // "*" would merge with the other asterisks
	}
	markedInside := strings.Contains(inner, mark)
	whollyFormatted := !markedInside && strings.Count(opening, mark)%2 == 1
	partlyFormatted := markedInside && mark != "*" && strings.Count(words, mark)%2 == 0
	switch {
	case whollyFormatted:
		return strings.Replace(opening, mark, "", 1) + inner + strings.Replace(closing, mark, "", 1)
	case partlyFormatted:
		return mark + strings.ReplaceAll(words, mark, "") + mark
	case f == FormatCode: // delimiters inside code would become text
		return opening + mark + inner + mark + closing
	}
	return mark + words + mark
}

// cutDelimiters splits off the delimiters that mirror each other at both ends of words. inner keeps at least one
// byte.
func cutDelimiters(words string) (opening, inner, closing string) {
	from, to := 0, len(words)
	for to-from > 2 && words[from] == words[to-1] && isDelimiter(words[from]) {
		from++
		to--
	}
	return words[:from], words[from:to], words[to:]
}

// NamedLink returns the markup for a link, adding "https://" if address has no scheme. ok reports whether the
// result is a clickable link.
func NamedLink(name, address string) (marked string, ok bool) {
	address = strings.TrimSpace(address)
	hasScheme := isAddress(address) || strings.Contains(address, "://")
	if !hasScheme && strings.Contains(address, ".") {
		address = "https://" + address
	}
	name = strings.NewReplacer("[", "(", "]", ")").Replace(name) // a bracket would end the name
	name = strings.Join(strings.Fields(name), " ")
	if name == "" {
		return address, isAddress(address)
	}
	marked = "[" + name + "](" + address + ")"
	_, parsed := cutNamedLink(marked)
	return marked, parsed != "" && parsed == address
}
