package rowview

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// tagOf returns the tag that follows the name of m's author.
func tagOf(lang locale.Language, m *chat.Message) string {
	if m.Bot {
		return strings.TrimSpace(lang.Tr(phrase.Bot) + " " + m.Tag)
	}
	return m.Tag
}

// NameBook maps person ids to people with their current names.
type NameBook map[string]chat.Person

// With adds the people of some members to b, and returns it.
func (b NameBook) With(members []chat.Member) NameBook {
	for i := range members {
		for _, p := range members[i].People {
			b[p.ID] = p
		}
	}
	return b
}

// All yields the names in the book.
func (b NameBook) All(yield func(string) bool) {
	for _, p := range b {
		if !yield(p.Name) {
			return
		}
	}
}

// Of returns the messages with the current names of their authors, and of the people who reacted to them or deleted
// them. System lines keep their names, and so does the author of a message under the name of another person.
func (b NameBook) Of(messages []chat.Message) []chat.Message {
	out, copied := messages, false
	edit := func(i int) *chat.Message {
		if !copied {
			out, copied = slices.Clone(messages), true
		}
		return &out[i]
	}
	hasOutdatedName := func(r chat.Reaction) bool { return slices.ContainsFunc(r.By, b.isOutdated) }
	for i := range messages {
		m := &messages[i]
		author := chat.Person{ID: m.SenderID, Name: m.Sender, Tag: m.Tag}
		if m.Namesake == "" && m.Kind.Said() && b.isOutdated(author) {
			now := b.current(author)
			edit(i).Sender, edit(i).Tag = now.Name, now.Tag
		}
		if m.Deleted() && b.isOutdated(m.DeletedBy) {
			edit(i).DeletedBy = b.current(m.DeletedBy)
		}
		if slices.ContainsFunc(m.Reactions, hasOutdatedName) {
			edit(i).Reactions = b.ofReactions(m.Reactions)
		}
	}
	return out
}

// ofReactions returns a copy of reactions with current names.
func (b NameBook) ofReactions(reactions []chat.Reaction) []chat.Reaction {
	reactions = slices.Clone(reactions)
	for i := range reactions {
		by := slices.Clone(reactions[i].By)
		for j := range by {
			by[j] = b.current(by[j])
		}
		reactions[i].By = by
	}
	return reactions
}

// current returns p with the name and tag that b has, if any.
func (b NameBook) current(p chat.Person) chat.Person {
	if now := b[p.ID]; now.Name != "" {
		p.Name, p.Tag = now.Name, now.Tag
	}
	return p
}

func (b NameBook) isOutdated(p chat.Person) bool { return b.current(p) != p }
