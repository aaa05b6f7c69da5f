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
	before, _ := utf8.DecodeLastRuneInString(text[:i])
	// Many scripts have no spaces, so an address with its scheme may follow any letter beyond ASCII.
	if hasScheme := length == len(address); address == "" || !mayPrecedeLink(before) && !(hasScheme && before >= utf8.RuneSelf) {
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
	for end < len(s) && (isWordByte(s[end]) || s[end] == '.' || s[end] == '-') {
		end++
	}
	host := strings.TrimRight(s[:end], ".-")
	next, _ := utf8.DecodeRuneInString(s[end:])
	if len(host) == end && (next == '@' || next == '_' || next == '(' || next >= utf8.RuneSelf && unicode.IsLetter(next)) {
		return end, ""
	}
	name, ending, ok := cutLast(host, ".")
	path := len(host) == end && (strings.ContainsRune("/?#", next) || next == ':' && end+1 < len(s) && s[end+1] >= '0' && s[end+1] <= '9')
	if !ok || strings.Contains(host, "..") || strings.Trim(name, "0123456789.-") == "" ||
		!clearTLDs[ending] && !(ambiguousTLDs[ending] && (path && next == '/' || strings.HasPrefix(host, "www."))) {
		return end, ""
	}
	length = len(host)
	if path {
		length = max(linkEnd(s, 0), length)
	}
	if length > maxLinkBytes {
		return length, ""
	}
	return length, "https://" + s[:length]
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
	return r == utf8.RuneError || !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(`@/\.-_=&%`, r)
}

func isWordByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
}

func notInHost(r rune) bool {
	return r >= utf8.RuneSelf || !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(".-:[]_", r)
}
