package node

import (
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/storage"
)

// anaWithTwoComputers returns three stopped nodes that share the lobby.
func anaWithTwoComputers(t *testing.T) (desk, laptop, bob *rig) {
	desk, bob = anaWithBob(t)
	laptop = desk.linkNew("laptop")
	time.Sleep(meetingTime)
	switchOff(desk, laptop, bob)
	return desk, laptop, bob
}

func TestSettingsReachALinkedDeviceThroughAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		for _, blocked := range []bool{true, false} {
			desk.workAlone(func() {
				desk.succeeds(desk.SetBlocked(t.Context(), lobby, "Bob", blocked))
				desk.succeeds(desk.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Notify: chat.NotifyNone, HideRead: blocked}))
			})
			meetBriefly(desk, bob)
			meetBriefly(bob, laptop)
			laptop.workAlone(func() {
				if got := len(laptop.people.Blocks.All()) == 1; got != blocked {
					t.Errorf("Bob is blocked on the laptop: %t, want %t", got, blocked)
				}
				if got := laptop.state(lobby).Settings; got.Notify != chat.NotifyNone || got.HideRead != blocked {
					t.Errorf("the laptop has the settings %+v", got)
				}
				if left := must(laptop.host.Store.Settings(t.Context(), host.SettingCarriedLetter))(t); len(left) > 0 {
					t.Errorf("the laptop keeps %d letters that it has read", len(left))
				}
			})
		}
	})
}

func TestANewGroupReachesALinkedDeviceThroughAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		must(bob.CreateRoom(t.Context(), "choir", chat.Leader))(t)
		must(bob.Send(t.Context(), chat.Draft{Room: "choir", Text: "at eight"}))(t)
		must(desk.JoinRoom(t.Context(), must(bob.Invite(t.Context(), chat.InviteOptions{Room: "choir"}))(t)))(t)
		time.Sleep(meetingTime)
		must(bob.Send(t.Context(), chat.Draft{Room: "choir", Text: "read at the desk"}))(t)
		time.Sleep(meetingTime)
		desk.succeeds(desk.MarkRead(t.Context(), "choir", desk.state("choir").Last.Position))
		time.Sleep(meetingTime)
		desk.stop()
		must(bob.Send(t.Context(), chat.Draft{Room: "choir", Text: "bring the notes"}))(t)
		bob.stop()
		time.Sleep(2 * aWeek)

		switchOn(bob, laptop)
		laptop.untilInside("choir")
		time.Sleep(meetingTime)
		if got := laptop.state("choir").Unread; got != 1 {
			t.Errorf("%d messages are unread on the laptop, want the one that Ana has read nowhere", got)
		}
		sent := must(laptop.Send(t.Context(), chat.Draft{Room: "choir", Text: "I will come"}))(t)
		bob.until("he has the answer of one of two people", func() bool {
			r := bob.state("choir")
			return r.Last.ID == sent.ID && r.Last.Author() == "Ana" && r.Members == 2
		})
	})
}

func TestANewGroupReachesALinkedDeviceThroughAMemberOfOnlyThatGroup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, _ := anaWithTwoComputers(t)
		switchOn(desk)
		cid := start(t, loopback(t, "Cid"))
		must(cid.CreateRoom(t.Context(), "choir", chat.Leader))(t)
		must(desk.JoinRoom(t.Context(), must(cid.Invite(t.Context(), chat.InviteOptions{Room: "choir"}))(t)))(t)
		time.Sleep(time.Minute)
		desk.stop()

		switchOn(laptop)
		cid.host.Net.Meet(laptop.Addrs()) // as on a local network
		laptop.untilInside("choir")
	})
}

func TestAPersonsFirstGroupReachesALinkedDeviceThroughAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop := start(t, loopback(t, "desk")), start(t, loopback(t, "laptop"))
		desk.succeeds(desk.SetUsername(t.Context(), "Ana"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(desk.LinkCode(t.Context(), ""))(t)))
		time.Sleep(meetingTime)
		laptop.stop()
		cid := start(t, loopback(t, "Cid"))
		must(cid.CreateRoom(t.Context(), "choir", chat.Leader))(t)
		must(desk.JoinRoom(t.Context(), must(cid.Invite(t.Context(), chat.InviteOptions{Room: "choir"}))(t)))(t)
		time.Sleep(meetingTime)
		desk.stop()

		switchOn(laptop)
		cid.host.Net.Meet(laptop.Addrs()) // as on a local network
		laptop.untilInside("choir")
	})
}

func TestDeviceThatKnowsOfItsUnlinkingWritesInNoRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		desk.create("garden")
		laptop := desk.linkNew("laptop")
		laptop.untilInside("garden")
		laptop.stop()
		desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(meetingTime)
		desk.stop()

		switchOn(laptop)
		laptop.host.Net.Meet(bob.Addrs())
		laptop.until("it knows of the removal", func() bool { return laptop.state(lobby).Waiting.Unlinked })
		_, err := laptop.Send(t.Context(), chat.Draft{Room: "garden", Text: "anybody?"})
		wantCode(t, err, chat.CodeForbidden)
		if waiting := laptop.state("garden").Waiting; !waiting.Unlinked {
			t.Errorf("the room that lacks the removal shows %+v", waiting)
		}
	})
}

// countLetters counts the letters of some devices in the only room.
func (r *rig) countLetters(senders ...*rig) (count int) {
	for _, sender := range senders {
		for run, err := range r.host.Store.Runs(r.t.Context(), r.inner().ID, []ordering.Want{{Origin: sender.host.Opened}}, 0) {
			r.succeeds(err)
			for _, e := range run.Entries {
				if e.Client != nil && clientid.Letter.Marks(e.Kind, e.Client.ID) {
					count++
				}
			}
		}
	}
	return count
}

func TestLinkedDevicesWriteEachChangeOnlyOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		lines := func() (count int) {
			meetBriefly(desk, bob)
			meetBriefly(bob, laptop)
			bob.workAlone(func() { count = bob.countLetters(desk, laptop) })
			return count
		}
		if got := lines(); got != 0 {
			t.Errorf("%d letters were written without a change", got)
		}
		desk.workAlone(func() { desk.succeeds(desk.SetVerified(t.Context(), lobby, "Bob", true)) })
		for range 2 {
			if got := lines(); got != 1 {
				t.Errorf("%d letters were written for one change", got)
			}
		}
	})
}

func TestReadingReachesOnlyTheLinkedDeviceWhileReceiptsAreOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		desk.succeeds(desk.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Notify: chat.NotifyAll, HideRead: true}))
		desk.wantUnread(1) // the greeting
		desk.readAll()
		time.Sleep(meetingTime)
		for _, isLaptopOn := range []bool{true, false} {
			id := bob.tell("lunch?")
			laptop.untilShown(id)
			laptop.wantUnread(1)
			if !isLaptopOn {
				switchOff(laptop)
			}
			desk.markRead(desk.untilShown(id))
			time.Sleep(meetingTime)
			if !isLaptopOn {
				switchOn(laptop)
				time.Sleep(meetingTime)
			}
			laptop.wantUnread(0)
			bob.untilReadBy(id)
		}
	})
}

func TestLaterShorterTimerWinsWhileItsComputerStaysOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		laptop.workAlone(func() { laptop.succeeds(laptop.SetTimer(t.Context(), lobby, aWeek)) })
		time.Sleep(time.Minute)
		desk.workAlone(func() { desk.succeeds(desk.SetTimer(t.Context(), lobby, time.Hour)) })
		meetBriefly(desk, bob)
		meetBriefly(bob, laptop)
		bob.workAlone(func() {
			if got := bob.state(lobby).Timer; got != time.Hour {
				t.Errorf("the timer is %v", got)
			}
		})
	})
}

func TestLaterChoiceOfTheShownValueWinsOverAnUnseenChange(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		var room string
		laptop.workAlone(func() {
			room = laptop.state(lobby).ID
			laptop.succeeds(laptop.SetTimer(t.Context(), room, aWeek))
			laptop.succeeds(laptop.SetRule(t.Context(), room, chat.RuleAsk, true))
			laptop.succeeds(laptop.SetRoomDescription(t.Context(), room, "a mistake"))
			laptop.succeeds(laptop.RenameRoom(t.Context(), room, "a mistake"))
		})
		time.Sleep(time.Minute)
		desk.workAlone(func() {
			desk.succeeds(desk.SetTimer(t.Context(), room, 0))
			desk.succeeds(desk.SetRule(t.Context(), room, chat.RuleAsk, false))
			desk.succeeds(desk.SetRoomDescription(t.Context(), room, ""))
			desk.succeeds(desk.RenameRoom(t.Context(), room, lobby))
		})
		meetBriefly(desk, bob)
		meetBriefly(bob, laptop)
		bob.workAlone(func() {
			if got := bob.state(room); got.Timer != 0 || len(got.Rules) > 0 || got.Description != "" || got.Name != lobby {
				t.Errorf("%q has the timer %v, the rules %v and the description %q", got.Name, got.Timer, got.Rules, got.Description)
			}
		})
	})
}

func TestAdminIsWarnedIfARefusalComesAfterAnAcceptanceElsewhere(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		desk.succeeds(desk.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		time.Sleep(meetingTime)
		carla, _ := knocks(t, "n3", bob.onlyBy())
		time.Sleep(meetingTime)
		switchOff(desk, laptop, bob, carla)
		desk.workAlone(desk.acceptsCarla)
		time.Sleep(time.Minute)
		laptop.workAlone(func() { laptop.succeeds(laptop.RefuseNewcomer(t.Context(), lobby, "Carla")) })
		meetBriefly(desk, bob)
		meetBriefly(bob, laptop)
		meetBriefly(bob, desk)
		for _, r := range []*rig{desk, laptop} {
			r.workAlone(func() {
				if _, isWarned := r.warned(chat.WarnStray); !isWarned {
					t.Errorf("%s has no warning", r.NodeID())
				}
				r.wantWarningInView(chat.WarnStray)
				r.wantNewcomers(0)
			})
		}
	})
}

func TestLinkedDeviceThatAwaitsApprovalIsNoNamesake(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := strict(t)
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		time.Sleep(meetingTime)
		if got := ana.state(lobby).Newcomers; len(got) != 1 || got[0].Name != "Bob" || got[0].Namesake != "" {
			t.Errorf("the newcomers are %+v", got)
		}
	})
}

func TestUnlinkingADeviceEndsItsRequestToJoin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := strict(t)
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		ana.untilNewcomers(1)
		laptop.stop()
		bob.succeeds(bob.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(meetingTime)
		if got := ana.state(lobby).Newcomers; len(got) > 0 {
			t.Errorf("Ana is still asked to let in %+v", got)
		}
	})
}

func TestUnlinkingNamesTheGroupsThatThisDeviceHasYetToJoin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := strict(t)
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		ana.untilNewcomers(1)
		time.Sleep(meetingTime)
		bob.stop()
		err := laptop.RemoveDevice(t.Context(), bob.NodeID())
		wantCode(t, err, chat.CodeConflict)
		if err == nil || !strings.Contains(err.Error(), "messages of lobby") {
			t.Errorf("the error is %v", err)
		}
	})
}

func TestDeviceThatAMemberLinksUnawareOfApprovalCausesNoWarning(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		ana.workAlone(func() { ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true)) })
		switchOn(bob)
		laptop := bob.linkNew("laptop")
		switchOn(ana)
		time.Sleep(meetingTime)
		if len(ana.inner().View().Strays) != 1 {
			t.Fatal("the admission has not raced with the rule")
		}
		if name, isWarned := ana.warned(chat.WarnStray); isWarned {
			t.Errorf("Ana is warned of %s", name)
		}
		laptop.stop()
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		if name, isWarned := ana.warned(chat.WarnStray); isWarned {
			t.Errorf("after Bob has left on his other computer, Ana is warned of %s", name)
		}
	})
}

func TestUnlinkingADeviceLeavesItsUndeliveredMessageWithoutATick(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop)
		id := laptop.say("only we have this").ID
		desk.untilShown(id)
		laptop.stop()
		desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(meetingTime)
		if m := desk.untilShown(id); m.Received != 1 {
			t.Errorf("%d computers are said to have the message", m.Received)
		}
		desk.stop()
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		if m := desk.untilShown(id); m.Received != 2 {
			t.Errorf("after the meeting, %d computers are said to have the message", m.Received)
		}
	})
}

func TestUnlinkedDeviceCannotChangeItsOwnersNameOrPicture(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		var ana string
		desk.workAlone(func() {
			ana = desk.poses("Ana", square(t, 40))
			desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
		})
		laptop.workAlone(func() { laptop.poses("Thief", square(t, 50)) })
		meetBriefly(laptop, bob)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		if name := desk.people.Chosen(); name != "Ana" {
			t.Errorf("Ana's computer calls her %q", name)
		}
		for _, r := range []*rig{desk, bob} {
			if title, side := r.inner().View().TitleOf(desk.device()), r.sideOf(ana); title != "Ana" || side != 40 {
				t.Errorf("%s shows her as %q, with the picture of size %d", r.NodeID(), title, side)
			}
		}
	})
}

func TestUnlinkedDeviceDoesNotCountItsReplacementAsARecipient(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		direct, _ := laptop.writeTo("Bob", "hello")
		bob.untilDirect(direct, chat.WaitRequest, "hello")
		bob.succeeds(bob.AnswerRequest(t.Context(), direct, true))
		time.Sleep(meetingTime)
		switchOff(bob)
		rooms := []string{laptop.state(lobby).ID, direct}
		for _, room := range rooms {
			must(laptop.Send(t.Context(), chat.Draft{Room: room, Text: "undelivered"}))(t)
		}
		time.Sleep(meetingTime)
		desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(time.Minute)
		for _, room := range rooms {
			for _, m := range must(laptop.Page(t.Context(), chat.PageQuery{Room: room}))(t).Messages {
				if m.Text == "undelivered" && m.Received != 1 {
					t.Errorf("in %s, %d computers are said to have the message", laptop.state(room).Name, m.Received)
				}
			}
		}
	})
}

func TestUnlinkedDeviceDoesNotGetIntoANewerGroupOfItsOwner(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(meetingTime)
		market := must(bob.CreateRoom(t.Context(), "market", chat.Lamport))(t).ID
		link := must(bob.Invite(t.Context(), chat.InviteOptions{Room: market}))(t)
		must(desk.JoinRoom(t.Context(), link))(t)
		desk.untilInside(market)
		time.Sleep(meetingTime)
		switchOff(desk, bob)

		laptop.workAlone(func() { must(laptop.JoinRoom(t.Context(), link))(t) })
		switchOn(laptop, bob)
		time.Sleep(time.Minute)
		if bob.rooms.Room(must(invite.Parse(link, time.Now()))(t).Room).View().Member[laptop.device()] {
			t.Error("the unlinked device is a member")
		}
		if w := laptop.state(market).Waiting; w.Reason != chat.WaitRemoved || !w.Unlinked {
			t.Errorf("the unlinked device waits for %+v", w)
		}
	})
}

func TestWhatADeviceWritesAfterItsUnlinkingIsMarked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		laptop.workAlone(func() { laptop.tell("by the owner") })
		desk.workAlone(func() { desk.succeeds(desk.RemoveDevice(t.Context(), "laptop")) })
		time.Sleep(time.Hour)
		laptop.workAlone(func() { laptop.tell("by the buyer") })
		meetBriefly(laptop, bob)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		for _, r := range []*rig{desk, bob} {
			if r.withText("by the owner").LeftBehind || !r.withText("by the buyer").LeftBehind {
				t.Errorf("%s has %+v", r.NodeID(), r.history())
			}
		}
	})
}

func TestAdminIsWarnedIfUnlinkingADeviceUndoesItsRemovalOfAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		carla := start(t, loopback(t, "n3"))
		called(map[*rig]string{carla: "Carla"})
		must(carla.JoinRoom(t.Context(), bob.onlyBy()))(t)
		time.Sleep(meetingTime)
		switchOff(desk, laptop, bob, carla)
		laptop.workAlone(func() { laptop.succeeds(laptop.RemoveMember(t.Context(), lobby, "Carla")) })
		meetBriefly(laptop, bob)
		desk.workAlone(func() { desk.succeeds(desk.RemoveDevice(t.Context(), "laptop")) })
		switchOn(desk, bob)
		if w := desk.untilWarned(chat.WarnReinstated); len(w.Members) != 1 || w.Members[0] != "Carla" {
			t.Errorf("the warning names %v", w.Members)
		}
		desk.wantWarningInView(chat.WarnReinstated)
		desk.succeeds(desk.RemoveMember(t.Context(), lobby, "Carla"))
		if _, isWarned := desk.warned(chat.WarnReinstated); isWarned {
			t.Error("the warning outlasts the second removal")
		}

		switchOn(carla)
		time.Sleep(meetingTime)
		carla.join(desk.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		if _, isWarned := desk.warned(chat.WarnReinstated); isWarned {
			t.Error("the warning is back after Carla was invited again")
		}
	})
}

func TestNoticesAboutBothDevicesOfAPersonStayEqualAfterARename(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.untilLinked(bob.linkNew("laptop"))
		ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
		bob.succeeds(bob.SetUsername(t.Context(), "Robert"))
		time.Sleep(meetingTime)
		var names []string
		for _, m := range ana.lines() {
			if m.Kind == chat.KindPromoted {
				names = append(names, m.Change.Who)
			}
		}
		if len(names) != 2 || names[0] != "Bob" || names[1] != "Bob" {
			t.Errorf("the notices name %q", names)
		}
	})
}

func TestLinkedDeviceGivesNoTickAfterTheOtherPersonHasLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		direct, _ := desk.writeTo("Bob", "oi")
		bob.untilDirect(direct, chat.WaitRequest, "oi")
		bob.succeeds(bob.AnswerRequest(t.Context(), direct, true))
		time.Sleep(meetingTime)
		switchOff(desk, laptop, bob)
		sent := map[string]string{}
		for _, room := range []string{direct, lobby} {
			bob.workAlone(func() { bob.leaveAndDelete(room) })
			desk.workAlone(func() { sent[room] = must(desk.Send(t.Context(), chat.Draft{Room: room, Text: "late"}))(t).ID })
		}
		meetBriefly(desk, bob)
		switchOn(desk, laptop)
		time.Sleep(meetingTime)
		for room, id := range sent {
			for _, r := range []*rig{desk, laptop} {
				info := must(r.Info(t.Context(), room, id))(t)
				if info.Message.Received != 1 || room == direct && len(info.Missing) != 1 {
					t.Errorf("%s, %s: %d have the message, and %q lack it", r.NodeID(), room, info.Message.Received, info.Missing)
				}
			}
		}
	})
}

func TestLinkedDeviceAsksAgainAfterARemovalHasRevokedItsInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		rule(chat.RuleAsk, true, nodes...)
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		ana.untilNewcomers(1)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(time.Minute)
		ana.wantNewcomers(1)
	})
}

func TestDirectConversationEndsThroughTheDeviceThatOnlyFollowedTheLeave(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		desk, bob, cid := nodes[0], nodes[1], nodes[2]
		laptop := desk.linkNew("laptop")
		room, _ := desk.writeTo("Bob", "oi")
		bob.untilDirect(room, chat.WaitRequest, "oi")
		bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
		time.Sleep(meetingTime)
		switchOff(desk, laptop, bob, cid)
		laptop.workAlone(func() { laptop.succeeds(laptop.LeaveRoom(t.Context(), room)) })
		meetBriefly(laptop, cid)
		meetBriefly(cid, desk)
		switchOn(desk, bob)
		bob.until("the conversation is over", func() bool { return bob.state(room).Waiting.Reason == chat.WaitOver })
	})
}

func TestRoomSaysWhatWasReadOnTheOtherDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		read := desk.untilShown(bob.say("read").ID).ID
		desk.readAll()
		time.Sleep(meetingTime)
		desk.stop()
		unread := bob.say("unread").ID
		switchOn(laptop)
		laptop.untilShown(unread)
		laptop.readAll()
		time.Sleep(8 * time.Second)
		elsewhere := laptop.state(lobby).ReadElsewhere
		for id, want := range map[string]bool{read: true, unread: false} {
			if m := laptop.untilShown(id); elsewhere.HasRead(id, m.Index) != want {
				t.Errorf("%q was read elsewhere: %t", m.Text, !want)
			}
		}
	})
}

func TestUnblockingRestoresTheUnreadFirstMessageOfADirectConversation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana)
		room, _ := ana.writeTo("Bob", "oi")
		switchOn(bob)
		bob.untilDirect(room, chat.WaitRequest, "oi")
		for want, blocked := range []bool{true, false} {
			bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", blocked))
			time.Sleep(meetingTime)
			if got := bob.state(room).Unread; got != want {
				t.Errorf("blocked: %t; %d messages are unread", blocked, got)
			}
		}
	})
}

func TestDirectConversationReachesTheSecondDeviceInAShortMeeting(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		room, _ := bob.writeTo("Ana", "oi")
		desk.untilDirect(room, chat.WaitRequest, "oi")
		desk.succeeds(desk.AnswerRequest(t.Context(), room, true))
		time.Sleep(meetingTime)
		switchOff(desk)

		switchOn(laptop)
		time.Sleep(5 * time.Second)
		if got := laptop.state(room).Last; got == nil || got.Text != "oi" {
			t.Errorf("the laptop shows %+v", got)
		}
	})
}

func TestDeviceDropsNotesThatALinkedDeviceHasMergedBeforeItCouldJoin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, _ := anaWithTwoComputers(t)
		var link invite.Link
		laptop.workAlone(func() {
			notes := must(laptop.rooms.Find(t.Context(), must(laptop.OpenDirect(t.Context(), "", "", ""))(t).ID))(t)
			link = must(invites.Of(notes).InviteLinkedDevice(t.Context(), desk.device(), "desk"))(t)
			time.Sleep(meetingTime)
			laptop.succeeds(notes.GiveUp(t.Context(), roomview.ReasonMerged))
		})
		switchOn(desk, laptop)
		must(desk.JoinRoom(t.Context(), link.String()))(t)
		time.Sleep(time.Minute)
		if rooms := must(desk.Rooms(t.Context()))(t); len(rooms) != 1 {
			t.Errorf("the desk has the rooms %+v", rooms)
		}
	})
}

func TestPromotionThatLosesToALaterDemotionOnTheOtherDeviceIsMarked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		desk.workAlone(func() { desk.succeeds(desk.PromoteMember(t.Context(), lobby, bob.NodeID())) })
		laptop.workAlone(func() {
			laptop.succeeds(laptop.PromoteMember(t.Context(), lobby, bob.NodeID()))
			laptop.succeeds(laptop.DemoteMember(t.Context(), lobby, bob.NodeID()))
		})
		meetBriefly(laptop, bob)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		isFromDesk := func(m chat.Message) bool { return m.Kind == chat.KindPromoted && m.Origin == desk.NodeID() }
		promotions := slices.DeleteFunc(bob.lines(), func(m chat.Message) bool { return !isFromDesk(m) })
		if len(promotions) != 1 || !promotions[0].Change.Overruled || bob.state(lobby).Admin {
			t.Errorf("Bob is an administrator: %t; the promotions are %+v", bob.state(lobby).Admin, promotions)
		}
	})
}

func TestAdminIsWarnedIfAnOlderRemovalUndoesAReturn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		desk.workAlone(func() { desk.expel(bob) })
		switchOn(laptop, bob)
		time.Sleep(meetingTime)
		laptop.expel(bob, bob)
		bob.join(laptop.invite(chat.InviteOptions{}))
		if _, isWarned := laptop.warned(chat.WarnRemovedAgain); isWarned {
			t.Error("a plain return causes a warning")
		}
		bob.stop()
		switchOn(desk)
		time.Sleep(meetingTime)
		desk.wantWarningInView(chat.WarnRemovedAgain)
		laptop.wantWarningInView(chat.WarnRemovedAgain)

		switchOn(bob)
		time.Sleep(meetingTime)
		bob.join(desk.invite(chat.InviteOptions{}))
		if _, isWarned := desk.warned(chat.WarnRemovedAgain); isWarned {
			t.Error("the warning outlasts a new invite")
		}
	})
}

func TestMemberWhomTwoAdministratorsRemovedReturnsThroughTheFirst(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		desk.expel(bob, bob)
		switchOff(desk, bob)
		laptop.workAlone(func() {
			laptop.tell("bye") // Bob lacks the past of this removal
			laptop.expel(bob)
		})
		meetBriefly(laptop, bob)

		switchOn(desk, bob)
		time.Sleep(meetingTime)
		bob.join(desk.invite(chat.InviteOptions{}))
		desk.untilShown(bob.tell("back"))
		switchOff(bob)
		switchOn(bob)
		desk.untilShown(bob.tell("still here"))
	})
}

func TestMemberWhoWasOnlyShownItsRemovalReturnsWithoutAPause(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		for _, admin := range []*rig{desk, laptop} {
			admin.workAlone(func() {
				admin.tell("bye") // Bob lacks the past of the removal
				admin.expel(bob)
			})
			meetBriefly(admin, bob)
		}
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		began := time.Now()
		bob.join(desk.invite(chat.InviteOptions{}))
		if took := time.Since(began); took > 5*time.Second {
			t.Errorf("the return took %v", took)
		}
	})
}

func TestLinkedDeviceThatLacksTheGroupRaisesNoAlarmAboutARequest(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		rule(chat.RuleAsk, true, ana, bob)
		room, _ := bob.writeTo("Ana", "oi")
		ana.untilDirect(room, chat.WaitRequest, "oi")
		ana.stop()
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		laptop.untilDirect(room, chat.WaitConsent, "oi")
		time.Sleep(meetingTime)
		switchOff(bob, laptop)

		switchOn(laptop)
		time.Sleep(time.Minute)
		if request := laptop.state(room); len(request.Outsiders) > 0 || request.Waiting.Removed {
			t.Errorf("the request has the outsiders %q, and waits for %+v", request.Outsiders, request.Waiting)
		}
		if waiting := laptop.state(lobby).Waiting; !slices.Equal(waiting.Members, []string{bob.NodeID()}) {
			t.Errorf("the group waits for %+v", waiting)
		}
	})
}

func TestRoomListShowsTheCurrentNameOfTheLastAuthor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		bob.untilShown(ana.say("hello").ID)
		ana.succeeds(ana.SetUsername(t.Context(), "Anita"))
		bob.until("the list has the new name", func() bool { return bob.state(lobby).Last.Sender == "Anita" })
	})
}

func TestUnblockingRestoresMoreUnreadMessagesThanOnePageHolds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		const sent = storage.MaxUnread + 20
		count := bob.state(lobby).Unread + sent
		ana.sayMany("bulk", sent)
		bob.until("all have arrived", func() bool { return bob.state(lobby).Unread == count })
		for _, blocked := range []bool{true, false} {
			bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", blocked))
			time.Sleep(meetingTime)
		}
		if got := bob.state(lobby).Unread; got != count {
			t.Errorf("%d messages are unread, want %d", got, count)
		}
	})
}

func TestDeviceThatOnlyTookARequestIsNoOutsiderOnceTheGroupIsDeleted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		group := bob.inner().ID.String()
		switchOn(bob, desk)
		room, _ := bob.writeTo("Ana", "oi")
		desk.untilDirect(room, chat.WaitRequest, "oi")
		desk.stop()
		switchOn(laptop)
		laptop.untilDirect(room, chat.WaitRequest, "oi")
		laptop.succeeds(laptop.AnswerRequest(t.Context(), room, true))
		bob.untilDirect(room, "", "oi")
		bob.succeeds(bob.LeaveRoom(t.Context(), group))
		time.Sleep(time.Minute)
		bob.succeeds(bob.DeleteRoom(t.Context(), group, true))
		if outsiders := bob.state(room).Outsiders; len(outsiders) > 0 {
			t.Errorf("%q are said to be outsiders", outsiders)
		}
	})
}

func TestRefusedRequestStaysGoneAlthoughALinkedDeviceReceivesItLater(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		request, _ := bob.writeTo("Ana", "oi")
		desk.untilDirect(request, chat.WaitRequest, "oi")
		switchOff(desk, bob)
		desk.workAlone(func() { desk.succeeds(desk.AnswerRequest(t.Context(), request, false)) })
		meetBriefly(laptop, bob)

		for _, own := range []*rig{desk, laptop} {
			switchOn(own, bob)
			time.Sleep(meetingTime)
			if rooms := must(own.Rooms(t.Context()))(t); len(rooms) != 1 {
				t.Errorf("%s lists %d rooms", own.NodeID(), len(rooms))
			}
			switchOff(own, bob)
		}
	})
}

func TestPinningAndArchivingFollowThePerson(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		laptop := bob.linkNew("laptop")
		switchOff(laptop)
		ana.tell("an old message")
		time.Sleep(meetingTime)
		want := chat.RoomSettings{Pinned: true, Archived: true}
		noError(t, bob.SetRoomSettings(t.Context(), lobby, want))
		wantSettings := func(when string) {
			time.Sleep(meetingTime)
			for _, r := range []*rig{bob, laptop} {
				if got := r.state(lobby).Settings; got != want {
					t.Errorf("%s, %s has the settings %+v", when, r.NodeID(), got)
				}
			}
		}

		switchOn(laptop)
		wantSettings("after the laptop has caught up")
		ana.tell("a new message")
		want.Archived = false
		wantSettings("after a new message")
	})
}

func TestWhatADeviceChangesAfterItsUnlinkingIsUndone(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		edited, deleted := laptop.say("my account").ID, laptop.say("keep this").ID
		spec := chat.CardSpec{Type: chat.CardPoll, Title: "When?", Options: []string{"Saturday", "Sunday"}}
		changed, cast := bob.openCard(spec), bob.openCard(spec)
		time.Sleep(meetingTime)
		desk.vote(changed, 2)
		time.Sleep(meetingTime)
		switchOff(desk, laptop, bob)
		desk.workAlone(func() { desk.succeeds(desk.RemoveDevice(t.Context(), "laptop")) })
		time.Sleep(time.Hour)
		laptop.workAlone(func() {
			laptop.does(chat.KindEdited, edited, "the finder's account")
			laptop.does(chat.KindReacted, edited, "👍")
			laptop.does(chat.KindDeleted, deleted, "")
			laptop.vote(changed, 1)
			laptop.vote(cast, 1)
		})
		meetBriefly(laptop, bob)
		bob.workAlone(func() {
			if bob.card(cast).Items[0].Count != 1 {
				t.Fatal("the vote has not reached the member who does not know of the removal")
			}
		})
		meetBriefly(desk, bob)

		switchOn(desk, bob)
		if m := desk.shown(deleted); m.Text != "keep this" {
			t.Errorf("the desk shows %+v", m)
		}
		for _, r := range []*rig{desk, bob} {
			if m := r.shown(edited); m.Text != "my account" || len(m.Reactions) > 0 {
				t.Errorf("%s shows %+v", r.NodeID(), m)
			}
			for id, want := range map[string]int{changed: 1, cast: 0} {
				if c := r.card(id); c.Items[0].Count != 0 || c.Items[1].Count != want {
					t.Errorf("%s counts %+v", r.NodeID(), c.Items)
				}
			}
		}
	})
}

func TestMessagesStayReadAfterTheRemovalOfTheComputerThatReadThem(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, bob)
		time.Sleep(meetingTime)
		desk.untilShown(bob.tell("read by the owner"))
		time.Sleep(meetingTime)
		desk.readAll()
		time.Sleep(meetingTime)
		switchOff(desk, bob)

		laptop.workAlone(func() { laptop.succeeds(laptop.RemoveDevice(t.Context(), desk.NodeID())) })
		switchOn(laptop, bob)
		time.Sleep(meetingTime)
		laptop.wantUnread(0)
	})
}

func TestTentativeMessagesStayReadAfterTheRemovalOfTheComputerThatReadThem(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var laptop *rig
		_, ben, cai, _, _ := absentRoom(t, func(ben *rig) {
			ben.until("five vote", func() bool { return len(ben.inner().View().Order.Voters) == 5 })
			laptop = ben.linkNew("laptop")
			laptop.stop()
		})
		switchOn(ben, cai)
		ben.wantTentative(cai.tell("read by the owner"))
		ben.readAll()
		time.Sleep(meetingTime)
		switchOff(ben, cai)

		laptop.workAlone(func() { laptop.succeeds(laptop.RemoveDevice(t.Context(), ben.NodeID())) })
		switchOn(laptop, cai)
		time.Sleep(meetingTime)
		laptop.wantUnread(0)
	})
}

func TestMessagesThatAFinderReadsAfterTheRemovalStayUnread(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		laptop.workAlone(func() {
			laptop.readAll()
			laptop.succeeds(laptop.RemoveDevice(t.Context(), desk.NodeID()))
		})
		time.Sleep(time.Minute)
		switchOn(desk, bob)
		id := bob.tell("read by a finder")
		desk.untilShown(id)
		desk.readAll()
		time.Sleep(meetingTime)
		bob.untilReadBy(id, "Ana")
		switchOff(desk)
		switchOn(laptop)
		time.Sleep(meetingTime)
		laptop.wantUnread(1)
	})
}

func TestDeviceThatTheRecipientLinksBeforeAcceptingIsNoOutsider(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		room, _ := bob.writeTo("Ana", "hello")
		time.Sleep(meetingTime)
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		switchOff(bob)
		tablet := ana.linkNew("tablet")
		time.Sleep(meetingTime)
		switchOff(tablet)
		switchOn(bob)
		time.Sleep(meetingTime)
		if outsiders := bob.state(room).Outsiders; len(outsiders) > 0 {
			t.Errorf("%q are said to be outsiders", outsiders)
		}
	})
}
