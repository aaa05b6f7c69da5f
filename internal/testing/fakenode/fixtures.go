package fakenode

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
)

// Hebrew replaces the capitals A to Z in s with Hebrew letters, following the notation of the examples in
// Unicode Standard Annex #9.
func Hebrew(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'A' && r <= 'Z' {
			return 'א' + r - 'A'
		}
		return r
	}, s)
}

// SampleInfo returns sample message details. The Message field is left empty.
func SampleInfo() chat.Info {
	return chat.Info{
		Author: chat.Member{Name: "n2", Fingerprint: "BBCD EFGH IJKL MNOP QRST UVWX YZ23 4567"},
		Parents: []chat.Parent{
			{ID: "m/0", Name: "n3", Text: "Morning! Did anybody bring the second volume?"},
			{ID: "joined/1", Name: "n4"},
		},
		Arrived: time.Date(2026, 11, 21, 21, 5, 7, 0, time.Local),
		Holders: []string{"n1", "n2", "n3"},
		Missing: []string{"n4"},
		Readers: []chat.Person{{Name: "Bob", ID: "b"}, {Name: "Émile", ID: "e"}},
		Signed:  true,
		Seq:     17,
		Term:    3,
	}
}

// ThreeMembers returns three sample members. The first is the local device and the room's creator.
func ThreeMembers() []chat.Member {
	return []chat.Member{
		{
			Name:        "n1",
			Title:       "n1",
			PeerID:      "peer-n1",
			Fingerprint: "ABCD EFGH IJKL MNOP QRST UVWX YZ23 4567",
			Self:        true,
			Creator:     true,
			Admin:       1,
		},
		{
			Name:        "n2",
			Title:       "n2",
			PeerID:      "peer-n2",
			Fingerprint: "BBCD EFGH IJKL MNOP QRST UVWX YZ23 4567",
			State:       chat.PeerConnected,
		},
		{
			Name:        "n3",
			Title:       "n3",
			PeerID:      "peer-n3",
			Fingerprint: "CBCD EFGH IJKL MNOP QRST UVWX YZ23 4567",
			State:       chat.PeerSuspected,
		},
	}
}

// Start is the time of the first message.
var Start = time.Date(2026, 11, 20, 9, 0, 0, 0, time.Local)

// Message returns the i-th sample message of a room. The length of the text varies with i.
func Message(i int, sender string) chat.Message {
	return chat.Message{
		ID:       fmt.Sprintf("m/%d", i),
		Position: fmt.Sprintf("01%012d", i*10),
		Arrival:  uint64(i) + 1,
		Kind:     chat.KindText,
		State:    chat.Tentative,
		Sender:   sender,
		SenderID: "id-" + sender,
		Text:     strings.Repeat("some words ", 1+i*7%23),
		Time:     Start.Add(time.Duration(i) * 3 * time.Minute),
	}
}

// Messages returns n messages of several people.
func Messages(n int) []chat.Message {
	senders := []string{"Alice", "Bob", "Carol"}
	out := make([]chat.Message, n)
	for i := range out {
		turn := i / 2 % len(senders) // each sender writes two messages in a row
		out[i] = Message(i, senders[turn])
		out[i].Mine = turn == 0
	}
	return out
}

// SomeInvite returns an invite link to a room named "Book circle".
func SomeInvite(expires time.Time) string {
	return invite.Link{Name: "Book circle", Expires: expires}.String()
}

// Finalize marks m as final at the given index.
func Finalize(m *chat.Message, index uint64) {
	m.State = chat.Final
	m.Index = index
	m.Position = fmt.Sprintf("00%016x", index)
}

// SortRoom sorts messages by position.
func SortRoom(all []chat.Message) {
	slices.SortStableFunc(all, func(a, b chat.Message) int { return strings.Compare(a.Position, b.Position) })
}

// TwoRooms gives n a username and the rooms "a" and "b".
func TwoRooms(n *Node) {
	n.State.Username = "Ana"
	n.State.Rooms = []chat.Room{
		{ID: "a", Name: "Book circle", State: chat.Joined, Members: 2, Online: 2},
		{ID: "b", Name: "Garden", State: chat.Joined, Members: 2, Online: 1},
	}
	n.Messages["a"] = Messages(400)
	n.Messages["b"] = Messages(3)
}

// Circle returns the members of the sample room "Book circle".
func Circle() []chat.Member {
	return []chat.Member{
		{Name: "ana-laptop", Title: "ana-laptop", PeerID: "p1", Self: true, Creator: true, State: chat.PeerConnected},
		{
			Name:        "bob-tower",
			Title:       "bob-tower",
			PeerID:      "p2",
			Fingerprint: "BBCD EFGH IJKL MNOP QRST UVWX YZ23 4567",
			State:       chat.PeerConnected,
		},
		{Name: "carla-desk", Title: "carla-desk", PeerID: "p3", State: chat.PeerSuspected},
		{Name: "emile-pi", Title: "emile-pi", PeerID: "p4", State: chat.PeerConnected},
		{Name: "dan~7k3qv2mx", Title: "dan~7k3qv2mx", PeerID: "p5", State: chat.PeerJoined},
	}
}

// SampleStatus returns a sample network status of the room "Book circle", in which Bob is the leader and
// Carla is not responding.
func SampleStatus() chat.Status {
	return chat.Status{
		NodeID: "ana-laptop",
		Peers: []chat.Peer{
			{Name: "bob-tower", PeerID: "p2", State: chat.PeerConnected, RTT: 12 * time.Millisecond, Near: true},
			{Name: "carla-desk", PeerID: "p3", State: chat.PeerSuspected, RTT: 140 * time.Millisecond},
			{
				Name:    "emile-pi",
				PeerID:  "p4",
				State:   chat.PeerConnected,
				RTT:     48 * time.Millisecond,
				Relayed: true,
				Via:     "Bob",
			},
			{Name: "dan~7k3qv2mx", PeerID: "p5", State: chat.PeerJoined, HeardBy: []string{"Bob"}},
		},
		Rooms: []chat.RoomStatus{sampleRoomStatus()},
	}
}

// sampleRoomStatus returns the only room of [SampleStatus].
func sampleRoomStatus() chat.RoomStatus {
	hash := strings.Repeat("5f", 32)
	return chat.RoomStatus{
		ID:         "a",
		Name:       "Book circle",
		Order:      chat.Leader,
		State:      chat.Joined,
		Epoch:      4,
		Term:       7,
		Leader:     "bob-tower",
		View:       []string{"ana-laptop", "bob-tower", "carla-desk", "emile-pi"},
		Voters:     []string{"ana-laptop", "bob-tower", "carla-desk"},
		FinalIndex: 1234,
		OrderHash:  hash,
		Tentative:  3,
		WaitingFor: []string{"carla-desk"},
		Parked:     1,
		Clocks:     map[string]uint64{"ana-laptop": 4012, "bob-tower": 4010, "carla-desk": 3877, "emile-pi": 4011},
		Replicas: []chat.Replica{
			{NodeID: "ana-laptop", FinalIndex: 1234, OrderHash: hash},
			{NodeID: "bob-tower", FinalIndex: 1234, OrderHash: hash},
			{NodeID: "emile-pi", FinalIndex: 1234, OrderHash: hash},
			{NodeID: "carla-desk", FinalIndex: 1200, OrderHash: strings.Repeat("3c", 32)},
		},
		Links: []chat.Link{
			{A: "ana-laptop", B: "bob-tower", RTT: 12 * time.Millisecond},
			{A: "ana-laptop", B: "emile-pi", RTT: 48 * time.Millisecond, Relayed: true},
			{A: "bob-tower", B: "emile-pi", RTT: 31 * time.Millisecond},
			{A: "bob-tower", B: "carla-desk"},
		},
		Turns: sampleLeaderChanges(),
	}
}

// sampleLeaderChanges returns the history of a room that switches to leader mode, elects Carla, and replaces her with
// Bob when she stops responding.
func sampleLeaderChanges() []chat.LeaderChange {
	at := Start.Add(time.Hour)
	return []chat.LeaderChange{
		{
			Time:   at,
			Type:   chat.EventEpoch,
			Epoch:  3,
			Order:  chat.Lamport,
			View:   []string{"ana-laptop", "bob-tower"},
			Reason: "the room was made",
		},
		{
			Time:   at.Add(9 * time.Minute),
			Type:   chat.EventEpoch,
			Epoch:  4,
			Order:  chat.Leader,
			View:   []string{"ana-laptop", "bob-tower", "carla-desk", "emile-pi"},
			Reason: "the order was switched",
		},
		{
			Time:   at.Add(9*time.Minute + time.Second),
			Type:   chat.EventLeader,
			Term:   6,
			Leader: "carla-desk",
			Reason: "elected",
		},
		{
			Time:   at.Add(24 * time.Minute),
			Type:   chat.EventLeader,
			Term:   7,
			Reason: "carla-desk does not answer",
		},
		{
			Time:   at.Add(24*time.Minute + 3*time.Second),
			Type:   chat.EventLeader,
			Term:   7,
			Leader: "bob-tower",
			Reason: "elected",
		},
	}
}

// Crowd returns the status and members of a fully connected room of n members. Some connections are relayed.
func Crowd(n int) (chat.Status, []chat.Member) {
	hash := strings.Repeat("5f", 32)
	r := chat.RoomStatus{
		ID:         "a",
		Order:      chat.Lamport,
		State:      chat.Joined,
		Epoch:      1,
		FinalIndex: 9,
		OrderHash:  hash,
		Clocks:     map[string]uint64{},
	}
	s := chat.Status{NodeID: "node-0"}
	var members []chat.Member
	for i := range n {
		name := fmt.Sprintf("node-%d", i)
		members = append(members, chat.Member{
			Name:   name,
			Title:  name,
			PeerID: name,
			Self:   i == 0,
			State:  chat.PeerConnected,
		})
		r.Replicas = append(r.Replicas, chat.Replica{NodeID: name, FinalIndex: 9, OrderHash: hash})
		r.View = append(r.View, name)
		if i > 0 {
			s.Peers = append(s.Peers, chat.Peer{
				Name:  name,
				State: chat.PeerConnected,
				RTT:   time.Duration(i*7) * time.Millisecond,
			})
		}
		for j := range i {
			r.Links = append(r.Links, chat.Link{A: fmt.Sprintf("node-%d", j), B: name, Relayed: (i+j)%3 == 0})
		}
	}
	s.Rooms = []chat.RoomStatus{r}
	return s, members
}

// Sample newcomers who are waiting for approval to join.
var (
	Ben   = chat.Newcomer{Name: "Ben", PeerID: "peer-ben", InvitedBy: "Ana"}
	Carla = chat.Newcomer{Name: "Carla", PeerID: "peer-carla"}
)

// LongInvite returns an invite link with many addresses, as devices on several networks produce.
func LongInvite() string {
	l := invite.Link{Name: "Book circle"}
	for i := range 3 {
		p := invite.Peer{}
		for j := range 4 {
			p.Addrs = append(p.Addrs, fmt.Sprintf("/ip4/192.168.%d.%d/tcp/40123", i, j))
		}
		l.Peers = append(l.Peers, p)
	}
	return l.String()
}

// Lobby gives n a username and one room with count messages.
func Lobby(n *Node, count int) {
	n.State.Username = "Ana"
	n.State.Rooms = []chat.Room{{
		ID:      "lobby",
		Name:    "lobby",
		Order:   chat.Lamport,
		State:   chat.Joined,
		Members: 3,
		Online:  2,
	}}
	n.Messages["lobby"] = Messages(count)
}

// DeviceCode is the code that [Node.LinkCode] returns.
var DeviceCode = invite.Device{Secret: "secret", Username: "Ana"}.String()

// Populate fills n with a username, five rooms in different states, messages and a network status.
func Populate(n *Node) {
	n.State.Username = "Ana"
	n.State.Peers = []chat.Peer{{Name: "n2", State: chat.PeerConnected}}
	n.State.Rooms = []chat.Room{
		{ID: "a", Name: "Book circle", Order: chat.Lamport, State: chat.Joined, Members: 4, Online: 3},
		{
			ID:          "b",
			Name:        "Garden",
			Order:       chat.Leader,
			State:       chat.Joined,
			Members:     2,
			Online:      1,
			Unread:      3,
			FirstUnread: "m/37",
		},
		{
			ID:       "c",
			Name:     "Sunday walk",
			Order:    chat.Lamport,
			State:    chat.Joining,
			Progress: chat.Progress{Have: 1200, Want: 10000},
		},
		{
			ID:      "d",
			Name:    "Old invite",
			Order:   chat.Lamport,
			State:   chat.Failed,
			Waiting: chat.Waiting{Reason: chat.WaitExpired},
		},
		{ID: "e", Name: "émigrés", Order: chat.Lamport, State: chat.Joined, Members: 1, Online: 1},
	}
	n.Messages["a"] = Talk()
	n.Details = SampleInfo()
	n.Health = SampleStatus()
	n.People = Circle()
	n.Messages["b"] = Messages(40)
	n.Messages["e"] = markupSamples()
	at := n.Messages["e"][2].Time
	roomE := &n.State.Rooms[4]
	roomE.Merges = []chat.Merge{{
		From:   at.Add(-20 * time.Minute),
		To:     at.Add(-3 * time.Minute),
		Before: "m/2",
		Count:  23,
	}}
	roomE.Readers = []chat.Reader{{Person: chat.Person{Name: "Bob", ID: "id-Bob"}, UpTo: 3}}
	roomE.Members = 4
}

// Talk returns a short conversation over two days.
func Talk() []chat.Message {
	lines := []struct{ who, text string }{
		{"Bob", "Morning! Did anybody bring the second volume?"},
		{"Bob", "I only have the first, and the shop was closed."},
		{"Ana", "I have it here. Shall we start with the chapter about the harbour? " +
			"It explains half of what comes later."},
		{"Carla", "Yes please.\nAnd somebody has to explain the ending to me."},
		{"Émile", strings.Repeat("It is a long story, and it is told twice; "+
			"once by the captain and once by the boy. ", 4)},
		{"Ana", "Both are right."},
		{"Ana", "See you at eight then, the usual table."},
		{"Bob", "👍 https://example.org/a/very/long/link/that/does/not/break/anywhere/but/has/to/fit/in/here/anyway"},
		{"Carla", ""},
		{"Dan", "Hello everybody"},
		{"Ana", "Welcome, Dan!"},
	}
	now := time.Now().Truncate(24 * time.Hour).Add(-3 * time.Hour)
	out := make([]chat.Message, 0, len(lines)+2)
	for i, s := range lines {
		m := Message(i, s.who)
		m.Text = s.text
		m.Mine = s.who == "Ana"
		m.Time = now.Add(time.Duration(i) * 100 * time.Second)
		if i > 5 { // the second day
			m.Time = m.Time.Add(24 * time.Hour)
		}
		if i < 7 {
			Finalize(&m, uint64(i)+1)
			m.Epoch = 1
			m.Lamport = uint64(20 + i)
			m.Origin = "n1"
			m.Hash = strings.Repeat("5f", 32)
			m.Late = i == 3
			m.Received = 4
		}
		if i == 2 {
			m.ReplyTo = "m/0"
		}
		m.Unreadable = s.text == ""
		if s.who == "Dan" && i == 9 {
			out = append(out, joinedBefore(m))
		}
		out = append(out, m)
	}
	return out
}

// joinedBefore returns the line that announces that the sender of m has joined, positioned directly before m.
func joinedBefore(m chat.Message) chat.Message {
	joined := m
	joined.Kind = chat.KindJoined
	joined.ID = "joined"
	joined.Position = m.Position[:13] + "-" // replaces the last digit with a character that sorts before all digits
	joined.Change = chat.Change{Who: m.Sender}
	return joined
}

// markupSamples returns messages with every kind of markup.
func markupSamples() []chat.Message {
	lines := []struct{ who, text string }{
		{"Bob", "The nightly build failed on `arm64` again, see `relay_test.go:118` " +
			"and https://example.org/runs/4711 (there)."},
		{"Bob", "This is the place:\n" +
			"```go\n" +
			"func skew(d time.Duration) error {\n" +
			"    if d > maxSkew {\n" +
			"        return ErrSkew\n" +
			"    }\n" +
			"    return nil\n" +
			"}\n" +
			"```\n" +
			"It compares *after* the clock moved."},
		{"Ana", "Looking 👀 It is the clock, I think: `Tick` is told the time twice"},
		{"Воb", "I am Bob, of course. Join here: tertulia:abcdefghijklmnopqrstuvwxyz234567"},
		{"Weather", "It will rain at eight."},
		{"Ana", "```\nmake run && echo a very long line of code that does not fit on one line of a bubble, " +
			"however wide the window is\n```"},
		{"Carla", strings.Repeat("A long tale. ", 500)},
		{"Bob", "> It is the clock, I think\n" +
			"No, it is the *second* clock:\n" +
			"- it starts late → `Tick` waits\n" +
			"- שלום, עולם (הנה) stands in order, see example.org/x"},
		{"Ana", "👍🏽🎉"},
		{"Ana", "Saved, and nobody else has it."},
		{"Ana", "Two of four have this one 🎉🎉"},
	}
	now := time.Now().Truncate(24 * time.Hour).Add(-3 * time.Hour)
	out := make([]chat.Message, len(lines))
	for i, s := range lines {
		m := Message(i, s.who)
		m.Text = s.text
		m.Mine = s.who == "Ana"
		m.Time = now.Add(time.Duration(i) * time.Minute)
		m.Received = 1
		m.Bot = s.who == "Weather"
		if i < 9 {
			Finalize(&m, uint64(i)+1)
			m.Received = 4
		}
		out[i] = m
	}
	out[10].Received = 2
	return out
}
