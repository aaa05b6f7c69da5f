package network

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/fakenode"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func networkOf(change func(*chat.Room, *chat.Status)) *State {
	s := fakenode.AboutNetwork()
	r := chat.Room{ID: "a", Name: "Book circle", Order: chat.Leader, State: chat.Joined, Members: 5, Online: 3}
	if change != nil {
		change(&r, &s)
	}
	return NewState(&r, &s, fakenode.Circle())
}

func TestNobodyWearsACrownWhereNobodyLeads(t *testing.T) {
	for order, want := range map[chat.Order]bool{chat.Leader: true, chat.Lamport: false} {
		n := networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Order = order })
		if got := slices.ContainsFunc(n.Members, func(m Member) bool { return m.leader }); got != want {
			t.Errorf("%s: somebody leads: %v", order, got)
		}
	}
}

func TestTheNetworkCallsMembersByWhoWrites(t *testing.T) {
	s, r := fakenode.AboutNetwork(), chat.Room{ID: "a", Order: chat.Leader, State: chat.Joined, Members: 5, Online: 3}
	s.Rooms[0].Titles = map[string]string{"bob-tower": "Bruno"}
	members := fakenode.Circle()
	members[1].Title = "Bruno"
	n := NewState(&r, &s, members)
	if got := n.leads(); !strings.Contains(got, "Bruno") || strings.Contains(got, "bob-tower") {
		t.Errorf("who leads is told as %q", got)
	}
	if m := n.Members[1]; m.who != "Bruno" {
		t.Errorf("the leader is called %q", m.who)
	}
}

func TestTheNetworkIsToldToALaypersonFirst(t *testing.T) {
	small := func(members int, states ...chat.PeerState) *State {
		r := &chat.Room{ID: "a", State: chat.Joined, Members: members, Online: 1}
		s := &chat.Status{Rooms: []chat.RoomStatus{{ID: "a", Order: chat.Lamport}}}
		list := []chat.Member{{Name: "n0", Self: true}}
		for i, state := range states {
			list = append(list, chat.Member{Name: fmt.Sprint("n", i+1), Title: fmt.Sprint("n", i+1), State: state})
			if state == chat.PeerConnected {
				r.Online++
				s.Peers = append(s.Peers, chat.Peer{Name: fmt.Sprint("n", i+1), State: state})
			}
		}
		return NewState(r, s, list)
	}
	led := small(2, chat.PeerConnected)
	led.Status.Order = chat.Leader
	held := small(3, chat.PeerConnected, chat.PeerLeft)
	held.room.Last, held.room.Waiting = &chat.Message{State: chat.Tentative}, chat.Waiting{Reason: chat.WaitReturn, Members: []string{"n2"}}
	away := small(3, chat.PeerSuspected, chat.PeerLeft)
	away.room.Last, away.room.Waiting = &chat.Message{State: chat.Tentative}, chat.Waiting{Reason: chat.WaitNobody}
	joining := small(2)
	joining.room.State, joining.room.Progress = chat.Joining, chat.Progress{Have: 5, Want: 10}
	apart := small(2, chat.PeerConnected)
	apart.Status.Diverged = 12
	for _, c := range []struct {
		name       string
		net        *State
		how, means string
		tone       fyne.ThemeColorName
	}{
		{"alone", small(1), phrase.NobodyElse, phrase.InviteSomebody, kit.ColorOffline},
		{"two", small(2, chat.PeerConnected), phrase.BothConnected, phrase.ReachAll, kit.ColorOnline},
		{"three", small(3, chat.PeerConnected, chat.PeerConnected), "All 3 of you are online.", phrase.ReachAll, kit.ColorOnline},
		{"one away", small(3, chat.PeerConnected, chat.PeerLeft), "2 of 3 are online.", phrase.ReachSome, kit.ColorOnline},
		{"all away", away, phrase.Nobody, phrase.ReachNobody, kit.ColorOffline},
		{
			"held back", held, "2 of 3 are online.",
			phrase.ReachSome + " Until n2 is heard, the newest messages may change places.", kit.ColorOnline,
		},
		{"election", led, phrase.BothConnected, phrase.ReachAll + " " + phrase.Electing, kit.ColorOffline},
		{"joining", joining, "Loading messages: 5 of 10", phrase.WaitMoment, kit.ColorOffline},
		{"other orders", apart, phrase.BothConnected, phrase.WaitDiffers, theme.ColorNameError},
	} {
		how, means, tone := c.net.words()
		if how != c.how || means != c.means || tone != c.tone {
			t.Errorf("%s: %q, %q, %s; want %q, %q, %s", c.name, how, means, tone, c.how, c.means, c.tone)
		}
	}
}

func TestHashesAgreeOrAnAlarmNamesThePosition(t *testing.T) {
	replicas := func(s *chat.Status) []chat.Replica { return s.Rooms[0].Replicas }
	for _, c := range []struct {
		name        string
		change      func(*chat.Room, *chat.Status)
		text, alarm string
	}{
		{"as it is", nil, "same on 3 of 5; 2 cannot be compared yet", ""},
		{"all", func(_ *chat.Room, s *chat.Status) {
			replicas(s)[3] = chat.Replica{NodeID: "carla-desk", FinalIndex: 1234, OrderHash: s.Rooms[0].OrderHash}
			s.Rooms[0].Replicas = append(s.Rooms[0].Replicas, chat.Replica{NodeID: "dan~7k3qv2mx", FinalIndex: 1234, OrderHash: s.Rooms[0].OrderHash})
		}, "same on 5 of 5", ""},
		{"another hash at the same position", func(_ *chat.Room, s *chat.Status) {
			replicas(s)[1].OrderHash = "00"
		}, "same on 2 of 5; 1 differs; 2 cannot be compared yet", "The order differs at position 1,234, or before it already. It is another one at bob-tower."},
		{"a replica that was found out elsewhere", func(_ *chat.Room, s *chat.Status) {
			replicas(s)[3].Diverged = true
		}, "same on 3 of 5; 1 differs; 1 cannot be compared yet", "The order differs at position 1,200, or before it already. It is another one at carla-desk."},
		{"the first position is known", func(_ *chat.Room, s *chat.Status) {
			s.Rooms[0].Diverged = 1017
			replicas(s)[1].Diverged = true
		}, "same on 2 of 5; 1 differs; 2 cannot be compared yet", "The order differs from position 1,017 on. It is another one at bob-tower."},
	} {
		n := networkOf(c.change)
		a := n.agreement()
		if got := a.text(); got != c.text {
			t.Errorf("%s: %q, want %q", c.name, got, c.text)
		}
		if got := a.alarm(); got != c.alarm {
			t.Errorf("%s: alarm %q, want %q", c.name, got, c.alarm)
		}
	}
}

func TestWhatIsHeldBackNamesWhomItWaitsFor(t *testing.T) {
	for want, r := range map[string]chat.RoomStatus{
		phrase.NothingHeld:                                       {},
		"1 message is not final yet.":                            {Tentative: 1},
		"2 messages are not final yet: they wait for n2 and n3.": {Tentative: 2, WaitingFor: []string{"n2", "n3"}},
		"1 message is not final yet: it waits for n2. 2 more wait for what they build on.": {Tentative: 1, WaitingFor: []string{"n2"}, Parked: 2},
	} {
		if got := (&State{Status: r}).held(); got != want {
			t.Errorf("held = %q, want %q", got, want)
		}
	}
}

func TestEveryConnectionAndEveryTurnHasWords(t *testing.T) {
	for want, m := range map[string]Member{
		"this computer":                {Self: true},
		"direct, internet":             {state: chat.PeerConnected},
		"direct, local network, 12 ms": {state: chat.PeerConnected, near: true, rtt: 12 * time.Millisecond},
		"through Carla, 12 ms":         {state: chat.PeerConnected, relayed: true, via: "Carla", rtt: 12 * time.Millisecond},
		"kept apart by routers":        {state: chat.PeerLeft, apart: true},
		"through a relay":              {state: chat.PeerConnected, relayed: true},
		"through a relay, < 1 ms":      {state: chat.PeerConnected, relayed: true, rtt: 300 * time.Microsecond},
		"does not answer":              {state: chat.PeerSuspected, rtt: time.Second},
		"away":                         {state: chat.PeerLeft},
		"not met yet":                  {state: chat.PeerJoined},
	} {
		if got := m.connection(); got != want {
			t.Errorf("connection = %q, want %q", got, want)
		}
	}
	for want, turn := range map[string]chat.Turn{
		"bob leads, term 3":         {Type: chat.EventLeader, Leader: "bob", Term: 3},
		"No leader for now, term 4": {Type: chat.EventLeader, Term: 4},

		"bob coordinates, term 3":            {Type: chat.EventLeader, Order: chat.Lamport, Leader: "bob", Term: 3},
		"Nobody coordinates for now, term 4": {Type: chat.EventLeader, Order: chat.Lamport, Term: 4},
		"Epoch 2: No leader · a and b":       {Type: chat.EventEpoch, Epoch: 2, Order: chat.Lamport, View: []string{"a", "b"}},
	} {
		if got := (&State{}).turnText(&turn); got != want {
			t.Errorf("turn = %q, want %q", got, want)
		}
	}
}

func TestAMemberIsBehindOrAheadOrHasTheSameList(t *testing.T) {
	n := networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Replicas[2].FinalIndex = 1235 })
	var got []string
	for i := range n.Members {
		got = append(got, n.standing(&n.Members[i]).text())
	}
	if want := []string{"same", "same", "ahead", "behind", "–"}; !slices.Equal(got, want) {
		t.Errorf("standings = %q, want %q", got, want)
	}
}

func TestMembersStandWithThisOneFirstAndTheLeaderNext(t *testing.T) {
	n := networkOf(nil)
	var names []string
	for _, m := range n.Members {
		names = append(names, m.name)
	}
	if want := []string{"ana-laptop", "bob-tower", "emile-pi", "carla-desk", "dan~7k3qv2mx"}; !slices.Equal(names, want) {
		t.Errorf("members = %q, want %q", names, want)
	}
	if !n.Members[1].leader || !n.Members[2].relayed || n.Members[2].rtt != 48*time.Millisecond {
		t.Errorf("members = %+v", n.Members)
	}
}

func TestOwnLinksAreThereBeforeOthersWereHeardOf(t *testing.T) {
	n := networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Links = nil })
	want := []chat.Link{
		{A: "ana-laptop", B: "bob-tower", RTT: 12 * time.Millisecond},
		{A: "ana-laptop", B: "emile-pi", RTT: 48 * time.Millisecond, Relayed: true},
	}
	if !slices.Equal(n.links, want) {
		t.Errorf("links = %v, want %v", n.links, want)
	}
}

func TestMembersOfTheGraphDoNotOverlap(t *testing.T) {
	test.NewTempApp(t)
	for n := 1; n <= maxGraph; n++ {
		for _, width := range []float32{390, 430, 500, 700, 1000} {
			at, s := seats(n, width), scaleOf(n)
			if len(at) != n {
				t.Fatalf("%d places for %d members", len(at), n)
			}
			for i, a := range at {
				if b := a.box; b.x < 0 || b.y < -drawtest.Slack || b.x+b.w > width || b.y+b.h > s.height+drawtest.Slack {
					t.Errorf("%d members at %v: %d is at %v, outside", n, width, i, b)
				}
				if a.face.Y-s.face/2 < a.box.y-drawtest.Slack || a.words.Y < a.box.y-drawtest.Slack || a.face.Y+s.face/2 > a.box.y+a.box.h+drawtest.Slack {
					t.Errorf("%d members: %d leaves its box: %+v", n, i, a)
				}
				for j, b := range at[:i] {
					if a.box.touches(b.box) {
						t.Errorf("%d members at %v: %d and %d overlap", n, width, i, j)
					}
				}
			}
		}
	}
}

func TestRoundTripsTouchNeitherMembersNorEachOther(t *testing.T) {
	test.NewTempApp(t)
	for n := 2; n <= maxGraph; n++ {
		at := seats(n, 560)
		var ties []tie
		for i := range n {
			for j := range i {
				ties = append(ties, tie{from: j, to: i, label: "12 ms"})
			}
		}
		sizes := slices.Repeat([]fyne.Size{{Width: 42, Height: 15}}, len(ties))
		var taken []rect
		for _, a := range at {
			taken = append(taken, a.box)
		}
		placed := 0
		for i, p := range labelPlaces(ties, at, sizes) {
			if p.X != p.X {
				continue
			}
			placed++
			r := rect{p.X - sizes[i].Width/2, p.Y - sizes[i].Height/2, sizes[i].Width, sizes[i].Height}
			if touchesAny(r, taken) {
				t.Errorf("%d members: a round trip at %v covers something", n, r)
			}
			taken = append(taken, r)
		}
		if n <= 5 && placed != len(ties) {
			t.Errorf("%d members: only %d of %d round trips are shown", n, placed, len(ties))
		}
	}
}

func TestDashesCoverALineInPieces(t *testing.T) {
	got := dashes(fyne.NewPos(0, 0), fyne.NewPos(0, 20), 7, 5)
	want := [][2]fyne.Position{{{X: 0, Y: 0}, {X: 0, Y: 7}}, {{X: 0, Y: 12}, {X: 0, Y: 19}}}
	if len(got) != len(want) {
		t.Fatalf("dashes = %v, want %v", got, want)
	}
	for i := range want {
		for k := range 2 {
			if d := got[i][k].Subtract(want[i][k]); d.X*d.X+d.Y*d.Y > 1e-6 {
				t.Errorf("dashes = %v, want %v", got, want)
			}
		}
	}
	if got := dashes(fyne.Position{}, fyne.Position{}, 7, 5); got != nil {
		t.Errorf("a line of no length has the dashes %v", got)
	}
}

func TestWordsOfTheNetworkPageDoNotOverlap(t *testing.T) {
	test.NewTempApp(t)
	checkPages(t)
}

func checkPages(t *testing.T) {
	t.Helper()
	long := fakenode.Circle()
	long[1].Name = strings.Repeat("a long name ", 5)
	status := fakenode.AboutNetwork()
	pages := map[string]*State{"asked": nil, "as it is": networkOf(nil)}
	room := chat.Room{ID: "a", State: chat.Joined, Members: 5, Online: 3}
	pages["long names"] = NewState(&room, &status, long)
	many, members := fakenode.Crowd(40)
	pages["a crowd"] = NewState(&room, &many, members)
	pages["an alarm"] = networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Diverged = 7 })
	for name, n := range pages {
		for _, width := range []float32{300, 460, 500, 796, 980, 1600} {
			s := &kit.Sketch{Width: width}
			drawNetwork(s, n, fakenode.Start)
			var words []fyne.CanvasObject
			for _, o := range s.Objects {
				if drawtest.WordsIn(o) != "" {
					words = append(words, o)
				}
			}
			t.Run(fmt.Sprint(name, " ", width), func(t *testing.T) { drawtest.CheckApart(t, words, fyne.NewSize(width, s.Y)) })
		}
	}
}

func TestWordsOfTheNetworkPageDoNotOverlapInPortuguese(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("system", "teal", locale.Portuguese))
	checkPages(t)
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
