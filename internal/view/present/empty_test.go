package present

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestEmptyRoomsSortLastUnlessOpenOrJoining(t *testing.T) {
	asks := chat.Waiting{Reason: chat.WaitRequest}
	listed, _ := Arrange([]chat.Room{
		{ID: "e", State: chat.Joined}, {ID: "d", State: chat.Joined}, {ID: "s", State: chat.Joined, Waiting: asks}, {ID: "j", State: chat.Joining},
		{ID: "r", Waiting: asks, Last: &chat.Message{}}, {ID: "n", Last: &chat.Message{}},
	}, "d")
	got := ""
	for _, r := range listed {
		got += r.ID
	}
	if got != "djrne" {
		t.Errorf("the list is %s", got)
	}
}

func TestDirectRequestNotifiesOnlyAfterFirstMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	l, notes, _ := earLoop(n)
	look := func() int {
		if err := l.refresh(t.Context(), chat.Changes{All: true}); err != nil {
			t.Fatal(err)
		}
		return len(*notes)
	}
	before := look()
	n.State.Rooms = append(n.State.Rooms, chat.Room{ID: "r", Kind: chat.Direct, State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitRequest}})
	if look() != before {
		t.Errorf("without a message: %+v", *notes)
	}
	n.Messages["r"] = fakenode.Messages(1)
	if look() != before+1 {
		t.Errorf("with a message: %+v", *notes)
	}
}
