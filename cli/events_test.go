package cli

import (
	"bytes"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
)

func TestEventsHaveTheirShapes(t *testing.T) {
	for want, e := range map[string]chat.Event{
		`{"event":"leader","room":"lobby","room_id":"ab","term":4,"leader":"n3"}`:                           {Type: chat.EventLeader, Room: "lobby", RoomID: "ab", Term: 4, Leader: "n3"},
		`{"event":"epoch","room":"lobby","room_id":"ab","epoch":7,"ordering":"lamport","view":["n1","n2"]}`: {Type: chat.EventEpoch, Room: "lobby", RoomID: "ab", Epoch: 7, Order: chat.Lamport, View: []string{"n1", "n2"}},
	} {
		var b bytes.Buffer
		if err := jsonline.Write(&b, eventLine(e)); err != nil || b.String() != want+"\n" {
			t.Errorf("got %s %v, want %s", b.String(), err, want)
		}
	}
}

func TestANodeSaysWhatPeopleNeed(t *testing.T) {
	leads := chat.Event{Type: chat.EventLeader, Room: "lobby", Term: 3, Leader: "n1"}
	byLeader, byAll := leads, leads
	byLeader.Order, byAll.Order = chat.Leader, chat.Lamport
	events := make(chan chat.Event, 9)
	for _, e := range []chat.Event{
		{Type: chat.EventPeer, Title: "ben", State: string(chat.PeerJoined)},
		{Type: chat.EventPeer, Title: "ben", State: string(chat.PeerConnected)},
		{Type: chat.EventPeer, NodeID: "stranger", State: string(chat.PeerConnected)},
		{Type: chat.EventPeer, Title: "ben", State: string(chat.PeerSuspected)}, // a brief silence
		{Type: chat.EventPeer, Title: "ben", State: string(chat.PeerConnected)},
		byAll, byLeader,
		{Type: chat.EventPeer, Title: "ben", State: string(chat.PeerLeft)},
	} {
		events <- e
	}
	close(events)
	var out bytes.Buffer
	(&server{program: program{out: &out}}).tellEvents(events, nil)
	if want := "ben has joined.|ben is connected.|Room lobby: n1 leads, term 3.|ben is not connected any more."; strings.Join(withoutTime(out.String()), "|") != want {
		t.Errorf("got %s", out.String())
	}
}

func TestCommandsToCopyNameTheProgramAsItWasStarted(t *testing.T) {
	var told bytes.Buffer
	program{err: &told, name: "bin/tertulia-headless"}.tell("`tertulia rooms` says: /x/tertulia is no directory.", "See: tertulia --help")
	if want := "`bin/tertulia-headless rooms` says: /x/tertulia is no directory.\nhint: See: bin/tertulia-headless --help\n"; told.String() != want {
		t.Errorf("got %s", told.String())
	}
}

func TestCommandsToCopyAskTheSameNode(t *testing.T) {
	for _, c := range []struct{ args, text, want string }{
		{"status", "See: tertulia status", "See: tertulia status"},
		{"status --data /x", "See: tertulia status", "See: tertulia status --data /x"},
		{"status --data=/x", "(tertulia members verify), or `tertulia rooms leave ID`.", "(tertulia members verify --data /x), or `tertulia rooms leave --data /x ID`."},
		{"status --data /x", "warning: a\nhint: tertulia invite. Or: tertulia attach-link list", "warning: a\nhint: tertulia invite --data /x. Or: tertulia attach-link list --data /x"},
		{"status --data /x", "Start one with: tertulia --headless --data /y", "Start one with: tertulia --headless --data /y"},
		{"status --data /x", "Use it with: tertulia chat --connect LINK", "Use it with: tertulia chat --connect LINK"},
		{"status --data /x", "On the other computer, make one with: tertulia attach-link", "On the other computer, make one with: tertulia attach-link"},
		{"chat --data /x", "If it was not you at another computer, see who it was: tertulia members 0f", "If it was not you at another computer, see who it was: tertulia members --data /x 0f"},
		{"status --data /x", "Compare: tertulia verify FILE OTHER", "Compare: tertulia verify FILE OTHER"},
		{"status --data /x", "See: tertulia --help", "See: tertulia --help"},
		{"status --connect @link", "See: tertulia status", "See: tertulia status --connect @link"},
		{"status --connect tertulia-attach:secret", "See: tertulia status", "See: tertulia status --connect @FILE"},
	} {
		if got := (program{name: "tertulia", node: nodeIn(strings.Fields(c.args))}).named(c.text); got != c.want {
			t.Errorf("%s: got %q, want %q", c.args, got, c.want)
		}
	}
	if got, want := nodeIn([]string{"chat", "--data", "my data", "--", "--data", "x"}), " --data "+client.ShellWord("my data"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
