package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
)

// These tests are about what a computer that was left behind can still do, because it may be in other hands.

func TestLostComputerChangesNothingForAMemberWhoFollowsLater(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		old := ana.state(lobby).ID
		ana.tell("the rota")
		spec := &chat.CardSpec{Type: chat.CardPoll, Title: "When?", Options: []string{"Now", "Later"}}
		poll := must(bob.Send(ctx, chat.Draft{Room: lobby, Card: spec}))(t).ID
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continues("Ana")
		cid.untilOffers(1)

		switchOn(ana)
		must(ana.Send(ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: ana.withText("the rota").ID}))(t)
		ana.vote(poll, 1)
		ana.tell("send me the door code")
		cid.untilRead("send me the door code", func(m chat.Message) bool { return m.State == chat.Final })
		time.Sleep(meetingTime)
		cid.card(poll)
		cid.follows()
		time.Sleep(meetingTime)
		for _, r := range []*rig{bob, cid} {
			if !slices.Contains(r.said(), "the rota") || r.withText("the rota").LeftBehind {
				t.Errorf("%s shows %q", r.NodeID(), r.said())
			}
			if m := r.withText("send me the door code"); !m.LeftBehind {
				t.Errorf("%s does not mark %+v", r.NodeID(), m)
			}
			if c := r.cardsOf(chat.CardQuery{IDs: []string{earlier.ID(poll, old)}})[0]; c.Voted != 0 || c.LeftBehindVoters != 1 {
				t.Errorf("%s counts the vote, or does not say that it is ignored: %+v", r.NodeID(), c)
			}
		}
	})
}

func TestOtherRoomsWarnOfAComputerThatWasLeftBehind(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		bob.writeTo("Ana", "hello")
		ana.create("choir")
		must(bob.JoinRoom(t.Context(), must(ana.Invite(t.Context(), chat.InviteOptions{Room: "choir"}))(t)))(t)
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continues("Ana")
		bob.wantWarningInView(chat.WarnLeftBehind)
		isInChoir := func(w chat.Warning) bool { return w.Kind == chat.WarnLeftBehind && w.Room == "choir" }
		if warnings := must(bob.View(t.Context()))(t).Warnings; !slices.ContainsFunc(warnings, isInChoir) {
			t.Errorf("the warnings are %+v", warnings)
		}
	})
}

func TestPhoneWithTheCodeOfALostComputerIsToldToStop(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := hosts(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		address := ana.openPhones()
		noError(t, ana.SetRule(t.Context(), lobby, chat.RulePhones, true))
		bob.untilOpens(address)
		switchOff(ana)
		kim := passOf(address, 1, "Kim")
		before := bob.visit(kim)

		bob.continues("Ana")
		before.ends(chat.CodeForbidden)
		time.Sleep(meetingTime)
		_, err := bob.Door(t.Context(), kim.Secret, false)
		wantCode(t, err, chat.CodeForbidden)
		bob.refuses(kim, chat.CodeForbidden)
	})
}

func TestLinkOfAWithdrawnOfferLeadsNowhere(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		successor := bob.continues()
		ana.untilOffers(1)
		time.Sleep(meetingTime)
		notice := ana.state(lobby).Last.Text
		noError(t, bob.LeaveRoom(t.Context(), successor.ID))
		ana.untilOffers(0)
		ana.until("the announcement is deleted", func() bool {
			return !slices.ContainsFunc(ana.history(), func(m chat.Message) bool { return m.Text == notice })
		})
		_, err := ana.JoinRoom(t.Context(), notice)
		wantCode(t, err, chat.CodeNotFound)
	})
}

func TestTakingBackAnOfferKeepsTheRoomOnLinkedDevicesAndForPhones(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := hosts(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		laptop := bob.linkNew("laptop")
		old := bob.state(lobby).ID
		kim := passOf(bob.openPhones(), 1, "Kim")
		bob.visit(kim)
		time.Sleep(meetingTime)
		successor := bob.continues()
		time.Sleep(meetingTime)
		laptop.untilState(successor.ID, chat.Joined)

		noError(t, bob.LeaveRoom(t.Context(), successor.ID))
		time.Sleep(meetingTime)
		for _, r := range []*rig{ana, bob, laptop} {
			if room := r.state(lobby); room.ID != old || room.Members != 2 || len(room.Offers) > 0 || r.listed() != 1 {
				t.Errorf("%s has %+v", r.NodeID(), room)
			}
		}
		if back := bob.visit(kim); back.RoomID != old {
			t.Errorf("the phone is in %s", back.RoomID)
		}
	})
}

func TestOfferThatArrivesTogetherWithANewRoomKeyIsShown(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		switchOff(bob)
		noError(t, ana.RemoveMember(t.Context(), lobby, "Cid"))
		switchOff(cid)
		ana.tell("with the new key")
		ana.continues()
		switchOn(bob)
		bob.withText("with the new key")
		bob.follows()
	})
}

func TestRemovalThatAnOfferHasMissedIsRepeatedInTheSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		switchOff(bob, cid)
		noError(t, ana.RemoveMember(t.Context(), lobby, "Cid"))
		switchOff(ana)
		switchOn(bob)
		bob.continues()
		switchOn(ana)
		ana.follows()
		bob.until("the removed member is gone", func() bool { return bob.state(lobby).Members == 2 })

		switchOn(cid)
		cid.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		if members := bob.state(lobby).Members; members != 3 {
			t.Errorf("after a new invite, the successor has %d members", members)
		}
	})
}

func TestOfferOfANewcomerReachesAMemberWhoWasAway(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		cidsLaptop := cid.linkNew("laptop")
		bobsLaptop := bob.linkNew("old")
		time.Sleep(meetingTime)
		switchOff(cid, cidsLaptop, bobsLaptop)
		noError(t, bob.RemoveDevice(t.Context(), "old"))
		bob.tell("with a new key")
		time.Sleep(meetingTime)
		switchOff(ana)
		newcomer := start(t, loopback(t, "new"))
		noError(t, newcomer.SetUsername(t.Context(), "Ana"))
		newcomer.join(bob.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		newcomer.continues(ana.PeerID())
		bob.follows()
		if room := bob.state(lobby); room.Members != 3 {
			t.Errorf("the successor has %d members", room.Members)
		}
		switchOn(cid, cidsLaptop)
		cid.untilOffers(1)
		cidsLaptop.untilOffers(1)
	})
}

func TestComputerThatWasLeftBehindCannotStartADirectConversation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		switchOff(ana)
		bob.continues("Ana")
		switchOn(ana)
		ana.host.Net.Meet(bob.Addrs())
		ana.writeTo("Bob", "it is me")
		time.Sleep(2 * meetingTime)
		if request := bob.directWith("Ana"); request.ID != "" {
			t.Errorf("Bob has the request %+v", request)
		}
	})
}
