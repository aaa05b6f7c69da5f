package use

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client/terminal"
)

func TestStatusJSONUsesEmptyCollectionsInsteadOfNull(t *testing.T) {
	line := newStatusLine(chat.Status{Rooms: []chat.RoomStatus{{}}})
	r := line.Rooms[0]
	if line.Peers == nil || line.Addrs == nil || line.Refused == nil || r.View == nil || r.Voters == nil || r.WaitingFor == nil || r.Clocks == nil || r.Replicas == nil {
		t.Errorf("null in %+v", line)
	}
}

func TestStatusShowsLeaderVotersReplicasAndDivergence(t *testing.T) {
	s := chat.Status{Rooms: []chat.RoomStatus{{
		Name: "lobby", ID: strings.Repeat("a", 64), Order: chat.Leader, State: chat.Joined, Epoch: 7, View: []string{"n1", "n2"},
		Leader: "n2", Term: 4, Voters: []string{"n1", "n2", "n3"}, FinalIndex: 121, OrderHash: "7f3a00112233445566", Tentative: 12,
		WaitingFor: []string{"n3"}, Replicas: []chat.Replica{{NodeID: "n1", FinalIndex: 121, OrderHash: "7f3a00112233445566"}, {NodeID: "n2", FinalIndex: 120, OrderHash: "7e3a00112233445566"}},
	}}}
	text := statusWords(s, nil)
	for _, want := range []string{
		"lobby (aaaaaaaaaaaa), leader, joined: 121 final, 12 not yet\n", "waiting for n3\n", "led by n2, term 4\n", "voters: n1, n2, n3\n",
		"epoch 7, view: n1, n2\n", "n1: 121 final, order 7f3a00112233\n", "n2: 120 final, order 7e3a00112233\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
	if strings.Contains(text, "ALARM") {
		t.Errorf("an alarm without a cause: %s", text)
	}
	s.Rooms[0].Diverged, s.Rooms[0].Leader, s.Rooms[0].Replicas[1].Diverged = 100, "", true
	s.Warnings = []chat.Warning{{Kind: chat.WarnOrder, Room: "lobby", RoomID: s.Rooms[0].ID, Index: 100}}
	text = statusWords(s, nil)
	for _, want := range []string{"ALARM: from message 100 on", "no leader, term 4\n", "order 7e3a00112233, ALARM"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
	var b bytes.Buffer
	if err := jsonline.Write(&b, newStatusLine(s)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`"term":4`, `"voters":["n1","n2","n3"]`, `"diverged":100`, `"waiting_for":["n3"]`, `"final_index":120,"order_hash":"7e3a00112233445566","diverged":true`} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("no %s in %s", want, b.String())
		}
	}
}

func TestStatusSaysHowEachPeerIsReachedOrWhyNot(t *testing.T) {
	s := chat.Status{Relay: chat.Relaying{Connections: 2, Bytes: 1_500_000}, Peers: []chat.Peer{
		{Name: "n1", Title: "Ana", State: chat.PeerConnected, Near: true},
		{Name: "n2", Title: "n2", State: chat.PeerConnected},
		{Name: "n3", Title: "n3", State: chat.PeerConnected, Relayed: true, Via: "Ana"},
		{Name: "n4", Title: "n4", State: chat.PeerConnected, Relayed: true},
		{Name: "n5", Title: "n5", State: chat.PeerLeft, HeardBy: []string{"Ana", "n2"}},
	}}
	text := statusWords(s, nil)
	for _, want := range []string{
		"Ana (n1) ", "directly, on the local network", "directly, over the internet", "through Ana", "through a relay",
		"connected with Ana, n2, but not with this computer\n", "use a relay", "relaying for others: 2 connections now, 1.5 MB",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
	s.Peers = []chat.Peer{{Name: "n1", Title: "n1", State: chat.PeerLeft}}
	if text := statusWords(s, nil); !strings.Contains(text, "other members are offline") {
		t.Errorf("alone, it says %s", text)
	}
}

func TestStatusNamesAMailboxThatMayHaveMovedInsteadOfBlamingTheNetwork(t *testing.T) {
	s := chat.Status{Peers: []chat.Peer{{Name: "attic", Title: "attic", State: chat.PeerLeft}}}
	text := statusWords(s, []chat.Room{{ID: "a", State: chat.Joined, Mailboxes: []chat.Mailbox{{Name: "attic"}}}})
	if strings.Contains(text, "other members are offline") || !strings.Contains(text, "The mailbox attic may be offline, or may have a new address") {
		t.Errorf("it says %s", text)
	}
}

func TestStallWarningSuggestsRestartingLeaderOrLocalNode(t *testing.T) {
	for want, leader := range map[string][]string{"Restart Tertulia at Ana.": {"Ana"}, "Restart Tertulia on this computer.": nil} {
		if text := statusWords(chat.Status{Warnings: []chat.Warning{{Kind: chat.WarnStalled, Members: leader}}}, nil); !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
}

func TestEveryWarningKindHasTextHintAndReferenceEntry(t *testing.T) {
	reference, err := os.ReadFile("../../../docs/reference.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range chat.WarningKinds {
		text := statusWords(chat.Status{Warnings: []chat.Warning{{Kind: kind, Members: []string{"Ana"}, Time: -time.Hour}}}, nil)
		hasLabel := strings.Contains(text, "  warning: ") || strings.Contains(text, "  note: ")
		if !hasLabel || !strings.Contains(text, "  hint: ") || strings.Contains(text, "does not recognize") {
			t.Errorf("%s: %s", kind, text)
		}
		if !strings.Contains(string(reference), "\n| `"+string(kind)+"` | ") {
			t.Errorf("docs/reference.md does not name the warning %s", kind)
		}
	}
}

func TestStatusNamesMembersNeededToRestoreQuorum(t *testing.T) {
	for _, c := range []struct {
		enough  int
		creator bool
		want    string
	}{
		{1, false, "when Maria, Clara or Ben is back, unless the vote has passed"},
		{2, true, "when 2 of Maria, Clara and Ben are back, unless the vote has passed"},
		{3, true, "when Maria, Clara and Ben are back, unless the vote has passed"},
		{0, false, "Some or all of these are needed: Maria, Clara and Ben."},
	} {
		text := statusWords(chat.Status{Warnings: []chat.Warning{{Kind: chat.WarnMajority, Members: []string{"Maria", "Clara", "Ben"}, Enough: c.enough, Creator: c.creator}}}, nil)
		if !strings.Contains(text, c.want) || strings.Contains(text, "rooms recover") != c.creator {
			t.Errorf("%d of three, creator %t: %s", c.enough, c.creator, text)
		}
	}
}

func TestStatusSaysThatADeviceWasRemoved(t *testing.T) {
	s := chat.Status{Rooms: []chat.RoomStatus{{Name: "lobby", ID: "ab", State: chat.Joined, WaitingFor: []string{"n1"}}}}
	text := statusWords(s, []chat.Room{{ID: "ab", Waiting: chat.Waiting{Reason: chat.WaitRemoved, Members: []string{"Ana"}}}})
	if !strings.Contains(text, "Ana removed you") || strings.Contains(text, "joined") || strings.Contains(text, "waiting for") {
		t.Errorf("it tells %s", text)
	}
}

func TestStatusEscapesControlCharactersInNames(t *testing.T) {
	text := statusWords(chat.Status{NodeID: "a\x1b[2J", Rooms: []chat.RoomStatus{{Name: "r\nrooms: 9", Order: chat.Lamport}}}, nil)
	if strings.ContainsAny(text, "\x1b") || strings.Contains(text, "\nrooms: 9") {
		t.Errorf("%q", text)
	}
}

func TestStatusNamesTheNodeIDOfAPeerOnce(t *testing.T) {
	text := statusWords(chat.Status{Peers: []chat.Peer{{Name: "desk", Title: "Ana"}, {Name: "laptop", Title: "Ana (laptop)"}}}, nil)
	if strings.Count(text, "(desk)") != 1 || strings.Count(text, "(laptop)") != 1 {
		t.Errorf("the status reads:\n%s", text)
	}
}

func TestRemovedDeviceShowsNoOnlineCountOrMailbox(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joined, Order: "leader", Members: 2, Mailboxes: []chat.Mailbox{{Name: "attic"}}}
	room.Waiting.Reason = chat.WaitRemoved
	text := terminal.RoomWords(room) + statusWords(chat.Status{Rooms: []chat.RoomStatus{{ID: "a"}}}, []chat.Room{room})
	if strings.Contains(text, "of 2 online") || strings.Contains(text, "attic") {
		t.Errorf("it says %s", text)
	}
}

func TestStatusDoesNotCallAMailboxBothAwayAndOnline(t *testing.T) {
	rooms := []chat.Room{{ID: "ab", Mailboxes: []chat.Mailbox{{Name: "box", PeerID: "p", Online: true}}}}
	for state, wantOnline := range map[chat.PeerState]bool{chat.PeerConnected: true, chat.PeerSuspected: false} {
		text := statusWords(chat.Status{
			Peers: []chat.Peer{{Name: "box", PeerID: "p", State: state}},
			Rooms: []chat.RoomStatus{{ID: "ab", State: chat.Joined}},
		}, rooms)
		if strings.Contains(text, "mailbox box, online") != wantOnline {
			t.Errorf("the peer is %s, and the status is:\n%s", state, text)
		}
	}
}

func TestStatusCallsAbsenceANoteAndAFaultAWarning(t *testing.T) {
	s := chat.Status{Warnings: []chat.Warning{{Kind: chat.WarnMajority, Members: []string{"Ben"}}, {Kind: chat.WarnNeedsMailbox}}}
	if text := statusWords(s, nil); strings.Contains(text, "warning") || !strings.Contains(text, "note: Messages become final when Ben") {
		t.Errorf("with absent members:\n%s", text)
	}
	s.Warnings = []chat.Warning{{Kind: chat.WarnDisk}}
	if text := statusWords(s, nil); !strings.Contains(text, "warning: The disk") {
		t.Errorf("with a full disk:\n%s", text)
	}
}
