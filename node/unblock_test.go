package node

import (
	"fmt"
	"testing"
	"time"
)

func TestUnblockingRestoresUnreadMessagesThatRacedWithTheLinking(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		desk, bob := nodes[0], nodes[1]
		switchOn(desk)
		for i := range 10 { // gives the admission a higher Lamport timestamp than Bob's message
			desk.tell(fmt.Sprint("at home ", i))
		}
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		bob.workAlone(func() { bob.tell("news") })
		meetBriefly(bob, desk)

		switchOn(desk, laptop)
		time.Sleep(meetingTime)
		laptop.succeeds(laptop.SetBlocked(t.Context(), lobby, "Bob", true))
		laptop.succeeds(laptop.SetBlocked(t.Context(), lobby, "Bob", false))
		time.Sleep(meetingTime)
		if unread := laptop.state(lobby).Unread; unread != 1 {
			t.Errorf("%d messages are unread", unread)
		}
	})
}

func TestUnblockingLeavesTheHistoryOutOfTheUnreadCount(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := allOff(t, "Ana", "Bob")[0]
		ana.workAlone(func() { ana.tell("long ago") })
		cid := ana.letsIn("Cid")
		cid.workAlone(func() {
			cid.succeeds(cid.SetBlocked(t.Context(), lobby, "Ana", true))
			cid.succeeds(cid.SetBlocked(t.Context(), lobby, "Ana", false))
			if unread := cid.state(lobby).Unread; unread != 0 {
				t.Errorf("%d messages are unread", unread)
			}
		})
	})
}
