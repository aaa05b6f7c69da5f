package present

import (
	"testing"

	"tertulia/chat"
)

func TestASystemLineGetsNoUnreadDivider(t *testing.T) {
	all := []chat.Message{{ID: "read", Kind: chat.KindText, Arrival: 1}, {ID: "join", Kind: chat.KindJoined, Arrival: 2}, {ID: "new", Kind: chat.KindText, Arrival: 3}}
	var r readState
	r.open(all[:1], "")
	for i, want := range []string{"", "", "new"} {
		if r.miss(all[:i+1]); r.firstUnread(all[:i+1]) != want {
			t.Errorf("the divider is above %q, want %q", r.firstUnread(all[:i+1]), want)
		}
	}
}
