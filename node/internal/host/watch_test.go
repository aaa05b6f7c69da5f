package host

import (
	"reflect"
	"testing"

	"tertulia/chat"
)

func TestPendingChangesAreMergedWithoutMutatingCallersMaps(t *testing.T) {
	first := chat.Changes{Rooms: map[string]string{"a": "5", "b": ""}}
	second := chat.Changes{Node: true, Rooms: map[string]string{"a": "3", "c": "7"}}
	want := first.And(second)
	to := make(chan chat.Changes, 1)
	var s subscriber
	for range 2 { // the second round must not take the shared map for the private copy of the first
		s.tell(to, first)
		s.tell(to, chat.Changes{})
		s.tell(to, second)
		if got := <-to; !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
		if len(first.Rooms) != 2 || first.Rooms["a"] != "5" {
			t.Errorf("the first change has become %+v", first)
		}
	}
}

func TestNotifyingReadySubscriberDoesNotAllocate(t *testing.T) {
	changed := chat.Changes{Rooms: map[string]string{"a": "5"}}
	to := make(chan chat.Changes, 1)
	var s subscriber
	allocations := testing.AllocsPerRun(10, func() {
		s.tell(to, changed)
		<-to
	})
	if allocations > 0 {
		t.Errorf("%v allocations", allocations)
	}
}
