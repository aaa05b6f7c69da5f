package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

// restoredFrom stops a node, and starts it again from a directory that rig.backup has returned.
func (r *rig) restoredFrom(backup string) *rig {
	r.t.Helper()
	r.stop()
	r.restore(backup)
	return r.again()
}

func TestRestoredDeviceGetsADirectRoomSoonAfterItLearnsOfTheOtherPerson(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		backup := bob.backup()
		ana.continues() // the backup then has no room in which it could recognize Cid
		bob.follows()
		cid := start(t, loopback(t, "Cid"))
		cid.succeeds(cid.SetUsername(t.Context(), "Cid"))
		cid.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		room, _ := cid.writeTo("Bob", "hello")
		bob.untilDirect(room, chat.WaitRequest, "hello")
		switchOff(ana, cid)
		bob = bob.restoredFrom(backup)

		switchOn(cid)
		time.Sleep(9 * time.Minute)
		if _, err := bob.Room(t.Context(), room); err == nil {
			t.Fatal("the restored device has taken a request from a stranger")
		}
		switchOn(ana)
		bob.until("it has followed again", func() bool { return bob.isInside(ana.state(lobby).ID) })
		time.Sleep(30 * time.Second)
		if _, err := bob.Room(t.Context(), room); err != nil {
			t.Errorf("the direct conversation is missing: %v", err)
		}
	})
}

func TestRestoredDeviceRecoversDirectRoomCreatedAfterBackup(t *testing.T) {
	t.Parallel()
	for name, restored := range map[string]int{"the asker": 0, "the asked": 1} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := acquainted(t, "Ana", "Bob")
				backup := nodes[restored].backup()
				room, _ := nodes[0].writeTo("Bob", "hello")
				nodes[1].untilDirect(room, chat.WaitRequest, "hello")
				noError(t, nodes[1].AnswerRequest(t.Context(), room, true))
				nodes[0].untilDirect(room, "", "hello")

				nodes[restored] = nodes[restored].restoredFrom(backup)
				must(nodes[1-restored].Send(t.Context(), chat.Draft{Room: room, Text: "still there?"}))(t)
				time.Sleep(2 * timerSlack)
				nodes[restored].untilDirect(room, "", "hello", "still there?")
				must(nodes[restored].Send(t.Context(), chat.Draft{Room: room, Text: "yes"}))(t)
				for _, r := range nodes {
					r.untilDirect(room, "", "hello", "still there?", "yes")
					r.until("all is final", func() bool {
						state := r.state(room)
						return !state.HasTentative()
					})
				}
			})
		})
	}
}

func TestRestoredDeviceInheritsTheVoteInADirectRoomThatItsBackupLacks(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		backup := bob.backup()
		room, _ := ana.writeTo("Bob", "hello")
		bob.untilDirect(room, chat.WaitRequest, "hello")
		bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
		must(bob.Send(t.Context(), chat.Draft{Room: room, Text: "hi"}))(t)
		time.Sleep(time.Minute)
		switchOff(ana) // the vote passes to Bob
		time.Sleep(time.Minute)

		bob = bob.restoredFrom(backup)
		switchOn(ana)
		must(ana.Send(t.Context(), chat.Draft{Room: room, Text: "still there?"}))(t)
		time.Sleep(time.Minute)
		for _, r := range []*rig{ana, bob} {
			if state := r.untilDirect(room, "", "hello", "hi", "still there?"); state.HasTentative() {
				t.Errorf("%s has tentative messages", r.NodeID())
			}
		}
	})
}

func TestRestoredDeviceInheritsTheVoteAfterJoiningThroughAMemberThatMissedItsEarlierVisit(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		laptop := ana.linkNew("laptop")
		backup := bob.backup()
		time.Sleep(time.Minute)
		switchOff(bob)
		room, _ := ana.writeTo("Bob", "hello")
		laptop.untilDirect(room, chat.WaitConsent, "hello")
		time.Sleep(time.Minute)
		switchOff(ana)
		accepts := func(answer string) {
			bob.untilDirect(room, chat.WaitRequest, "hello")
			bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
			must(bob.Send(t.Context(), chat.Draft{Room: room, Text: answer}))(t)
			time.Sleep(time.Minute)
		}
		switchOn(bob)
		accepts("before the restore")
		switchOff(laptop) // the vote passes to Bob

		bob = bob.restoredFrom(backup)
		switchOn(ana)
		accepts("after the restore")
		switchOff(ana)
		switchOn(laptop)
		time.Sleep(2 * time.Minute)
		for _, r := range []*rig{bob, laptop} {
			if state := r.untilDirect(room, "", "hello", "before the restore", "after the restore"); state.HasTentative() {
				t.Errorf("%s has tentative messages", r.NodeID())
			}
		}
	})
}

func TestReadReceiptReachesARestoredDeviceThatCannotMakeTheMessageFinal(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		backup := ana.backup()
		ana = ana.restoredFrom(backup)
		time.Sleep(time.Minute)
		switchOff(bob) // the vote passes to Ana
		switchOn(bob)
		time.Sleep(time.Minute)
		id := ana.tell("from the first restore")
		bob.untilFinal(id)
		time.Sleep(receiptTime)
		switchOff(bob)

		ana = ana.restoredFrom(backup) // this instance is not the heir of the one that has the vote
		switchOn(bob)
		ana.untilShown(id)
		bob.readAll()
		ana.untilReadBy(id, "Bob")
		if m := ana.untilShown(id); m.State == chat.Final {
			t.Error("the message is final, so the test shows nothing")
		}
	})
}

func TestARestoredDeviceLearnsThatItHasLeft(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Eva")
		ana, eva := nodes[0], nodes[2]
		backup := eva.backup()
		eva.say("goodbye")
		noError(t, eva.LeaveRoom(t.Context(), lobby))
		ana.until("Eva has left", func() bool { return ana.state(lobby).Members == 2 })

		eva = eva.restoredFrom(backup)
		eva.until("it has left", func() bool { return !eva.isInside(lobby) })
		eva.join(ana.invite(chat.InviteOptions{}))
		ana.untilShown(eva.say("back again").ID)
	})
}

func TestARestoredDeviceThatHasLeftSaysThatItsNewMessageIsNotDelivered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Eva")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		backup := eva.backup()
		eva.succeeds(eva.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		eva = eva.restoredFrom(backup)
		eva.tell("after the restore")

		switchOn(ana)
		time.Sleep(meetingTime)
		eva.wantState(chat.Failed, chat.WaitLeft)
		switchOff(eva)
		switchOn(eva)
		time.Sleep(meetingTime)
		eva.wantState(chat.Failed, chat.WaitLeft)

		eva.join(ana.invite(chat.InviteOptions{}))
		ana.until("the message arrives", func() bool {
			return slices.ContainsFunc(ana.history(), func(m chat.Message) bool { return m.Text == "after the restore" })
		})
	})
}

func TestARestoredVoterLearnsThatItHasLeftWhileItStillHasASeat(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan")
		ana, dan := nodes[0], nodes[3]
		time.Sleep(time.Minute)
		switchOff(nodes[1], nodes[2])
		backup := ana.backup()
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		switchOff(ana, dan)
		meetBriefly(dan, nodes[2])

		switchOn(nodes[2])
		ana = ana.restoredFrom(backup)
		time.Sleep(meetingTime)
		hasSeat := func(o ordering.Origin) bool { return o.Device == ana.device() }
		if !slices.ContainsFunc(nodes[2].inner().View().Order.Voters, hasSeat) {
			t.Fatal("Ana has no seat, so the test shows nothing")
		}
		if ana.isInside(lobby) {
			t.Error("the restored device still shows the room")
		}
	})
}

func TestNameThatIsChosenAfterARestoreWinsOverTheOneThatTheBackupLacks(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan")
		voters := nodes[0].inner().View().Order.Voters
		votes := func(r *rig) bool {
			return slices.ContainsFunc(voters, func(o ordering.Origin) bool { return o.Device == r.device() })
		}
		last := slices.IndexFunc(nodes, func(r *rig) bool { return !votes(r) })
		nodes[last], nodes[3] = nodes[3], nodes[last]
		ana, cid, bob := nodes[0], nodes[1], nodes[3] // Bob has no vote, so both renames stay tentative
		switchOn(ana, bob)
		backup := bob.backup()
		for range 20 { // orders the older name last
			bob.tell("chatter")
		}
		bob.succeeds(bob.SetUsername(t.Context(), "Bob Older"))
		time.Sleep(meetingTime)
		ana.stop()
		bob = bob.restoredFrom(backup)
		bob.succeeds(bob.SetUsername(t.Context(), "Bob Later"))
		bob.stop()
		meetBriefly(bob, cid)
		meetBriefly(ana, cid)
		meetBriefly(bob, cid)
		for _, r := range []*rig{ana, bob, cid} {
			r.workAlone(func() {
				if owner, _ := r.inner().View().Authors.Owner(bob.device()); owner.Name != "Bob Later" {
					t.Errorf("%s calls him %q", r.NodeID(), owner.Name)
				}
				wantRenames(r, "Bob Later", "Bob Older (outdated)")
			})
		}
	})
}

// wantRenames checks the new names in the lines about renames, in the order of the history.
func wantRenames(r *rig, want ...string) {
	r.t.Helper()
	var got []string
	for _, m := range r.lines() {
		switch {
		case m.Kind != chat.KindRenamed:
		case m.Change.Overruled:
			got = append(got, m.Sender+" (outdated)")
		default:
			got = append(got, m.Sender)
		}
	}
	if !slices.Equal(got, want) {
		r.t.Errorf("%s shows the renames %q, want %q", r.NodeID(), got, want)
	}
}

func TestRestoredDeviceRecoversItsDirectRoomWithAPersonWhoWasRemovedFromTheGroup(t *testing.T) {
	for _, requesterName := range []string{"Bob", "Cid"} {
		t.Run("begun by "+requesterName, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := acquainted(t, "Ana", "Bob", "Cid")
				ana, bob, cid := nodes[0], nodes[1], nodes[2]
				requester, recipient, recipientName := bob, cid, "Cid"
				if requesterName == "Cid" {
					requester, recipient, recipientName = cid, bob, "Bob"
				}
				backup := bob.backup()
				room, _ := requester.writeTo(recipientName, "hello")
				recipient.untilDirect(room, chat.WaitRequest, "hello")
				recipient.succeeds(recipient.AnswerRequest(t.Context(), room, true))
				requester.untilDirect(room, "", "hello")
				ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
				time.Sleep(time.Minute)
				switchOff(cid)
				bob = bob.restoredFrom(backup)
				time.Sleep(meetingTime)

				switchOn(cid)
				cid.host.Net.Meet(bob.Addrs())
				must(cid.Send(t.Context(), chat.Draft{Room: room, Text: "still there?"}))(t)
				time.Sleep(meetingTime)
				bob.untilDirect(room, "", "hello", "still there?")
				must(bob.Send(t.Context(), chat.Draft{Room: room, Text: "yes"}))(t)
				cid.untilDirect(room, "", "hello", "still there?", "yes")
			})
		})
	}
}

func TestBackupFromBeforeALinkIsLinkedAgain(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		backup := ana.backup()
		desktop := ana.linkNew("desktop")
		time.Sleep(meetingTime)
		switchOff(ana)
		desktop.create("seeds")

		ana = ana.restoredFrom(backup)
		ana.until("it has the later room", func() bool { return ana.listed() == 2 })
		if devices := must(ana.Devices(t.Context()))(t); len(devices) != 2 {
			t.Errorf("the devices are %+v", devices)
		}
	})
}

func TestBackupFromBeforeALinkIsNotLinkedToADeviceThatWasRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		backup := ana.backup()
		stolen := ana.linkNew("stolen")
		time.Sleep(meetingTime)
		switchOff(stolen)
		noError(t, ana.RemoveDevice(t.Context(), "stolen"))
		time.Sleep(meetingTime)
		switchOff(ana)

		ana = ana.restoredFrom(backup)
		time.Sleep(meetingTime)
		switchOn(stolen)
		time.Sleep(time.Minute)
		if ana.devices.Has(stolen.device()) {
			t.Error("the removed device is linked again")
		}
	})
}

func TestRestoredDeviceLearnsFromAGroupThatItHasRemovedAnother(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		stolen := ana.linkNew("stolen")
		time.Sleep(meetingTime)
		backup := ana.backup()
		switchOff(stolen)
		ana.succeeds(ana.RemoveDevice(t.Context(), stolen.NodeID()))
		time.Sleep(meetingTime)
		ana = ana.restoredFrom(backup)
		time.Sleep(meetingTime)
		if devices := must(ana.Devices(t.Context()))(t); len(devices) != 1 {
			t.Errorf("the devices are %+v", devices)
		}
	})
}

func TestRestoredDeviceCanRemoveOneThatItLinkedAfterTheBackup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		direct, _ := ana.writeTo("Bob", "hello")
		bob.untilDirect(direct, chat.WaitRequest, "hello")
		bob.succeeds(bob.AnswerRequest(t.Context(), direct, true))
		time.Sleep(meetingTime)
		backup := ana.backup()
		stolen := ana.linkNew("stolen")
		time.Sleep(meetingTime)
		switchOff(stolen)
		ana = ana.restoredFrom(backup)
		time.Sleep(meetingTime)
		ana.succeeds(ana.RemoveDevice(t.Context(), "stolen"))
		time.Sleep(meetingTime)
		for _, room := range []string{lobby, direct} {
			if bob.replicaOf(room).View().Member[stolen.device()] {
				t.Errorf("the device is still a member of %s", room)
			}
		}
	})
}

func TestRestoredDeviceListsOneThatAnotherDeviceHasLinkedAfterTheBackup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Bob", "Ana")[1]
		tablet := ana.linkNew("tablet")
		time.Sleep(meetingTime)
		backup := ana.backup()
		switchOff(ana)
		laptop := tablet.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(tablet, laptop)
		ana = ana.restoredFrom(backup)
		ana.until("it lists the laptop", func() bool { return len(must(ana.Devices(t.Context()))(t)) == 3 })
		if err := ana.RemoveDevice(t.Context(), "laptop"); chat.CodeOf(err) != chat.CodeForbidden {
			t.Errorf("removing it gives %v", err)
		}
	})
}
