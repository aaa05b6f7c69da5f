package node

import (
	"context"
	"testing"
	"time"

	"tertulia/chat"
)

// newNeighbour starts a node without rooms on the network of r.
func (r *rig) newNeighbour(name string) *rig {
	neighbour := start(r.t, loopback(r.t, name))
	neighbour.host.Net.Meet(r.Addrs())
	time.Sleep(time.Second)
	return neighbour
}

func (r *rig) candidates(isNew bool) []chat.LinkCandidate {
	r.t.Helper()
	return must(r.LinkCandidates(r.t.Context(), isNew))(r.t)
}

func TestNeighbourIsLinkedOnlyAfterBothComputersConfirmOneNumber(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk := acquainted(t, "Ana")[0]
		laptop, stranger := desk.newNeighbour("laptop"), desk.newNeighbour("stranger")
		if found := laptop.candidates(true); len(found) > 0 {
			t.Fatalf("without a code, the laptop finds %+v", found)
		}
		must(desk.LinkCode(t.Context(), ""))(t)
		atLaptop, atStranger := laptop.candidates(true)[0], stranger.candidates(true)[0]
		requests := desk.candidates(false)
		if len(requests) != 2 || requests[0].Number != atLaptop.Number || requests[0].Name != "laptop" || atLaptop.Name != "Ana" {
			t.Fatalf("the laptop shows %+v, and the first computer %+v", atLaptop, requests)
		}
		if again := laptop.candidates(true)[0]; again != atLaptop {
			t.Errorf("the number has changed from %+v to %+v", atLaptop, again)
		}
		wrong := requests[0]
		wrong.Number = "1234 567"
		wantCode(t, desk.ConfirmLink(t.Context(), wrong), chat.CodeExpired)
		noError(t, desk.ConfirmLink(t.Context(), requests[0]))

		briefly, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		if stranger.ConfirmLink(briefly, atStranger) == nil || len(must(desk.Devices(t.Context()))(t)) != 1 {
			t.Fatal("a computer was linked that was confirmed on one side only")
		}
		noError(t, laptop.ConfirmLink(t.Context(), atLaptop))
		laptop.untilInside(lobby)
		wantCode(t, stranger.ConfirmLink(t.Context(), atStranger), chat.CodeExpired)
	})
}

func TestDeviceListShowsHowManyGroupsANewDeviceHas(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk := acquainted(t, "Ana")[0]
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(laptop)
		desk.create("choir")
		progress := func() chat.Progress { return must(desk.Devices(t.Context()))(t)[1].Groups }
		if got := progress(); got != (chat.Progress{Have: 1, Want: 2}) {
			t.Errorf("the progress is %+v", got)
		}
		switchOn(laptop)
		desk.until("the laptop has both groups", func() bool { return progress().Have == 2 })
	})
}

func TestDeviceThatWasOffLearnsThroughAMemberThatAnotherWasReplaced(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		desk := all[1]
		old := desk.linkNew("old")
		time.Sleep(meetingTime)
		switchOff(desk)
		replacement := old.linkNew("new")
		time.Sleep(meetingTime)
		switchOff(old)
		noError(t, replacement.RemoveDevice(t.Context(), "old"))
		time.Sleep(meetingTime)
		switchOff(replacement)
		switchOn(desk)
		time.Sleep(meetingTime)
		if got := must(desk.Devices(t.Context()))(t); len(got) != 2 || got[1].Name != "new" {
			t.Errorf("the devices are %+v", got)
		}
	})
}

func TestNewDeviceBesideAnotherMemberHasTheUnreadMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		time.Sleep(time.Second)
		ana.tell("unread")
		time.Sleep(meetingTime)
		laptop := ana.newNeighbour("laptop") // the other member pushes the admission
		noError(t, laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		time.Sleep(meetingTime)
		if first, second := bob.state(lobby).Unread, laptop.state(lobby).Unread; first != 1 || second != 1 {
			t.Errorf("the devices have %d and %d unread messages", first, second)
		}
	})
}

func TestLeavingEndsTheRequestOfALinkedDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		rule(chat.RuleAsk, true, ana, bob)
		laptop := start(t, loopback(t, "laptop"))
		noError(t, laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		ana.untilNewcomers(1)
		switchOff(laptop)
		noError(t, bob.LeaveRoom(t.Context(), lobby))
		ana.untilNewcomers(0)
	})
}
