package chat

import (
	"slices"
	"strings"
)

// RoomKind distinguishes groups, direct conversations and personal notes.
type RoomKind string

// The kinds of room.
const (
	Group  RoomKind = ""       // everybody who is invited
	Direct RoomKind = "direct" // a local user and Room.With
	Notes  RoomKind = "notes"  // only a local user
)

// NotesName is the name of every room of kind Notes.
const NotesName = "Notes"

// Private reports whether r is a direct conversation or notes. Such rooms have no invites or administrators,
// and are hidden from guests.
func (r *Room) Private() bool { return r.Kind != Group }

// MeantByName narrows rooms that share a name to the best matches. Active rooms take precedence over archived
// or ended ones. Among those, groups take precedence, because anybody could adopt a group's name and request
// a direct conversation.
func MeantByName[T any](named []T, room func(T) *Room) []T {
	for _, first := range []func(*Room) bool{
		func(r *Room) bool { return r.State != Archived && r.Waiting.Reason != WaitOver },
		func(r *Room) bool { return r.Kind != Direct },
		func(r *Room) bool { return r.Kind == Group },
	} {
		if some := slices.DeleteFunc(slices.Clone(named), func(x T) bool { return !first(room(x)) }); len(some) > 0 {
			named = some
		}
	}
	return named
}

// LooksLikeID reports whether ref could be a prefix of a room ID. Such a ref is never resolved as the name of
// a private room.
func LooksLikeID(ref string) bool {
	const shortest = 6 // digits
	return len(ref) >= shortest && strings.Trim(ref, "0123456789abcdefABCDEF") == ""
}
