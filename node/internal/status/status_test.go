package status

import (
	"reflect"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

func TestConnectionWarningsCoverMembersAndInvitersButNotStrangers(t *testing.T) {
	ana, ben, cleo, inviter, stranger := ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.DeviceKey{3}, ordering.DeviceKey{4}, ordering.DeviceKey{5}
	joined := &roomview.View{
		Self: true, Member: map[ordering.DeviceKey]bool{ana: true, ben: true, cleo: true},
		Titles: map[ordering.DeviceKey]string{ana: "Ana", ben: "Ben", cleo: "Cleo"},
	}
	joining := &roomview.View{Room: chat.Room{ID: "ab", Name: "choir", Waiting: chat.Waiting{Reason: chat.WaitInviters}}}
	joining.Meta.Invite = invite.Link{Room: ordering.RoomID{1}, Name: "choir", Peers: []invite.Peer{{Device: inviter}}}.String()
	wall := func(port int) p2p.Obstacle { return p2p.Obstacle{Cause: p2p.ErrBlocked, Port: port, OwnPort: 9} }
	got := obstacleWarnings(map[ordering.DeviceKey]p2p.Obstacle{
		ana: wall(1), ben: wall(2), cleo: {Cause: p2p.ErrNewer}, inviter: wall(4), stranger: wall(5),
	}, []*roomview.View{joined, joined, joining})
	want := []chat.Warning{
		{Kind: chat.WarnFirewall, Members: []string{"Ana", "Ben"}, Port: 1, OwnPort: 9},
		{Kind: chat.WarnTooNew, Members: []string{"Cleo"}},
		{Kind: chat.WarnFirewall, Room: "choir", RoomID: "ab", Port: 4, OwnPort: 9},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("warnings:\n%+v, want\n%+v", got, want)
	}
}

func TestCompareVersionsOrdersOnlyReleaseVersions(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want int
	}{{"v1.2.0", "v1.10.0", -1}, {"v2.0.0", "v1.10.0", 1}, {"v1.2.0-5-gabc", "v1.2.0", 0}, {"8eee6c9", "v1.2.0", 0}, {"", "dev", 0}} {
		if got := compareVersions(c.a, c.b); got != c.want {
			t.Errorf("%q and %q: %d, want %d", c.a, c.b, got, c.want)
		}
	}
}
