package chat

import (
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// atSigns begin a mention. Chinese and Japanese keyboards type the full-width form.
const atSigns = "@＠"

// Mentions reports whether text contains name as a whole word, ignoring case. In scripts that put no space
// after a name, such as Japanese, "@name" also counts when more text follows directly. To take other people's
// names into account, use [MentionsAmong].
func Mentions(text, name string) bool { return MentionsAmong(text, name, slices.Values([]string{})) }

// MentionsAmong is like [Mentions], but ignores name where it is part of the longer name of another person:
// "@Ana Maria" does not mention Ana if people has Ana Maria. It iterates over people only if text has name.
func MentionsAmong(text, name string, people iter.Seq[string]) bool {
	text, name = strings.ToLower(text), strings.ToLower(strings.TrimSpace(name))
	found := slices.Collect(occurrences(text, name))
	if len(found) == 0 {
		return false
	}
	taken := make([]bool, len(text)) // the bytes that belong to longer names
	for other := range people {
		// A name that only adds punctuation, such as "@Ana", must not take Ana's mentions away.
		other = strings.ToLower(other)
		before, after, contains := strings.Cut(other, name)
		if !contains || !strings.ContainsFunc(before+after, inName) {
			continue
		}
		for from := range occurrences(text, other) {
			for i := range len(other) {
				taken[from+i] = true
			}
		}
	}
	return slices.ContainsFunc(found, func(from int) bool { return !taken[from] })
}

// occurrences yields the offsets of name in text, except those inside a word.
func occurrences(text, name string) iter.Seq[int] {
	return func(yield func(int) bool) {
		for end := 0; name != ""; {
			i := strings.Index(text[end:], name)
			if i < 0 {
				return
			}
			from := end + i
			end = from + len(name)
			before, _ := utf8.DecodeLastRuneInString(text[:from])
			first, _ := utf8.DecodeRuneInString(name)
			begins := !inName(before) || isUnspaced(before) != isUnspaced(first)
			if begins && endsName(name, text[end:], strings.ContainsRune(atSigns, before)) && !yield(from) {
				return
			}
		}
	}
}

// Addressed yields the byte range [from, to) of each "@name" in text, using the longest match in names. It
// also accepts the full-width "＠". It examines at most limit at signs.
func Addressed(text string, names []string, limit int) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		to := 0
		for range limit {
			i := strings.IndexAny(text[to:], atSigns)
			if i < 0 {
				return
			}
			from := to + i
			_, sign := utf8.DecodeRuneInString(text[from:])
			to = from + sign + longestName(text[from+sign:], names)
			before, _ := utf8.DecodeLastRuneInString(text[:from])
			hasName := to > from+sign
			startsWord := !inName(before) || isUnspaced(before)
			if hasName && startsWord && !yield(from, to) {
				return
			}
		}
	}
}

// longestName returns the length of the longest name that text begins with.
func longestName(text string, names []string) (longest int) {
	for _, name := range names {
		n := len(name)
		if n <= longest || n > len(text) {
			continue
		}
		if strings.EqualFold(text[:n], name) && endsName(name, text[n:], true) {
			longest = n
		}
	}
	return longest
}

// endsName reports whether there is a word boundary between name and rest. Between two letters of a script
// without spaces, a boundary is assumed only if the name was addressed with "@".
func endsName(name, rest string, addressed bool) bool {
	last, _ := utf8.DecodeLastRuneInString(name)
	next, _ := utf8.DecodeRuneInString(rest)
	switch {
	case !inName(next):
		return true
	case unicode.IsMark(next): // a combining mark modifies the name's last letter
		return false
	case isUnspaced(last) && isUnspaced(next):
		return addressed
	}
	return isUnspaced(last) || isUnspaced(next)
}

func inName(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) || r == '_'
}

// isUnspaced reports whether r is of a script that puts no space after a name. Korean has spaces, but attaches
// particles and honorifics. Unicode assigns the sign for a long Japanese vowel to no script.
func isUnspaced(r rune) bool {
	return r == 'ー' || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul,
		unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar, unicode.Tibetan)
}
