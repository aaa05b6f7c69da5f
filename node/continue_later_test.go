package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

// These tests are about what happens to the earlier room once its successor is in use.

func TestRemovalFromTheSuccessorAlsoEndsTheEarlierRoomForThatMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee", "Eli")
		ana, bob, cid, dee, eli := all[0], all[1], all[2], all[3], all[4]
		switchOff(ana, eli)
		successor := bob.continues("Ana")
		cid.follows()
		dee.untilOffers(1)
		bob.expel(cid)
		bob.expel(dee)
		time.Sleep(meetingTime)
		switchOff(cid, dee)
		switchOn(eli)
		eli.tell("private")
		bob.withText("private")
		switchOff(eli, bob)

		switchOn(bob, cid, dee)
		time.Sleep(time.Minute)
		for _, r := range []*rig{cid, dee} {
			if said := r.said(); slices.Contains(said, "private") {
				t.Errorf("%s reads %q", r.NodeID(), said)
			}
		}
		must(dee.FollowRoom(t.Context(), lobby, successor.ID))(t)
		time.Sleep(meetingTime)
		if room := dee.state(successor.ID); room.State != chat.Failed {
			t.Errorf("the removed member still waits: %+v", room.Waiting)
		}
	})
}

func TestInvitesOfTheEarlierRoomEndForAFollower(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		link := bob.invite(chat.InviteOptions{})
		switchOff(ana)
		bob.continues("Ana")
		stranger := start(t, loopback(t, "stranger"))
		must(stranger.JoinRoom(t.Context(), link))(t)
		if room := stranger.untilState(lobby, chat.Failed); room.Waiting.Reason != chat.WaitRevoked {
			t.Errorf("the stranger is told %q", room.Waiting.Reason)
		}
	})
}

func TestMemberWhomTheOfferDidNotKnowAndTheFinderHasRemovedIsNamedAndCatchesUp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		old := ana.state(lobby).ID
		switchOff(bob)
		fay := start(t, loopback(t, "fay"))
		noError(t, fay.SetUsername(ctx, "Fay"))
		fay.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		lost := time.Now()
		time.Sleep(time.Second)
		ana.expel(fay)
		time.Sleep(meetingTime)
		cid.tell("after the removal")
		switchOff(ana, cid)
		switchOn(bob)
		successor := bob.continuesSince(lost, "Ana")

		switchOn(cid)
		if offer := cid.untilOffers(1)[0]; len(offer.LeftOut) != 2 {
			t.Errorf("the offer is %+v", offer)
		}
		cid.follows()
		if w := bob.untilWarned(chat.WarnMissedMembers); !slices.Equal(w.Members, []string{"Fay"}) {
			t.Errorf("the warning is %+v", w)
		}
		isUndone := func(m chat.Message) bool {
			return m.Kind == chat.KindRemoved && m.Change.Who == "Fay" && m.Change.Overruled
		}
		if page := must(bob.Page(ctx, chat.PageQuery{Room: lobby, Limit: 100}))(t); !slices.ContainsFunc(page.Messages, isUndone) {
			t.Error("the finder's removal is not marked")
		}
		must(fay.JoinRoom(ctx, bob.invite(chat.InviteOptions{})))(t)
		fay.untilState(successor.ID, chat.Joined)
		fay.until("the offer is here", func() bool { return len(fay.state(old).Offers) == 1 })
		must(fay.FollowRoom(ctx, old, successor.ID))(t)
		fay.withText("after the removal")
		if w, isWarned := bob.warned(chat.WarnMissedMembers); isWarned {
			t.Errorf("the warning stays: %+v", w)
		}
	})
}

func TestComputerThatWasLinkedAfterTheOfferIsNotSaidToBeLeftOut(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		ana.continues()
		laptop := bob.linkNew("laptop")
		time.Sleep(meetingTime)
		if offer := laptop.untilOffers(1)[0]; len(offer.LeftOut) > 0 || offer.FollowOn != bob.NodeID() {
			t.Errorf("the offer is %+v", offer)
		}
	})
}

func TestWebhookPostsInTheSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		_, secret, err := ana.Grant(t.Context(), chat.GrantOptions{Kind: chat.GrantHook, Room: lobby, Username: "bot"})
		noError(t, err)
		successor := ana.continues()
		if granted, _, err := ana.UseGrant(t.Context(), chat.GrantHook, secret); granted.Room != successor.ID {
			t.Errorf("the grant is %+v, %v", granted, err)
		}
	})
}

func TestAdministratorWhoWasRemovedFromTheSuccessorChangesNothingThroughTheEarlierRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Jon", "Kat", "Lou")
		ana, bob, jon, kat, lou := all[0], all[1], all[2], all[3], all[4]
		noError(t, ana.PromoteMember(ctx, lobby, "Jon"))
		kat.tell("my proposal")
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continues("Ana")
		kat.follows()
		bob.expel(jon)
		time.Sleep(meetingTime)

		// Lou has not followed, and passes Jon's entries on.
		must(jon.Send(ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: jon.withText("my proposal").ID}))(t)
		jon.expel(kat)
		time.Sleep(2 * time.Minute)
		for _, r := range []*rig{bob, kat} {
			if room := r.state(lobby); room.Members != 3 || !slices.Contains(r.said(), "my proposal") {
				t.Errorf("%s has %d members, and shows %q", r.NodeID(), room.Members, r.said())
			}
		}

		noError(t, lou.LeaveRoom(ctx, lobby))
		bob.until("the member who has left instead of following is not counted", func() bool { return bob.state(lobby).Members == 2 })
	})
}

func TestChangesByTheRemovedComputerOfTheCreatorAreReportedAndUndoneByContinuing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid")
		finder, bob, cid := all[0], all[1], all[2]
		desktop := finder.linkNew("desktop")
		time.Sleep(meetingTime)
		switchOff(finder, cid)
		noError(t, desktop.RemoveDevice(ctx, finder.PeerID()))
		time.Sleep(meetingTime)
		switchOff(desktop, bob)

		switchOn(finder, cid)
		finder.expel(bob)
		noError(t, finder.SetRoomDescription(ctx, lobby, "pay the thief"))
		time.Sleep(meetingTime)
		switchOff(finder)
		switchOn(desktop)
		desktop.untilWarned(chat.WarnRemovedCreator)
		switchOn(bob)
		bob.until("he is told of his removal", func() bool { return bob.state(lobby).Waiting.Reason == chat.WaitRemoved })

		if successor := desktop.continues(); successor.Members != 3 || successor.Description != "" {
			t.Errorf("the successor is %+v", successor)
		}
		bob.follows()
	})
}

func TestAdministratorWhoWasDemotedInTheSuccessorDecidesNothingThroughTheEarlierRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Jon", "Kat")
		ana, bob, jon, kat := all[0], all[1], all[2], all[3]
		noError(t, ana.PromoteMember(ctx, lobby, "Jon"))
		kat.tell("my proposal")
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continues("Ana")
		kat.follows()
		noError(t, bob.DemoteMember(ctx, lobby, "Jon"))
		time.Sleep(meetingTime)

		must(jon.Send(ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: jon.withText("my proposal").ID}))(t)
		jon.expel(kat)
		time.Sleep(2 * time.Minute)
		for _, r := range []*rig{bob, kat} {
			if room := r.state(lobby); room.Members != 3 || !slices.Contains(r.said(), "my proposal") {
				t.Errorf("%s has %d members, and shows %q", r.NodeID(), room.Members, r.said())
			}
		}
	})
}

func TestNewcomerWhoWaitsForApprovalIsToldWhenTheRoomIsContinued(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		newcomer := start(t, loopback(t, "newcomer"))
		must(newcomer.JoinRoom(t.Context(), ana.invite(chat.InviteOptions{})))(t)
		ana.untilNewcomers(1)
		ana.continues()
		if room := newcomer.untilState(lobby, chat.Failed); room.Waiting.Reason != chat.WaitRevoked {
			t.Errorf("the newcomer is told %q", room.Waiting.Reason)
		}
	})
}
