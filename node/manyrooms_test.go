package node

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// connectedRooms returns the ids of the rooms in which a peer is connected.
func (r *rig) connectedRooms() (ids []string) {
	for _, room := range r.rooms.All() {
		if len(room.View().Connected) > 0 {
			ids = append(ids, room.ID.String())
		}
	}
	return ids
}

func TestRoomWithNewMessageReconnectsBeforeIdleRooms(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const rooms = 17
		a, b := start(t, loopback(t, "a")), start(t, loopback(t, "b"))
		var used string
		for i := range rooms {
			used = a.create(fmt.Sprint("room ", i)).ID
			b.join(a.invite(chat.InviteOptions{Room: used}))
		}
		time.Sleep(2 * time.Minute)
		b.stop()
		time.Sleep(time.Second)
		if left := a.connectedRooms(); len(left) > 0 {
			t.Fatalf("%d rooms have not noticed that the peer left", len(left))
		}

		b = b.again()
		before := a.state(used).Total
		must(b.Send(t.Context(), chat.Draft{Room: used, Username: "bea", Text: "hello"}))(t)
		time.Sleep(200 * time.Millisecond)
		if a.state(used).Total == before {
			t.Error("the message waits for the turn of its room")
		}
		if got := a.connectedRooms(); !slices.Equal(got, []string{used}) {
			t.Errorf("%d rooms have reconnected at once", len(got))
		}
		time.Sleep(time.Second)
		for _, n := range []*rig{a, b} {
			if got := len(n.connectedRooms()); got != rooms {
				t.Errorf("%s: only %d rooms have reconnected", n.NodeID(), got)
			}
		}
	})
}

func TestRoomCountsAsCompleteOnlyIfEveryMemberIsOnline(t *testing.T) {
	self, connected, distant := ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.DeviceKey{3}
	v := &roomview.View{
		Origin:    ordering.Origin{Device: self},
		Member:    map[ordering.DeviceKey]bool{self: true, connected: true, distant: true},
		Connected: []ordering.DeviceKey{connected},
	}
	if isComplete(v) {
		t.Error("an absent member counts as online")
	}
	v.Heard = map[ordering.DeviceKey]bool{distant: true}
	if !isComplete(v) {
		t.Error("a member that peers hear counts as absent")
	}
}
