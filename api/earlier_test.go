package api_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"tertulia/api/apitest"
	"tertulia/api/schema"
	"tertulia/chat"
)

// Programs from before 0.2.0 read these fields.

var (
	expired = chat.Room{ID: "ab", State: chat.Failed, Waiting: chat.Waiting{Reason: chat.WaitExpired}}
	waiting = chat.Room{ID: "cd", State: chat.Joined, Members: 3, Waiting: chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Bob", "Eve"}}}
	removed = chat.Room{ID: "ef", State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitRemoved, Members: []string{"Bob"}}}
)

func TestLegacyFieldsKeepTheirJSONNamesAndValues(t *testing.T) {
	n := apitest.New()
	n.Answers.Nearby = []chat.Nearby{{Room: "club", By: "Bob", Node: "n2"}}
	_, s := start(t, n)
	resp := must(httpClient(s, false).Post("http://localhost/tertulia.v1.ChatService/Nearby", "application/json", strings.NewReader("{}")))(t)
	defer resp.Body.Close()
	var nearby struct{ Rooms []struct{ Node, By string } }
	if err := json.NewDecoder(resp.Body).Decode(&nearby); err != nil || len(nearby.Rooms) != 1 || nearby.Rooms[0].Node != "n2" || nearby.Rooms[0].By != "Bob" {
		t.Errorf("%+v, %v", nearby, err)
	}
	if got := schema.Event(chat.Event{Type: chat.EventRoom, Waiting: expired.Waiting}).GetReason(); !strings.HasPrefix(got, "The invite has expired.") {
		t.Errorf("the reason of an event is %q", got)
	}
	for want, v := range map[string]chat.View{
		"The disk is not writable":      {Online: 1},
		"Connected to one other member": {Healthy: true, Online: 1},
		"Connected to 2 other members":  {Healthy: true, Online: 2},
		"Nobody can be reached":         {Healthy: true, Rooms: []chat.Room{waiting}},
		"Not connected to anybody yet":  {Healthy: true},
	} {
		if got := schema.View(v).GetNetwork(); !strings.HasPrefix(got, want) {
			t.Errorf("the network is %q, want %q", got, want)
		}
	}
}

func TestLegacyRoomFieldsKeepTheirProtobufNumbers(t *testing.T) {
	const reason, waitsFor = 5, 14
	texts := func(r chat.Room, number protowire.Number) (found []string) {
		for b := must(proto.Marshal(schema.Room(r)))(t); len(b) > 0; {
			n, _, size := protowire.ConsumeField(b)
			if n == number {
				text, _ := protowire.ConsumeString(b[protowire.SizeTag(n):])
				found = append(found, text)
			}
			b = b[size:]
		}
		return found
	}
	if got := texts(expired, reason); len(got) != 1 || !strings.HasPrefix(got[0], "The invite has expired.") || texts(waiting, reason) != nil {
		t.Errorf("the reasons are %q and %q", got, texts(waiting, reason))
	}
	if got := texts(waiting, waitsFor); !slices.Equal(got, waiting.Waiting.Members) || texts(removed, waitsFor) != nil {
		t.Errorf("the rooms wait for %q and %q", got, texts(removed, waitsFor))
	}
}
