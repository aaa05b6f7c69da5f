package erasure_test

import (
	"testing"

	"tertulia/node/internal/erasure"
	"tertulia/node/internal/history"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
)

func TestOnlyTheTextOfADeletedMessageLeavesTheDisk(t *testing.T) {
	g := New(t)
	x, r := erasure.New(g.Host, g.Rooms, history.New(g.Host, g.People, g.Rooms, g.Cache), g.Cache), g.CreateRoom(ordering.Genesis{Name: "lobby"})
	gone, kept := g.Post(r, ordering.LineMessage, ordering.Payload{Text: "secret"}), g.Post(r, ordering.LineMessage, ordering.Payload{Text: "public"})
	g.Post(r, ordering.LineDeleted, ordering.Payload{ReplyTo: &gone})
	Check(t, x.EraseDeleted(t.Context(), r))
	for id, want := range map[ordering.EntryID]string{gone: "", kept: "public"} {
		if row := Must(g.Host.Store.Find(t.Context(), r.ID, ordering.OriginTag(id.Origin), id.Seq))(t); row.Line.Text != want {
			t.Errorf("the disk has %q for %q", row.Line.Text, want)
		}
	}
}
