package markup

import (
	"regexp"
	"strings"

	"tertulia/chat/weblink"
)

// namedLink parses a link of the form [name](address) at byte i, and returns its length, or 0. To prevent
// spoofing, a name that looks like a URL cannot hide the real address: a single word is replaced by the
// address, and a longer name is shown as plain text before it. Invite links are treated the same way, so that
// only their room's name labels them.
func (s *scanner) namedLink(i int) (length int) {
	name, address := cutNamedLink(s.line[i:])
	if address == "" {
		return 0
	}
	nameStart := i + len("[")
	addressStart := nameStart + len(name) + len("](")
	addressEnd := addressStart + len(address)
	end := addressEnd + len(")")

	nameSpans := spansOf(name, s.at+nameStart)
	bareAddress := Span{Text: address, At: s.at + addressStart, Manner: MannerLink, Link: address}
	switch {
	case mayHideAddress(nameSpans, address):
		for _, span := range nameSpans {
			span.Manner = MannerLink
			span.Link = address
			span.Named = true
			s.add(i, end, span)
		}
	case strings.Contains(name, " "):
		s.add(addressStart, addressEnd, bareAddress) // the name and the brackets remain text
	default:
		s.add(i, end, bareAddress)
	}
	return end - i
}

// mayHideAddress reports whether a link may show its name in place of its address.
func mayHideAddress(name []Span, address string) bool {
	var shown strings.Builder
	for _, span := range name {
		shown.WriteString(span.Text)
	}
	isInvite := strings.HasPrefix(strings.ToLower(address), weblink.InviteScheme)
	return !isInvite && !likeAddress.MatchString(shown.String())
}

// likeAddress matches text that resembles a URL: a scheme, a host name with any dot-like character, or an IP
// address.
var likeAddress = regexp.MustCompile(`://` +
	`|[\pL\pN][\pM\p{Cf}]*[.․。．｡ꓸ۔܁܂٠۰][\pM\p{Cf}]*([\p{Latin}\p{Cyrillic}\p{Greek}][\pM\p{Cf}]*){2}` +
	`|\d(\.\d+){3}`)

// cutNamedLink parses [name](address) at the start of s. address is "" if there is no valid link. Each scan
// stops where another link could begin, so a line is parsed in linear time.
func cutNamedLink(s string) (name, address string) {
	s = s[len("["):]
	nameEnd := strings.IndexAny(s, "[]")
	if nameEnd < 0 {
		return "", ""
	}
	name = s[:nameEnd]
	rest, ok := strings.CutPrefix(s[nameEnd:], "](")
	if !ok || strings.Trim(name, " \u200c\u200d") == "" { // the name must have a visible character
		return "", ""
	}
	addressEnd := closingParenthesis(rest)
	if addressEnd < 0 || !isAddress(rest[:addressEnd]) {
		return "", ""
	}
	return name, rest[:addressEnd]
}

// closingParenthesis returns the offset of the first unbalanced ")" in s. It returns -1 if there is none before a
// space or the "](" of another link.
func closingParenthesis(s string) int {
	depth := 0
	for i := range len(s) {
		switch {
		case s[i] == ' ' || strings.HasPrefix(s[i:], "]("):
			return -1
		case s[i] == '(':
			depth++
		case s[i] == ')' && depth == 0:
			return i
		case s[i] == ')':
			depth--
		}
	}
	return -1
}

// isAddress reports whether the whole of s is a clickable URL with a scheme.
func isAddress(s string) bool {
	s += "/" // keeps weblink.At from trimming trailing punctuation
	_, address := weblink.At(s, 0)
	return address == s && !strings.HasSuffix(s, "://")
}
