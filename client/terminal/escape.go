package terminal

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// Escape makes s safe to print on one terminal line. Characters that could move the cursor, change colours,
// start a new line or change the text direction become visible escapes.
func Escape(s string) string {
	if !strings.ContainsFunc(s, unsafeRune) && utf8.ValidString(s) {
		return s
	}
	var b strings.Builder
	for i, r := range s {
		if r == utf8.RuneError {
			if _, size := utf8.DecodeRuneInString(s[i:]); size == 1 {
				fmt.Fprintf(&b, `\x%02x`, s[i])
				continue
			}
		}
		if unsafeRune(r) {
			b.WriteString(escapeRune(r))
			continue
		}
		b.WriteRune(r)
	}
	return b.String()
}

// escapeName is like Escape, but also escapes colons. A colon separates the sender from the text, so a name
// with a colon could fake a message.
func escapeName(s string) string { return strings.ReplaceAll(Escape(s), ":", `\x3a`) }

func escapeRune(r rune) string {
	switch r {
	case '\n':
		return `\n`
	case '\r':
		return `\r`
	case '\t':
		return `\t`
	}
	if r < 0x100 {
		return fmt.Sprintf(`\x%02x`, r)
	}
	return fmt.Sprintf(`\u%04x`, r)
}

// unsafeRune reports whether r is a C0 or C1 control, DEL, a mark or override of
// bidirectional text, or a line or paragraph separator.
func unsafeRune(r rune) bool {
	return r < 0x20 ||
		r >= 0x7f && r <= 0x9f ||
		r == 0x061c ||
		r == 0x200e || r == 0x200f ||
		r >= 0x2028 && r <= 0x202e ||
		r >= 0x2066 && r <= 0x2069
}
