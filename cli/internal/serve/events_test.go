package serve

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
)

func TestLeaderAndEpochEventsHaveExpectedJSON(t *testing.T) {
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

func TestPrintEventsShowsOnlyRelevantPeerAndLeaderChanges(t *testing.T) {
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
	(&server{env: command.Env{Out: &out}}).printEvents(events, nil)
	if want := "ben has joined.|ben is connected.|Room lobby: n1 is the leader, term 3.|ben is no longer connected."; strings.Join(withoutTime(out.String()), "|") != want {
		t.Errorf("got %s", out.String())
	}
}

func TestLogReportsOnlyLongPeerSilenceAndReconnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		events := make(chan chat.Event)
		go func() {
			defer close(events)
			for _, lasts := range []time.Duration{time.Second, chat.BriefSilence + time.Second, chat.BriefSilence - time.Second} {
				events <- chat.Event{Type: chat.EventPeer, Title: "ben", State: string(chat.PeerSuspected)}
				time.Sleep(lasts)
				events <- chat.Event{Type: chat.EventPeer, Title: "ben", State: string(chat.PeerConnected)}
			}
		}()
		var out bytes.Buffer
		(&server{env: command.Env{Out: &out}}).printEvents(events, nil)
		if strings.Join(withoutTime(out.String()), "|") != "ben is not responding.|ben is connected." {
			t.Errorf("got %s", out.String())
		}
	})
}

func TestLogReportsCauseOfStalledJoinOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		view := chat.View{Rooms: []chat.Room{{Name: "choir", State: chat.Joining}}, Warnings: []chat.Warning{{Kind: chat.WarnNoNetwork}}}
		changes, lines := make(chan chat.Changes, 1), make(chan string, 2)
		changes <- chat.Changes{Node: true}
		close(changes)
		watchCauses(t.Context(), changes, func(context.Context) (chat.View, error) { return view, nil }, lines)
		if len(lines) != 1 || !strings.HasPrefix(<-lines, "Room choir: This computer is not connected to a network.") {
			t.Error("the cause is not named once")
		}
	})
}

func TestJSONModeWritesConnectivityProblemsToLogNotStdout(t *testing.T) {
	var out, log bytes.Buffer
	s := &server{env: command.Env{Out: &out}, log: slog.New(newLines(&log))}
	events, causes := make(chan chat.Event), make(chan string)
	go func() {
		causes <- "This network blocks UDP."
		close(events)
	}()
	if err := s.writeEvents(events, causes); err != nil {
		t.Fatal(err)
	}
	if out.Len() > 0 || !strings.Contains(log.String(), "blocks UDP") {
		t.Errorf("stdout has %q, and the log %q", &out, &log)
	}
}
