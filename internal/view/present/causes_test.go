package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/roomtext"
)

func TestConnectionAndRoomTextsNameCauseFromWarning(t *testing.T) {
	alone := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 1, Waiting: chat.Waiting{Reason: chat.WaitNobody}, Last: &chat.Message{Kind: chat.KindText, Mine: true}}
	together := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2}
	joining := chat.Room{ID: "a", State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitInviters}}
	for _, c := range []struct {
		room                 chat.Room
		warning              chat.Warning
		line, banner, closed string
	}{
		{alone, chat.Warning{Kind: chat.WarnNoNetwork},
			"This computer has no network.", "once it is connected", ""},
		{joining, chat.Warning{Kind: chat.WarnNoNetwork},
			"This computer has no network.", "", "This computer is not connected to a network."},
		{alone, chat.Warning{Kind: chat.WarnFirewall, Members: []string{"Ana"}, Port: 14001, OwnPort: 14002}, "14002 here, or 14001 there", "", ""},
		{joining, chat.Warning{Kind: chat.WarnFirewall, RoomID: "a", Port: 14001, OwnPort: 14002}, "", "", "14002 here, or 14001 there"},
		{alone, chat.Warning{Kind: chat.WarnTooOld, Members: []string{"Ana"}}, "Ana", "", ""},
		{together, chat.Warning{Kind: chat.WarnStalled, RoomID: "a", Members: []string{"Ana"}}, "", "Ask Ana to restart", ""},
		{together, chat.Warning{Kind: chat.WarnStalled, RoomID: "b"}, "", "", ""},
	} {
		v := chat.View{NodeID: "n1", Healthy: true, Rooms: []chat.Room{c.room}, Warnings: []chat.Warning{c.warning}}
		line, _ := ConnectionText(locale.English, &v, &Link{})
		banner, closed := roomtext.RoomTexts(locale.English, &v, &c.room)
		for _, pair := range [][2]string{{line, c.line}, {banner, c.banner}, {closed, c.closed}} {
			if got, want := pair[0], pair[1]; !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("%s in a room that is %s: %q, want %q", c.warning.Kind, c.room.State, got, want)
			}
		}
	}
}
