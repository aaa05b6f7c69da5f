package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

func TestAuthorWhoMovesToARivalSuccessorWithdrawsTheOfferButItsFollowersStayProtected(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		old := dee.replicaOf(lobby)
		switchOff(ana)
		bobs := bob.continues("Ana")
		dee.follows()
		dee.tell("here")
		cids := cid.continues("Ana")
		bob.untilOffers(1)
		must(bob.FollowRoom(ctx, bobs.ID, cids.ID))(t)
		bob.untilState(cids.ID, chat.Joined)
		noError(t, bob.LeaveRoom(ctx, bobs.ID))
		cid.untilOffers(0)
		time.Sleep(meetingTime)
		if !old.View().HasLeftBehind(ana.device()) {
			t.Error("the withdrawal has let the lost computer back in")
		}
	})
}

func TestFollowingAnotherOfferEndsTheWaitForAnAuthorWhoIsGone(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		first := ana.continues()
		bob.untilOffers(1)
		cid.untilOffers(1)
		switchOff(ana)
		must(bob.FollowRoom(ctx, lobby, first.ID))(t)
		second := cid.continues("Ana")
		offer := bob.untilOffers(1)[0]
		must(bob.FollowRoom(ctx, lobby, offer.Successor))(t)
		bob.untilState(second.ID, chat.Joined)
		if listed := bob.listed(); listed != 1 {
			t.Errorf("%d rooms are listed", listed)
		}
	})
}

func TestOfferOfAComputerThatAnotherOfferLeavesBehindIsMarked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		bob.continues("Ana")
		ana.continues()
		for _, offer := range cid.untilOffers(2) {
			if offer.Disputed != (offer.By == "Ana") {
				t.Errorf("the offer is %+v", offer)
			}
		}
	})
}

func TestEarlierMessagesKeepTheirReaders(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		id := ana.tell("before")
		bob.withText("before")
		bob.readAll()
		ana.untilReadBy(id, "Bob")
		ana.continues()
		m := ana.withText("before")
		if len(m.EarlierReaders) != 1 || m.EarlierReaders[0].Name != "Bob" {
			t.Errorf("the readers are %+v", m.EarlierReaders)
		}
		isReadByBob := func(c chat.Confirmation) bool { return c.Message.ID == m.ID && len(c.Readers) == 1 }
		for _, id := range []string{"", m.ID} {
			if list := must(ana.Confirmations(t.Context(), lobby, "", id))(t); !slices.ContainsFunc(list, isReadByBob) {
				t.Errorf("the confirmations for %q are %+v", id, list)
			}
		}
	})
}

func TestLinkedDevicesAgreeThatTheLaterOfTwoRivalSuccessorsCounts(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, desk := all[0], all[1], all[2]
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(ana, bob, desk, laptop)
		var successors []chat.Room
		for _, pair := range [][]*rig{{ana, desk}, {bob, laptop}} {
			switchOn(pair...)
			successors = append(successors, pair[0].continues())
			pair[1].follows()
			pair[0].tell("here")
			time.Sleep(meetingTime)
			switchOff(pair...)
		}
		switchOn(ana, bob, desk, laptop)
		time.Sleep(2 * meetingTime)
		for _, r := range []*rig{desk, laptop} {
			first, second := r.state(successors[0].ID).Waiting.Reason, r.state(successors[1].ID).Waiting.Reason
			if first != chat.WaitSuperseded || second == chat.WaitSuperseded {
				t.Errorf("on %s, the first successor waits for %q, and the second for %q", r.NodeID(), first, second)
			}
		}
	})
}
