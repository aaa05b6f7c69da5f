package netview

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/roomtext"
)

func networkOf(change func(*chat.Room, *chat.Status)) *State {
	s := fakenode.SampleStatus()
	r := chat.Room{ID: "a", Name: "Book circle", Order: chat.Leader, State: chat.Joined, Members: 5, Online: 3}
	if change != nil {
		change(&r, &s)
	}
	return New(locale.English, &r, &s, fakenode.Circle(), false)
}

func TestLeaderIsMarkedOnlyUnderLeaderOrdering(t *testing.T) {
	for order, want := range map[chat.Order]bool{chat.Leader: true, chat.Lamport: false} {
		n := networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Order = order })
		if got := slices.ContainsFunc(n.Members, func(m Member) bool { return m.Leader }); got != want {
			t.Errorf("%s: somebody leads: %v", order, got)
		}
	}
}

func TestNetworkViewNamesMembersByTitleNotNodeName(t *testing.T) {
	s, r := fakenode.SampleStatus(), chat.Room{ID: "a", Order: chat.Leader, State: chat.Joined, Members: 5, Online: 3}
	s.Rooms[0].Titles = map[string]string{"bob-tower": "Bruno"}
	members := fakenode.Circle()
	members[1].Title = "Bruno"
	n := New(locale.English, &r, &s, members, false)
	if got := n.leads(); !strings.Contains(got, "Bruno") || strings.Contains(got, "bob-tower") {
		t.Errorf("who leads is told as %q", got)
	}
	if m := n.Members[1]; m.Title != "Bruno" {
		t.Errorf("the leader is called %q", m.Title)
	}
}

func TestSummaryDescribesEachNetworkStateInPlainWords(t *testing.T) {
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
		return New(locale.English, r, s, list, false)
	}
	led := small(2, chat.PeerConnected)
	led.Status.Order = chat.Leader
	held := small(3, chat.PeerConnected, chat.PeerLeft)
	held.room.Last, held.room.Waiting = &chat.Message{State: chat.Tentative}, chat.Waiting{Reason: chat.WaitReturn, Members: []string{"n2"}}
	away := small(3, chat.PeerSuspected, chat.PeerLeft)
	away.room.Last, away.room.Waiting = &chat.Message{State: chat.Tentative}, chat.Waiting{Reason: chat.WaitNobody}
	loading := chat.Room{State: chat.Joining, Progress: chat.Progress{Have: 5, Want: 10}}
	joining := New(locale.English, &loading, &chat.Status{}, nil, false)
	apart := small(2, chat.PeerConnected)
	apart.Status.Diverged = 12
	minority := small(5, chat.PeerConnected, chat.PeerLeft, chat.PeerLeft, chat.PeerLeft)
	minority.Status.Order, minority.room.Waiting.Reason, minority.needsMailbox = chat.Leader, chat.WaitReturn, true
	phones := small(1)
	phones.room.PhonesHere = 12
	for _, c := range []struct {
		name       string
		net        *State
		how, means string
		tone       roomtext.Tone
	}{
		{"alone", small(1), phrase.NobodyElse, phrase.InviteSomebody, roomtext.ToneWaiting},
		{"with phones", phones, "People on phones are here: 12.", phrase.OnlyPhonesAbout, roomtext.ToneGood},
		{"two", small(2, chat.PeerConnected), phrase.BothConnected, phrase.ReachAll, roomtext.ToneGood},
		{"three", small(3, chat.PeerConnected, chat.PeerConnected), "All 3 computers are online.", phrase.ReachAll, roomtext.ToneGood},
		{"one away", small(3, chat.PeerConnected, chat.PeerLeft), "2 of 3 computers are connected.", phrase.ReachSome, roomtext.ToneGood},
		{"all away", away, phrase.Nobody, phrase.ReachNobody, roomtext.TonePlain},
		{
			"held back", held, "2 of 3 computers are connected.",
			phrase.ReachSome + " Until n2’s computer is on, the order of the newest messages may change.", roomtext.ToneGood,
		},
		{"election", led, phrase.BothConnected, phrase.ReachAll + " " + phrase.Electing, roomtext.ToneWaiting},
		{"no majority to elect a leader", minority, "2 of 5 computers are connected.", phrase.ReachSome + " " + phrase.MailboxNeeded, roomtext.ToneGood},
		{"joining", joining, "Loading messages: 5 of 10", phrase.WaitMoment, roomtext.ToneWaiting},
		{"other orders", apart, phrase.BothConnected, phrase.WaitDiffers, roomtext.ToneError},
	} {
		how, means, tone := c.net.Summary()
		if how != c.how || means != c.means || tone != c.tone {
			t.Errorf("%s: %q, %q, %d; want %q, %q, %d", c.name, how, means, tone, c.how, c.means, c.tone)
		}
	}
}

func TestOrderHashComparisonReportsAgreementOrDivergence(t *testing.T) {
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
		}, "same on 2 of 5; 1 differs; 2 cannot be compared yet", "The order differs at position 1,234 or earlier. The message order is different for bob-tower."},
		{"a replica that was found out elsewhere", func(_ *chat.Room, s *chat.Status) {
			replicas(s)[3].Diverged = true
		}, "same on 3 of 5; 1 differs; 1 cannot be compared yet", "The order differs at position 1,200 or earlier. The message order is different for carla-desk."},
		{"the first position is known", func(_ *chat.Room, s *chat.Status) {
			s.Rooms[0].Diverged = 1017
			replicas(s)[1].Diverged = true
		}, "same on 2 of 5; 1 differs; 2 cannot be compared yet", "The order differs from position 1,017 on. The message order is different for bob-tower."},
	} {
		n := networkOf(c.change)
		if got := n.agreed(); got != c.text {
			t.Errorf("%s: %q, want %q", c.name, got, c.text)
		}
		if got := n.Alarm(); got != c.alarm {
			t.Errorf("%s: alarm %q, want %q", c.name, got, c.alarm)
		}
	}
}

func TestHeldBackTextNamesAwaitedMembers(t *testing.T) {
	for want, r := range map[string]chat.RoomStatus{
		phrase.NothingHeld:                                       {},
		"1 message is not final yet.":                            {Tentative: 1},
		"2 messages are not final yet: they wait for n2 and n3.": {Tentative: 2, WaitingFor: []string{"n2", "n3"}},
		"1 message is not final yet: it waits for n2. 2 more messages are waiting for earlier messages.": {Tentative: 1, WaitingFor: []string{"n2"}, Parked: 2},
	} {
		if got := (&State{Status: r}).held(); got != want {
			t.Errorf("held = %q, want %q", got, want)
		}
	}
}

func TestConnectionAndLeaderChangeTexts(t *testing.T) {
	for want, m := range map[string]Member{
		"this computer":                {Self: true},
		"direct, internet":             {state: chat.PeerConnected},
		"direct, local network, 12 ms": {state: chat.PeerConnected, near: true, rtt: 12 * time.Millisecond},
		"through Carla, 12 ms":         {state: chat.PeerConnected, relayed: true, via: "Carla", rtt: 12 * time.Millisecond},
		"reached through others":       {state: chat.PeerLeft, apart: true},
		"through a relay":              {state: chat.PeerConnected, relayed: true},
		"through a relay, < 1 ms":      {state: chat.PeerConnected, relayed: true, rtt: 300 * time.Microsecond},
		"is not responding":            {state: chat.PeerSuspected, rtt: time.Second},
		"not connected":                {state: chat.PeerJoined},
	} {
		if got := m.connection(); got != want {
			t.Errorf("connection = %q, want %q", got, want)
		}
	}
	for want, turn := range map[string]chat.LeaderChange{
		"bob leads, term 3":         {Type: chat.EventLeader, Leader: "bob", Term: 3},
		"No leader for now, term 4": {Type: chat.EventLeader, Term: 4},

		"bob keeps the list of members, term 3":          {Type: chat.EventLeader, Order: chat.Lamport, Leader: "bob", Term: 3},
		"Choosing who keeps the list of members, term 4": {Type: chat.EventLeader, Order: chat.Lamport, Term: 4},
		"Epoch 2: Sorted together · a and b":             {Type: chat.EventEpoch, Epoch: 2, Order: chat.Lamport, View: []string{"a", "b"}},
	} {
		if got := (&State{}).TurnText(&turn); got != want {
			t.Errorf("turn = %q, want %q", got, want)
		}
	}
}

func TestMemberIsLabelledBehindAheadOrSameByFinalIndex(t *testing.T) {
	n := networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Replicas[2].FinalIndex = 1235 })
	var got []string
	for i := range n.Members {
		got = append(got, n.compareList(&n.Members[i]).text(locale.English))
	}
	if want := []string{"same", "same", "ahead", "behind", "–"}; !slices.Equal(got, want) {
		t.Errorf("standings = %q, want %q", got, want)
	}
}

func TestMembersAreSortedSelfFirstThenLeader(t *testing.T) {
	n := networkOf(nil)
	var names []string
	for _, m := range n.Members {
		names = append(names, m.Name)
	}
	if want := []string{"ana-laptop", "bob-tower", "emile-pi", "carla-desk", "dan~7k3qv2mx"}; !slices.Equal(names, want) {
		t.Errorf("members = %q, want %q", names, want)
	}
	if !n.Members[1].Leader || !n.Members[2].relayed || n.Members[2].rtt != 48*time.Millisecond {
		t.Errorf("members = %+v", n.Members)
	}
}

func TestOwnLinksAreShownWithoutLinkReportsFromOthers(t *testing.T) {
	n := networkOf(func(_ *chat.Room, s *chat.Status) { s.Rooms[0].Links = nil })
	want := []chat.Link{
		{A: "ana-laptop", B: "bob-tower", RTT: 12 * time.Millisecond},
		{A: "ana-laptop", B: "emile-pi", RTT: 48 * time.Millisecond, Relayed: true},
	}
	if !slices.Equal(n.Links, want) {
		t.Errorf("links = %v, want %v", n.Links, want)
	}
}

func TestSummaryReportsFirewallNoNetworkAndSlowLinks(t *testing.T) {
	for _, c := range []struct {
		member     chat.PeerState
		peer       chat.Peer
		warning    chat.WarningKind
		how, means string
	}{
		{chat.PeerLeft, chat.Peer{State: chat.PeerLeft}, chat.WarnFirewall, phrase.FirewallHead, "TCP port"},
		{chat.PeerLeft, chat.Peer{State: chat.PeerLeft}, chat.WarnNoNetwork, phrase.NoNetwork, phrase.NoNetworkOpen},
		{chat.PeerConnected, chat.Peer{State: chat.PeerSuspected}, "", phrase.BothConnected, phrase.ReachAll},
		{chat.PeerConnected, chat.Peer{State: chat.PeerConnected, RTT: 3 * slowRTT}, "", phrase.BothConnected, phrase.ReachSlow},
	} {
		c.peer.Name = "n2"
		status := chat.Status{Peers: []chat.Peer{c.peer}, Warnings: []chat.Warning{{Kind: c.warning}}}
		n := New(locale.English, &chat.Room{ID: "a", State: chat.Joined}, &status, []chat.Member{{Name: "n1", Self: true}, {Name: "n2", State: c.member}}, false)
		if how, means, _ := n.Summary(); how != c.how || !strings.Contains(means, c.means) {
			t.Errorf("%q, %q; want %q, %q", how, means, c.how, c.means)
		}
	}
}

func TestNetworkViewUsesViewersLanguage(t *testing.T) {
	s, r := fakenode.SampleStatus(), chat.Room{ID: "a", State: chat.Joined}
	n := New(locale.Portuguese, &r, &s, fakenode.Circle(), true)
	if got := n.Row(&n.Members[0]); !strings.HasPrefix(got, locale.Portuguese.Tr(phrase.YourNode)) {
		t.Errorf("the node elsewhere has the row %q", got)
	}
	if got := n.Facts()[0].Value; got == networkOf(nil).Facts()[0].Value {
		t.Errorf("the agreement is in English: %q", got)
	}
}

func TestNetworkSummaryForPendingJoinMatchesConversationAdvice(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitInviters}}
	warnings := []chat.Warning{{Kind: chat.WarnOutOfReach, RoomID: "a", Barrier: chat.BarrierBlocked}}
	_, want := roomtext.RoomTexts(locale.English, &chat.View{Warnings: warnings}, &room)
	_, got, _ := New(locale.English, &room, &chat.Status{Warnings: warnings}, nil, false).Summary()
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestConnectedComputerThatTakesNoPartInTheRoomIsNotOnline(t *testing.T) {
	room := chat.Room{State: chat.Joined, Members: 2, Online: 1}
	status := chat.Status{Peers: []chat.Peer{{Name: "bob", State: chat.PeerConnected}}}
	members := []chat.Member{{Name: "ana", Self: true}, {Name: "bob", State: chat.PeerJoined}}
	if how, _, _ := New(locale.English, &room, &status, members, false).Summary(); how != phrase.Nobody {
		t.Errorf("the summary is %q", how)
	}
}

func TestSummaryNamesTheSearchAlthoughTheSettlingComputerIsAway(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 1}
	away := chat.Warning{Kind: chat.WarnMailboxAway, RoomID: "a", Members: []string{"Marta"}, Member: true}
	status := chat.Status{Internet: chat.InternetOff, Warnings: []chat.Warning{away}}
	members := []chat.Member{{Name: "rui", Self: true}, {Name: "marta", State: chat.PeerLeft}}
	if _, means, _ := New(locale.English, &room, &status, members, false).Summary(); !strings.HasSuffix(means, phrase.RemedyBoth) {
		t.Errorf("the summary is %q", means)
	}
}

func TestKeepersMailboxIsShownAsItsComputer(t *testing.T) {
	room := chat.Room{Kind: chat.Direct, Mailboxes: []chat.Mailbox{{Name: "pc-mailbox~7k3qv2mx", Keeper: "Marta"}}}
	if title := New(locale.English, &room, &chat.Status{}, nil, false).Members[0].Title; title != "Marta’s computer" {
		t.Errorf("the title is %q", title)
	}
}
