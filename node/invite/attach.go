package invite

import (
	"net/netip"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/ordering"
)

const (
	attachVersion  = 1
	attachScheme   = "tertulia-attach:"
	maxAttachLinks = 16 // per call of ParseAttachLinks
)

// Attach is a link that gives a client on another machine access to a node.
type Attach struct {
	Node     Peer
	Secret   string
	Username string    // the name that the client posts under
	Expires  time.Time // zero for never; millisecond precision

	Internet bool             // the issuer was using the public DHT
	DHTNodes []netip.AddrPort // with Internet, at most MaxDHTNodes nodes through which to enter the DHT
}

// String returns the link. Addresses beyond MaxAddrs are left out.
func (a Attach) String() string { return a.write(attachScheme) }

func (a Attach) write(scheme string) string {
	e := ordering.Encoder{B: []byte{attachVersion}}
	addPeer(&e, a.Node)
	addText(&e, a.Secret)
	addText(&e, a.Username)
	addTime(&e, a.Expires)
	if a.Internet {
		addInternet(&e, internetSection{nodes: a.DHTNodes})
	}
	return write(scheme, e)
}

// ParseAttach reads the first attach link in s, as Parse reads an invite.
func ParseAttach(s string, now time.Time) (Attach, error) {
	a, err := find(s, form[Attach]{
		scheme:  attachScheme,
		version: attachVersion,
		name:    "attach link",
		read:    readAttach,
		none:    "An attach link begins with %q. On the other computer, create one with: tertulia attach-link",
	})
	if err == nil {
		return a, expired("attach link", a.Expires, now)
	}
	if _, wrong := Parse(s, time.Time{}); wrong == nil {
		return a, chat.Errorf(chat.CodeInvalid, "This is an invite to a room, not an attach link.").
			WithHint("Join the room with: tertulia rooms join INVITE. For an attach link, run `tertulia attach-link` on the other computer.")
	}
	return a, err
}

// ParseAttachLinks is like ParseAttach but returns all attach links in s. It fails if there is none, and with
// chat.CodeConflict if they are for different people.
func ParseAttachLinks(s string, now time.Time) ([]Attach, error) {
	return orWithoutInitials(s, func(s string) ([]Attach, error) { return parseAttachLinks(s, now) })
}

func parseAttachLinks(s string, now time.Time) ([]Attach, error) {
	texts := after(attachScheme, s)
	if len(texts) == 0 { // a quote prefix such as "AB> " may split the scheme
		texts = after(attachScheme, initials.ReplaceAllString(s, "\n"))
	}
	if len(texts) == 0 {
		_, err := ParseAttach(s, now)
		return nil, err
	}
	if len(texts) > maxAttachLinks {
		return nil, chat.Errorf(chat.CodeInvalid, "Too many attach links were given (%d).", len(texts)).
			WithHint("Use at most %d links.", maxAttachLinks)
	}
	var links []Attach
	for _, text := range texts {
		link, err := ParseAttach(attachScheme+text, now)
		isSame := func(l Attach) bool { return l.String() == link.String() }
		switch {
		case err != nil && isShortened(text, texts):
		case err != nil:
			return nil, err
		case !slices.ContainsFunc(links, isSame): // HTML may have a link twice, as text and as href
			links = append(links, link)
		}
	}
	for _, l := range links {
		if l.Username != links[0].Username {
			return nil, chat.Errorf(chat.CodeConflict, "These attach links are for different people: %s and %s.",
				links[0].Username, l.Username).
				WithHint("Use links that were created with the same --username.")
		}
	}
	return links, nil
}

// isShortened reports whether text is a truncated copy, possibly ending in "...", of a valid link in all.
func isShortened(text string, all []string) bool {
	text, _, _ = strings.Cut(text, "...")
	return slices.ContainsFunc(all, func(other string) bool {
		link, err := ParseAttach(attachScheme+other, time.Time{})
		whole := strings.TrimPrefix(link.String(), attachScheme)
		return err == nil && len(text) < len(whole) && strings.HasPrefix(whole, text)
	})
}

func readAttach(b []byte) (a Attach, rest []byte, ok bool) {
	d := ordering.Decoder{B: b}
	a.Node = readPeer(&d)
	a.Secret = readText(&d)
	a.Username = readText(&d)
	a.Expires = readTime(&d)
	validName := a.Username != "" && utf8.ValidString(a.Username)
	return a, d.B, d.Err == nil && validName && a.Secret != ""
}
