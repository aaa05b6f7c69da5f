package host

import (
	"reflect"
	"testing"

	"tertulia/chat"
)

func TestWaitingChangesAreMergedWithoutAlteringTheCallersMaps(t *testing.T) {
	first := chat.Changes{Rooms: map[string]string{"a": "5", "b": ""}}
	second := chat.Changes{Node: true, Rooms: map[string]string{"a": "3", "c": "7"}}
	want := first.And(second)
	to := make(chan chat.Changes, 1)
	tell(to, first)
	tell(to, second)
	if got := <-to; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if len(first.Rooms) != 2 || first.Rooms["a"] != "5" {
		t.Errorf("the first change has become %+v", first)
	}
}
