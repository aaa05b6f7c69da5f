package history_test

import (
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/history"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
)

func TestPinsAndSearchUseLatestEdit(t *testing.T) {
	g := New(t)
	h, r := history.New(g.Host, g.People, g.Rooms, g.Cache), g.CreateRoom(ordering.Genesis{Name: "lobby"})
	id := g.Post(r, ordering.LineMessage, ordering.Payload{Text: "at noon"})
	g.Post(r, ordering.LineEdited, ordering.Payload{Text: "at dusk", ReplyTo: &id})
	g.Post(r, ordering.LinePinned, ordering.Payload{ReplyTo: &id})
	pins := Must(h.Pins(t.Context(), "lobby"))(t)
	if len(pins) != 1 || pins[0].Text != "at dusk" || !pins[0].Edited || !pins[0].Mine || pins[0].Sender != "Ana" {
		t.Errorf("pinned are %+v", pins)
	}
	for text, want := range map[string]int{"dusk": 1, "noon": 0} {
		if found := Must(h.Search(t.Context(), chat.SearchQuery{Text: text}))(t); len(found) != want {
			t.Errorf("%s is found %d times", text, len(found))
		}
	}
}
