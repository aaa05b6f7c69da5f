package roomtext

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestOnlineCountSaysAtLeastWhenPhonePresenceIsIncomplete(t *testing.T) {
	for here, want := range map[int]string{0: "12 members, at least 3 online", 9: "12 members, 12 online"} {
		if got := RoomState(locale.English, &chat.Room{State: chat.Joined, Members: 3, Online: 3, Phones: 9, PhonesHere: here}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestNotAcceptedStateAppearsOnlyAfterFirstMessage(t *testing.T) {
	r := chat.Room{Kind: chat.Direct, State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitConsent}}
	before := RoomState(locale.English, &r)
	r.Last = &chat.Message{}
	if after := RoomState(locale.English, &r); before != phrase.Away || after != phrase.NotAccepted {
		t.Errorf("it says %q, and after a message %q", before, after)
	}
}
