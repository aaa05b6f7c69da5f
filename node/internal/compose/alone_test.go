package compose_test

import (
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/compose"
	"tertulia/node/internal/history"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
)

func TestSendAllReportsSeparateResultForEachDraft(t *testing.T) {
	g := New(t)
	g.CreateRoom(ordering.Genesis{Name: "lobby"})
	s := compose.New(g.Host, g.People, g.Rooms, history.New(g.Host, g.People, g.Rooms, g.Cache), g.Cache, nil, func(room string) string { return room })
	got := s.SendAll(t.Context(), []chat.Draft{
		{Room: "lobby", Text: "one", ClientID: "a"},
		{Room: "lobby", Text: " "},
		{Room: "lobby", Text: "one", ClientID: "a"},
		{Room: "lobby", Text: "two", ClientID: "a"},
		{Room: "garden", Text: "three"},
		{Room: "lobby", Kind: chat.KindReacted, Text: "👍"},
	})
	for i, want := range []chat.Code{"", chat.CodeInvalid, "", chat.CodeConflict, chat.CodeInvalid, chat.CodeInvalid} {
		if chat.CodeOf(got[i].Err) != want {
			t.Errorf("draft %d: %v", i, got[i].Err)
		}
	}
	if got[0].Duplicate || !got[2].Duplicate || got[2].ID != got[0].ID {
		t.Errorf("%+v is no repeat of %+v", got[2], got[0])
	}
}
