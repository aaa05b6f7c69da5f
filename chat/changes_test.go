package chat

import (
	"reflect"
	"testing"
)

func TestTellMergesChangesStillPendingInChannel(t *testing.T) {
	to := make(chan Changes, 1)
	shared := map[string]string{"a": "", "b": "0105"}
	Changes{Rooms: shared}.Tell(to)
	Changes{Node: true, Rooms: map[string]string{"a": "02", "b": "0103", "c": ""}}.Tell(to)
	Changes{}.Tell(to)
	Changes{Rooms: map[string]string{"b": "", "c": ""}}.Tell(to)
	want := Changes{Node: true, Rooms: map[string]string{"a": "02", "b": "0103", "c": ""}}
	if got := <-to; !reflect.DeepEqual(got, want) {
		t.Errorf("told %+v, want %+v", got, want)
	}
	if len(shared) != 2 {
		t.Errorf("what others were told became %v", shared)
	}
	Changes{All: true}.Tell(to)
	if got := <-to; !got.All || got.Node || got.Rooms != nil {
		t.Errorf("what was taken is told again: %+v", got)
	}
}
