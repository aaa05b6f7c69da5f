package registry_test

import (
	"testing"

	"tertulia/chat"
	. "tertulia/node/internal/parttest"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

func TestARoomIsFoundByItsNameOrTheBeginningOfItsID(t *testing.T) {
	g := New(t)
	first, second, garden := g.CreateRoom(ordering.Genesis{Name: "lobby"}), g.CreateRoom(ordering.Genesis{Name: "lobby"}), g.CreateRoom(ordering.Genesis{Name: "garden"})
	for ref, want := range map[string]*replica.Room{"garden": garden, first.ID.String(): first, second.ID.String()[:12]: second} {
		if got, err := g.Rooms.Find(t.Context(), ref); got != want {
			t.Errorf("%s is another room: %v", ref, err)
		}
	}
	Check(t, garden.Resign(t.Context()))
	for ref, want := range map[string]chat.Code{"lobby": chat.CodeAmbiguous, "garden": chat.CodeNotFound, first.ID.String()[:5]: chat.CodeNotFound} {
		if _, err := g.Rooms.Find(t.Context(), ref); chat.CodeOf(err) != want {
			t.Errorf("%s: %v", ref, err)
		}
	}
}
