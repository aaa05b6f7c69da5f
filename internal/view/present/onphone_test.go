package present

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestPhoneAtALinkedComputerCountsAsOnline(t *testing.T) {
	r := chat.Room{State: chat.Joined, Members: 3, Phones: 1, Online: 1}
	members := []chat.Member{{Self: true}, {People: []chat.Person{{ID: "kim", Phone: true, Elsewhere: true}}}}
	if got := remotePhonesOf(members, nil, nil).RoomState(locale.English, &r); got != "4 members, 2 online" {
		t.Errorf("got %q", got)
	}
}

func TestTheOnlineCountIsALowerBoundWhileAComputerDoesNotReportItsPhones(t *testing.T) {
	r := chat.Room{State: chat.Joined, Members: 2, Online: 2, Phones: 3, PhonesHere: 1}
	for away, want := range map[bool]string{true: "5 members, 4 online", false: "5 members, at least 4 online"} {
		members := []chat.Member{
			{Self: true, People: []chat.Person{{ID: "kim", Phone: true, Here: true}}},
			{People: []chat.Person{{ID: "kim", Phone: true, Elsewhere: true}, {ID: "lee", Phone: true, Elsewhere: true}, {ID: "noa", Phone: true, Away: away}}},
		}
		if got := remotePhonesOf(members, nil, nil).RoomState(locale.English, &r); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
