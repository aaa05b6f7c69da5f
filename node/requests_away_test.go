package node

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// askedAtBob returns three stopped nodes. Carla has asked Bob to let her in while Ana, the administrator, was off.
func askedAtBob(t *testing.T, o chat.InviteOptions) (ana, bob, carla *rig, link invite.Link) {
	t.Helper()
	ana, bob = strict(t)
	link = bob.linkTo(o)
	time.Sleep(time.Second)
	ana.stop()
	carla, _ = knocks(t, "n3", link.String())
	switchOff(bob, carla)
	return ana, bob, carla, link
}

func (r *rig) wantState(state chat.RoomState, reason chat.WaitReason) {
	r.t.Helper()
	if got := r.state(lobby); got.State != state || got.Waiting.Reason != reason {
		r.t.Fatalf("%s is %s and waits for %q, want %s and %q", r.NodeID(), got.State, got.Waiting.Reason, state, reason)
	}
}

func (r *rig) wantNewcomers(count int) {
	r.t.Helper()
	if got := r.state(lobby).Newcomers; len(got) != count {
		r.t.Fatalf("%s is asked about %+v, want %d newcomers", r.NodeID(), got, count)
	}
}

func (r *rig) acceptsCarla() {
	r.t.Helper()
	r.succeeds(r.AcceptNewcomer(r.t.Context(), lobby, "Carla"))
}

// wantToGetIn checks that a stopped newcomer joins when it meets a stopped member.
func (r *rig) wantToGetIn(member *rig) {
	r.t.Helper()
	switchOn(r, member)
	r.untilState(lobby, chat.Joined)
}

func TestJoinRequestOutlivesItsInviteAlongAChainOfMeetings(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, link := askedAtBob(t, chat.InviteOptions{Expires: time.Hour})
		time.Sleep(aWeek)
		carla.workAlone(func() {
			time.Sleep(time.Minute)
			carla.wantState(chat.Joining, chat.WaitInviters)
			if !carla.state(lobby).Waiting.Recorded {
				t.Error("after a restart, Carla is not told that a member has her request")
			}
		})
		switchOn(ana, carla)
		time.Sleep(10 * time.Minute)
		carla.wantState(chat.Joining, chat.WaitInvite)
		switchOff(ana, carla)

		switchOn(bob, carla)
		time.Sleep(meetingTime)
		carla.wantState(chat.Joining, chat.WaitApproval)
		stranger := wire.JoinRequest{Origin: ordering.Origin{Device: ordering.DeviceKey{7}}, Waits: true}
		if got := bob.receivesRequest(link, stranger); got.Refused != wire.RefusedExpired {
			t.Errorf("a new request with the expired invite is answered with %+v", got)
		}
		switchOff(bob, carla)

		meetBriefly(bob, ana)
		time.Sleep(aWeek)
		ana.workAlone(func() {
			ana.wantNewcomers(1)
			ana.acceptsCarla()
		})
		meetBriefly(ana, bob)
		time.Sleep(aWeek)
		carla.wantToGetIn(bob)
		bob.untilShown(carla.say("thank you").ID)

		// The request does not come back when Carla leaves.
		carla.succeeds(carla.LeaveRoom(t.Context(), lobby))
		switchOff(bob, carla)
		meetBriefly(ana, bob)
		ana.workAlone(func() { ana.wantNewcomers(0) })
	})
}

func TestRefusalReachesAnAbsentNewcomerThroughAnotherMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, link := askedAtBob(t, chat.InviteOptions{Expires: time.Hour})
		meetBriefly(bob, ana)
		ana.workAlone(func() {
			ana.succeeds(ana.RefuseNewcomer(t.Context(), lobby, "Carla"))
			ana.succeeds(ana.RevokeInvite(t.Context(), lobby, invites.ID(link.PublicKey()))) // the refusal stays the reason
		})
		time.Sleep(2 * aWeek)
		meetBriefly(ana, bob)
		meetBriefly(bob, carla)
		carla.workAlone(func() { carla.wantState(chat.Failed, chat.WaitDeclined) })
		ana.workAlone(func() { ana.wantNewcomers(0) })
	})
}

func TestWaitingNewcomerLearnsWhyItsExpiredInviteEnded(t *testing.T) {
	t.Parallel()
	ends := map[chat.WaitReason]func(ana *rig, link invite.Link){
		chat.WaitRevoked: func(ana *rig, link invite.Link) {
			ana.succeeds(ana.RevokeInvite(ana.t.Context(), lobby, invites.ID(link.PublicKey())))
		},
		chat.WaitUsedUp: func(ana *rig, link invite.Link) {
			ana.receivesRequest(link, wire.JoinRequest{Origin: ordering.Origin{Device: ordering.DeviceKey{7}}})
			ana.succeeds(ana.AcceptNewcomer(ana.t.Context(), lobby, "n7"))
		},
	}
	for reason, end := range ends {
		t.Run(string(reason), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, bob, carla, link := askedAtBob(t, chat.InviteOptions{Expires: time.Hour, Uses: 1})
				meetBriefly(bob, ana)
				ana.workAlone(func() {
					ana.wantNewcomers(1)
					end(ana, link)
					ana.wantNewcomers(0)
				})
				time.Sleep(aWeek)
				meetBriefly(ana, bob)
				meetBriefly(bob, carla)
				carla.workAlone(func() { carla.wantState(chat.Failed, reason) })
			})
		})
	}
}

func TestNewcomerGetsInIfAcceptedBeforeTheAdminKnewOfTheRevocation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, link := askedAtBob(t, chat.InviteOptions{})
		meetBriefly(bob, ana)
		ana.workAlone(ana.acceptsCarla)
		bob.workAlone(func() { bob.succeeds(bob.RevokeInvite(t.Context(), lobby, invites.ID(link.PublicKey()))) })
		meetBriefly(bob, carla)
		carla.workAlone(func() { carla.wantState(chat.Failed, chat.WaitRevoked) })
		time.Sleep(replica.RefusalPollDuration + host.Day)
		carla.wantToGetIn(ana)
	})
}

func TestWaitingNewcomerSendsLittleAndStillGetsInSoon(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const maxBytesPerMinute = 1_200
		ana, bob := strict(t)
		bob.stop()
		carla, _ := knocks(t, "n3", ana.onlyBy())
		time.Sleep(5 * time.Minute)
		if perMinute := carla.sentPerMinute(10 * time.Minute); perMinute > maxBytesPerMinute {
			t.Errorf("the newcomer sends %d bytes a minute, want at most %d", perMinute, maxBytesPerMinute)
		}
		ana.acceptsCarla()
		time.Sleep(20 * time.Second)
		carla.wantState(chat.Joined, "")
	})
}

func TestUnansweredJoinRequestLapsesOnBothSides(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, _ := askedAtBob(t, chat.InviteOptions{Expires: time.Hour})
		meetBriefly(bob, ana)
		time.Sleep(replica.RequestGrace)
		ana.workAlone(func() { ana.wantNewcomers(1) })
		time.Sleep(time.Hour)
		ana.workAlone(func() { ana.wantNewcomers(0) })
		carla.workAlone(func() {
			time.Sleep(time.Minute)
			carla.wantState(chat.Failed, chat.WaitExpired)
		})
	})
}

// A newcomer that runs an earlier version gives up when its invite expires.
func TestJoinRequestOfAnEarlierVersionEndsWithItsInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _ := strict(t)
		link := ana.linkTo(chat.InviteOptions{Expires: time.Minute})
		ana.receivesRequest(link, wire.JoinRequest{Origin: ordering.Origin{Device: ordering.DeviceKey{7}}})
		ana.untilNewcomers(1)
		time.Sleep(time.Minute)
		wantCode(t, ana.AcceptNewcomer(t.Context(), lobby, "n7"), chat.CodeNotFound)
		ana.wantNewcomers(0)
	})
}

// A member that runs an earlier version drops the flag Waits when it forwards a request.
func TestJoinRequestOutlivesItsInviteAlthoughItFirstCameThroughAnEarlierVersion(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _ := strict(t)
		link := ana.linkTo(chat.InviteOptions{Expires: time.Minute})
		for _, waits := range []bool{false, true} {
			ana.receivesRequest(link, wire.JoinRequest{Origin: ordering.Origin{Device: ordering.DeviceKey{7}}, Waits: waits})
		}
		time.Sleep(time.Minute)
		ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "n7"))
	})
}

func TestWaitingNewcomerGetsInAfterItsInviteExpiredIfApprovalIsSwitchedOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, _ := askedAtBob(t, chat.InviteOptions{Expires: time.Hour})
		time.Sleep(aWeek)
		ana.workAlone(func() { ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, false)) })
		meetBriefly(ana, bob)
		ana.workAlone(func() { ana.wantNewcomers(0) })
		carla.wantToGetIn(bob)
	})
}

func TestJoinRequestAtAPupilWaitsForTheAbsentTeacher(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleClass, true))
		link := ana.invite(chat.InviteOptions{Expires: time.Hour})
		time.Sleep(time.Second)
		ana.stop()
		carla, _ := knocks(t, "n3", link)
		switchOff(bob, carla)
		time.Sleep(aWeek)
		meetBriefly(bob, ana)
		ana.workAlone(ana.acceptsCarla)
		carla.wantToGetIn(ana)
	})
}

func TestCancelledJoinRequestIsWithdrawnAtTheNextMeeting(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, link := askedAtBob(t, chat.InviteOptions{})
		carla.workAlone(func() {
			carla.succeeds(carla.LeaveRoom(t.Context(), lobby))
			carla.wantNoRooms()
			if err := carla.DeleteRoom(t.Context(), lobby, false); err == nil || !strings.Contains(err.Error(), "withdrew") {
				t.Errorf("deleting the request gives %v", err)
			}
		})
		meetBriefly(carla, bob)
		meetBriefly(bob, ana)
		carla.workAlone(carla.wantNoRooms)
		ana.workAlone(func() { ana.wantNewcomers(0) })

		switchOn(ana, carla)
		must(carla.JoinRoom(t.Context(), link.String()))(t)
		ana.untilNewcomers(1)
		ana.acceptsCarla()
		carla.untilState(lobby, chat.Joined)
	})
}

func TestNewcomerThatIsAcceptedAfterDeletingItsRequestLeavesAtTheNextMeeting(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, _ := askedAtBob(t, chat.InviteOptions{})
		meetBriefly(bob, ana)
		carla.workAlone(func() { carla.succeeds(carla.LeaveRoom(t.Context(), lobby)) })
		meetBriefly(carla, bob)
		carla.workAlone(func() {
			carla.until("the request is deleted", func() bool { return carla.rooms.RoomCount() == 0 })
		})

		switchOn(ana)
		ana.acceptsCarla()
		ana.wantMembers(3)
		switchOn(carla)
		carla.host.Net.Meet(ana.Addrs())
		time.Sleep(time.Minute)
		ana.wantMembers(2)
		carla.wantNoRooms()
		carla.until("the room is deleted again", func() bool { return carla.rooms.RoomCount() == 0 })
	})
}

func TestNewcomerThatAsksAgainDuringItsWithdrawalIsNotRefused(t *testing.T) {
	t.Parallel()
	for _, delay := range []time.Duration{0, time.Millisecond, 100 * time.Millisecond, time.Second, 3 * time.Second} {
		inVirtualTime(t, func(t *testing.T) {
			ana, bob := strict(t)
			link := bob.linkTo(chat.InviteOptions{})
			time.Sleep(time.Second)
			carla, _ := knocks(t, "n3", link.String())
			carla.succeeds(carla.LeaveRoom(t.Context(), lobby))
			time.Sleep(delay)
			must(carla.JoinRoom(t.Context(), link.String()))(t)
			time.Sleep(time.Minute)
			carla.wantState(chat.Joining, chat.WaitApproval)
			ana.wantNewcomers(1)
		})
	}
}

func TestWithdrawalThatANewRequestHasOvertakenIsIgnored(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _ := strict(t)
		link := ana.linkTo(chat.InviteOptions{})
		newcomer := ordering.Origin{Device: ordering.DeviceKey{7}}
		start := time.Now()
		for _, step := range []struct {
			sent      time.Duration
			withdrawn bool
			listed    int
		}{
			{0, false, 1},
			{time.Second, true, 0},
			{3 * time.Second, false, 1},
			{2 * time.Second, true, 1},
			{5 * time.Second, false, 1},
			{4 * time.Second, true, 1},
			{-time.Hour, true, 0}, // the newcomer's clock was set back
		} {
			sent := start.Add(step.sent).UnixMilli()
			ana.receivesRequest(link, wire.JoinRequest{
				Origin: newcomer, TimeMS: sent, Waits: true, Look: step.withdrawn, Withdrawn: step.withdrawn,
			})
			time.Sleep(time.Second)
			ana.wantNewcomers(step.listed)
		}
	})
}

func TestNewcomerThatCancelledAfterItsAdmissionLeavesTheRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, _ := askedAtBob(t, chat.InviteOptions{})
		meetBriefly(bob, ana)
		ana.workAlone(ana.acceptsCarla)
		carla.workAlone(func() { carla.succeeds(carla.LeaveRoom(t.Context(), lobby)) })
		meetBriefly(carla, ana)
		carla.workAlone(carla.wantNoRooms)
		ana.workAlone(func() { ana.wantMembers(2) })
	})
}

func (r *rig) wantNoRooms() {
	r.t.Helper()
	if rooms := must(r.Rooms(r.t.Context()))(r.t); len(rooms) > 0 {
		r.t.Fatalf("%s lists %+v", r.NodeID(), rooms)
	}
}

func (r *rig) wantMembers(count int) {
	r.t.Helper()
	if got := r.state(lobby).Members; got != count {
		r.t.Fatalf("%s counts %d members, want %d", r.NodeID(), got, count)
	}
}

// The mailbox cannot admit anybody, so its word that the request came in time is not enough.
func TestNewcomerThatCancelledAfterItsAdmissionGivesNoTick(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, _ := askedAtBob(t, chat.InviteOptions{})
		meetBriefly(bob, ana)
		ana.workAlone(ana.acceptsCarla)
		carla.workAlone(func() { carla.succeeds(carla.LeaveRoom(t.Context(), lobby)) })
		switchOn(ana)
		id := ana.say("dinner is at eight").ID
		switchOn(carla)
		time.Sleep(meetingTime)
		ana.wantMembers(2)
		if m := ana.untilShown(id); m.Received != 1 {
			t.Errorf("%d computers are said to have the message", m.Received)
		}
	})
}

func TestJoinRequestAtAMailboxNeedsApprovalOnceItsInviteHasExpired(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		invite := ana.invite(chat.InviteOptions{Expires: time.Hour})
		ana.untilKept(box, lobby)
		ana.stop()
		carla := leavesRequest(t, invite)
		box.stop()
		time.Sleep(aWeek)

		box = box.atSameAddress()
		carla.workAlone(func() {
			time.Sleep(time.Minute)
			carla.wantState(chat.Joining, chat.WaitMailbox)
		})
		ana.workAlone(func() {
			ana.untilNewcomers(1)
			ana.wantMembers(1)
			ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "n3"))
			box.until("the newcomer's key waits", func() bool { return box.grantsTo(box.kept(), carla) })
		})
		carla.again().untilInside(lobby)
	})
}

func TestMessagesBetweenAnAdmissionAndTheFirstVisitAreUnread(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		ana.tell("before the admission")
		invite := ana.invite(chat.InviteOptions{})
		ana.untilKept(box, lobby)
		ana.stop()
		carla := leavesRequest(t, invite)
		ana.workAlone(func() {
			ana.untilNewcomers(1)
			ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "n3"))
			ana.tell("please pay the rent")
			ana.untilKept(box, lobby)
			time.Sleep(meetingTime)
		})
		carla = carla.again()
		carla.untilInside(lobby)
		time.Sleep(meetingTime)
		if room := carla.state(lobby); room.Unread != 1 || room.FirstUnread != carla.withText("please pay the rent").ID {
			t.Errorf("the newcomer has %d unread messages, from %q", room.Unread, room.FirstUnread)
		}
	})
}

func TestPhoneIsAcceptedAlthoughItsPageAndTheAdminAreNeverOnTogether(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		ana, bea := nodes[0], nodes[1]
		rule(chat.RuleAsk, true, ana, bea)
		ana.stop()
		address := bea.openPhones()
		page := bea.ask(passOf(address, 1, "Kim"))
		page.waits(chat.WaitApproval, true)
		page.close()
		time.Sleep(time.Second)
		bea.stop()

		time.Sleep(host.Day)
		meetBriefly(bea, ana)
		ana.workAlone(func() { ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "Kim")) })
		time.Sleep(2 * host.Day)
		meetBriefly(ana, bea)
		switchOn(bea)
		bea.ask(passOf(address, 1, "Kim")).comesIn()
	})
}

func TestRefusalHoldsAlthoughApprovalIsSwitchedOffBeforeTheNewcomerHearsOfIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, _ := askedAtBob(t, chat.InviteOptions{})
		meetBriefly(bob, ana)
		ana.workAlone(func() {
			ana.succeeds(ana.RefuseNewcomer(t.Context(), lobby, "Carla"))
			ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, false))
		})
		meetBriefly(ana, bob)
		meetBriefly(bob, carla)
		carla.workAlone(func() { carla.wantState(chat.Failed, chat.WaitDeclined) })
	})
}

func TestRecordedRequestOfARemovedMemberWaitsForTheAnswerOfAnotherAdministrator(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := nodes[0], nodes[1], nodes[2], nodes[3]
		ana.promote(bob)
		ana.remove(dee)
		time.Sleep(meetingTime)
		link := ana.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		time.Sleep(meetingTime)
		must(dee.JoinRoom(t.Context(), link))(t)
		time.Sleep(meetingTime)
		switchOff(dee, cid)
		meetBriefly(bob, cid)

		switchOn(bob, dee)
		time.Sleep(meetingTime)
		bob.wantMembers(3)
		bob.untilNewcomers(1)
		bob.succeeds(bob.AcceptNewcomer(t.Context(), lobby, "Dee"))
		dee.until("it is a member again", func() bool { return dee.state(lobby).State == chat.Joined })
	})
}

func TestUnacceptedDirectConversationFollowsARenameInTheGroup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.workAlone(func() { bob.succeeds(bob.SetUsername(t.Context(), "Robert")) })
		meetBriefly(bob, cid)
		switchOn(ana)
		room, _ := ana.writeTo("Bob", "oi")
		switchOn(cid)
		ana.until("the title has changed", func() bool { return ana.state(room).Name == "Robert" })
		switchOff(ana, cid)
		switchOn(ana)
		ana.until("the title is the same after a restart", func() bool { return ana.state(room).Name == "Robert" })
	})
}

func TestAcceptedDirectConversationFollowsARenameInTheGroup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(ana, bob)
		room, _ := ana.writeTo("Bob", "oi")
		bob.untilDirect(room, chat.WaitRequest, "oi")
		bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
		ana.untilDirect(room, "", "oi")
		switchOff(ana, bob)
		bob.workAlone(func() { bob.succeeds(bob.SetUsername(t.Context(), "Bert")) })
		meetBriefly(bob, cid)
		switchOn(ana, cid)
		ana.until("the title has changed", func() bool { return ana.state(room).Name == "Bert" })
		switchOff(ana, cid)
		switchOn(ana)
		ana.until("the title is the same after a restart", func() bool { return ana.state(room).Name == "Bert" })
	})
}

func TestNewcomerThatCancelledAfterItsAdmissionKeepsNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, carla, _ := askedAtBob(t, chat.InviteOptions{})
		meetBriefly(bob, ana)
		ana.workAlone(ana.acceptsCarla)
		var room string
		carla.workAlone(func() {
			room = carla.state(lobby).ID
			carla.succeeds(carla.LeaveRoom(t.Context(), lobby))
		})
		switchOn(ana, carla)
		ana.sendsVideo()
		time.Sleep(meetingTime)
		ana.wantMembers(2)
		carla.wantRoomOnDisk(room, false)
		carla.wantCarried(0)
	})
}

func TestAdministratorWhoDidNotMakeTheInviteIsAskedAboutARemovedMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := nodes[0], nodes[1], nodes[2], nodes[3]
		ana.promote(bob)
		ana.remove(dee)
		time.Sleep(meetingTime)
		link := ana.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		time.Sleep(meetingTime)
		must(dee.JoinRoom(t.Context(), link))(t)
		time.Sleep(meetingTime)
		switchOff(cid)

		switchOn(bob) // Bob lacks the request that Cid has recorded
		time.Sleep(meetingTime)
		bob.wantMembers(3)
		bob.untilNewcomers(1)
		bob.succeeds(bob.AcceptNewcomer(t.Context(), lobby, "Dee"))
		time.Sleep(meetingTime)
		switchOff(bob, dee)

		meetBriefly(ana, cid)
		ana.workAlone(func() { ana.succeeds(ana.RefuseNewcomer(t.Context(), lobby, "Dee")) })
		switchOn(ana, bob)
		time.Sleep(meetingTime)
		for _, r := range []*rig{ana, bob} {
			if name, _ := r.warned(chat.WarnStray); name != "Dee" {
				t.Errorf("%s is warned of %q, want Dee", r.NodeID(), name)
			}
		}
	})
}
