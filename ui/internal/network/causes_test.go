package network

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
)

func TestAKnownCauseIsNamedInPlaceOfThoseWhoAreAway(t *testing.T) {
	alone := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 1, Waiting: chat.Waiting{Reason: chat.WaitNobody}, Last: &chat.Message{Mine: true}}
	together := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2}
	joining := chat.Room{ID: "a", State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitInviters}}
	for _, c := range []struct {
		room                 chat.Room
		warning              chat.Warning
		line, banner, closed string
	}{
		{alone, chat.Warning{Kind: chat.WarnNoNetwork}, "This computer has no network.", "back in a network", ""},
		{joining, chat.Warning{Kind: chat.WarnNoNetwork}, "This computer has no network.", "", "This computer has no network."},
		{alone, chat.Warning{Kind: chat.WarnFirewall, Members: []string{"Ana"}, Port: 14001, OwnPort: 14002}, "14002 here, or 14001 there", phrase.WaitNobody, ""},
		{joining, chat.Warning{Kind: chat.WarnFirewall, RoomID: "a", Port: 14001, OwnPort: 14002}, "", "", "14002 here, or 14001 there"},
		{alone, chat.Warning{Kind: chat.WarnTooOld, Members: []string{"Ana"}}, "Ana", phrase.WaitNobody, ""},
		{together, chat.Warning{Kind: chat.WarnStalled, RoomID: "a", Members: []string{"Ana"}}, "", "Ask Ana to restart", ""},
		{together, chat.Warning{Kind: chat.WarnStalled, RoomID: "b"}, "", "", ""},
	} {
		v := chat.View{NodeID: "n1", Healthy: true, Rooms: []chat.Room{c.room}, Warnings: []chat.Warning{c.warning}}
		line, _ := networkText(&v, &present.Link{})
		banner, closed := present.RoomTexts(kit.Lang(), &v, &c.room)
		for _, pair := range [][2]string{{line, c.line}, {banner, c.banner}, {closed, c.closed}} {
			if got, want := pair[0], pair[1]; !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("%s in a room that is %s: %q, want %q", c.warning.Kind, c.room.State, got, want)
			}
		}
	}
}

func TestTheNetworkPageSaysFirstWhatIsTheMatter(t *testing.T) {
	for _, c := range []struct {
		member     chat.PeerState
		peer       chat.Peer
		warning    chat.WarningKind
		how, means string
	}{
		{chat.PeerLeft, chat.Peer{State: chat.PeerLeft}, chat.WarnFirewall, phrase.FirewallHead, "TCP port"},
		{chat.PeerLeft, chat.Peer{State: chat.PeerLeft}, chat.WarnNoNetwork, phrase.NoNetwork, phrase.NoNetworkWait},
		{chat.PeerConnected, chat.Peer{State: chat.PeerSuspected}, "", phrase.BothConnected, phrase.ReachAll},
		{chat.PeerConnected, chat.Peer{State: chat.PeerConnected, RTT: 3 * slowRTT}, "", phrase.BothConnected, phrase.ReachSlow},
	} {
		c.peer.Name = "n2"
		status := chat.Status{Peers: []chat.Peer{c.peer}, Warnings: []chat.Warning{{Kind: c.warning}}}
		n := NewState(&chat.Room{ID: "a", State: chat.Joined}, &status, []chat.Member{{Name: "n1", Self: true}, {Name: "n2", State: c.member}})
		if how, means, _ := n.words(); how != c.how || !strings.Contains(means, c.means) {
			t.Errorf("%q, %q; want %q, %q", how, means, c.how, c.means)
		}
	}
}
