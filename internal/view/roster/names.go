package roster

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// WithTag returns "name (tag)", or just name if tag is empty.
func WithTag(name, tag string) string {
	if tag == "" {
		return name
	}
	return name + " (" + tag + ")"
}

// AvatarKey returns the key that selects a member's avatar colour. It prefers the id of the person who uses the
// device, so that the colour matches that person's messages.
func AvatarKey(m *chat.Member) string {
	for _, p := range m.People {
		if p.Owner {
			return p.ID
		}
	}
	if i := slices.IndexFunc(m.People, func(p chat.Person) bool { return !p.Phone }); i >= 0 {
		return m.People[i].ID
	}
	return m.PeerID
}

// NamesakeText returns a warning that someone uses another person's name, or "".
func NamesakeText(lang locale.Language, n chat.Namesake, name string) string {
	switch about := (locale.Args{"Name": markup.VisibleLine(name)}); n {
	case chat.NamesakeVerified:
		return lang.Tr(phrase.NamesakeVerified, about)
	case chat.NamesakeKnown:
		return lang.Tr(phrase.Namesake, about)
	case chat.NamesakeOwn:
		return lang.Tr(phrase.NamesakeOwn, about)
	}
	return ""
}
