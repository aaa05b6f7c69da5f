package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
	"tertulia/node/internal/devices"
	"tertulia/ordering"
)

// bobWithLaptopOff returns Ana, and Bob's two devices, of which the laptop is stopped.
func bobWithLaptopOff(t *testing.T) (ana, desk, laptop *rig) {
	ana, desk = anaWithBob(t)
	laptop = desk.linkNew("laptop")
	ana.untilLinked(laptop)
	laptop.until("nothing is open", func() bool { return len(devices.WantedRooms(laptop.people.Linked.Book())) == 0 })
	laptop.stop()
	desk.succeeds(desk.LeaveRoom(t.Context(), lobby))
	ana.until("the desk has left", func() bool { return ana.inner().View().Former(desk.device()) })
	return ana, desk, laptop
}

func (r *rig) countLines(kind chat.Kind) int {
	return len(slices.DeleteFunc(r.lines(), func(m chat.Message) bool { return m.Kind != kind }))
}

func TestLinkedDeviceLeavesRoomOnLearningThatItsUserLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk, laptop := bobWithLaptopOff(t)
		desk.stop()
		laptop = laptop.again()
		laptop.host.Net.Meet(ana.Addrs())
		ana.until("the laptop has left", func() bool { return ana.inner().View().Former(laptop.device()) })
		laptop.until("it lists the room no more", func() bool { return len(must(laptop.Rooms(t.Context()))(t)) == 0 })
		if got := ana.countLines(chat.KindLeft); got != 1 {
			t.Errorf("Bob left %d times", got)
		}

		// Neither the old line nor the desk's old choice undoes a return.
		laptop.join(ana.invite(chat.InviteOptions{}))
		desk = desk.again()
		desk.host.Net.Meet(laptop.Addrs())
		desk.untilInside(lobby)
		laptop.untilShown(desk.say("back again").ID)
	})
}

func TestADeviceStaysIfItsPersonLeftAndReturnedWhileItWasOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk, laptop := bobWithLaptopOff(t)
		desk.join(ana.invite(chat.InviteOptions{}))
		back := ana.untilShown(desk.say("back again").ID)
		desk.stop()
		laptop = laptop.again()
		laptop.host.Net.Meet(ana.Addrs())
		laptop.untilShown(back.ID)
		desk = desk.again()
		desk.host.Net.Meet(laptop.Addrs())
		desk.succeeds(desk.SetUsername(t.Context(), "Robert"))
		laptop.until("it has followed the desk", func() bool { return laptop.people.Chosen() == "Robert" })
		if !desk.isInside(lobby) || !laptop.isInside(lobby) || ana.inner().View().Former(laptop.device()) {
			t.Error("a device has left")
		}
	})
}

func TestLastAdminLeavingEndsApprovalRuleWithSystemLine(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		laptop := ana.linkNew("laptop") // it is an administrator, too, and does not stay
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		laptop.stop()
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		bob.until("a line says that approval has ended", func() bool { return bob.countLines(chat.KindRule) == 2 && len(bob.state(lobby).Rules) == 0 })
		givesReason := func(m chat.Message) bool {
			return rowview.RowOf(locale.English, &m).Text == phrase.AskLapsed
		}
		if !slices.ContainsFunc(bob.lines(), givesReason) {
			t.Error("the line does not give the reason")
		}
	})
}

func TestMembersAreWarnedIfApprovalRuleLapsesWithoutSystemLine(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		bob.until("he has the rule", func() bool { return len(bob.state(lobby).Rules) == 1 })
		applicant := start(t, loopback(t, "applicant"))
		id := must(applicant.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t).ID
		ana.untilNewcomers(1)
		ana.succeeds(ana.inner().Resign(t.Context())) // as an earlier version leaves
		bob.until("he is warned", func() bool { _, ok := bob.warned(chat.WarnNoApproval); return ok })

		applicant.until("the request has ended", func() bool { return applicant.state(id).State != chat.Joining })
		if room := applicant.state(id); room.Waiting.Reason != chat.WaitRevoked {
			t.Fatalf("nobody has approved the applicant, whose room is %+v", room)
		}
		applicant.join(bob.invite(chat.InviteOptions{}))
	})
}

func TestRestoredDeviceReportsWaitingForLinkedDeviceInsteadOfStall(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana")[0]
		ana.linkNew("laptop").stop()
		ana.untilFinal(ana.say("before").ID)
		dir := ana.backup()
		ana.stop()
		ana = ana.again(func(c *Config) { c.Dir = dir })
		ana.say("after")
		time.Sleep(time.Minute)
		waiting := ana.state(lobby).Waiting
		if _, stalled := ana.warned(chat.WarnStalled); stalled || waiting.Reason != chat.WaitReturn || len(waiting.Members) != 1 {
			t.Errorf("it waits for %+v, and calls that a stall: %t", waiting, stalled)
		}
	})
}

func TestRestoredCreatorGetsOldVoterWarningAndCanRecoverRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob := start(t, loopback(t, "n1"))
		dir := bob.backup()
		bob.create(lobby)
		cfg := loopback(t, "n2")
		cfg.Stability = time.Hour // so Bob keeps the only vote
		ana := start(t, cfg)
		ana.join(bob.invite(chat.InviteOptions{}))
		ana.untilFinal(bob.say("in the new room").ID)
		ana.stop() // first, or Bob would hand his vote over
		bob.stop()
		ana, bob = ana.again(), bob.again(func(c *Config) { c.Dir = dir })
		bob.join(ana.invite(chat.InviteOptions{}))
		id := ana.say("welcome back").ID
		for r, names := range map[*rig]int{bob: 0, ana: 1} {
			r.until("it names the old voter", func() bool { _, ok := r.warned(chat.WarnOldVoter); return ok })
			_, majority := r.warned(chat.WarnMajority)
			if v := r.inner().View(); majority || v.ShouldProgress() || len(v.Room.Waiting.Members) != names {
				t.Errorf("%s waits for %+v", r.NodeID(), v.Room.Waiting)
			}
		}
		bob.succeeds(bob.RecoverRoom(t.Context(), lobby))
		bob.untilFinal(id)
		bob.until("the warning ends", func() bool { _, ok := bob.warned(chat.WarnOldVoter); return !ok })
	})
}

func TestReturnAfterDeletionThroughAnUnawareMemberOutlastsTheOldLeave(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		room := bob.inner().ID.String()
		switchOn(bob, cid)
		time.Sleep(meetingTime)
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(time.Minute)
		bob.succeeds(bob.DeleteRoom(t.Context(), room, false))
		cid.stop()
		switchOn(ana)
		bob.join(ana.invite(chat.InviteOptions{Uses: 1}))
		time.Sleep(meetingTime)
		isOther := func(m chat.Message) bool { return m.Kind != chat.KindJoined || m.Sender != "Bob" }
		if joins := slices.DeleteFunc(ana.lines(), isOther); len(joins) != 2 {
			t.Errorf("Bob has joined %d times, want 2", len(joins))
		}
		ana.stop()
		id := bob.say("back").ID
		switchOn(cid)
		time.Sleep(time.Minute)
		cid.untilShown(id)
		bob.untilShown(cid.say("welcome").ID)
		switchOn(ana)
		for _, r := range nodes {
			r.untilFinal(id)
			r.wantMembers(3)
			var last chat.Kind
			for _, m := range r.lines() {
				if m.Sender == "Bob" && !m.Kind.Said() {
					last = m.Kind
				}
			}
			if last != chat.KindJoined {
				t.Errorf("the last notice about Bob is %q", last)
			}
		}
	})
}

func TestInviteEnteredAfterLeavingOnAnotherDeviceBringsThePersonBack(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		laptop.workAlone(func() { laptop.succeeds(laptop.LeaveRoom(t.Context(), lobby)) })
		time.Sleep(time.Hour)
		switchOn(desk, bob)
		must(desk.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		time.Sleep(meetingTime)
		switchOff(desk, bob)
		meetBriefly(laptop, bob)
		switchOn(desk, bob)
		time.Sleep(time.Minute)
		desk.untilShown(bob.say("welcome").ID)
		switchOn(laptop)
		laptop.untilInside(lobby)
		bob.untilShown(laptop.say("thanks").ID)
	})
}

func TestDirectRequestArrivesAlthoughEitherPersonHasLeftTheGroup(t *testing.T) {
	t.Parallel()
	for leaver := range 2 {
		inVirtualTime(t, func(t *testing.T) {
			nodes := allOff(t, "Ana", "Bob", "Cid")
			ana, bob, cid := nodes[0], nodes[1], nodes[2]
			var room string
			ana.workAlone(func() { room, _ = ana.writeTo("Bob", "in private") })
			r := nodes[leaver]
			r.workAlone(func() { r.succeeds(r.LeaveRoom(t.Context(), lobby)) })
			meetBriefly(r, cid)
			meetBriefly(cid, nodes[1-leaver])
			switchOn(ana, bob)
			bob.untilDirect(room, chat.WaitRequest, "in private")
		})
	}
}

func TestDirectRequestArrivesForAMonthAfterItsRecipientHasDeletedTheGroup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		var room string
		ana.workAlone(func() { room, _ = ana.writeTo("Bob", "in private") })
		switchOn(bob, cid)
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		bob.succeeds(bob.DeleteRoom(t.Context(), lobby, true))
		switchOff(bob, cid)
		meetBriefly(ana, cid)

		switchOn(ana, bob)
		if request := bob.untilDirect(room, chat.WaitRequest, "in private"); request.Name != "Ana" {
			t.Errorf("the request is called %q", request.Name)
		}
		if bob.takes(ana, cid, 1) {
			t.Error("a request in the name of another member is taken")
		}
		switchOff(ana, bob)
		time.Sleep(31 * 24 * time.Hour)
		switchOn(bob, cid)
		if bob.takes(cid, cid, 2) {
			t.Error("a request is taken after a month")
		}
	})
}

func TestPersonWhoHasLeftCanBeBlocked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		bob.tell("rude")
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		ana.succeeds(ana.SetBlocked(t.Context(), "", "Bob", true))
		if !ana.withText("rude").Blocked {
			t.Error("the message is not collapsed")
		}
	})
}

func TestDeletingAGroupWaitsUntilARequestToOneOfItsMembersHasArrived(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan")
		bob, cid, dan := nodes[1], nodes[2], nodes[3]
		var direct string
		var group ordering.RoomID
		dan.workAlone(func() {
			group = dan.inner().ID
			direct, _ = dan.writeTo("Bob", "in private")
			dan.succeeds(dan.LeaveRoom(t.Context(), lobby))
			if err := dan.DeleteRoom(t.Context(), lobby, false); chat.CodeOf(err) != chat.CodeConflict {
				t.Fatalf("the deletion is not postponed: %v", err)
			}
			if dan.state(direct).Waiting.Removed {
				t.Error("the request is said to be stranded")
			}
		})
		switchOn(nodes[0], cid, dan)
		time.Sleep(meetingTime)
		switchOff(nodes[0], cid)
		time.Sleep(meetingTime)

		switchOn(bob)
		bob.untilDirect(direct, chat.WaitRequest, "in private")
		time.Sleep(meetingTime)
		if dan.rooms.Room(group) != nil {
			t.Error("the group is not deleted after the delivery")
		}
	})
}

func TestLeavingWhileNobodyIsOnlineWaitsForNoHandover(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for _, r := range allOff(t, "Ana", "Bob", "Cid") {
			r.workAlone(func() {
				began := time.Now()
				r.succeeds(r.LeaveRoom(t.Context(), lobby))
				if waited := time.Since(began); waited > 0 {
					t.Errorf("%s waits for %v", r.NodeID(), waited)
				}
			})
		}
	})
}

func TestLinkedDeviceFollowsAReturnThroughAMember(t *testing.T) {
	t.Parallel()
	for _, deletes := range []bool{false, true} {
		inVirtualTime(t, func(t *testing.T) {
			desk, laptop, bob := anaWithTwoComputers(t)
			room := laptop.inner().ID.String()
			laptop.workAlone(func() { laptop.succeeds(laptop.LeaveRoom(t.Context(), room)) })
			meetBriefly(laptop, bob)
			if deletes {
				laptop.workAlone(func() { laptop.succeeds(laptop.DeleteRoom(t.Context(), room, true)) })
			}
			switchOn(desk, bob)
			time.Sleep(time.Minute)
			desk.wantNoRooms()
			desk.join(bob.invite(chat.InviteOptions{}))
			id := desk.say("back").ID
			time.Sleep(meetingTime)
			desk.stop()
			switchOn(laptop)
			laptop.untilInside(room)
			laptop.untilShown(id)
			time.Sleep(time.Minute)
			bob.untilShown(laptop.say("here too").ID)
		})
	}
}

func TestPersonWhoLeavesAndReturnsWhileALinkedDeviceIsOffIsListedOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, _, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		room := desk.create("choir").ID // the laptop is admitted while it is off
		bob.join(desk.invite(chat.InviteOptions{Room: room}))
		time.Sleep(time.Minute)
		desk.succeeds(desk.LeaveRoom(t.Context(), room))
		time.Sleep(time.Minute)
		desk.join(bob.invite(chat.InviteOptions{Room: room}))
		time.Sleep(meetingTime)
		for _, r := range []*rig{desk, bob} {
			if people := chat.ByPerson(must(r.Members(t.Context(), room))(t)); len(people) != 2 {
				t.Errorf("%s lists %+v", r.NodeID(), people)
			}
		}
	})
}

func TestCreatorThatReturnsAfterDeletionIsNotToldToRecover(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		room := ana.inner().ID.String()
		switchOn(ana, bob, cid)
		time.Sleep(meetingTime)
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		time.Sleep(time.Minute)
		ana.succeeds(ana.DeleteRoom(t.Context(), room, false))
		switchOff(bob, cid)
		switchOn(bob)
		ana.join(bob.invite(chat.InviteOptions{}))
		for range 100 {
			if waiting := ana.state(lobby).Waiting; waiting.Restored {
				t.Fatalf("the room waits for %+v", waiting)
			}
			time.Sleep(100 * time.Millisecond)
		}
	})
}

func TestCreatorsLinkedDeviceIsAnAdministratorAgainAfterItReturnsFirst(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		desk.succeeds(desk.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		desk.stop()
		switchOn(laptop)
		time.Sleep(time.Minute)
		laptop.join(bob.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		laptop.stop()
		switchOn(desk)
		desk.untilInside(lobby)
		time.Sleep(meetingTime)
		switchOn(laptop)
		laptop.until("it is an administrator", func() bool { return laptop.state(lobby).Admin })
		if admins := bob.inner().View().Admins(); !slices.Equal(admins, []string{"Ana"}) {
			t.Errorf("the administrators are %q", admins)
		}

		desk.succeeds(desk.DemoteMember(t.Context(), lobby, laptop.NodeID()))
		laptop.until("it is demoted", func() bool { return !laptop.state(lobby).Admin })
		desk.succeeds(desk.PromoteMember(t.Context(), lobby, laptop.PeerID()))
		laptop.until("it is promoted", func() bool { return laptop.state(lobby).Admin })
	})
}
