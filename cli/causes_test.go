package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestTheLogTellsOfALongSilenceAndOfItsEnd(t *testing.T) {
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
		(&server{program: program{out: &out}}).tellEvents(events, nil)
		if strings.Join(withoutTime(out.String()), "|") != "ben does not answer.|ben is connected." {
			t.Errorf("got %s", out.String())
		}
	})
}

func TestTheLogNamesOnceWhatHoldsUpJoining(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		view := chat.View{Rooms: []chat.Room{{Name: "choir", State: chat.Joining}}, Warnings: []chat.Warning{{Kind: chat.WarnNoNetwork}}}
		changes, lines := make(chan chat.Changes, 1), make(chan string, 2)
		changes <- chat.Changes{Node: true}
		close(changes)
		watchCauses(t.Context(), changes, func(context.Context) (chat.View, error) { return view, nil }, lines)
		if len(lines) != 1 || !strings.HasPrefix(<-lines, "Room choir: This computer has no network.") {
			t.Error("the cause is not named once")
		}
	})
}

func TestTheListOfRoomsNamesWhatHoldsUpJoining(t *testing.T) {
	n := apitest.New()
	n.AddRoom("choir", chat.Joining)
	room, _ := n.Room(t.Context(), "choir")
	n.Answers.View.Warnings = []chat.Warning{{Kind: chat.WarnFirewall, RoomID: room.ID, Port: 14001, OwnPort: 14002}}
	if _, out, errs := asks(t, n, "rooms"); strings.Count(out, " online") != 1 || !strings.Contains(errs, "14002 here, or 14001 there") {
		t.Errorf("%s%s", out, errs)
	}
}
