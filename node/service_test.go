package node

import (
	"slices"
	"testing"

	"tertulia/chat"
)

func TestEmptyRoomsAreListedFirst(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		for _, name := range []string{"old", "newer", "newest"} {
			must(r.CreateRoom(t.Context(), name, chat.Lamport))(t)
		}
		must(r.Send(t.Context(), chat.Draft{Room: "old", Username: "Ana", Text: "hello"}))(t)
		var names []string
		for _, room := range must(r.Rooms(t.Context()))(t) {
			names = append(names, room.Name)
		}
		if want := []string{"newest", "newer", "old"}; !slices.Equal(names, want) {
			t.Errorf("the rooms are %q, want %q", names, want)
		}
	})
}
