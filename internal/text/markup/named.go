package markup

import (
	"regexp"
	"strings"

	"tertulia/chat/weblink"
)

// namedLink takes in the [name](address) that begins at byte i, and returns its length, or 0.
// A name that can pass for an address hides nothing: a single word gives way to the real
// address, and a sentence stands before it as plain text. An invite has no name but its room's.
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

// likeAddress matches a scheme, a host with any sign that looks like a dot, and an IP address.
var likeAddress = regexp.MustCompile(`://|[\pL\pN][\pM\p{Cf}]*[.․。．｡ꓸ۔܁܂٠۰][\pM\p{Cf}]*([\p{Latin}\p{Cyrillic}\p{Greek}][\pM\p{Cf}]*){2}|\d(\.\d+){3}`)

// cutNamedLink returns the parts of the [name](address) that s begins with. The address is ""
// if there is none that can be clicked. Each search ends where the next may begin, so
// that a line is read in linear time.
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

// isAddress reports whether all of s is an address that can be clicked, with its scheme.
func isAddress(s string) bool {
	s += "/" // so a sign at its end belongs to it
	_, address := weblink.At(s, 0)
	return address == s && !strings.HasSuffix(s, "://")
}
