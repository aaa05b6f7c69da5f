package terminal

import (
	"fmt"

	"tertulia/chat"
	"tertulia/internal/locale/words"
)

// RequestWords says that somebody asks for the direct conversation with the id room, and how to answer.
func RequestWords(room, name string) string { return words.Request(room, name) }

func outsiderWords(names []string) string {
	return "CAREFUL: somebody else was let into this conversation, and can read it: " + words.List(names) + "."
}

// privateWords says of a room that is no group what it is.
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
		lines[i] = PersonLine{p.Name, p.ID, p.Bot, p.Owner, p.Verified, string(p.Namesake), p.Tag, p.Blocked, p.Phone, p.Here || p.Elsewhere, p.Away}
	}
	return lines
}

// PersonWords names a person, with the id that commands take.
func PersonWords(p chat.Person) string { return fmt.Sprintf("%-18s %s", Escape(p.Called()), p.ID) }
