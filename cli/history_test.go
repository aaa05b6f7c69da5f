package cli

import (
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestALineOfTheRoomThatIsNotFinalIsCountedToo(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{ID: "n2/1", Kind: chat.KindJoined, Change: chat.Change{Who: "Bob"}})
	if _, _, told := asks(t, n, "history"); !strings.Contains(told, ": 1. --tentative") {
		t.Errorf("it tells %q", told)
	}
}

func TestWhatIsNotFinalIsNotLeftOutSilently(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{ID: "n2/1", Kind: chat.KindText, Sender: "Bob", Text: "oi"})
	for _, command := range []string{"history", "export"} {
		if _, _, told := asks(t, n, command); !strings.Contains(told, ": 1. --tentative") {
			t.Errorf("%s tells %q", command, told)
		}
		if _, _, told := asks(t, n, command, "--tentative"); told != "" {
			t.Errorf("%s --tentative tells %q", command, told)
		}
	}
}
