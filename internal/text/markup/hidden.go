package markup

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/clipperhouse/uax29/v2/graphemes"

	"tertulia/chat/emoji"
)

// maxMarks is the maximum number of combining marks on one letter. Further marks are dropped, because they
// would overlap neighbouring text.
const maxMarks = 4

// Visible escapes control, bidirectional and other invisible characters, to prevent spoofing. Line breaks are
// kept, and tabs become spaces.
func Visible(s string) string {
	if isPrintableASCII(s) {
		return s
	}
	s = strings.ReplaceAll(s, "\r\n", "\n")
	s = strings.ReplaceAll(s, "\t", "    ")
	mayChange := func(r rune) bool { return needsEscape(r) || emoji.IsMark(r) }
	if !strings.ContainsFunc(s, mayChange) {
		return strings.ToValidUTF8(s, "\ufffd")
	}
	var b strings.Builder
	marks := 0 // combining marks since the last other character
	for _, r := range s {
		if emoji.IsMark(r) {
			marks++
		} else {
			marks = 0
		}
		switch {
		case needsEscape(r):
			fmt.Fprintf(&b, "\\u%04x", r)
		case marks <= maxMarks:
			b.WriteRune(r)
		}
	}
	return b.String()
}

func needsEscape(r rune) bool { return r != '\n' && IsHidden(r) }

// isPrintableASCII reports whether s has only printable ASCII, as most names do.
func isPrintableASCII(s string) bool {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' {
			return false
		}
	}
	return true
}

// VisibleLine is like [Visible], but replaces line breaks with spaces. Use it for names and previews.
func VisibleLine(s string) string {
	return strings.ReplaceAll(Visible(s), "\n", " ")
}

// IsHidden reports whether r is an invisible character. Joiners are excluded, because emoji and several
// scripts need them.
func IsHidden(r rune) bool {
	if r < 0x7f {
		return r < ' '
	}
	switch r {
	case '\u200c', '\u200d': // joiners
		return false
	case '\u115f', '\u1160', '\u3164', '\uffa0': // Hangul fillers, which Unicode classifies as letters
		return true
	case '\u2028', '\u2029': // line and paragraph separators
		return true
	}
	if 0xe0020 <= r && r <= 0xe007f { // the tag characters of flag emoji
		return false
	}
	if unicode.IsControl(r) {
		return true
	}
	// Format characters are invisible, except for a few such as the Arabic number sign.
	return unicode.Is(unicode.Cf, r) && !unicode.Is(unicode.Prepended_Concatenation_Mark, r)
}

// Characters returns the start offsets of the grapheme clusters in s, such as a letter with its accents or a
// multi-part emoji.
func Characters(s string) (starts []int) {
	for c := graphemes.FromString(s); c.Next(); {
		starts = append(starts, c.Start())
	}
	return starts
}

// Cut returns the longest prefix of s that has at most limitBytes and does not split a grapheme cluster. If
// the first cluster is too long, it is cut between code points.
func Cut(s string, limitBytes int) string {
	if len(s) <= limitBytes {
		return s
	}
	end := 0
	for c := graphemes.FromString(s); c.Next() && c.End() <= limitBytes; {
		end = c.End()
	}
	if end > 0 {
		return s[:end]
	}
	for limitBytes > 0 && !utf8.RuneStart(s[limitBytes]) {
		limitBytes--
	}
	return s[:limitBytes]
}
