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
	from := i + len("[") + len(name) + len("](")
	to := from + len(address)
	spans := spansOf(name, s.at+i+len("["))
	var shown strings.Builder
	for _, part := range spans {
		shown.WriteString(part.Text)
	}
	plain := Span{Text: address, At: s.at + from, Manner: MannerLink, Link: address}
	switch {
	case !likeAddress.MatchString(shown.String()) && !strings.HasPrefix(strings.ToLower(address), weblink.InviteScheme):
		for _, part := range spans {
			part.Manner, part.Link, part.Named = MannerLink, address, true
			s.add(i, part, to+len(")"))
		}
	case strings.Contains(name, " "):
		s.add(from, plain, to)
	default:
		s.add(i, plain, to+len(")"))
	}
	return to + len(")") - i
}

// likeAddress matches text that resembles a URL: a scheme, a host name with any dot-like character, or an IP
// address.
var likeAddress = regexp.MustCompile(`://|[\pL\pN][\pM\p{Cf}]*[.․。．｡ꓸ۔܁܂٠۰][\pM\p{Cf}]*([\p{Latin}\p{Cyrillic}\p{Greek}][\pM\p{Cf}]*){2}|\d(\.\d+){3}`)

// cutNamedLink parses [name](address) at the start of s. address is "" if there is no valid link. Each scan
// stops where another link could begin, so a line is parsed in linear time.
func cutNamedLink(s string) (name, address string) {
	end := 1 + strings.IndexAny(s[1:], "[]")
	rest, ok := strings.CutPrefix(s[end:], "](")
	if !ok || strings.Trim(s[1:end], " \u200c\u200d") == "" {
		return "", ""
	}
	for i, depth := 0, 0; i < len(rest) && rest[i] != ' ' && !strings.HasPrefix(rest[i:], "]("); i++ {
		switch {
		case rest[i] == '(':
			depth++
		case rest[i] == ')' && depth > 0:
			depth--
		case rest[i] == ')':
			if !isAddress(rest[:i]) {
				return "", ""
			}
			return s[1:end], rest[:i]
		}
	}
	return "", ""
}

// isAddress reports whether the whole of s is a clickable URL with a scheme.
func isAddress(s string) bool {
	s += "/" // keeps weblink.At from trimming trailing punctuation
	_, address := weblink.At(s, 0)
	return address == s && !strings.HasSuffix(s, "://")
}
