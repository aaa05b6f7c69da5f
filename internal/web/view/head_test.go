package view

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/present"
)

func TestAbsentMembersRaiseNoBanner(t *testing.T) {
	for _, waiting := range []chat.Waiting{
		{Reason: chat.WaitNobody, Away: true, Members: []string{"Ana"}},
		{Reason: chat.WaitReturn, Members: []string{"Ana", "Bo"}, Enough: 1},
	} {
		for phones, mine := range []bool{true, false} {
			last := &chat.Message{Kind: chat.KindText, State: chat.Tentative, Mine: true, Received: 1}
			r := chat.Room{ID: "a", State: chat.Joined, Members: 3, PhonesHere: phones, Waiting: waiting, Last: last}
			if head := (&Screen{Lang: locale.English, Mine: mine, Now: time.Now}).headOf(&present.Snapshot{}, &r); head.Banner != "" {
				t.Errorf("with %+v, the banner is %q", waiting, head.Banner)
			}
		}
	}
}
