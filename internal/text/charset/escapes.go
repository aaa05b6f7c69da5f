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
		first := escaped(b)
		if !utf16.IsSurrogate(first) {
			b = b[min(len(b), 2):] // skip the escaped character too, which may be a backslash
			continue
		}
		second := escaped(b[escapeBytes:])
		if utf16.DecodeRune(first, second) == utf8.RuneError {
			escape := string(b[:escapeBytes])
			return chat.Errorf(chat.CodeInvalid,
				"The escape sequence %s is an incomplete Unicode character (a lone surrogate).", escape).
				WithHint(damagedHint)
		}
		b = b[2*escapeBytes:]
	}
}

const escapeBytes = len(`\u0000`)

// escaped returns the value of the \u escape that b begins with, or 0.
func escaped(b []byte) rune {
	if len(b) < escapeBytes || string(b[:2]) != `\u` {
		return 0
	}
	n, _ := strconv.ParseUint(string(b[2:escapeBytes]), 16, 16)
	return rune(n)
}
