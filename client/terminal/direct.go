package terminal

import (
	"fmt"

	"tertulia/chat"
	"tertulia/internal/locale/words"
)

// RequestWords returns a notice that name requests a direct conversation, with instructions for answering.
// room is the conversation's id.
func RequestWords(room, name string) string { return words.Request(room, name) }

func outsiderWords(names []string) string {
	return "WARNING: somebody else has been added to this conversation, and can read it: " + words.List(names) + "."
}

// privateWords returns the room list's label for a direct conversation or for notes.
func privateWords(r *chat.Room) string {
	switch {
	case r.Kind == chat.Notes:
		return "notes    only you"
	case r.Online > 1:
		return "direct   here"
	}
	return "direct   away"
}

// PersonLines returns people as JSON values.
func PersonLines(people []chat.Person) []PersonLine {
	lines := make([]PersonLine, len(people))
	for i, p := range people {
		lines[i] = PersonLine{
			Name:     p.Name,
			ID:       p.ID,
			Bot:      p.Bot,
			Owner:    p.Owner,
			Verified: p.Verified,
			Namesake: string(p.Namesake),
			Tag:      p.Tag,
			Blocked:  p.Blocked,
			Phone:    p.Phone,
			Online:   p.Here || p.Elsewhere,
			Away:     p.Away,
		}
	}
	return lines
}

// PersonWords formats a person's name, followed by the id that commands accept.
func PersonWords(p chat.Person) string { return fmt.Sprintf("%-18s %s", Escape(p.Called()), p.ID) }
