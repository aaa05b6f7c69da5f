package chat

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Mentions reports whether text has name as a whole word, in small letters or capitals.
func Mentions(text, name string) bool {
	text, name = strings.ToLower(text), strings.ToLower(strings.TrimSpace(name))
	if name == "" {
		return false
	}
	for at := 0; ; {
		i := strings.Index(text[at:], name)
		if i < 0 {
			return false
		}
		before, _ := utf8.DecodeLastRuneInString(text[:at+i])
		after, _ := utf8.DecodeRuneInString(text[at+i+len(name):])
		if !inName(before) && !inName(after) {
			return true
		}
		at += i + len(name)
	}
}

// Addressed yields where text has "@" and one of names, the longest that fits: the first byte, and the one
// behind the last. It looks at up to limit "@" signs.
func Addressed(text string, names []string, limit int) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		to := 0
		for range limit {
			i := strings.IndexByte(text[to:], '@')
			if i < 0 {
				return
			}
			from := to + i
			to = from + 1 + longestName(text[from+1:], names)
			if before, _ := utf8.DecodeLastRuneInString(text[:from]); to > from+1 && !inName(before) && !yield(from, to) {
				return
			}
		}
	}
}

// longestName returns the length of the longest name that text begins with.
func longestName(text string, names []string) (longest int) {
	for _, name := range names {
		if n := len(name); n > longest && n <= len(text) && strings.EqualFold(text[:n], name) {
			if after, _ := utf8.DecodeRuneInString(text[n:]); !inName(after) {
				longest = n
			}
		}
	}
	return longest
}

func inName(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) || r == '_'
}
