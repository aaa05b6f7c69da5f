package node

import (
	"fmt"
	"io"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

// These tests are about removals that reach the members at different times.

func TestDeviceThatWasUnlinkedInAGroupGetsNoDirectMessage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, desk, cid := nodes[0], nodes[1], nodes[2]
		laptop := desk.linkNew("laptop")
		room, _ := ana.writeTo("Bob", "before")
		desk.untilDirect(room, chat.WaitRequest, "before")
		desk.succeeds(desk.AnswerRequest(t.Context(), room, true))
		time.Sleep(time.Minute)
		switchOff(ana, desk, cid, laptop)
		desk.workAlone(func() { desk.succeeds(desk.RemoveDevice(t.Context(), "laptop")) })
		meetBriefly(desk, cid)
		meetBriefly(cid, ana)
		ana.workAlone(func() { ana.writeTo("Bob", "after") })

		meetBriefly(ana, laptop)
		laptop.workAlone(func() {
			if last := laptop.state(room).Last; last.Text == "after" {
				t.Error("the removed laptop got a direct message")
			}
		})
		switchOn(ana, desk)
		desk.until("the desk has the message", func() bool { return desk.state(room).Last.Text == "after" })
	})
}

func TestMemberReturnsWhenTheRemovalThatItWasShownIsOverruled(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan")
		ana, bob, cid, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		ana.promote(bob)
		time.Sleep(time.Minute)
		switchOff(nodes...)
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob")) })
		bob.workAlone(func() {
			bob.say("Dan cannot fetch this")
			bob.succeeds(bob.RemoveMember(t.Context(), lobby, "Dan"))
		})
		meetBriefly(bob, cid)
		meetBriefly(cid, dan)
		dan.workAlone(func() { dan.wantState(chat.Joined, chat.WaitRemoved) })
		meetBriefly(ana, cid)

		switchOn(cid, dan)
		time.Sleep(time.Minute)
		cid.untilShown(dan.say("I am back").ID)
	})
}

func TestDeletionByAnAdministratorWhoWasRemovedElsewhereHasNoEffect(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan", "Eva") // five voters, so two make nothing final
		ana, bob, cid, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		ana.promote(bob)
		id := cid.say("who let him in?").ID
		time.Sleep(time.Minute)
		switchOff(nodes...)
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob")) })
		bob.workAlone(func() { bob.does(chat.KindDeleted, id, "") })
		meetBriefly(bob, cid)
		cid.workAlone(func() {
			if m := cid.shown(id); !m.Deleted() {
				t.Fatal("the deletion has not reached Cid")
			}
			cid.say("this depends on the deletion")
		})
		meetBriefly(ana, cid)

		switchOn(ana, cid, dan, nodes[4])
		ana.untilFinal(ana.say("everything is final").ID)
		time.Sleep(time.Minute)
		for _, r := range []*rig{ana, cid, dan} {
			if m := r.shown(id); m.Text != "who let him in?" {
				t.Errorf("%s shows %q, deleted by %q", r.NodeID(), m.Text, m.DeletedBy.Name)
			}
		}
	})
}

func TestDeviceThatWasShownItsRemovalTakesNothingFromAnUnawareMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		ana.workAlone(func() {
			ana.say("Bob cannot fetch this")
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		})
		meetBriefly(ana, bob)
		cid.workAlone(func() { cid.say("fetched") })

		switchOn(bob, cid)
		time.Sleep(5 * time.Second)
		cid.say("pushed")
		time.Sleep(time.Minute)
		for _, m := range bob.lines() {
			if m.Text == "fetched" || m.Text == "pushed" {
				t.Errorf("the removed member has got %q", m.Text)
			}
		}
	})
}

func TestDeviceThatHoldsItsRemovalPassesItOnAndTakesNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(ana, bob)
		time.Sleep(meetingTime)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		cid.workAlone(func() { cid.say("private") })

		switchOn(bob, cid)
		time.Sleep(meetingTime)
		cid.wantMembers(2)
		if slices.ContainsFunc(bob.lines(), func(m chat.Message) bool { return m.Text == "private" }) {
			t.Error("the removed member has got the message")
		}
	})
}

func TestRemovalByACreatorThatHasReturnedIsShown(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		ana.promote(bob)
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		time.Sleep(time.Minute)
		switchOff(bob)
		ana.join(cid.invite(chat.InviteOptions{}))
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		time.Sleep(meetingTime)
		switchOff(ana)

		switchOn(bob)
		time.Sleep(time.Minute)
		if got := bob.state(lobby).Waiting; got.Reason != chat.WaitRemoved || !slices.Equal(got.Members, []string{"Ana"}) {
			t.Errorf("Bob's room shows %+v", got)
		}
	})
}

func TestRequesterLearnsThatItSharesNoRoomWithTheRecipientAnyMore(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		var room string
		bob.workAlone(func() {
			room, _ = bob.writeTo("Ana", "hello")
			if got := bob.state(room).Waiting; got.Removed {
				t.Errorf("before the removal, the request shows %+v", got)
			}
		})
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob")) })
		meetBriefly(ana, bob)
		bob.workAlone(func() {
			if got := bob.state(room).Waiting; got.Reason != chat.WaitConsent || !got.Removed {
				t.Errorf("the request shows %+v", got)
			}
		})
	})
}

func TestRemovalIncludesADeviceThatWasLinkedAtTheSameTime(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, desk := nodes[0], nodes[1], nodes[2]
		switchOn(desk)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid")) })
		meetBriefly(bob, laptop)
		meetBriefly(ana, bob)
		ana.workAlone(func() { ana.say("secret") })
		meetBriefly(ana, bob)

		meetBriefly(bob, laptop)
		laptop.workAlone(func() {
			laptop.wantState(chat.Joined, chat.WaitRemoved)
			if slices.ContainsFunc(laptop.lines(), func(m chat.Message) bool { return m.Text == "secret" }) {
				t.Error("the laptop got a message after the removal")
			}
		})
	})
}

func TestRepostedRemovalIncludesADeviceThatTheOldCopyLacked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, desk := nodes[0], nodes[1], nodes[2]
		backup := ana.copyDir()
		ana.workAlone(func() { ana.say("after the backup") })
		meetBriefly(ana, bob)
		switchOn(desk)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		meetBriefly(bob, laptop)
		ana.restore(backup)
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid")) })

		switchOn(ana, bob)
		time.Sleep(2 * time.Minute)
		for _, d := range []*rig{desk, laptop} {
			if bob.inner().View().Member[d.host.Device] {
				t.Errorf("%s is still a member", d.NodeID())
			}
		}
	})
}

func TestInviterIsWarnedIfTheRemovalOfAMissedDeviceEndsItsInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, desk := nodes[0], nodes[1], nodes[2]
		invite := func() { must(ana.Invite(t.Context(), chat.InviteOptions{Room: lobby}))(t) }
		wantNoWarning := func(when string) {
			if _, isWarned := ana.warned(chat.WarnInviteEnded); isWarned {
				t.Errorf("Ana is warned %s", when)
			}
		}
		switchOn(desk)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		meetBriefly(bob, laptop)
		ana.workAlone(func() {
			invite()
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
			wantNoWarning("about her own removal")
			invite()
		})

		meetBriefly(ana, bob)
		ana.workAlone(func() {
			ana.wantWarningInView(chat.WarnInviteEnded)
			if of, _ := ana.warned(chat.WarnInviteEnded); of != "Cid" {
				t.Errorf("the warning names %q", of)
			}
			invite()
			wantNoWarning("after a new invite")
		})
	})
}

func TestReadmittedMemberConnectsWithOneThatMissedTheAppointmentOfTheAdmitter(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan")
		ana, bob, cid, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan"))
		time.Sleep(time.Minute)
		switchOff(cid)
		ana.promote(bob)
		switchOff(ana)
		dan.join(bob.invite(chat.InviteOptions{}))
		switchOff(bob)
		id := dan.say("I am back").ID

		switchOn(cid)
		cid.untilShown(id)
	})
}

func TestMembersWhoHaveReturnedWithoutKnowingOfEachOtherExchangeMessages(t *testing.T) {
	t.Parallel()
	for _, departure := range []string{"Dan was removed", "Dan has left"} {
		t.Run(departure, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan")
				ana, bob, cid, dan := nodes[0], nodes[1], nodes[2], nodes[3]
				ana.promote(bob)
				if departure == "Dan was removed" {
					ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan"))
				} else {
					dan.succeeds(dan.LeaveRoom(t.Context(), lobby))
				}
				time.Sleep(meetingTime)
				cid.succeeds(cid.LeaveRoom(t.Context(), lobby))
				time.Sleep(meetingTime)
				switchOff(nodes...)
				dan.returnThrough(bob)
				cid.returnThrough(ana)

				switchOn(cid, dan)
				cid.host.Net.Meet(dan.Addrs()) // as on a local network
				fromCid, fromDan := cid.tell("from Cid"), dan.tell("from Dan")
				dan.untilRead("from Cid", func(m chat.Message) bool { return m.ID == fromCid && m.Text != "" })
				cid.untilRead("from Dan", func(m chat.Message) bool { return m.ID == fromDan && m.Text != "" })
			})
		})
	}
}

func TestReadmittedMemberLearnsThatItsFileHasArrivedInTheMeantime(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.workAlone(func() { bob.sends("note.bin", []byte("note"), "") })
		meetBriefly(bob, cid)
		switchOn(ana, cid)
		time.Sleep(meetingTime)
		cid.succeeds(cid.LeaveRoom(t.Context(), lobby))
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		switchOn(bob)
		time.Sleep(time.Minute)

		bob.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		if files := bob.state(lobby).UndeliveredFiles; files > 0 {
			t.Errorf("%d files are said to be undelivered", files)
		}
	})
}

func TestRemovedMemberWaitsForTheAdministratorWhoHasItsRequest(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		switchOff(cid)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		ana.promote(bob)
		switchOff(ana)
		switchOn(cid)
		time.Sleep(meetingTime)

		must(cid.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		time.Sleep(meetingTime)
		if got := cid.state(lobby).Waiting; got.Reason != chat.WaitApproval || !slices.Contains(got.Members, "Bob") {
			t.Errorf("Cid's room shows %+v", got)
		}
	})
}

func TestPersonWhoWasInvitedAgainIsNotRemovedForARaceWithAnotherRemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan")
		ana, bob, desk, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		laptop := desk.linkNew("laptop")
		ana.promote(bob)
		time.Sleep(time.Minute)
		switchOff(laptop, dan)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(meetingTime)
		link := bob.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		switchOff(ana, bob, desk)
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan")) })
		switchOn(bob, desk)
		desk.join(link)
		time.Sleep(meetingTime)

		switchOn(ana)
		time.Sleep(time.Minute)
		if !ana.inner().View().Member[desk.device()] {
			t.Error("Ana's node has removed Cid, whom Bob had let in again")
		}
	})
}

func TestMemberStopsServingADeviceOfARemovedPersonBeforeTheAdministratorKnowsIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan")
		ana, bob, desk, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		switchOn(desk)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		meetBriefly(dan, laptop)
		ana.workAlone(func() {
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
			ana.say("secret")
		})
		meetBriefly(ana, bob)
		meetBriefly(bob, dan)

		for _, member := range []*rig{bob, dan} {
			meetBriefly(member, laptop)
		}
		laptop.workAlone(func() {
			if slices.ContainsFunc(laptop.lines(), func(m chat.Message) bool { return m.Text == "secret" }) {
				t.Error("the laptop got a message after the removal")
			}
		})

		bob.workAlone(func() {
			if people := bob.state(lobby).Members; people != 3 {
				t.Errorf("Bob counts %d people after Cid's removal", people)
			}
		})

		meetBriefly(ana, dan)
		meetBriefly(dan, laptop)
		laptop.workAlone(func() { laptop.wantState(chat.Joined, chat.WaitRemoved) })
	})
}

func TestLinkedDeviceFollowsItsReadmittedOwner(t *testing.T) {
	t.Parallel()
	for _, knowsOfRemoval := range []bool{true, false} {
		t.Run(fmt.Sprint("the laptop knows of the removal: ", knowsOfRemoval), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, desk := anaWithBob(t)
				laptop := desk.linkNew("laptop")
				if !knowsOfRemoval {
					laptop.stop()
				}
				ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
				time.Sleep(time.Minute)
				laptop.stop()
				desk.join(ana.invite(chat.InviteOptions{}))
				id := ana.say("welcome back").ID

				switchOn(laptop)
				laptop.untilShown(id)
			})
		})
	}
}

func TestRemovedMemberAsksToReturnThroughAnotherMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(time.Minute)
		link := ana.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		ana.stop()
		must(cid.JoinRoom(t.Context(), link))(t)
		time.Sleep(time.Minute)
		switchOff(bob, cid)

		meetBriefly(bob, ana)
		ana.workAlone(func() { ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "Cid")) })
		meetBriefly(ana, bob)
		switchOn(bob, cid)
		cid.untilShown(bob.say("welcome back").ID)
	})
}

func TestRemovedMemberAsksToReturnThroughAMemberThatTheLinkDoesNotName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(time.Minute)
		switchOff(nodes...)
		var link string
		ana.workAlone(func() { link = ana.invite(chat.InviteOptions{}) })
		meetBriefly(ana, bob)
		switchOn(bob, cid)
		must(cid.JoinRoom(t.Context(), link))(t)
		time.Sleep(time.Minute)
		switchOff(bob, cid)

		meetBriefly(bob, ana)
		ana.workAlone(func() { ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "Cid")) })
		meetBriefly(ana, bob)
		switchOn(bob, cid)
		cid.untilShown(bob.say("welcome back").ID)
	})
}

func TestDevicesThatUnlinkedEachOtherAreToldAndCanBeInvitedBack(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(ana, desk, laptop)
		desk.workAlone(func() { desk.succeeds(desk.RemoveDevice(t.Context(), "laptop")) })
		laptop.workAlone(func() { laptop.succeeds(laptop.RemoveDevice(t.Context(), desk.NodeID())) })
		meetBriefly(ana, laptop)

		switchOn(ana, desk)
		time.Sleep(meetingTime)
		desk.wantState(chat.Joined, chat.WaitRemoved)
		desk.join(ana.invite(chat.InviteOptions{}))
		ana.untilShown(desk.say("I am back").ID)
	})
}

func TestFinalDeletionByARemovedAdministratorErasesNothing(t *testing.T) {
	t.Parallel()
	for _, isRemoved := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T) {
			all := acquainted(t, "Ana", "Bob", "Cid")
			ana, bob, cid := all[0], all[1], all[2]
			ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
			ana.tell("the door code")
			time.Sleep(time.Minute)
			id := bob.withText("the door code").ID
			switchOff(all...)
			time.Sleep(time.Hour)
			if isRemoved {
				ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob")) })
			}
			switchOn(bob, cid)
			time.Sleep(time.Minute)
			must(bob.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: id}))(t)
			time.Sleep(time.Minute)
			if slices.Contains(cid.said(), "the door code") {
				t.Fatal("the message is still shown")
			}
			switchOff(bob)
			switchOn(ana)
			time.Sleep(time.Minute)
			row := must(cid.Node.history.Row(t.Context(), cid.inner(), id))(t)
			if unread := cid.state(lobby).Unread; (unread == 1) != isRemoved {
				t.Errorf("removed: %t, unread: %d", isRemoved, unread)
			}
			if isShown := slices.Contains(cid.said(), "the door code"); isShown != isRemoved || row.Line.Empty() == isRemoved {
				t.Errorf("removed: %t, shown: %t, erased: %t", isRemoved, isShown, row.Line.Empty())
			}
		})
	}
}

func TestAdministratorDoesNotBringBackItsOwnRemovedDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		ana.promote(desk)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "laptop"))
		time.Sleep(time.Minute)
		switchOff(laptop)
		switchOn(laptop)
		time.Sleep(time.Minute)
		laptop.wantState(chat.Joined, chat.WaitRemoved)
	})
}

func TestInviteThatWasMadeUnawareOfARemovalIsNotReused(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		laptop.workAlone(func() { laptop.invite(chat.InviteOptions{}) })
		desk.workAlone(func() { desk.succeeds(desk.RemoveMember(t.Context(), lobby, "Bob")) })
		switchOn(desk, laptop, bob)
		time.Sleep(meetingTime)
		bob.join(laptop.invite(chat.InviteOptions{}))
		bob.untilShown(laptop.say("welcome back").ID)
	})
}

func TestLastWordsFilesAndLeaveThatOnlyARemovedMemberHasReachTheOthers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		bob.stop() // with at most two computers on, Ana keeps the only vote, and has no other reason to talk to Cid
		cid := start(t, loopback(t, "Cid"))
		called(map[*rig]string{cid: "Cid"})
		cid.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		cid.stop()
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		ana.stop()
		switchOn(bob, cid)
		bob.untilShown(cid.say("are you going?").ID)
		id := cid.untilShown(bob.say("goodbye").ID).ID
		small, large := bob.sends("note.txt", []byte("a note"), "").ID, bob.sendsVideo()
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		bob.stop()
		cid.say("nobody has seen this")
		switchOn(ana)
		ana.untilShown(id)
		time.Sleep(time.Minute)
		ana.wantMembers(1)
		ana.wantFile(small, chat.FileHere)
		ana.wantFile(large, chat.FileHere)
		if slices.ContainsFunc(ana.history(), func(m chat.Message) bool { return m.Text == "nobody has seen this" }) {
			t.Error("Ana has taken a message that no member has seen")
		}
	})
}

func TestRemovedDeviceAndAnUnawareMemberDoNotSeemToBeTogether(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Dee")
		ana, bob, dee := nodes[0], nodes[1], nodes[2]
		ana.workAlone(func() {
			ana.say("Dee lacks this, and so cannot pass her removal on")
			ana.expel(dee)
		})
		meetBriefly(ana, dee)

		switchOn(bob, dee)
		time.Sleep(5 * time.Second)
		for range 60 {
			bob.succeeds(bob.Typing(t.Context(), lobby))
			time.Sleep(time.Second)
			if typing := dee.state(lobby).Typing; len(typing) > 0 {
				t.Fatalf("the removed device sees %s typing", typing[0].Name)
			}
			listed := chat.MembersCalled(must(bob.Members(t.Context(), lobby))(t), dee.PeerID())[0]
			if online := bob.state(lobby).Online; online != 1 || listed.State == chat.PeerConnected {
				t.Fatalf("%d members are online, and the removed one is %s", online, listed.State)
			}
		}
	})
}

func TestDirectConversationGoesOnAfterTheDeviceThatDeliveredItIsUnlinked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		bob.stop()
		room, _ := desk.writeTo("Bob", "request")
		laptop := desk.linkNew("laptop")
		laptop.untilInside(room)
		time.Sleep(meetingTime)
		switchOff(desk)
		switchOn(bob)
		laptop.host.Net.Meet(bob.Addrs())
		bob.untilDirect(room, chat.WaitRequest, "request")
		bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
		bob.writeTo("Ana", "answer")
		time.Sleep(meetingTime)
		switchOff(laptop, bob)
		desk.workAlone(func() {
			desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
			desk.writeTo("Bob", "after")
		})

		switchOn(desk, bob)
		desk.untilSaid(room, "", "request", "answer", "after")
		bob.untilSaid(room, "", "request", "answer", "after")
	})
}

func TestDeviceThatAnUnlinkedOneAdmittedGetsIntoADirectConversation(t *testing.T) {
	t.Parallel()
	for _, requester := range []string{"Ana", "Bob"} {
		t.Run(requester, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				desk, bob := anaWithBob(t)
				laptop, tablet := desk.linkNew("laptop"), bob.linkNew("tablet")
				time.Sleep(time.Minute)
				switchOff(tablet)
				asker, recipient, name := desk, bob, "Bob"
				if requester == "Bob" {
					asker, recipient, name = bob, desk, "Ana"
				}
				room, _ := asker.writeTo(name, "request")
				recipient.untilDirect(room, chat.WaitRequest, "request")
				recipient.succeeds(recipient.AnswerRequest(t.Context(), room, true))
				time.Sleep(time.Minute)
				switchOff(desk, laptop, bob)
				meetBriefly(laptop, tablet)
				desk.workAlone(func() {
					desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
					desk.writeTo("Bob", "after")
				})

				switchOn(desk, tablet)
				tablet.until("the tablet has the message", func() bool {
					last := tablet.state(room).Last
					return last != nil && last.Text == "after"
				})
			})
		})
	}
}

func TestReplacementThatRemovesItsAdmitterStaysInADirectConversation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		desk, bob, cid := nodes[0], nodes[1], nodes[2]
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(bob, cid)
		room, _ := laptop.writeTo("Bob", "request")
		desk.untilInside(room)
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		switchOn(laptop, bob)
		bob.untilDirect(room, chat.WaitRequest, "request")
		bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
		time.Sleep(meetingTime)
		switchOff(laptop, bob)

		switchOn(desk)
		replacement := desk.linkNew("replacement")
		replacement.untilInside(room)
		time.Sleep(meetingTime)
		switchOff(desk)
		replacement.succeeds(replacement.RemoveDevice(t.Context(), desk.NodeID()))
		replacement.writeTo("Bob", "after")
		switchOff(replacement)
		meetBriefly(replacement, cid)
		meetBriefly(cid, laptop) // the laptop repeats the removal in the conversation, where it lacks the replacement
		meetBriefly(laptop, bob)

		switchOn(replacement, bob)
		bob.writeTo("Ana", "answer")
		replacement.untilSaid(room, "", "request", "after", "answer")
		bob.untilSaid(room, "", "request", "after", "answer")
		lines := must(bob.Page(t.Context(), chat.PageQuery{Room: room}))(t).Messages
		if removals := slices.DeleteFunc(lines, func(m chat.Message) bool { return m.Kind != chat.KindRemoved }); len(removals) != 1 {
			t.Errorf("one removal is shown as %+v", removals)
		}
	})
}

func TestRemovedMemberKeepsTheLastCopyOfALeaversFileWhenItDeletesTheRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		time.Sleep(meetingTime)
		switchOff(nodes...)
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid")) })
		switchOn(bob, cid)
		video := bob.sendsVideo()
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		switchOff(bob, cid)
		ana.workAlone(func() { fetchesOnRequest(ana) })
		meetBriefly(ana, cid)
		cid.workAlone(func() {
			cid.succeeds(cid.LeaveRoom(t.Context(), lobby))
			if err := cid.DeleteRoom(t.Context(), lobby, false); chat.CodeOf(err) != chat.CodeConflict {
				t.Fatalf("the deletion ends with %v", err)
			}
		})

		switchOn(ana, cid)
		time.Sleep(meetingTime)
		ana.succeeds(ana.ReadFile(t.Context(), lobby, video, io.Discard))
		switchOff(ana, cid)
		time.Sleep(5 * aWeek)
		switchOn(cid)
		cid.until("the room is deleted", func() bool { return len(cid.rooms.All()) == 0 })
	})
}

func TestFilesOfABlockedPersonTravelThroughTheBlockerToTheOtherMembers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.succeeds(bob.SetBlocked(t.Context(), lobby, "Ana", true))
		time.Sleep(meetingTime)
		switchOff(nodes...)
		var small, large string
		ana.workAlone(func() { small, large = ana.sends("note.txt", []byte("a note"), "").ID, ana.sendsVideo() })
		meetBriefly(ana, bob)
		switchOn(bob, cid)
		time.Sleep(meetingTime)
		cid.wantFile(small, chat.FileHere)
		cid.succeeds(cid.ReadFile(t.Context(), lobby, large, io.Discard))
	})
}

// Ana has admitted Carla, but has none of her entries.
func TestLastWordsOfANewcomerThatOnlyARemovedMemberHasReachTheOthers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := strict(t)
		carla, room := knocks(t, "n3", ana.invite(chat.InviteOptions{}))
		ana.untilNewcomers(1)
		switchOff(carla)
		ana.acceptsCarla()
		time.Sleep(meetingTime)
		switchOff(bob, ana) // in this order, Ana keeps the only vote, and has no other reason to talk to Bob
		switchOn(bob, carla)
		carla.untilInside(room)
		id := bob.untilShown(carla.say("goodbye").ID).ID
		file := carla.sends("note.txt", []byte("a note"), "").ID
		carla.succeeds(carla.LeaveRoom(t.Context(), room))
		time.Sleep(meetingTime)
		switchOff(bob, carla)
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob")) })

		switchOn(ana, bob)
		ana.untilShown(id)
		time.Sleep(time.Minute)
		ana.wantMembers(1)
		ana.wantFile(file, chat.FileHere)
	})
}

func TestAuthorIsWarnedOnlyIfAnUnlinkingEndsItsInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		rosa := start(t, loopback(t, "rosa-pc"))
		rosa.succeeds(rosa.SetUsername(t.Context(), "Rosa"))
		rosa.join(ana.invite(chat.InviteOptions{}))
		ana.invite(chat.InviteOptions{}) // outlasts the unlinking, as does Bob's
		bob.invite(chat.InviteOptions{})
		switchOff(rosa.linkNew("laptop"))
		time.Sleep(meetingTime)
		rosa.succeeds(rosa.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(meetingTime)
		if of, _ := ana.warned(chat.WarnInviteEnded); of != "Rosa" {
			t.Errorf("Ana's warning names %q", of)
		}
		ana.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		for _, r := range []*rig{ana, bob, rosa} {
			if _, isWarned := r.warned(chat.WarnInviteEnded); isWarned {
				t.Errorf("%s is warned", r.NodeID())
			}
		}
	})
}

func TestDeviceThatKnowsOfItsUnlinkingFromOneRoomAdmitsNobodyToAnother(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		other := desk.create("other")
		laptop.untilInside(other.ID)
		link := laptop.invite(chat.InviteOptions{Room: other.ID})
		switchOff(laptop)
		desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(meetingTime)
		switchOff(desk)
		switchOn(laptop)
		time.Sleep(meetingTime)
		laptop.wantState(chat.Joined, chat.WaitRemoved)

		guest := start(t, loopback(t, "guest"))
		must(guest.JoinRoom(t.Context(), link))(t)
		time.Sleep(meetingTime)
		if guest.state(other.ID).State == chat.Joined {
			t.Error("the unlinked device has admitted the guest")
		}
	})
}
