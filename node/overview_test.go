package node

import (
	"reflect"
	"testing"
)

func TestOverviewMatchesViewWithoutLoadingMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, compareOverviewWithView)
}

func compareOverviewWithView(t *testing.T) {
	r := party(t, "ana")[0]
	r.say("hello")
	view := must(r.View(t.Context()))(t)
	overview := must(r.Overview(t.Context()))(t)
	if len(overview.Rooms) != 1 || overview.Rooms[0].Last != nil || view.Rooms[0].Last == nil {
		t.Fatalf("the overview has the rooms %+v", overview.Rooms)
	}
	got, want := overview.Rooms[0], view.Rooms[0]
	if got.ID != want.ID || got.Name != want.Name || got.State != want.State {
		t.Errorf("the room is %+v, want %+v", got, want)
	}
	view.Rooms, view.Peers, view.Portraits, view.Blocked = overview.Rooms, nil, nil, nil
	if !reflect.DeepEqual(overview, view) {
		t.Errorf("the overview is %+v, want %+v", overview, view)
	}
}
