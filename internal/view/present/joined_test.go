package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestAJoinSaysWhoCreatedTheRoomAndCallsTheReaderYou(t *testing.T) {
	for want, m := range map[string]chat.Message{
		"You created the conversation": {Index: 1, Lamport: 2, Mine: true},
		"Ana created the conversation": {Index: 1, Lamport: 2},
		"You joined":                   {Index: 2, Mine: true},
		"Ana joined":                   {Index: 1, Lamport: 4}, // the creator has no name,
	} {
		m.Kind, m.Change.Who = chat.KindJoined, "Ana"
		if got := RowOf(locale.English, &m).Text; got != want {
			t.Errorf("it reads %q, want %q", got, want)
		}
		if told := Transcribed(locale.English, &m).Text; !strings.HasPrefix(told, "Ana ") {
			t.Errorf("an export says %q", told)
		}
	}
}
