package invite

import (
	"html"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
)

// maxEscapings is how often a text may have been escaped: once by each service that it passed.
const maxEscapings = 4

var (
	breaks        = regexp.MustCompile(`(?i)=\s|\\[nrt\s]|</?(w?br|p|div|span)( [^<>]*)?/?>`) // of quoted-printable, JSON, shells and HTML
	quotedByte    = regexp.MustCompile(`=[0-9A-F]{2}`)
	initials      = regexp.MustCompile(`(^|\s)([>\pL]{1,16}>[ \t]+)+`)
	percentedByte = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)
)

// clean undoes what mail programs and web pages do to a link: wrapping, quoting, escaping and
// typography. The result is printable ASCII in lower case, without spaces. Cleaning cannot make
// a wrong link of a right one, because each link has a checksum.
func clean(s string) string {
	for range maxEscapings {
		before := s
		s = quotedByte.ReplaceAllStringFunc(breaks.ReplaceAllString(s, ""), unescapeByte)
		s = breaks.ReplaceAllString(html.UnescapeString(s), "")
		s = percentedByte.ReplaceAllStringFunc(strings.Map(plain, norm.NFKC.String(s)), unescapeByte)
		if s == before {
			break
		}
	}
	return strings.Map(plain, s)
}

// orWithoutInitials reads s. If that fails, it reads s without quote marks such as "AB> ". They do not
// go at once, because the end of a wrapped link in angle brackets looks the same.
func orWithoutInitials[T any](s string, read func(string) (T, error)) (T, error) {
	link, err := read(s)
	if chat.CodeOf(err) == chat.CodeInvalid && initials.MatchString(s) {
		return read(initials.ReplaceAllString(s, "\n"))
	}
	return link, err
}

// unescapeByte returns the byte of an escape such as %3A.
func unescapeByte(escape string) string {
	b, _ := strconv.ParseUint(escape[1:], 16, 8)
	return string([]byte{byte(b)})
}

// plain returns a character as it may stand in a link, or -1 to drop it.
func plain(r rune) rune {
	switch {
	case unicode.Is(unicode.Dash, r):
		return '-'
	case r <= ' ' || r > '~' || r == '>' || r == '|':
		return -1
	}
	return unicode.ToLower(r)
}
