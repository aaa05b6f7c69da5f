package node

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// These tests are about things that people do at the same time on computers that are apart.

func TestMessagesThatAReadmittedMemberHasMissedAreUnread(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		time.Sleep(meetingTime)
		before := bob.state(lobby).Unread
		ana.tell("in the meantime")
		bob.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		bob.wantUnread(before + 1)
	})
}

func TestUnlinkedDeviceClosesTheConversationsThatItsRemovalHasNotReached(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		laptop := bob.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(bob)
		direct, _ := laptop.writeTo("Ana", "from the laptop")
		time.Sleep(meetingTime)
		switchOff(ana, laptop)
		switchOn(bob)
		bob.succeeds(bob.RemoveDevice(t.Context(), "laptop"))
		switchOn(laptop)
		time.Sleep(meetingTime)
		if waiting := laptop.state(direct).Waiting; !waiting.Unlinked {
			t.Errorf("the direct conversation waits with %+v", waiting)
		}
	})
}

func TestRemovedDeviceRefusesItsOldInviteWithoutAnAdministrator(t *testing.T) {
	t.Parallel()
	for _, hasRemovalInGraph := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T) {
			all := acquainted(t, "Ana", "Bob")
			ana, bob := all[0], all[1]
			old := ana.invite(chat.InviteOptions{})
			time.Sleep(meetingTime)
			if !hasRemovalInGraph {
				switchOff(bob)
				ana.say("Bob misses this")
			}
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
			time.Sleep(meetingTime)
			switchOff(ana)
			if !hasRemovalInGraph {
				meetBriefly(ana, bob)
				switchOn(bob)
			}
			_, err := bob.JoinRoom(t.Context(), old)
			wantCode(t, err, chat.CodeForbidden)

			switchOff(bob)
			bob.cfg.Join = []string{old} // as a service that repeats its flags
			switchOn(ana, bob)
			bob.join(ana.invite(chat.InviteOptions{}))
		})
	}
}

func TestMessageOfARemovedMemberStaysOnceAnotherMemberHasShownIt(t *testing.T) {
	t.Parallel()
	for _, people := range [][]string{{"Ana", "Bob", "Cid", "Dan"}, {"Ana", "Bob", "Cid", "Dan", "Eva"}} {
		t.Run(people[len(people)-1], func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, people...)
				ana, bob, cid, dan := nodes[0], nodes[1], nodes[2], nodes[3]
				ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan")) })
				meetBriefly(ana, bob)
				var id string
				dan.workAlone(func() { id = dan.say("under the mat").ID })
				meetBriefly(dan, cid)
				meetBriefly(cid, bob)
				for _, r := range []*rig{bob, cid} {
					r.workAlone(func() { r.wantText("under the mat") })
				}
				switchOn(nodes...)
				for _, r := range []*rig{ana, bob, cid} {
					r.untilFinal(id)
				}
			})
		})
	}
}

func TestRoomNamesARemovedVoterOnlyIfItCannotDoWithout(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan", "Eva")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana, bob)
		wantWait := func(removed bool, members ...string) {
			t.Helper()
			time.Sleep(time.Minute)
			if got := bob.state(lobby).Waiting; got.Removed != removed || !slices.Equal(got.Members, members) {
				t.Errorf("the room waits for %+v, want %v", got, members)
			}
		}
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		wantWait(false, "Dan", "Eva")
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan"))
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Eva"))
		wantWait(true, "Cid", "Dan", "Eva")
	})
}

func TestRemovalsMadeApartShareAnIDOnlyIfTheyRemoveTheSameMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan", "Eva")
		ana, bob := nodes[0], nodes[1]
		ana.promote(bob)
		switchOff(nodes...)
		removes := func(r *rig, names ...string) (ids []string) {
			r.workAlone(func() {
				for _, name := range names {
					r.succeeds(r.RemoveMember(t.Context(), lobby, name))
				}
				ids, _ = r.Removals(t.Context(), lobby)
			})
			return ids
		}
		atAna, atBob := removes(ana, "Cid", "Dan"), removes(bob, "Cid", "Eva")
		if len(atAna) != 2 || len(atBob) != 2 || atAna[0] != atBob[0] || atAna[1] == atBob[1] {
			t.Errorf("Ana knows the removals %v, and Bob %v", atAna, atBob)
		}
	})
}

func TestRemovedVoterNeitherCountsNorReadsWhatItCannotDecrypt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		ana.succeeds(ana.SwitchOrder(t.Context(), lobby, chat.Leader))
		time.Sleep(time.Minute)
		switchOff(bob, nodes[2])
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		id := ana.tell("after the removal")
		switchOn(bob)
		time.Sleep(time.Minute)
		must(bob.Info(t.Context(), lobby, id))(t) // the records have brought the entry
		bob.wantUnread(0)
		if slices.ContainsFunc(bob.history(), func(m chat.Message) bool { return m.Unreadable }) {
			t.Error("the removed member sees a placeholder")
		}
		bob.readAll()

		bob.join(ana.invite(chat.InviteOptions{}))
		bob.until("the message can be read", func() bool { return bob.untilShown(id).Text != "" })
		time.Sleep(receiptTime)
		bob.wantUnread(1)
		if readers := ana.readersOfMessage(id); len(readers) > 0 {
			t.Errorf("%q have read the message", readers)
		}
	})
}

// A creator with a released version writes this kind of entry.
func TestRemoveEntryStillEndsAMembership(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		removal := replica.PlainEntry(ordering.KindRemove, ordering.Remove{Device: bob.device()}.Encode(), nil)
		ana.succeeds(ana.inner().WriteAndWait(t.Context(), removal))
		time.Sleep(meetingTime)
		bob.wantState(chat.Joined, chat.WaitRemoved)
	})
}

func TestFileThatIsSentBeforeLeavingReachesAMember(t *testing.T) {
	t.Parallel()
	files := map[string][]byte{"a note": []byte("bye"), "a video": video}
	for name, content := range files {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, "Ana", "Bob")
				ana, bob := nodes[0], nodes[1]
				room := bob.inner().ID.String()
				var id string
				bob.workAlone(func() {
					id = bob.sends("bye.bin", content, "").ID
					bob.leaveAndDelete(lobby)
				})
				meetBriefly(bob, ana)
				bob.workAlone(func() { bob.wantRoomOnDisk(room, false) })
				ana.workAlone(func() { ana.receives(id, content) })
			})
		})
	}
}

func TestFileThatIsSentBeforeLeavingPassesThroughAMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		switchOff(ana, bob, box)
		var id string
		bob.workAlone(func() {
			id = bob.sends("bye.bin", video, "").ID
			bob.leaveAndDelete(lobby)
		})
		switchOn(box)
		bob.workAlone(func() { time.Sleep(meetingTime) })
		ana.workAlone(func() { ana.receives(id, video) })
	})
}

func TestLeaverHandsOverAFileToAMemberWhoHasReturnedSince(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		ana.expel(cid, ana, bob, cid)
		switchOff(ana, bob, cid)
		var id string
		bob.workAlone(func() {
			id = bob.sends("bye.bin", video, "").ID
			noError(t, bob.LeaveRoom(t.Context(), lobby))
		})
		switchOn(ana, cid)
		cid.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		switchOff(ana, cid)
		switchOn(bob, cid)
		time.Sleep(3 * meetingTime)
		cid.receives(id, video)
	})
}

func TestLeaverHandsOverAFileWhoseOnlyCarrierHasLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		var id string
		bob.workAlone(func() { id = bob.sends("bye.bin", video, "").ID })
		meetBriefly(bob, cid)
		cid.workAlone(func() { cid.leaveAndDelete(lobby) })
		meetBriefly(bob, cid)
		bob.workAlone(func() { bob.leaveAndDelete(lobby) })
		switchOn(ana, bob)
		time.Sleep(meetingTime)
		ana.receives(id, video)
	})
}

func TestLeaverHandsOverAFileThatItsCarrierHasDropped(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		var id string
		bob.workAlone(func() { id = bob.sends("bye.bin", video, "").ID })
		meetBriefly(bob, cid)
		cid.workAlone(func() {
			cid.wantStored([]string{id}, true)
			cid.limitsFiles(chat.FileLimits{Carry: chat.CarryNothing})
		})
		bob.workAlone(func() { bob.leaveAndDelete(lobby) })
		meetBriefly(bob, cid)
		switchOn(ana, bob)
		time.Sleep(meetingTime)
		ana.receives(id, video)
		bob.until("the room is deleted", func() bool { return bob.rooms.RoomCount() == 0 })
	})
}

func TestRoomWhoseFilesAConnectedMemberHasIsDeletedAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob := acquainted(t, "Ana", "Bob")[1]
		bob.sends("note.txt", []byte("a small file"), "")
		time.Sleep(meetingTime)
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		bob.succeeds(bob.DeleteRoom(t.Context(), lobby, false))
	})
}

func TestLeaverHandsOverAFileWhoseSenderHasLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		var id string
		bob.workAlone(func() {
			id = bob.sends("bye.bin", video, "").ID
			bob.leaveAndDelete(lobby)
		})
		meetBriefly(bob, cid)
		cid.workAlone(func() { cid.leaveAndDelete(lobby) })
		switchOn(ana, cid)
		time.Sleep(meetingTime)
		ana.receives(id, video)
	})
}

func TestLeaverHandsOverAFileThatItCarriesForAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		room := cid.inner().ID.String()
		var id string
		bob.workAlone(func() { id = bob.sends("film.bin", video, "").ID })
		meetBriefly(bob, cid)
		cid.workAlone(func() { cid.leaveAndDelete(lobby) })
		meetBriefly(ana, cid)
		cid.workAlone(func() { cid.wantRoomOnDisk(room, false) })
		ana.workAlone(func() { ana.wantFile(id, chat.FileHere) })
	})
}

func TestLeaverHandsOverAFileThatItsSenderHasCleared(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		room := bob.inner().ID.String()
		switchOn(ana, bob)
		id := ana.sends("note.txt", []byte("a small file"), "").ID
		time.Sleep(meetingTime)
		if cleared := must(ana.ClearFiles(t.Context(), chat.Clearing{Room: lobby}))(t); cleared.Files != 1 {
			t.Fatalf("Ana has cleared %+v", cleared)
		}
		switchOff(ana, bob)
		bob.workAlone(func() { bob.leaveAndDelete(lobby) })
		meetBriefly(ana, bob)
		bob.workAlone(func() { bob.wantRoomOnDisk(room, true) })
		meetBriefly(bob, cid)
		cid.workAlone(func() { cid.wantFile(id, chat.FileHere) })
		bob.workAlone(func() { bob.wantRoomOnDisk(room, false) })
	})
}

func TestMemberWhoReturnsAfterDeletionCarriesItsOwnFileAndSeesItDelivered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		var id string
		bob.workAlone(func() {
			id = bob.sends("film.bin", video, "").ID
			bob.leaveAndDelete(lobby)
		})
		meetBriefly(ana, bob)

		switchOn(ana, bob)
		bob.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		bob.wantFile(id, chat.FileHere)
		if received := bob.shown(id).Received; received != 2 {
			t.Errorf("the message has reached %d people, want 2", received)
		}
	})
}

func TestLeaverKeepsItsFileUntilAMemberRequestsIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		room := bob.inner().ID.String()
		fetchesOnRequest(ana)
		id := bob.sends("bye.bin", video, "by").ID
		// The room's goroutine reads the message of an owed file, so reading an edited one must not wait for that goroutine.
		must(bob.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: id, Text: "bye"}))(t)
		time.Sleep(meetingTime)
		bob.leaveAndDelete(lobby)
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		ana.workAlone(func() { ana.succeeds(ana.FetchFile(t.Context(), lobby, id)) })
		bob.workAlone(func() { bob.wantRoomOnDisk(room, true) })
		meetBriefly(bob, ana)
		ana.workAlone(func() { ana.receives(id, video) })
		bob.workAlone(func() { bob.wantRoomOnDisk(room, false) })
	})
}

func TestDepartureIsToldAlthoughTheUserCancelsAnAttemptToReturn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		var link string
		ana.workAlone(func() { link = ana.invite(chat.InviteOptions{}) })
		bob.workAlone(func() {
			bob.say("goodbye")
			bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
			must(bob.JoinRoom(t.Context(), link))(t)
			bob.leaveAndDelete(lobby)
		})
		meetBriefly(bob, ana)
		ana.workAlone(func() { ana.wantText("goodbye") })
	})
}

func TestMemberThatReturnsFromTheSameComputerIsNoNamesake(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		must(bob.JoinRoom(t.Context(), ana.invite(chat.InviteOptions{})))(t)
		time.Sleep(meetingTime)
		ana.wantNewcomers(1)
		if got := ana.state(lobby).Newcomers[0]; got.Name != "Bob" || got.Namesake != "" {
			t.Errorf("Ana is asked about %+v", got)
		}
	})
}

func TestDeviceOfAPersonWhoHasLeftIsMarkedUntilThePersonReturns(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		time.Sleep(time.Minute)
		laptop.stop()
		wantLeaving := func(want bool) {
			t.Helper()
			time.Sleep(meetingTime)
			for _, m := range must(ana.Members(t.Context(), lobby))(t) {
				if m.Leaving != (want && !m.Self) {
					t.Errorf("%s is leaving: %t", m.Name, m.Leaving)
				}
			}
			if count := ana.state(lobby).Members; (count == 1) != want {
				t.Errorf("the room has %d members", count)
			}
		}
		wantLeaving(false)
		desk.succeeds(desk.LeaveRoom(t.Context(), lobby))
		wantLeaving(true)
		desk.join(ana.invite(chat.InviteOptions{}))
		wantLeaving(false)
	})
}

func TestDeviceOfAPersonWhoHasLeftGivesNoTick(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, desk, cid := nodes[0], nodes[1], nodes[2]
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(laptop, cid)
		desk.succeeds(desk.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		desk.stop()
		id := ana.say("only for Cid").ID

		switchOn(laptop)
		time.Sleep(meetingTime)
		if got := ana.shown(id).Received; got != 1 {
			t.Errorf("%d members are said to have the message", got)
		}
	})
}

func TestLinkedDeviceLearnsWhatIsDeliveredWithoutMeetingTheRecipient(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		time.Sleep(time.Minute)
		desk.stop()
		delivered := []string{laptop.say("text").ID, laptop.sends("note.bin", []byte("note"), "").ID}
		time.Sleep(meetingTime)
		ana.stop()
		waiting := laptop.say("later").ID
		laptop.stop()
		meetBriefly(desk, laptop)
		desk.workAlone(func() {
			for _, id := range append(delivered, waiting) {
				if m := desk.shown(id); (m.Received > 1) != (id != waiting) {
					t.Errorf("%d members are said to have %q", m.Received, m.Text)
				}
			}
		})
	})
}

func TestRequestThatIsReadOnOneDeviceIsReadOnTheOtherButNotForTheRequester(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		room, _ := ana.writeTo("Bob", "oi")
		laptop.untilDirect(room, chat.WaitRequest, "oi")
		last := desk.untilDirect(room, chat.WaitRequest, "oi").Last
		desk.succeeds(desk.MarkRead(t.Context(), room, last.Position))
		time.Sleep(meetingTime)
		if unread, readers := laptop.state(room).Unread, ana.state(room).Readers; unread > 0 || len(readers) > 0 {
			t.Errorf("the laptop has %d unread messages, and Ana sees the readers %v", unread, readers)
		}
		desk.succeeds(desk.AnswerRequest(t.Context(), room, true))
		ana.until("she sees that Bob has read it", func() bool { return len(ana.state(room).Readers) > 0 })
	})
}

func TestDeviceThatLacksADirectConversationDoesNotSplitIt(t *testing.T) {
	t.Parallel()
	for _, requester := range []string{"Ana", "the laptop"} {
		for range 3 { // the order of the rooms' ids is random
			t.Run(requester, func(t *testing.T) {
				t.Parallel()
				inVirtualTime(t, func(t *testing.T) {
					ana, desk := anaWithBob(t)
					laptop := desk.linkNew("laptop")
					time.Sleep(time.Minute)
					desk.stop()
					from, to, person := ana, laptop, "Bob"
					if requester != "Ana" {
						from, to, person = laptop, ana, "Ana"
					}
					room, _ := from.writeTo(person, "first")
					to.untilDirect(room, chat.WaitRequest, "first")
					to.succeeds(to.AnswerRequest(t.Context(), room, true))
					time.Sleep(meetingTime)
					switchOff(ana, laptop)

					desk.workAlone(func() { desk.writeTo("Ana", "second") })
					switchOn(ana, desk)
					time.Sleep(time.Minute)
					for _, r := range []*rig{ana, desk} {
						r.untilDirect(room, "", "first", "second")
						if rooms := must(r.Rooms(t.Context()))(t); len(rooms) != 2 {
							t.Errorf("%s lists %d rooms", r.NodeID(), len(rooms))
						}
					}
				})
			})
		}
	}
}

func TestOutdatedNamesAndDescriptionsAreMarkedInTheHistory(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		h.offline(func(laptop *rig) { h.set(laptop, 6) })
		h.set(h.desk, 7)
		h.laptopReturns()
		if last := h.bob.state(h.room).Last; last.Change.Overruled {
			t.Errorf("the list shows the outdated change %+v", last.Change)
		}
		h.set(h.desk, 8) // a later change removes no mark
		marked := 0
		for _, m := range must(h.bob.Page(t.Context(), chat.PageQuery{Room: h.room}))(t).Messages {
			followsDesk := m.Change.New == "Ana 7" || m.Change.New == "Ana 8"
			isOutdated := m.Kind.SetsValue() && m.Origin == h.laptop.NodeID() && !followsDesk
			if m.Change.Overruled != isOutdated {
				t.Errorf("%s by %s has the change %+v", m.Kind, m.Origin, m.Change)
			}
			if isOutdated {
				marked++
			}
		}
		if marked != 4 {
			t.Errorf("%d lines are marked, want the two names, the description and the picture", marked)
		}
	})
}

func TestConfirmationsIncludeTentativeMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, ben, _, _, _ := absentRoom(t)
		switchOn(ana, ben)
		id := ana.tell("tentative")
		ben.untilShown(id)
		ben.readAll()
		ana.untilReadBy(id, "Ben")
		list := must(ana.Confirmations(t.Context(), lobby, "", ""))(t)
		if len(list) == 0 || list[len(list)-1].Message.ID != id || len(list[len(list)-1].Readers) != 1 {
			t.Errorf("the confirmations are %+v", list)
		}
	})
}

func TestEditIsUndeliveredUntilAnotherMemberHasIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		id := bob.say("Friday").ID
		bob.say("a later message")
		time.Sleep(meetingTime)
		ana.stop()
		wantUndelivered := func(want bool) {
			t.Helper()
			time.Sleep(meetingTime)
			if inMessage, inRoom := bob.shown(id).EditUndelivered, bob.state(lobby).UndeliveredChange; inMessage != want || inRoom != want {
				t.Errorf("undelivered: %t by the message and %t by the room, want %t", inMessage, inRoom, want)
			}
		}
		wantUndelivered(false)
		bob.does(chat.KindEdited, id, "Saturday")
		wantUndelivered(true)
		ana.again()
		wantUndelivered(false)
	})
}

func TestUndeliveredMessageIsReportedAlthoughALinkedDeviceBringsALaterOne(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan", "Eva") // two of them are no majority
		ana, desk := nodes[0], nodes[1]
		laptop := desk.linkNew("laptop")
		time.Sleep(time.Minute)
		switchOff(append(nodes, laptop)...)
		laptop.workAlone(func() {
			laptop.say("on the train")
			if laptop.state(lobby).UndeliveredChange {
				t.Error("the last message counts as a change")
			}
		})
		ana.workAlone(func() { ana.sayMany("news", 9) })
		meetBriefly(ana, desk)
		meetBriefly(desk, laptop)
		laptop.workAlone(func() {
			if room := laptop.state(lobby); room.Last.Mine || !room.UndeliveredChange {
				t.Errorf("the last message is %q, and an undelivered one is reported: %t", room.Last.Text, room.UndeliveredChange)
			}
		})
	})
}

func TestMessageStaysReadAfterItsReaderWasRemovedAndTheNodeRestarted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		id := ana.say("who invited Bob?").ID
		bob.untilShown(id)
		bob.readAll()
		ana.untilReadBy(id, "Bob")
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		time.Sleep(time.Minute)
		switchOff(nodes...)
		ana.workAlone(func() { ana.untilReadBy(id, "Bob") })
	})
}

func TestReadMarkLeavesAnOlderMessageUnreadThatTheReaderDoesNotKnowOf(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.readAll()
		older := bob.say("above the screen").ID
		last := ana.untilShown(bob.say("on the screen").ID)
		for _, step := range []struct {
			known  string
			unread int
		}{{"", 2}, {last.ID, 2}, {older, 0}} {
			ana.succeeds(ana.MarkKnownRead(t.Context(), lobby, last.Position, step.known))
			if got := ana.state(lobby).Unread; got != step.unread {
				t.Errorf("knowing of %q, the reader leaves %d messages unread, want %d", step.known, got, step.unread)
			}
		}
	})
}

func TestConfirmationsIncludeMessagesUnderAnEarlierName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _ := anaWithBob(t)
		ana.succeeds(ana.SetUsername(t.Context(), "Anita"))
		if list := must(ana.Confirmations(t.Context(), lobby, "", ""))(t); len(list) != 1 {
			t.Errorf("the confirmations are %+v", list)
		}
	})
}

func TestInfoListsAPersonWithTwoDevicesOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		desk.linkNew("laptop")
		time.Sleep(time.Minute)
		desk.stop()
		id := ana.say("hello").ID
		time.Sleep(meetingTime)
		info := must(ana.Info(t.Context(), lobby, id))(t)
		if !slices.Equal(info.Holders, []string{"Ana", "Bob"}) || len(info.Missing) > 0 {
			t.Errorf("%q have the message, and %q lack it", info.Holders, info.Missing)
		}
	})
}

func TestLaterAcceptanceOfARequestWinsOverARefusalOnAnotherDevice(t *testing.T) {
	t.Parallel()
	for _, first := range []string{"the laptop", "the requester", "both"} {
		t.Run("the desk first meets "+first, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, desk := anaWithBob(t)
				laptop := desk.linkNew("laptop")
				room, _ := ana.writeTo("Bob", "oi")
				laptop.untilDirect(room, chat.WaitRequest, "oi")
				desk.untilDirect(room, chat.WaitRequest, "oi")
				switchOff(ana, desk, laptop)
				desk.workAlone(func() { desk.succeeds(desk.AnswerRequest(t.Context(), room, false)) })
				laptop.workAlone(func() {
					laptop.succeeds(laptop.AnswerRequest(t.Context(), room, true))
					laptop.writeTo("Ana", "hello")
				})
				meetBriefly(laptop, ana)
				if first == "the requester" {
					meetBriefly(desk, ana)
					meetBriefly(laptop, ana)
				}
				if first != "both" {
					meetBriefly(desk, laptop)
				}

				switchOn(ana, desk, laptop)
				time.Sleep(meetingTime)
				ana.writeTo("Bob", "dinner?")
				time.Sleep(meetingTime)
				for _, r := range []*rig{desk, laptop} {
					if got, err := r.Room(t.Context(), room); err != nil || got.Last.Text != "dinner?" {
						t.Errorf("%s shows %+v, %v", r.NodeID(), got.Last, err)
					}
				}
			})
		})
	}
}

func TestLaterAcceptanceReachesTheRefusingDeviceThroughTheRequester(t *testing.T) {
	t.Parallel()
	for name, knowsRefusal := range map[string]bool{"the requester knows of the refusal": true, "nobody knows of it": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, desk := anaWithBob(t)
				laptop := desk.linkNew("laptop")
				room, _ := ana.writeTo("Bob", "oi")
				laptop.untilDirect(room, chat.WaitRequest, "oi")
				desk.untilDirect(room, chat.WaitRequest, "oi")
				switchOff(ana, desk, laptop)
				desk.workAlone(func() { desk.succeeds(desk.AnswerRequest(t.Context(), room, false)) })
				if knowsRefusal {
					meetBriefly(desk, ana)
				}
				laptop.workAlone(func() {
					laptop.succeeds(laptop.AnswerRequest(t.Context(), room, true))
					laptop.writeTo("Ana", "hello")
				})
				meetBriefly(laptop, ana)

				switchOn(ana, desk)
				ana.writeTo("Bob", "dinner?")
				desk.untilDirect(room, "", "oi", "hello", "dinner?")
			})
		})
	}
}

func TestDeviceThatRefusedARequestGetsTheNextOneOnceAnotherDeviceHasAcceptedIt(t *testing.T) {
	t.Parallel()
	// The two requests cross, and the room with the lower ID stays. The test needs a run in which that is Ana's.
	for anasStays := false; !anasStays && !t.Failed(); {
		inVirtualTime(t, func(t *testing.T) {
			ana, desk := anaWithBob(t)
			laptop := desk.linkNew("laptop")
			time.Sleep(meetingTime)
			desk.stop()
			first, _ := ana.writeTo("Bob", "oi")
			laptop.untilDirect(first, chat.WaitRequest, "oi")
			laptop.succeeds(laptop.AnswerRequest(t.Context(), first, false))
			time.Sleep(meetingTime)
			laptop.stop()

			switchOn(desk)
			time.Sleep(meetingTime)
			anas, _ := ana.writeTo("Bob", "dinner?")
			time.Sleep(meetingTime)
			bobs, _ := desk.writeTo("Ana", "yes")
			anasStays = anas <= bobs
			room := min(anas, bobs)
			ana.untilDirect(room, "", "dinner?", "yes")
			desk.stop()

			switchOn(laptop)
			laptop.untilDirect(room, "", "dinner?", "yes")
		})
	}
}

func TestRequestsFromTwoDevicesOfOnePersonBecomeOneConversation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		desk.stop()
		room, _ := laptop.writeTo("Ana", "from the laptop")
		ana.untilDirect(room, chat.WaitRequest, "from the laptop")
		laptop.stop()
		switchOn(desk)
		desk.writeTo("Ana", "from the desk")
		time.Sleep(meetingTime)

		ana.succeeds(ana.AnswerRequest(t.Context(), room, true))
		time.Sleep(time.Minute)
		for _, r := range []*rig{ana, desk} {
			if rooms := must(r.Rooms(t.Context()))(t); len(rooms) != 2 || r.state(room).Last.Text != "from the desk" {
				t.Errorf("%s has %d rooms, and the last text %q", r.NodeID(), len(rooms), r.state(room).Last.Text)
			}
		}
	})
}

func TestMessageThatIsMovedToAnotherDirectConversationBringsNoOldNameBack(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(ana, desk, laptop)
		desk.workAlone(func() { desk.succeeds(desk.SetUsername(t.Context(), "Boris")) })
		switchOn(ana, laptop)
		laptop.succeeds(laptop.SetUsername(t.Context(), "Bert"))
		room, _ := laptop.writeTo("Ana", "from the laptop")
		ana.untilDirect(room, chat.WaitRequest, "from the laptop")
		ana.succeeds(ana.AnswerRequest(t.Context(), room, true))
		time.Sleep(meetingTime)
		switchOff(ana, laptop)
		switchOn(desk)
		desk.writeTo("Ana", "from the desk")
		switchOn(ana)
		time.Sleep(time.Minute)
		isFromDesk := func(m chat.Message) bool { return m.Text == "from the desk" }
		if page := must(ana.Page(t.Context(), chat.PageQuery{Room: room}))(t); !slices.ContainsFunc(page.Messages, isFromDesk) {
			t.Fatalf("the conversation has only %+v", page.Messages)
		}
		if title := ana.state(room).Name; title != "Bert" {
			t.Errorf("the title is %q", title)
		}
		for _, m := range must(ana.Members(t.Context(), room))(t) {
			if !m.Self && m.People[0].Name != "Bert" {
				t.Errorf("%s belongs to %s", m.Name, m.People[0].Name)
			}
		}
	})
}

func TestRequestThatWasAnsweredOnOneDeviceIsReadOnTheOther(t *testing.T) {
	t.Parallel()
	for _, anaQuitsFirst := range [][2]bool{{false, false}, {false, true}, {true, false}, {true, true}} {
		t.Run(fmt.Sprint("Ana quits first: ", anaQuitsFirst), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, desk := anaWithBob(t)
				laptop := desk.linkNew("laptop")
				part := func(other *rig, meeting int) { // who quits first hands over the vote
					time.Sleep(meetingTime)
					if anaQuitsFirst[meeting] {
						switchOff(ana, other)
					} else {
						switchOff(other, ana)
					}
				}
				desk.stop()
				room, _ := ana.writeTo("Bob", "oi")
				laptop.untilDirect(room, chat.WaitRequest, "oi")
				part(laptop, 0)

				switchOn(ana, desk)
				desk.untilDirect(room, chat.WaitRequest, "oi")
				desk.succeeds(desk.MarkRead(t.Context(), room, desk.state(room).Last.Position))
				desk.succeeds(desk.AnswerRequest(t.Context(), room, true))
				desk.writeTo("Ana", "hello")
				time.Sleep(meetingTime)
				ana.succeeds(ana.MarkRead(t.Context(), room, ana.state(room).Last.Position))
				part(desk, 1)

				switchOn(ana, laptop)
				time.Sleep(meetingTime)
				if got := laptop.state(room); got.Unread != 0 || got.Last.Text != "hello" || len(got.Readers) == 0 {
					t.Errorf("the laptop has %d unread, the last text %q, and the readers %+v", got.Unread, got.Last.Text, got.Readers)
				}
			})
		})
	}
}

func TestLastTimerLineThatIsNotMarkedNamesThePeriodInForce(t *testing.T) {
	t.Parallel()
	for _, periods := range [][2]time.Duration{{time.Hour, 24 * time.Hour}, {24 * time.Hour, time.Hour}} {
		t.Run(periods[0].String(), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, bob := anaWithBob(t)
				ana.promote(bob)
				switchOff(ana, bob)
				for i, r := range []*rig{ana, bob} {
					r.workAlone(func() { r.succeeds(r.SetTimer(t.Context(), lobby, periods[i])) })
				}
				switchOn(ana, bob)
				time.Sleep(meetingTime)
				var last chat.Change
				for _, m := range ana.lines() {
					if m.Kind == chat.KindTimer && !m.Change.Overruled {
						last = m.Change
					}
				}
				if timer := ana.state(lobby).Timer; timer != 24*time.Hour || last.New != "86400" {
					t.Errorf("the timer is %s, and the last line says %+v", timer, last)
				}
			})
		})
	}
}

func TestPromotionReachesADeviceThatWasLinkedAtTheSameTime(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, desk := nodes[0], nodes[1]
		switchOn(desk)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		ana.workAlone(func() { ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob")) })
		meetBriefly(ana, desk)

		switchOn(ana, laptop)
		laptop.until("it is an administrator", func() bool { return laptop.state(lobby).Admin })
		ana.succeeds(ana.DemoteMember(t.Context(), lobby, "Bob"))
		switchOn(desk)
		time.Sleep(time.Minute)
		if desk.state(lobby).Admin || laptop.state(lobby).Admin {
			t.Error("a device of Bob is still an administrator")
		}
		for _, m := range ana.lines() {
			if (m.Kind == chat.KindPromoted || m.Kind == chat.KindDemoted) && m.Change.Who != "Bob" {
				t.Errorf("a line says that %q was %s", m.Change.Who, m.Kind)
			}
		}
	})
}

func TestEditIsNotCalledUndeliveredWhereAPhoneMayShowIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		kim := ana.visit(passOf(ana.openPhones(), 1, "Kim"))
		id := ana.say("Friday").ID
		time.Sleep(meetingTime)
		bob.stop()

		must(ana.Send(kim.ctx, chat.Draft{Room: kim.RoomID, Kind: chat.KindReacted, ReplyTo: id, Text: "👍"}))(t)
		time.Sleep(meetingTime)
		if ana.state(lobby).UndeliveredChange {
			t.Error("Kim's reaction counts as an undelivered change of Ana")
		}
		ana.does(chat.KindEdited, id, "Saturday")
		if ana.shown(id).EditUndelivered {
			t.Error("nobody is said to have the edit, although Kim's phone shows it")
		}

		ana.stop() // Kim's page loses its connection
		switchOn(ana)
		ana.does(chat.KindEdited, id, "Sunday")
		if !ana.shown(id).EditUndelivered {
			t.Error("the edit counts as delivered, although no phone and no member is there")
		}
	})
}

func TestDescriptionThatADemotionOverrulesIsMarkedAndTheEarlierOneCounts(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
		time.Sleep(meetingTime)
		bob.succeeds(bob.SetRoomDescription(t.Context(), lobby, "valid"))
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		bob.workAlone(func() {
			bob.sayMany("hello", 10)
			bob.succeeds(bob.SetRoomDescription(t.Context(), lobby, "void"))
		})
		ana.workAlone(func() { ana.succeeds(ana.DemoteMember(t.Context(), lobby, "Bob")) })
		switchOn(ana, bob)
		time.Sleep(meetingTime)
		sameLists(len(bob.history()), ana, bob)
		for _, r := range []*rig{ana, bob} {
			effective := slices.DeleteFunc(r.lines(), func(m chat.Message) bool {
				return m.Change.New != chat.RoomDescription || m.Change.Overruled
			})
			if got := r.state(lobby).Description; got != "valid" || len(effective) != 1 {
				t.Errorf("%s has the description %q, and shows %d effective changes", r.NodeID(), got, len(effective))
			}
		}
	})
}

func TestSeenMessagesAreReadAlthoughAnEarlierOneIsNot(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		unseen := cid.untilShown(bob.say("above the screen").ID).ID
		ofBob, ofCid := bob.say("visible").ID, cid.say("visible too").ID
		time.Sleep(meetingTime)
		ana.succeeds(ana.MarkSeen(t.Context(), lobby, []string{ofBob, ofCid}))
		if got := ana.state(lobby); got.Unread != 1 || got.FirstUnread != unseen {
			t.Errorf("%d messages are unread, from %s on", got.Unread, got.FirstUnread)
		}
		cid.untilReadBy(ofCid, "Ana")
		time.Sleep(meetingTime)
		if readers := must(bob.Info(t.Context(), lobby, unseen))(t).Readers; len(readers) > 0 {
			t.Errorf("%v are said to have read the unseen message", readers)
		}
	})
}

func TestPersonWhoHasLeftOnAnotherDeviceIsNeitherAVoterNorAwaited(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, _, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		desk.succeeds(desk.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)

		motion := bob.card(bob.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Mend the roof"}))
		if motion.Listed != 1 {
			t.Errorf("%d people may vote", motion.Listed)
		}
		if missing := must(bob.Info(t.Context(), lobby, bob.tell("anybody?")))(t).Missing; len(missing) > 0 {
			t.Errorf("the message has yet to reach %q", missing)
		}
		bob.writeTo("Ana", "why did you leave?") // the list of members still offers that
	})
}

func TestDeviceOfAPersonWhoHasLeftReadsLaterMessagesOnlyAfterAReturn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		desk.succeeds(desk.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		bob.tell("a surprise party")
		switchOff(desk, bob)

		switchOn(laptop, bob)
		time.Sleep(meetingTime)
		if laptop.isInside(lobby) || laptop.decrypts("surprise") {
			t.Errorf("the laptop is inside: %t; it reads along: %t", laptop.isInside(lobby), laptop.decrypts("surprise"))
		}
		laptop.join(bob.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		laptop.wantText("a surprise party")
	})
}

func TestDeletionThatNobodyHasIsMarkedOnItsMessage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		id := bob.tell("wrong room")
		ana.untilShown(id)
		switchOff(ana)
		bob.does(chat.KindDeleted, id, "")
		if !bob.shown(id).EditUndelivered {
			t.Error("the deletion counts as delivered")
		}
		switchOn(ana)
		time.Sleep(time.Minute)
		if bob.shown(id).EditUndelivered {
			t.Error("the deletion counts as undelivered")
		}
	})
}

func TestReadersAreToldWhenADeletionIsDelivered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan", "Eva") // five voters, so the deletion stays tentative
		ana, bob := nodes[0], nodes[1]
		id := bob.tell("wrong room")
		time.Sleep(time.Minute)
		switchOff(nodes...)
		switchOn(bob)
		bob.does(chat.KindDeleted, id, "")
		time.Sleep(meetingTime)
		deleted := bob.shown(id)

		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		changes := bob.Changes(ctx)
		switchOn(ana)
		for c := range changes {
			from := c.Rooms[deleted.RoomID]
			if from != "" && from <= deleted.Position && !bob.shown(id).EditUndelivered {
				return
			}
		}
		t.Error("no change covers the deleted message")
	})
}

func TestPersonWhoReturnsWithTwoDevicesJoinsOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		time.Sleep(meetingTime)
		desk.succeeds(desk.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		before := len(bob.lines())
		desk.join(bob.invite(chat.InviteOptions{}))
		laptop.untilInside(lobby)
		time.Sleep(meetingTime)

		var withAnotherDevice []bool
		for _, line := range bob.lines()[before:] {
			if line.Kind == chat.KindJoined {
				withAnotherDevice = append(withAnotherDevice, line.Change.OwnDevice)
			}
		}
		if !slices.Equal(withAnotherDevice, []bool{false, true}) {
			t.Errorf("the lines say that Ana joined with another device: %v", withAnotherDevice)
		}
	})
}

func TestRemovedPersonIsNotToldToWaitForAnApprovalThatNobodyIsAskedFor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		ana.expel(bob, bob)
		link := ana.invite(chat.InviteOptions{})
		switchOff(ana)
		if w := must(bob.JoinRoom(t.Context(), link))(t).Waiting; w.Reason == chat.WaitApproval {
			t.Errorf("before any answer, the room waits: %+v", w)
		}
	})
}

func TestMemberWhoHasDeletedTheRoomIsNotOnlineInIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.workAlone(func() { bob.leaveAndDelete(lobby) })
		meetBriefly(bob, ana)
		switchOn(bob, cid)
		time.Sleep(meetingTime)
		for _, m := range must(cid.Members(t.Context(), lobby))(t) {
			if !m.Self && m.State == chat.PeerConnected {
				t.Errorf("%s is online", m.Title)
			}
		}
	})
}

func TestMessageThatWasDeletedBeforeTheMeetingIsNeverShown(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		var secret, last string
		ana.workAlone(func() {
			secret = ana.tell("wrong window")
			for range 100 {
				last = ana.tell("filler")
			}
			ana.does(chat.KindDeleted, secret, "")
		})

		switchOn(bob)
		changes := bob.Changes(t.Context())
		switchOn(ana)
		for arrival, isDone := uint64(0), false; !isDone; {
			<-changes
			for _, m := range must(bob.Since(t.Context(), lobby, arrival, chat.MaxPage))(t) {
				if m.ID == secret && !m.Deleted() {
					t.Fatalf("Bob's node has shown the message before its deletion: %q", m.Text)
				}
				arrival = m.Arrival
				isDone = isDone || m.ID == last
			}
		}
	})
}

func TestAuthorErasesADeletedMessageThatIsNotFinalYet(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		var id string
		ana.workAlone(func() {
			id = ana.tell("wrong window")
			ana.does(chat.KindDeleted, id, "")
			time.Sleep(time.Second)
			row := must(ana.Node.history.Row(t.Context(), ana.inner(), id))(t)
			if stored, _, err := ana.store.Entry(t.Context(), ana.inner().ID, row.ID); err != nil || !stored.Erased {
				t.Errorf("Ana would send the text: %v", err)
			}
		})

		switchOn(ana, bob)
		time.Sleep(meetingTime)
		if m := bob.shown(id); !m.Deleted() || m.State != chat.Final {
			t.Errorf("Bob shows %+v", m)
		}
	})
}

func TestReactionThatArrivesAfterTheDeletionOfItsMessageIsHidden(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		ana, bea := nodes[0], nodes[1]
		id := ana.says(chat.Draft{Text: "oops"})
		bea.untilShown(id)
		bea.stop()
		ana.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: id})
		time.Sleep(meetingTime)
		ana.stop()
		var reaction string
		bea.workAlone(func() {
			reaction = must(bea.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindReacted, ReplyTo: id, Text: "👍"}))(t).ID
		})
		switchOn(ana, bea)
		time.Sleep(meetingTime)
		for _, r := range nodes {
			if m := must(r.Info(t.Context(), lobby, reaction))(t).Message; !m.Hidden {
				t.Errorf("%s shows the reaction: %+v", r.NodeID(), m)
			}
		}
	})
}
