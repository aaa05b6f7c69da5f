package node

import (
	"testing"
	"time"

	"tertulia/chat"
)

// requestScene is a group in which the node holder runs the mailbox that holds a request from Bob to Cid.
type requestScene struct {
	holder, bob, cid, dan *rig
}

// withMailboxForRequests runs test for each kind of mailbox that can hold a request. Only the holder and Dan are on at first.
func withMailboxForRequests(t *testing.T, test func(*testing.T, requestScene)) {
	t.Helper()
	for _, owner := range []string{"keeper", "sender", "recipient"} {
		t.Run(owner, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				all := acquainted(t, "Ana", "Bob", "Cid", "Dan")
				s := requestScene{holder: all[0], bob: all[1], cid: all[2], dan: all[3]}
				if owner == "keeper" {
					s.holder.keepsGoing(chat.KeepOptions{On: true, Settle: true})
					time.Sleep(meetingTime)
				} else {
					box, link := postOffice(t, "box")
					if owner == "sender" { // the recipient takes requests only from a mailbox that it uses
						s.holder.uses(link, false, all[1:]...)
					}
					map[string]*rig{"sender": s.bob, "recipient": s.cid}[owner].announces(link, false, all...)
					switchOff(s.holder)
					s.holder = box
				}
				switchOff(s.bob, s.cid)
				test(t, s)
			})
		})
	}
}

// returnCid starts Cid, who learns the group's news from Dan before reaching the mailbox.
func (s requestScene) returnCid() {
	switchOff(s.holder)
	switchOn(s.cid)
	time.Sleep(time.Minute)
	switchOn(s.holder)
}

func TestRequestAtAMailboxArrivesAfterItsCreatorWasUnlinked(t *testing.T) {
	t.Parallel()
	withMailboxForRequests(t, func(t *testing.T, s requestScene) {
		s.bob.leavesDirectMessage("Cid", "from the old computer")
		switchOn(s.bob)
		room := s.bob.directWith("Cid").ID
		laptop := s.bob.linkNew("laptop")
		laptop.untilInside(room)
		time.Sleep(meetingTime)
		switchOff(s.bob)
		laptop.succeeds(laptop.RemoveDevice(t.Context(), s.bob.NodeID()))
		laptop.writeTo("Cid", "from the laptop")
		time.Sleep(time.Minute)
		switchOff(laptop)

		s.returnCid()
		s.cid.untilSaid(room, chat.WaitRequest, "from the old computer", "from the laptop")
	})
}

func TestRequestThatAnUnlinkedDeviceLeavesAtAMailboxIsRefused(t *testing.T) {
	t.Parallel()
	withMailboxForRequests(t, func(t *testing.T, s requestScene) {
		switchOn(s.bob)
		laptop := s.bob.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(s.bob, s.holder)
		laptop.succeeds(laptop.RemoveDevice(t.Context(), s.bob.NodeID()))
		time.Sleep(time.Minute)
		switchOff(laptop, s.dan)
		switchOn(s.holder)
		s.bob.leavesDirectMessage("Cid", "from the thief")

		switchOn(s.dan, laptop)
		time.Sleep(time.Minute)
		s.returnCid()
		time.Sleep(5 * time.Minute)
		if room := s.cid.directWith("Bob"); room.ID != "" {
			t.Errorf("Cid has the conversation, which waits for %q", room.Waiting.Reason)
		}
	})
}
