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

// maxEscapings is the number of layers of escaping that clean undoes. Each service that a link passes through
// may add one.
const maxEscapings = 4

var (
	breaks        = regexp.MustCompile(`(?i)=\s|\\[nrt\s]|</?(w?br|p|div|span)( [^<>]*)?/?>`) // line breaks in quoted-printable, JSON, shells and HTML
	quotedByte    = regexp.MustCompile(`=[0-9A-F]{2}`)
	initials      = regexp.MustCompile(`(^|\s)([>\pL]{1,16}>[ \t]+)+`)
	percentedByte = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)
)

// clean undoes the wrapping, quoting, escaping and typography that mail programs and web pages apply to a
// link. The result is lower-case printable ASCII without spaces. The link's checksum catches any damage that
// cleaning causes.
func clean(s string) string {
	if !strings.ContainsFunc(s, needsCleaning) { // a node parses the stored link of each room when it starts
		return s
	}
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

// needsCleaning reports whether [clean] would change or drop r, or whether r may begin an escape or an HTML tag.
func needsCleaning(r rune) bool { return plain(r) != r || strings.ContainsRune(`=\<&%`, r) }

// orWithoutInitials calls read on s and, if that fails, retries without email quote prefixes such as "AB> ".
// They are not removed up front, because the end of a wrapped link in angle brackets looks the same.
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

// plain normalizes a character of a link, or returns -1 to drop it.
func plain(r rune) rune {
	switch {
	case unicode.Is(unicode.Dash, r):
		return '-'
	case r <= ' ' || r > '~': // not visible ASCII
		return -1
	case r == '>' || r == '|': // quote prefixes
		return -1
	}
	return unicode.ToLower(r)
}
