package host_test

import (
	"testing"

	"tertulia/chat"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
)

func TestGuestReceivesNoEventsOfPrivateRoom(t *testing.T) {
	g := New(t)
	ana, _ := g.People.Profile()
	notes := g.CreateRoom(ordering.Genesis{Name: "Notes", Pair: ordering.Pair{From: ana.Person, To: ana.Person}}).ID.String()
	own, guests := g.Host.Events(t.Context()), g.Host.Events(chat.WithGuest(t.Context(), &chat.Guest{}))
	g.Host.Emit(chat.Event{Type: chat.EventTwin, RoomID: notes})
	g.Host.Emit(chat.Event{Type: chat.EventTwin})
	if e := <-guests; e.RoomID != "" {
		t.Errorf("a guest is told %+v", e)
	}
	for e := range own {
		if e.Type == chat.EventTwin {
			if e.RoomID != notes {
				t.Errorf("the owner is told %+v", e)
			}
			break
		}
	}
}
