package present

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
)

// identity says who a session's reader is. Its methods find the places in which a room looks different to that person
// than to everybody else.
type identity struct {
	id   string // person id, or "" if it is unknown
	name string
}

// needsOwnRows reports whether the person has written or deleted one of the messages, or may be mentioned in one
// under a name that names does not list yet. Shared rows show none of these.
func (who identity) needsOwnRows(messages []chat.Message, names rowview.NameBook) bool {
	unlisted := !who.isListedIn(names)
	for i := range messages {
		m := &messages[i]
		if m.Mine || m.DeletedBy.ID == who.id {
			return true
		}
		if unlisted && rowview.HasAtSign(m.Text) {
			return true
		}
	}
	return false
}

// isListedIn reports whether names has the person under their current name.
func (who identity) isListedIn(names rowview.NameBook) bool { return names[who.id].Name == who.name }

// isNamedIn reports whether one of the rows mentions the person, or is a system line that would call them "you".
func (who identity) isNamedIn(rows []rowview.Row) bool {
	for i := range rows {
		if rows[i].RefersTo(who.id, who.name) {
			return true
		}
	}
	return false
}

// withoutOwnTyping returns rooms without the person's own typing indicator in the room with the given id. It does not
// modify rooms.
func (who identity) withoutOwnTyping(rooms []chat.Room, id string) []chat.Room {
	isReader := func(p chat.Person) bool { return p.ID == who.id }
	if who.id == "" || !slices.ContainsFunc(roomtext.RoomIn(rooms, id).Typing, isReader) {
		return rooms
	}
	rooms = slices.Clone(rooms)
	room := roomtext.RoomIn(rooms, id)
	room.Typing = slices.DeleteFunc(slices.Clone(room.Typing), isReader)
	return rooms
}
