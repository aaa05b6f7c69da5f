package chat

import (
	"slices"
	"strings"
)

// RoomKind says whom a room is for.
type RoomKind string

// The kinds of room.
const (
	Group  RoomKind = ""       // everybody who is invited
	Direct RoomKind = "direct" // a person here and Room.With
	Notes  RoomKind = "notes"  // a person here alone
)

// NotesName is the name of a room of Notes.
const NotesName = "Notes"

// Private reports whether r is no group. It then has no invites and no administrators, and guests do not see it.
func (r *Room) Private() bool { return r.Kind != Group }

// MeantByName returns those of some rooms of one name that the name stands for. Groups come first: anybody can
// take the name of one, and ask for a direct conversation. Rooms in which nobody writes come last.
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

// LooksLikeID reports whether ref could be the beginning of a room's id. It is then never the name of a private room.
func LooksLikeID(ref string) bool {
	const shortest = 6 // digits
	return len(ref) >= shortest && strings.Trim(ref, "0123456789abcdefABCDEF") == ""
}
