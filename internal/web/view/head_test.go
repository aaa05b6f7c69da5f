package view

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
)

func TestAGuestIsToldWhyNothingIsMarkedAsRead(t *testing.T) {
	for _, c := range []struct {
		waiting chat.Waiting
		last    chat.State
		want    string
	}{
		{chat.Waiting{Reason: chat.WaitNobody, Away: true}, chat.Tentative, phrase.ReceiptsWait},
		{chat.Waiting{Reason: chat.WaitReturn}, chat.Tentative, phrase.ReceiptsWait},
		{chat.Waiting{Reason: chat.WaitNobody, Away: true}, chat.Final, ""},
		{chat.Waiting{Reason: chat.WaitNobody}, chat.Tentative, ""}, // this computer is the only voter
	} {
		r := chat.Room{ID: "a", State: chat.Joined, PhonesHere: 2, Waiting: c.waiting, Last: &chat.Message{State: c.last}}
		if got := (&Screen{Lang: locale.English}).headOf(&present.Snapshot{}, &r).Banner; got != c.want {
			t.Errorf("with %+v and a last message that is %v, the banner is %q", c.waiting, c.last, got)
		}
	}
}
