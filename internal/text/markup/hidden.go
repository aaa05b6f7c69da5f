package markup

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/clipperhouse/uax29/v2/graphemes"

	"tertulia/chat/emoji"
)

// maxMarks is how many combining marks may stand on one letter: with more, text
// grows over its neighbours. Those beyond are left out.
const maxMarks = 4

// Visible makes control, bidirectional and other characters that have no shape
// visible, so that no text can pass for what it is not. Line breaks stay, and
// tabs become spaces.
func Visible(s string) string {
	if isPlain(s) {
		return s
	}
	odd := func(r rune) bool { return r != '\n' && (IsHidden(r) || emoji.IsMark(r)) }
	s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\t", "    ")
	if strings.IndexFunc(s, odd) < 0 {
		return strings.ToValidUTF8(s, "\ufffd")
	}
	var b strings.Builder
	marks := 0
	for _, r := range s {
		if emoji.IsMark(r) {
			marks++
		} else {
			marks = 0
		}
		switch {
		case r != '\n' && IsHidden(r):
			fmt.Fprintf(&b, "\\u%04x", r)
		case marks <= maxMarks:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// isPlain reports whether s has only printable ASCII, as most names do.
func isPlain(s string) bool {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' {
			return false
		}
	}
	return true
}

// VisibleLine is visible for names and previews: one line, whatever is in s.
func VisibleLine(s string) string {
	return strings.ReplaceAll(Visible(s), "\n", " ")
}

// IsHidden says that r has no shape of its own. The joiners are none of these:
// emoji and several scripts are written with them.
func IsHidden(r rune) bool {
	switch {
	case r < 0x7f:
		return r < ' '
	case r == '\u200c' || r == '\u200d' || r >= 0xe0020 && r <= 0xe007f: // joiners, and the letters of flags
		return false
	case r == '\u115f' || r == '\u1160' || r == '\u3164' || r == '\uffa0': // fillers that count as letters
		return true
	}
	return unicode.IsControl(r) || r == '\u2028' || r == '\u2029' ||
		unicode.Is(unicode.Cf, r) && !unicode.Is(unicode.Prepended_Concatenation_Mark, r)
}

// Characters returns the offsets at which the characters of s begin. A letter with its marks is one
// character, and so is an emoji of several parts.
func Characters(s string) (starts []int) {
	for c := graphemes.FromString(s); c.Next(); {
		starts = append(starts, c.Start())
	}
	return starts
}

// Cut returns the longest prefix of s of at most limit bytes that splits no
// character. A first character that is longer is cut between its code points.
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
