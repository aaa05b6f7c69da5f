package present

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// readerID returns the person id of the reader, who is called name and writes from the local device. It returns ""
// unless exactly one such person is among the members.
func readerID(members []chat.Member, name string) (id string) {
	for i := range members {
		for _, p := range members[i].People {
			if !members[i].Self || p.Name != name {
				continue
			}
			if id != "" {
				return ""
			}
			id = p.ID
		}
	}
	return id
}

// readerID returns the person id of the session's reader, or "" if it is unknown.
func (s *Session) readerID() string {
	if s.person != "" {
		return s.person
	}
	return readerID(s.feed.members, s.view.Username)
}

// pinsFor returns pins in which the person reader is called "you" as a pinner.
func pinsFor(lang locale.Language, pins []chat.Message, reader string) []chat.Message {
	for i := range pins {
		if reader != "" && pins[i].PinnedBy.ID == reader {
			pins = slices.Clone(pins)
			pins[i].PinnedBy = chat.Person{ID: reader, Name: lang.Tr(phrase.YouAsPinner)}
		}
	}
	return pins
}
