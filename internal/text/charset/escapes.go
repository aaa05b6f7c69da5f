package charset

import (
	"bytes"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"

	"tertulia/chat"
)

// CheckJSON returns an error if b contains invalid UTF-8 or an escaped lone surrogate, which a JSON decoder
// would silently replace with U+FFFD. b may be a fragment, but must not start inside a string. Its syntax is
// not checked.
func CheckJSON(b []byte) error {
	if !utf8.Valid(b) {
		return chat.Errorf(chat.CodeInvalid, "The text is not UTF-8.").WithHint(saveHint)
	}
	for {
		i := bytes.IndexByte(b, '\\')
		if i < 0 {
			return nil
		}
		b = b[i:]
		switch r := escaped(b); {
		case !utf16.IsSurrogate(r):
			b = b[min(len(b), 2):]
		case utf16.DecodeRune(r, escaped(b[escapeBytes:])) != utf8.RuneError:
			b = b[2*escapeBytes:]
		default:
			return chat.Errorf(chat.CodeInvalid, "The escape %s is half of a character (a lone surrogate).", string(b[:escapeBytes])).WithHint(damagedHint)
		}
	}
}

const escapeBytes = len(`\u0000`)

// escaped returns the value of the \u escape that b begins with, or 0.
func escaped(b []byte) rune {
	if len(b) < escapeBytes || b[0] != '\\' || b[1] != 'u' {
		return 0
	}
	n, _ := strconv.ParseUint(string(b[2:escapeBytes]), 16, 16)
	return rune(n)
}
