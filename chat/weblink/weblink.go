// Package weblink finds the URLs in a text that are safe to make clickable.
package weblink

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxLinkBytes is the longest address that can be clicked.
const maxLinkBytes = 2048

// InviteScheme is the URL scheme of room invites.
const InviteScheme = "tertulia:"

// In returns the addresses in a text.
func In(text string) (all []string) {
	for i := 0; i < len(text); {
		n, address := At(text, i)
		i += n
		if address != "" {
			all = append(all, address)
		}
	}
	return all
}

// At returns the URL that starts at byte i of text, or "". The caller should continue scanning at i+length.
func At(text string, i int) (length int, address string) {
	if !isWordByte(text[i]) {
		return 1, ""
	}
	length, address = linkAt(text[i:])
	if address == "" {
		return length, ""
	}
	before, _ := utf8.DecodeLastRuneInString(text[:i])
	// Many scripts have no spaces, so an address with its scheme may follow any letter beyond ASCII.
	hasScheme := length == len(address)
	mayStart := mayPrecedeLink(before) || hasScheme && before >= utf8.RuneSelf
	if !mayStart {
		return length, ""
	}
	link := withoutItalics(text[:i], address)
	return length - (len(address) - len(link)), link
}

// linkAt returns the clickable URL at the start of s, which must start with a letter or digit. If there is
// none, address is "" and length is the number of bytes to skip.
func linkAt(s string) (length int, address string) {
	for _, scheme := range []string{"https://", "http://", InviteScheme} {
		if len(s) > len(scheme) && strings.EqualFold(s[:len(scheme)], scheme) {
			return schemeLink(s, scheme)
		}
	}
	return bareLink(s)
}

// schemeLink parses a URL with an explicit scheme. It rejects user info and non-ASCII hosts, which could be
// used to spoof another site.
func schemeLink(s, scheme string) (length int, address string) {
	length = max(linkEnd(s, len(scheme)), len(scheme))
	rest := s[len(scheme):length]
	if length > maxLinkBytes {
		return length, ""
	}
	if scheme == InviteScheme {
		const leastInvite = 8 // anything shorter is probably ordinary text
		if len(rest) < leastInvite {
			return length, ""
		}
		return length, s[:length]
	}
	host := rest
	if end := strings.IndexAny(rest, "/?#"); end >= 0 {
		host = rest[:end]
	}
	if host == "" || strings.IndexFunc(host, notInHost) >= 0 {
		return length, ""
	}
	return length, s[:length]
}

// Top-level domains recognized in links without a scheme. The second set could also be file extensions, or
// words typed right after a period, so they need a "www." prefix or a path.
var (
	clearTLDs     = endings("com org net edu gov de uk fr br nl ch dk cz jp cn kr ru ua mx au nz")
	ambiguousTLDs = endings("app ai at be ca cc cl cloud co dev es eu fi fm gg gr ie il in info io is it me no page pl pt rs se sh site so to tv us za")
)

func endings(list string) map[string]bool {
	out := map[string]bool{}
	for e := range strings.FieldsSeq(list) {
		out[e] = true
	}
	return out
}

// bareLink finds an address without its scheme, such as example.org/x.
func bareLink(s string) (length int, address string) {
	end := 0
	for end < len(s) && isHostByte(s[end]) {
		end++
	}
	host := strings.TrimRight(s[:end], ".-")
	rest := s[len(host):]
	next, _ := utf8.DecodeRuneInString(rest)
	if continuesWord(next) || !isLikelyHost(host, next) {
		return end, ""
	}
	length = len(host)
	if strings.ContainsRune("/?#", next) || beginsWithPort(rest) {
		length = max(linkEnd(s, 0), length)
	}
	if length > maxLinkBytes {
		return length, ""
	}
	return length, "https://" + s[:length]
}

// isHostByte reports whether c can be part of a host name that has no scheme before it.
func isHostByte(c byte) bool {
	return isWordByte(c) || c == '.' || c == '-'
}

// continuesWord reports whether next makes the host name before it part of something else: an e-mail address, an
// identifier, a function call or a word with letters beyond ASCII.
func continuesWord(next rune) bool {
	if next >= utf8.RuneSelf {
		return unicode.IsLetter(next)
	}
	return next == '@' || next == '_' || next == '('
}

// isLikelyHost reports whether host, followed by next, is probably meant as a host name. An ambiguous top-level
// domain counts only with "www." or a path.
func isLikelyHost(host string, next rune) bool {
	name, tld, hasDot := cutLast(host, ".")
	if !hasDot || strings.Contains(host, "..") {
		return false
	}
	if strings.Trim(name, "0123456789.-") == "" { // a number or a version
		return false
	}
	if clearTLDs[tld] {
		return true
	}
	return ambiguousTLDs[tld] && (next == '/' || strings.HasPrefix(host, "www."))
}

// beginsWithPort reports whether s begins with a colon and a digit.
func beginsWithPort(s string) bool {
	if len(s) < 2 || s[0] != ':' {
		return false
	}
	return s[1] >= '0' && s[1] <= '9'
}

func cutLast(s, sep string) (before, after string, found bool) {
	if i := strings.LastIndex(s, sep); i > 0 {
		return s[:i], s[i+len(sep):], true
	}
	return s, "", false
}

// mayPrecedeLink reports whether a URL can start after r, that is, r is not part of a word or another
// address.
func mayPrecedeLink(r rune) bool {
	if r == utf8.RuneError {
		return true
	}
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(`@/\.-_=&%`, r)
}

func isWordByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
}

func notInHost(r rune) bool {
	if r >= utf8.RuneSelf {
		return true
	}
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(".-:[]_", r)
}
