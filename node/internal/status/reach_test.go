package status

import (
	"reflect"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

const (
	homeAddr   = "/ip4/192.168.1.2/tcp/4001"
	publicAddr = "/ip4/192.0.1.1/tcp/4001"
)

func TestLinkScopeIsAnywhereOnlyWithPublicAddressOfOnlinePeer(t *testing.T) {
	for addr, want := range map[string]chat.LinkScope{
		"/ip4/127.0.0.1/tcp/1":         chat.ScopeComputer,
		homeAddr:                       chat.ScopeNetwork,
		homeAddr + "/p2p-circuit":      chat.ScopeNetwork,
		"/ip4/100.64.0.1/tcp/1":        chat.ScopeNetwork,
		"/ip6/3fff:1::1/tcp/1":         chat.ScopeNetwork,
		"/ip4/192.0.1.1/udp/1/quic-v1": chat.ScopeNetwork,
		publicAddr:                     chat.ScopeAnywhere,
		publicAddr + "/p2p-circuit":    chat.ScopeAnywhere,
		"/dns/box.example.org/tcp/1":   chat.ScopeAnywhere,
	} {
		peers := []invite.Peer{{}, {Addrs: []string{addr}}}
		if got := scopeOf(peers, func(ordering.DeviceKey) bool { return true }); got != want {
			t.Errorf("%s: %s, want %s", addr, got, want)
		}
		if scopeOf(peers, func(ordering.DeviceKey) bool { return false }) == chat.ScopeAnywhere {
			t.Errorf("%s counts although its peer is absent", addr)
		}
	}
}

func TestLinkBarrierExplainsWhyInviterIsUnreachable(t *testing.T) {
	for _, c := range []struct {
		state          chat.InternetState
		issuerSearches bool
		addr           string
		want           chat.Barrier
	}{
		{chat.InternetUnasked, false, homeAddr, chat.BarrierLocalLink},
		{chat.InternetOff, true, homeAddr, chat.BarrierSearchOff},
		{chat.InternetReady, false, homeAddr, chat.BarrierInviterOff},
		{chat.InternetBlocked, false, homeAddr, chat.BarrierBlocked},
		{chat.InternetRandomPorts, true, homeAddr, chat.BarrierNotFound},
		{chat.InternetReady, true, homeAddr, chat.BarrierNotFound},
		{chat.InternetBlocked, true, publicAddr, chat.BarrierBlocked},
		{chat.InternetOff, false, publicAddr, ""},
		{"", false, homeAddr, ""},
	} {
		got := search{state: c.state}.linkBarrier(c.issuerSearches, invite.Peer{Addrs: []string{c.addr}})
		if got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestInviteOfALinkedDeviceIsNotBlamed(t *testing.T) {
	link := invite.Link{Peers: []invite.Peer{{Addrs: []string{homeAddr}}}}
	s, waiting := search{state: chat.InternetOff}, chat.Waiting{Reason: chat.WaitInviters}
	if got := s.joinBarrier(link, waiting); got != chat.BarrierLocalLink {
		t.Errorf("a guest is told %q", got)
	}
	waiting.Members = []string{"laptop"}
	if got := s.joinBarrier(link, waiting); got != "" {
		t.Errorf("a linked device is told %q", got)
	}
}

func TestUnreachablePeerWarningIsSuppressedIfAnotherMemberReachesIt(t *testing.T) {
	member, bridge := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	guest, inviter := ordering.DeviceKey{3}, ordering.DeviceKey{4}
	s := search{state: chat.InternetReady, sightings: map[ordering.DeviceKey]p2p.Sighting{
		member:  {RandomPorts: true},
		guest:   {Guest: true, OwnRandomPorts: true},
		inviter: {},
	}}
	views := []*roomview.View{{
		Room:   chat.Room{ID: "a"},
		Self:   true,
		Member: map[ordering.DeviceKey]bool{member: true, bridge: true},
		Titles: map[ordering.DeviceKey]string{member: "node-1"}, // as in a direct conversation before it is accepted
	}}
	s.titleOf = func(ordering.DeviceKey) string { return "Ben" }
	want := []chat.Warning{
		{Kind: chat.WarnOutOfReach, Barrier: chat.BarrierRandomThere, Members: []string{"Ben"}, Affects: []string{"a"}},
		{Kind: chat.WarnGuestOutOfReach, Barrier: chat.BarrierRandomHere, Affects: []string{"a"}},
	}
	if got := s.warnings(views, nil); !reflect.DeepEqual(got, want) {
		t.Errorf("alone: %+v", got)
	}
	peers := []p2p.Peer{{Device: bridge, State: p2p.Connected, Hears: []ordering.DeviceKey{member}}}
	if got := s.warnings(views, peers); !reflect.DeepEqual(got, want[1:]) {
		t.Errorf("bridged: %+v", got)
	}
	if got := s.linkBarrier(false, invite.Peer{Device: inviter}); got != chat.BarrierRouters {
		t.Errorf("the barrier to the inviter is %q", got)
	}
}

func TestMemberWhoseMessageArrivedSinceTheSightingIsNotOutOfReach(t *testing.T) {
	member, keeper, heard := ordering.DeviceKey{1}, ordering.DeviceKey{2}, time.Now()
	s := search{
		sightings: map[ordering.DeviceKey]p2p.Sighting{member: {Heard: heard}},
		titleOf:   func(ordering.DeviceKey) string { return "Uli" },
	}
	direct := &roomview.View{Self: true, Member: map[ordering.DeviceKey]bool{member: true}}
	group := &roomview.View{
		Self:    true,
		Member:  map[ordering.DeviceKey]bool{member: true, keeper: true},
		Keepers: map[ordering.DeviceKey]string{keeper: roomview.KeepsWithoutMailbox},
	}
	for arrival, want := range map[time.Duration]int{5 * time.Second: 0, -5 * time.Second: 0, -time.Hour: 1} {
		group.Forwarded = map[ordering.DeviceKey]time.Time{member: heard.Add(arrival)}
		got := s.warnings([]*roomview.View{direct, group}, nil)
		if len(got) != want || want > 0 && !got[0].HasKeeper {
			t.Errorf("with a message %v after the sighting: %+v", arrival, got)
		}
	}
}

func TestOnlyAKeeperThatGuestsCanReachWidensAnInvite(t *testing.T) {
	keeper, other := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	v := &roomview.View{
		Member:  map[ordering.DeviceKey]bool{keeper: true, other: true},
		Keepers: map[ordering.DeviceKey]string{keeper: roomview.KeepsWithoutMailbox},
	}
	reached := p2p.Peer{Device: keeper, State: p2p.Connected}
	if !keeperAnswers(v, invite.Link{}, []p2p.Peer{reached}) {
		t.Error("a keeper in another network does not count")
	}
	for _, p := range []p2p.Peer{
		{Device: other, State: p2p.Connected},
		{Device: keeper, State: p2p.Away},
		{Device: keeper, State: p2p.Connected, Near: true},
		{Device: keeper, State: p2p.Connected, Relayed: true},
	} {
		if keeperAnswers(v, invite.Link{}, []p2p.Peer{p}) {
			t.Errorf("%+v counts", p)
		}
	}
	v.Rules = []chat.Rule{chat.RuleAsk}
	named := invite.Link{Peers: []invite.Peer{{Device: keeper}}}
	if keeperAnswers(v, invite.Link{}, []p2p.Peer{reached}) || !keeperAnswers(v, named, []p2p.Peer{reached}) {
		t.Error("if newcomers need an approval, the keeper must count only for a link that names it")
	}
}

func TestRoomDisconnectionIsReportedOnlyAfterGracePeriod(t *testing.T) {
	var c cutOffs
	start := time.Now()
	rooms := []*chat.Room{{ID: "joined"}, {ID: "joining", Waiting: chat.Waiting{Reason: chat.WaitAdmission}}}
	if c.update(start, rooms) || len(c.lasting) > 0 {
		t.Error("a room is reported at once")
	}
	if !c.update(start.Add(joinCutOffAfter), rooms) || !c.has("joining") || c.has("joined") {
		t.Errorf("after the wait for a join: %q", c.lasting)
	}
	if !c.update(start.Add(cutOffAfter), rooms) || c.update(start.Add(time.Hour), rooms) {
		t.Error("the joined room is not signalled exactly once")
	}
	if !c.update(start.Add(time.Hour), nil) || len(c.lasting) > 0 {
		t.Error("connected rooms are still reported")
	}
}
