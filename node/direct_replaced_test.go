package node

import (
	"testing"
	"time"

	"tertulia/chat"
)

// Ana's laptop is off while a conversation begins on her desktop, and removes the desktop before the two meet again.
func TestConversationThatBeganOnARemovedDeviceReachesTheOtherDevice(t *testing.T) {
	for name, c := range map[string]struct{ anaBegins, acceptedEarly, acceptedAfterNews bool }{
		"Ana began, and Bob accepted at once":              {anaBegins: true, acceptedEarly: true},
		"Ana began, and Bob accepted after the removal":    {anaBegins: true},
		"Ana began, and Bob accepted when he knew of that": {anaBegins: true, acceptedAfterNews: true},
		"Bob began, and Ana accepted":                      {acceptedEarly: true},
		"Bob began, and Ana did not answer":                {},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				desk, laptop, bob := anaWithTwoComputers(t)
				switchOn(desk, bob)
				time.Sleep(meetingTime)
				requester, recipient, recipientName := bob, desk, "Ana"
				if c.anaBegins {
					requester, recipient, recipientName = desk, bob, "Bob"
				}
				room, _ := requester.writeTo(recipientName, "hello")
				recipient.untilDirect(room, chat.WaitRequest, "hello")
				if c.acceptedEarly {
					recipient.succeeds(recipient.AnswerRequest(t.Context(), room, true))
				}
				time.Sleep(meetingTime)
				switchOff(desk, bob)
				laptop.workAlone(func() { laptop.succeeds(laptop.RemoveDevice(t.Context(), desk.NodeID())) })
				if c.acceptedAfterNews {
					meetBriefly(laptop, bob)
				}
				bob.workAlone(func() { must(bob.Send(t.Context(), chat.Draft{Room: room, Text: "still there?"}))(t) })

				switchOn(laptop, bob)
				laptop.untilInside(room)
				var waitsFor chat.WaitReason
				if !c.anaBegins && !c.acceptedEarly {
					waitsFor = chat.WaitRequest
				}
				laptop.untilSaid(room, waitsFor, "hello", "still there?")
				sent := must(laptop.Send(t.Context(), chat.Draft{Room: room, Text: "yes"}))(t)
				bob.untilSaid(room, "", "hello", "still there?", "yes")
				bob.until("the answer is final", func() bool {
					return must(bob.Info(t.Context(), room, sent.ID))(t).Message.State == chat.Final
				})
				bob.until("the desktop is removed", func() bool { return !bob.replicaOf(room).View().Member[desk.device()] })
			})
		})
	}
}

// Ana and Bob have begun one conversation on their desktops, and another on their laptops.
func TestBothConversationsOfTwoPeopleReachTheRemainingDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(bob, desk, laptop)
		bobsLaptop := bob.linkNew("notebook")
		time.Sleep(meetingTime)
		switchOff(desk, laptop, bob, bobsLaptop)
		begin := func(ana, bob *rig, text string) string {
			switchOn(ana, bob)
			time.Sleep(meetingTime)
			room, _ := ana.writeTo("Bob", text)
			bob.untilDirect(room, chat.WaitRequest, text)
			bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
			time.Sleep(meetingTime)
			switchOff(ana, bob)
			return room
		}
		first := begin(desk, bob, "from the desktop")
		begin(laptop, bobsLaptop, "from the laptop")
		laptop.workAlone(func() { laptop.succeeds(laptop.RemoveDevice(t.Context(), desk.NodeID())) })
		meetBriefly(bob, bobsLaptop)
		bob.workAlone(func() { must(bob.Send(t.Context(), chat.Draft{Room: first, Text: "an answer"}))(t) })

		switchOn(laptop, bob)
		laptop.untilSaid(first, "", "from the desktop", "an answer")
	})
}
