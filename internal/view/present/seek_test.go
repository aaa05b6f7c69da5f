package present

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestTheScrollBarReachesIntoALongTentativeTail(t *testing.T) {
	n := fakenode.New()
	all := fakenode.Messages(3000)
	for i := range 500 {
		fakenode.Finalize(&all[i], uint64(i)+1)
	}
	n.Messages["r"] = all
	room := &chat.Room{ID: "r", Total: 3000, FinalIndex: 500, Last: &all[len(all)-1]}
	f := Feed{Node: n}
	if _, err := f.Open(t.Context(), "r", ""); err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{200, 1000, 2000} {
		id, err := f.seek(t.Context(), room, uint64(want))
		if err != nil {
			t.Fatal(err)
		}
		for what, got := range map[string]int{"the page": fakenode.IndexOf(all, id), "the bar": int(f.before(room))} {
			if got < want-2 || got > want+2 {
				t.Errorf("after seeking message %d, %s is at %d", want, what, got)
			}
		}
	}
}
