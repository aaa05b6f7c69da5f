package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

func TestRestoredAuthorWhoMakesASecondOfferStillReturnsToTheFirstSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		finder, bob, cid := all[0], all[1], all[2]
		switchOff(finder, bob)
		saved := bob.copyDir()
		switchOn(bob)
		first := bob.continues("Ana")
		cid.follows()
		cid.tell("in the first")
		bob.withText("in the first")
		switchOff(bob, cid)

		bob.restore(saved)
		switchOn(bob)
		bob.continues("Ana")
		switchOn(cid)
		time.Sleep(meetingTime)
		if room := bob.state(lobby); room.ID != first.ID || bob.listed() != 1 {
			t.Fatalf("the name means %+v", room)
		}
		bob.withText("in the first")
	})
}

func TestLeavingIsKnownToTakeAnOfferBackUntilSomebodyHasFollowed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		if !ana.continues().LeaveReturns {
			t.Error("the author is not warned")
		}
		bob.follows()
		ana.until("leaving is final", func() bool { return !ana.state(lobby).LeaveReturns })
	})
}

func TestWaitingFollowerIsToldThatTheOfferWasWithdrawn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		successor := ana.continues()
		bob.untilOffers(1)
		switchOff(ana)
		must(bob.FollowRoom(t.Context(), lobby, successor.ID))(t)
		time.Sleep(meetingTime)
		if w := bob.state(lobby).Waiting; w.Reason != chat.WaitFollower || w.Removed {
			t.Errorf("at first he waits for %+v", w)
		}
		switchOff(bob)
		ana.workAlone(func() { noError(t, ana.LeaveRoom(t.Context(), lobby)) })
		switchOn(ana, bob)
		bob.until("he is told", func() bool { return bob.state(lobby).Waiting.Removed })
	})
}

func TestMemberWhomTheFinderHasRemovedGetsDisappearingMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Eve")
		finder, bob, cid, eve := all[0], all[1], all[2], all[3]
		noError(t, finder.SetTimer(t.Context(), lobby, 5*time.Minute))
		time.Sleep(meetingTime)
		switchOff(cid, eve)
		lost := time.Now()
		time.Sleep(time.Second)
		finder.expel(cid, bob)
		bob.tell("soon gone")
		bob.continuesSince(lost, "Ana")
		switchOn(eve)
		eve.follows()
		switchOff(eve)
		time.Sleep(20 * time.Minute)
		switchOn(cid)
		cid.follows()
		cid.withText("soon gone")
	})
}

func TestReplacementThatTheOfferHasMissedIsNamedAsLeftOutAndNotAsRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Bob", "Cid", "Eve")
		bob, cid, eve := all[0], all[1], all[2]
		switchOff(bob)
		laptop := cid.linkNew("laptop")
		time.Sleep(meetingTime)
		laptop.succeeds(laptop.RemoveDevice(t.Context(), cid.NodeID()))
		time.Sleep(meetingTime)
		switchOff(cid, laptop, eve)
		bob.workAlone(func() { bob.continues() })
		switchOn(bob, eve)
		if offer := eve.untilOffers(1)[0]; len(offer.LeftOut) != 1 {
			t.Errorf("the offer leaves out %q", offer.LeftOut)
		}
		bob.until("the old computer is removed", func() bool { return bob.state(lobby).Members == 2 })
		isBobsRemoval := func(m chat.Message) bool { return m.Kind == chat.KindRemoved && m.Sender == "Bob" }
		if lines := must(bob.Page(t.Context(), chat.PageQuery{Room: lobby}))(t).Messages; slices.ContainsFunc(lines, isBobsRemoval) {
			t.Errorf("the history is %+v", lines)
		}
	})
}

func TestFollowingARivalOfferEndsTheOwnOneAndALeftSuccessorIsNotOffered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ana.continues()
		chosen := bob.continues()
		cid.untilOffers(2)
		must(ana.FollowRoom(t.Context(), lobby, chosen.ID))(t)
		ana.untilState(chosen.ID, chat.Joined)
		if offers := cid.untilOffers(1); offers[0].Successor != chosen.ID || ana.listed() != 1 {
			t.Errorf("the offers are %+v, and Ana has %d rooms", offers, ana.listed())
		}

		own := cid.continues()
		cid.tell("keeps the room in use")
		must(cid.FollowRoom(t.Context(), own.ID, chosen.ID))(t)
		cid.untilState(chosen.ID, chat.Joined)
		if abandoned := cid.state(own.ID); abandoned.Waiting.Reason != chat.WaitSuperseded || abandoned.LeaveReturns {
			t.Errorf("the abandoned successor is %+v", abandoned)
		}
		noError(t, cid.LeaveRoom(t.Context(), chosen.ID))
		if offers := cid.state(own.ID).Offers; len(offers) > 0 {
			t.Errorf("Cid is offered %+v", offers)
		}
	})
}

func TestOfferStillIncludesAMemberWhoHasGivenUpWaitingToJoin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		successor := ana.continues()
		bob.untilOffers(1)
		switchOff(ana)
		must(bob.FollowRoom(t.Context(), lobby, successor.ID))(t)
		noError(t, bob.LeaveRoom(t.Context(), successor.ID))
		time.Sleep(meetingTime)
		if offer := bob.untilOffers(1)[0]; !offer.Included {
			t.Errorf("the offer is %+v", offer)
		}
	})
}
