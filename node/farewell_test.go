package node

import (
	"testing"
	"time"
)

func TestOfflineLeaveReachesMemberAfterAddressChange(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		stays, leaves := nodes[0], nodes[1]
		room := must(leaves.Rooms(t.Context()))(t)[0].ID
		time.Sleep(time.Minute)
		stays.stop()
		time.Sleep(time.Minute)
		leaves.say("goodbye")
		noError(t, leaves.LeaveRoom(t.Context(), room))
		leaves.stop()

		leaves = leaves.again(func(c *Config) { c.Listen = []string{"/ip4/127.0.0.1/tcp/4999"} })
		stays = stays.again()
		time.Sleep(3 * time.Minute)
		if members := must(stays.Members(t.Context(), room))(t); len(members) != 1 || len(stays.history()) != 1 {
			t.Errorf("the room has %d members and %d messages", len(members), len(stays.history()))
		}
		noError(t, leaves.DeleteRoom(t.Context(), room, false)) // it fails while the members may need this copy
	})
}
