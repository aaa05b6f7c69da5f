package node

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

func TestGuestOfARemovedMemberIsToldToAskForANewInvite(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		admin, inviter, other := nodes[0], nodes[1], nodes[2]
		other.say("before")
		sameLists(1, nodes...)
		admin.stop()
		other.stop()
		guest := start(t, loopback(t, "n4"))
		guest.join(inviter.invite(chat.InviteOptions{}))
		inviter.stop()
		admin, other = admin.again(), other.again()
		admin.expel(inviter)
		guest.host.Net.Meet(admin.host.Net.Addrs())
		sent := guest.say("does anybody hear me?")
		guest.until("the guest is told", func() bool { return guest.state("lobby").Waiting.Reason == chat.WaitUnaccepted })

		guest.join(admin.invite(chat.InviteOptions{}))
		for _, r := range []*rig{admin, other, guest} {
			r.untilFinal(sent.ID)
		}
		if waiting := guest.state("lobby").Waiting; waiting.Reason == chat.WaitUnaccepted {
			t.Errorf("after the new invite, the room waits: %+v", waiting)
		}
	})
}

func TestNewcomerApprovedByADemotedAdminIsToldAndCanReturn(t *testing.T) {
	t.Parallel()
	for _, variant := range []struct{ anaWritesFirst, newInvite bool }{{false, false}, {false, true}, {true, false}, {true, true}} {
		inVirtualTime(t, func(t *testing.T) {
			ana, bob := strict(t)
			ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
			link := ana.linkTo(chat.InviteOptions{})
			time.Sleep(meetingTime)
			ana.stop()
			carla, _ := knocks(t, "n3", link.String())
			bob.untilNewcomers(1)
			bob.acceptsCarla()
			carla.untilState(lobby, chat.Joined)
			sent := carla.say("hello")
			switchOff(carla, bob)
			ana.workAlone(func() {
				if variant.anaWritesFirst { // Carla then lacks the causal past of the demotion
					ana.say("before the demotion")
				}
				ana.succeeds(ana.DemoteMember(t.Context(), lobby, "Bob"))
			})
			meetBriefly(ana, bob)

			switchOn(carla, bob)
			time.Sleep(meetingTime)
			carla.wantState(chat.Joined, chat.WaitUnaccepted)

			switchOn(ana)
			if variant.newInvite {
				must(carla.JoinRoom(t.Context(), ana.invite(chat.InviteOptions{})))(t)
				time.Sleep(meetingTime)
			}
			ana.untilNewcomers(1)
			ana.acceptsCarla()
			time.Sleep(time.Minute)
			carla.wantState(chat.Joined, "")
			ana.untilFinal(sent.ID)
			ana.untilFinal(carla.say("again").ID)
		})
	}
}

func TestLastMemberIsToldThatTheRemovedVoterIsMissing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		creator, voter := nodes[0], nodes[1]
		creator.say("before")
		sameLists(1, nodes...)
		creator.stop() // it hands the only vote over
		voter.stop()
		creator = creator.again()
		creator.expel(voter)
		sent := creator.say("alone")
		creator.until("the voter is missed", func() bool { return creator.state("lobby").Waiting.Reason == chat.WaitReturn })
		must(0, creator.RecoverRoom(t.Context(), "lobby"))(t)
		creator.untilFinal(sent.ID)
	})
}
