package terminal

import (
	"fmt"

	"tertulia/chat"
)

// directWords is WaitingWords for the reasons of a direct conversation.
func directWords(room string, w chat.Waiting) string {
	other := inList(w.Members)
	//exhaustive:ignore
	switch w.Reason {
	case chat.WaitRequest:
		return RequestWords(room, other)
	case chat.WaitConsent:
		return other + " has not accepted yet. Your messages are saved, and sent when you are both online."
	case chat.WaitBlocked:
		return "You have blocked " + other + ". To end that: tertulia members unblock PERSON"
	}
	return other + " has refused or left this conversation. After a refusal, requests are ignored for a week. To begin another: tertulia rooms direct MEMBER"
}

// RequestWords says that somebody asks for the direct conversation with the id room, and how to answer.
func RequestWords(room, name string) string {
	return fmt.Sprintf("%s would like to write with you. Answer with `tertulia rooms accept %.12s` or `tertulia rooms refuse %.12[2]s`.", quoted(name), room)
}

func outsiderWords(names []string) string {
	return "CAREFUL: somebody else was let into this conversation, and can read it: " + inList(names) + "."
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
		lines[i] = PersonLine{p.Name, p.ID, p.Bot, p.Owner, p.Verified, string(p.Namesake), p.Tag, p.Blocked}
	}
	return lines
}

// PersonWords names a person, with the id that commands take.
func PersonWords(p chat.Person) string { return fmt.Sprintf("%-18s %s", Escape(p.Called()), p.ID) }
