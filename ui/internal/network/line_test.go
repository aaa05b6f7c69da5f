package network

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

func TestConnectionTextIsEmptyWhenHealthy(t *testing.T) {
	three := []chat.Room{{State: chat.Joined, Members: 3, Online: 3}}
	for _, c := range []struct {
		name string
		view chat.View
		want string
		dot  string
	}{
		{"starting", chat.View{Healthy: true}, phrase.Connecting, string(kit.ColorOffline)},
		{"disk", chat.View{NodeID: "n1", Online: 2, Rooms: three}, phrase.DiskTrouble, "error"},
		{"two", chat.View{NodeID: "n1", Healthy: true, Online: 2, Rooms: three}, "", string(kit.ColorOnline)},
		{"no company", chat.View{NodeID: "n1", Healthy: true, Rooms: []chat.Room{{State: chat.Joined, Members: 1, Online: 1}}}, "", string(kit.ColorOnline)},
		{"nobody", chat.View{NodeID: "n1", Healthy: true, Online: 2, Rooms: []chat.Room{{State: chat.Joined, Members: 3, Online: 1}}}, "", string(kit.ColorOnline)},
		{"joining", chat.View{NodeID: "n1", Healthy: true, Rooms: []chat.Room{{State: chat.Joining}}}, "", string(kit.ColorOnline)},
	} {
		if got, tone := present.ConnectionText(locale.English, &c.view, &present.Link{}); got != c.want || string(ColorOf(tone)) != c.dot {
			t.Errorf("%s: %q, %s; want %q, %s", c.name, got, ColorOf(tone), c.want, c.dot)
		}
	}
}
