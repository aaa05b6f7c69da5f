package node

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
)

// allOff returns the stopped nodes of people who know each other from the lobby.
func allOff(t *testing.T, names ...string) []*rig {
	t.Helper()
	nodes := acquainted(t, names...)
	time.Sleep(time.Minute) // the seats are assigned
	switchOff(nodes...)
	return nodes
}

// leaveAndDelete does what `rooms leave --delete` does, on a node that is alone.
func (r *rig) leaveAndDelete(room string) {
	r.t.Helper()
	id := r.state(room).ID
	r.succeeds(r.LeaveRoom(r.t.Context(), id))
	wantCode(r.t, r.DeleteRoom(r.t.Context(), id, false), chat.CodeConflict)
	_, err := r.Room(r.t.Context(), id)
	wantCode(r.t, err, chat.CodeNotFound)
}

// wantRoomOnDisk checks whether a node has a room on its disk.
func (r *rig) wantRoomOnDisk(room string, want bool) {
	r.t.Helper()
	id, _ := devicebook.ID(room)
	rows, _ := r.host.Store.Since(r.t.Context(), id, 0, 1)
	if got := len(rows) > 0; got != want {
		r.t.Errorf("%s stores the room: %t, want %t", r.NodeID(), got, want)
	}
}

func (r *rig) wantText(text string) {
	r.t.Helper()
	if !slices.ContainsFunc(r.history(), func(m chat.Message) bool { return m.Text == text }) {
		r.t.Errorf("%s lacks %q", r.NodeID(), text)
	}
}

func TestRoomThatIsLeftAndDeletedAloneIsErasedAfterTheNextMeeting(t *testing.T) {
	t.Parallel()
	groups := map[string][]string{
		"the only voter":     {"Ana", "Bob"},
		"one of five voters": {"Ana", "Bob", "Cid", "Dan", "Eva"},
	}
	for name, people := range groups {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, people...)
				ana, bob, last := nodes[0], nodes[1], nodes[len(nodes)-1]
				id := ana.inner().ID.String()
				ana.workAlone(func() {
					ana.say("goodbye")
					ana.leaveAndDelete(lobby)
				})
				time.Sleep(aWeek)
				ana.workAlone(func() { ana.wantRoomOnDisk(id, true) })
				meetBriefly(ana, bob)
				ana.workAlone(func() { ana.wantRoomOnDisk(id, false) })
				if last != bob {
					meetBriefly(bob, last)
				}
				last.workAlone(func() {
					last.wantText("goodbye")
					last.wantMembers(len(people) - 1)
					if last == bob {
						bob.untilFinal(bob.say("alone").ID)
					}
				})
			})
		})
	}
}

func TestDepartureReachesAMemberThatNeverMetTheLeaver(t *testing.T) {
	t.Parallel()
	for _, leaver := range []string{"the newer member", "the older member"} {
		t.Run(leaver, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, "Ana", "Bob")
				ana, stays := nodes[0], nodes[1]
				switchOn(ana)
				leaves := start(t, loopback(t, "Cid"))
				leaves.join(ana.invite(chat.InviteOptions{}))
				time.Sleep(time.Minute)
				switchOff(ana, leaves)
				if leaver == "the older member" {
					leaves, stays = stays, leaves
				}
				id := ana.inner().ID.String()
				leaves.workAlone(func() {
					leaves.say("goodbye")
					leaves.leaveAndDelete(lobby)
				})
				meetBriefly(leaves, stays)
				stays.workAlone(func() {
					stays.wantText("goodbye")
					stays.wantMembers(2)
				})
				leaves.workAlone(func() { leaves.wantRoomOnDisk(id, false) })
			})
		})
	}
}

func TestMemberThatHasLeftTooDoesNotCountAsInformed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan")
		ana, cid, dan := nodes[0], nodes[2], nodes[3]
		id := ana.inner().ID.String()
		cid.workAlone(func() {
			cid.succeeds(cid.LeaveRoom(t.Context(), lobby))
			cid.succeeds(cid.DeleteRoom(t.Context(), id, true))
		})
		dan.workAlone(func() {
			dan.say("goodbye")
			dan.succeeds(dan.LeaveRoom(t.Context(), lobby))
		})
		meetBriefly(dan, cid)
		dan.workAlone(func() { wantCode(t, dan.DeleteRoom(t.Context(), id, false), chat.CodeConflict) })
		meetBriefly(dan, ana)
		ana.workAlone(func() { ana.wantText("goodbye") })
	})
}

func TestMemberThatWasRemovedMeanwhileErasesTheRoomThatItLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		id := ana.inner().ID.String()
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob")) })
		bob.workAlone(func() { bob.leaveAndDelete(lobby) })
		meetBriefly(ana, bob)
		bob.workAlone(func() { bob.wantRoomOnDisk(id, false) })
	})
}

func TestPostponedDeletionEndsWhenThePersonJoinsAgain(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		id := ana.inner().ID.String()
		var link string
		ana.workAlone(func() { link = ana.invite(chat.InviteOptions{}) })
		bob.workAlone(func() {
			bob.leaveAndDelete(lobby)
			must(bob.JoinRoom(t.Context(), link))(t)
		})
		switchOn(ana, bob)
		time.Sleep(meetingTime)
		ana.untilShown(bob.say("back").ID)
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		bob.wantRoomOnDisk(id, true)
	})
}

func TestPostponedDeletionHappensEvenIfNoMemberReturns(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob := allOff(t, "Ana", "Bob")[1]
		id := bob.inner().ID.String()
		bob.workAlone(func() { bob.leaveAndDelete(lobby) })
		time.Sleep(13 * aWeek)
		bob.workAlone(func() { bob.wantRoomOnDisk(id, false) })
	})
}

func TestDirectConversationThatIsDeletedAloneEndsForTheOtherPerson(t *testing.T) {
	t.Parallel()
	for _, leaver := range []string{"the requester", "the recipient", "both"} {
		t.Run(leaver, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := acquainted(t, "Ana", "Bob")
				leaves, stays := nodes[0], nodes[1]
				id, _ := leaves.writeTo("Bob", "oi")
				stays.untilDirect(id, chat.WaitRequest, "oi")
				stays.succeeds(stays.AnswerRequest(t.Context(), id, true))
				leaves.untilDirect(id, "", "oi")
				switchOff(nodes...)
				if leaver == "the recipient" {
					leaves, stays = stays, leaves
				}
				leaves.workAlone(func() {
					must(leaves.Send(t.Context(), chat.Draft{Room: id, Text: "goodbye"}))(t)
					leaves.leaveAndDelete(id)
				})
				if leaver == "both" {
					stays.workAlone(func() { stays.leaveAndDelete(id) })
				}
				time.Sleep(aWeek)
				meetBriefly(leaves, stays)
				leaves.workAlone(func() { leaves.wantRoomOnDisk(id, false) })
				stays.workAlone(func() {
					if leaver == "both" {
						stays.wantRoomOnDisk(id, false)
						return
					}
					stays.wantDirect(id, chat.WaitOver, "goodbye")
				})
			})
		})
	}
}

// wantDirect checks what a direct conversation waits for, and that it has a text.
func (r *rig) wantDirect(room string, reason chat.WaitReason, text string) {
	r.t.Helper()
	page := must(r.Page(r.t.Context(), chat.PageQuery{Room: room}))(r.t)
	hasText := slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Text == text })
	if got := r.state(room).Waiting.Reason; got != reason || !hasText {
		r.t.Errorf("%s waits for %q, want %q; it has %q: %t", r.NodeID(), got, reason, text, hasText)
	}
}

func TestRefusalOfADirectRequestReachesTheAbsentRequester(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		var id string
		ana.workAlone(func() { id, _ = ana.writeTo("Bob", "oi") })
		meetBriefly(ana, bob)
		bob.workAlone(func() { bob.succeeds(bob.AnswerRequest(t.Context(), id, false)) })
		time.Sleep(2 * aWeek)
		meetBriefly(ana, bob)
		ana.workAlone(func() { ana.wantDirect(id, chat.WaitOver, "oi") })
		bob.workAlone(func() {
			if rooms := must(bob.Rooms(t.Context()))(t); len(rooms) != 1 {
				t.Errorf("Bob lists %+v", rooms)
			}
		})
	})
}

func TestDirectConversationReachesTheRecipientsOtherDeviceWithoutTheFirst(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, desk := nodes[0], nodes[1]
		laptop := desk.linkNew("laptop")
		time.Sleep(time.Minute)
		desk.stop()
		id, _ := ana.writeTo("Bob", "oi")
		laptop.untilDirect(id, chat.WaitRequest, "oi")
		laptop.succeeds(laptop.AnswerRequest(t.Context(), id, true))
		time.Sleep(time.Minute)
		laptop.stop()

		desk = desk.again()
		ana.writeTo("Bob", "are you there?")
		time.Sleep(time.Minute)
		desk.untilDirect(id, "", "oi", "are you there?")
	})
}

func TestBlockingAndUnblockingAnAbsentPerson(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		bob.succeeds(bob.SetVerified(t.Context(), lobby, "Ana", true))
		id, _ := ana.writeTo("Bob", "oi")
		ana.untilDirect(id, "", "oi")
		switchOff(ana, bob)
		bob.workAlone(func() { bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", true)) })
		ana.workAlone(func() {
			ana.writeTo("Bob", "goodbye")
			ana.leaveAndDelete(id)
		})
		meetBriefly(ana, bob)
		bob.workAlone(func() {
			bob.untilDirect(id, chat.WaitBlocked, "oi")
			bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", false))
		})
		meetBriefly(ana, bob)
		bob.workAlone(func() { bob.wantDirect(id, chat.WaitOver, "goodbye") })
	})
}

func TestUnansweredRequestKeepsTheNewNameAfterTheGroupIsDeleted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		id, _ := ana.writeTo("Bob", "oi")
		bob.untilDirect(id, chat.WaitRequest, "oi")
		bob.succeeds(bob.SetUsername(t.Context(), "Robert"))
		time.Sleep(meetingTime)
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		ana.succeeds(ana.DeleteRoom(t.Context(), lobby, true))
		switchOff(ana, bob)
		ana.workAlone(func() {
			if name := ana.state(id).Name; name != "Robert" {
				t.Errorf("the conversation is called %q", name)
			}
		})
	})
}

func TestRequestArrivesWithinMinutesOfTheUnblocking(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", true))
		id, _ := ana.writeTo("Bob", "oi")
		time.Sleep(40 * time.Minute)
		bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", false))
		time.Sleep(5 * time.Minute)
		bob.wantDirect(id, chat.WaitRequest, "oi")
	})
}

func TestLinkedDeviceCollapsesADirectMessageThatItTookBeforeItLearnedOfTheBlock(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, desk := nodes[0], nodes[1]
		desk.succeeds(desk.SetVerified(t.Context(), lobby, "Ana", true))
		laptop := desk.linkNew("laptop")
		id, _ := ana.writeTo("Bob", "before")
		laptop.untilDirect(id, "", "before")
		time.Sleep(time.Minute)
		switchOff(ana, desk, laptop)
		desk.workAlone(func() { desk.succeeds(desk.SetBlocked(t.Context(), "", "Ana", true)) })
		ana.workAlone(func() { ana.writeTo("Bob", "after") })
		meetBriefly(ana, laptop)
		meetBriefly(desk, laptop)
		laptop.workAlone(func() {
			collapsed := map[string]bool{}
			for _, m := range must(laptop.Page(t.Context(), chat.PageQuery{Room: id}))(t).Messages {
				if m.Kind == chat.KindText {
					collapsed[m.Text] = m.Blocked
				}
			}
			if want := map[string]bool{"before": false, "after": true}; !maps.Equal(collapsed, want) {
				t.Errorf("these messages are collapsed: %v", collapsed)
			}
			if unread := laptop.state(id).Unread; unread != 0 {
				t.Errorf("%d messages of the blocked person are unread", unread)
			}
		})
	})
}

func TestBlockLeavesTheEarlierDirectMessagesOfAPersonWhoseClockIsAhead(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, desk := nodes[0], nodes[1]
		desk.succeeds(desk.SetVerified(t.Context(), lobby, "Ana", true))
		desk.linkNew("laptop")
		ana.stop()
		ana = ana.again(dateOffBy(time.Hour))
		id, _ := ana.writeTo("Bob", "before")
		desk.untilDirect(id, "", "before")
		time.Sleep(time.Minute)
		desk.succeeds(desk.SetBlocked(t.Context(), "", "Ana", true))
		for _, m := range must(desk.Page(t.Context(), chat.PageQuery{Room: id}))(t).Messages {
			if m.Blocked {
				t.Errorf("%s %q is collapsed", m.Kind, m.Text)
			}
		}
	})
}

func TestUnblockingCountsTheUnseenMessagesAsUnreadAgain(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		seen := bob.untilShown(ana.say("seen").ID)
		bob.succeeds(bob.MarkRead(t.Context(), lobby, seen.Position))
		bob.untilShown(ana.say("before the block").ID)
		bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", true))
		bob.untilShown(ana.say("during the block").ID)
		time.Sleep(time.Minute)
		if unread := bob.state(lobby).Unread; unread != 0 {
			t.Errorf("%d messages of a blocked person are unread", unread)
		}
		bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", false))
		if unread := bob.state(lobby).Unread; unread != 2 {
			t.Errorf("%d messages are unread after unblocking, want 2", unread)
		}
	})
}

func TestConversationWithABlockedPersonIsDeletedAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		id, _ := ana.writeTo("Bob", "oi")
		bob.untilDirect(id, chat.WaitRequest, "oi")
		ana.stop()
		bob.succeeds(bob.SetBlocked(t.Context(), "", "Ana", true))
		bob.succeeds(bob.LeaveRoom(t.Context(), id))
		bob.succeeds(bob.DeleteRoom(t.Context(), id, false))
	})
}

func TestDeletionAndRemovalPassThroughAThirdMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan", "Eva")
		ana, bob, cid, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		time.Sleep(time.Minute)
		own, foreign := ana.say("mine").ID, dan.say("theirs").ID
		sameLists(2, nodes...)
		switchOff(nodes...)
		ana.workAlone(func() {
			ana.does(chat.KindDeleted, own, "")
			ana.does(chat.KindDeleted, foreign, "")
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan"))
		})
		time.Sleep(aWeek)
		meetBriefly(ana, bob)
		meetBriefly(bob, cid)
		cid.workAlone(func() {
			for _, id := range []string{own, foreign} {
				if m := cid.shown(id); !m.Deleted() || m.Text != "" {
					t.Errorf("Cid sees %q, deleted: %t", m.Text, m.Deleted())
				}
			}
		})
		meetBriefly(cid, dan)
		dan.workAlone(func() { dan.wantState(chat.Joined, chat.WaitRemoved) })
	})
}

func TestLinkedDeviceThatWasOffFollowsALeaveARefusalAndABlock(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, desk, cid := nodes[0], nodes[1], nodes[2]
		laptop := desk.linkNew("laptop")
		request, _ := ana.writeTo("Bob", "oi")
		desk.untilDirect(request, chat.WaitRequest, "oi")
		laptop.untilDirect(request, chat.WaitRequest, "oi")
		time.Sleep(time.Minute)
		switchOff(ana, desk, cid, laptop)

		desk.workAlone(func() {
			desk.succeeds(desk.SetBlocked(t.Context(), lobby, "Cid", true))
			desk.succeeds(desk.AnswerRequest(t.Context(), request, false))
			desk.say("goodbye")
			desk.leaveAndDelete(lobby)
		})
		time.Sleep(aWeek)
		meetBriefly(desk, laptop)
		laptop.workAlone(func() {
			laptop.wantNoRooms()
			if blocked := laptop.people.Blocks.List(t.Context()); len(blocked) != 1 {
				t.Errorf("the laptop blocks %+v", blocked)
			}
		})
		meetBriefly(laptop, ana)
		meetBriefly(desk, ana)
		ana.workAlone(func() {
			ana.wantText("goodbye")
			ana.wantMembers(2)
			ana.wantDirect(request, chat.WaitOver, "oi")
		})
	})
}

func TestRefusalOnOneDeviceReachesTheRequesterAlthoughTheLinkedDeviceStaysOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, desk := nodes[0], nodes[1]
		laptop := desk.linkNew("laptop")
		time.Sleep(time.Minute)
		laptop.stop()
		request, _ := ana.writeTo("Bob", "oi")
		desk.untilDirect(request, chat.WaitRequest, "oi")
		ana.stop()
		desk.succeeds(desk.AnswerRequest(t.Context(), request, false))
		desk.stop()

		meetBriefly(desk, laptop)
		meetBriefly(laptop, ana)
		laptop.workAlone(func() {
			if rooms := must(laptop.Rooms(t.Context()))(t); len(rooms) != 1 {
				t.Errorf("the laptop asks again: %+v", rooms)
			}
		})
		meetBriefly(desk, ana)
		ana.workAlone(func() { ana.wantDirect(request, chat.WaitOver, "oi") })
	})
}

func TestRefusalOnOneDeviceAlsoSilencesNewRequestsOnTheOthers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		request, _ := ana.writeTo("Bob", "oi")
		desk.untilDirect(request, chat.WaitRequest, "oi")
		switchOff(ana, laptop)
		desk.succeeds(desk.AnswerRequest(t.Context(), request, false))
		desk.stop()
		meetBriefly(desk, laptop)
		laptop.workAlone(func() {
			if rooms := must(laptop.Rooms(t.Context()))(t); len(rooms) != 1 {
				t.Errorf("the laptop still shows the request: %+v", rooms)
			}
			if laptop.takes(ana, ana, 1) {
				t.Error("the laptop takes a new request")
			}
		})
		time.Sleep(aWeek)
		laptop.workAlone(func() {
			if !laptop.takes(ana, ana, 2) {
				t.Error("the laptop ignores requests for more than a week")
			}
		})
	})
}

func TestMailboxConfirmsADeparture(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		ana.untilKept(box, lobby)
		switchOff(bob, ana, box) // in this order, so that Ana keeps the only vote
		id := bob.inner().ID.String()
		bob.workAlone(func() {
			bob.say("goodbye")
			bob.leaveAndDelete(lobby)
		})
		box.atSameAddress()
		bob.workAlone(func() {
			time.Sleep(meetingTime)
			bob.wantRoomOnDisk(id, false)
		})
		ana.workAlone(func() {
			time.Sleep(meetingTime)
			ana.wantText("goodbye")
			ana.wantMembers(1)
		})
	})
}

func TestLinkedDeviceConfirmsTheDepartureFromARequestThatNobodyReceived(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		ana.stop()
		id, _ := desk.writeTo("Ana", "oi")
		laptop.untilInside(id)
		switchOff(laptop, desk)
		desk.workAlone(func() { desk.leaveAndDelete(id) })
		meetBriefly(desk, laptop)
		desk.workAlone(func() { desk.wantRoomOnDisk(id, false) })
	})
}

func TestDirectConversationShowsWhenAGroupLastSawThePerson(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(ana, bob)
		direct, _ := ana.writeTo("Bob", "hello")
		time.Sleep(meetingTime)
		bob.succeeds(bob.AnswerRequest(t.Context(), direct, true))
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		time.Sleep(24 * time.Hour)
		wroteAt := time.Now()
		bob.workAlone(func() { bob.tell("still here") })
		meetBriefly(bob, cid)
		meetBriefly(cid, ana)
		ana.workAlone(func() {
			if seen := ana.state(direct).Seen; seen.Before(wroteAt.Add(-time.Minute)) {
				t.Errorf("Bob was last seen at %v, but wrote at %v", seen, wroteAt)
			}
		})
	})
}

func TestDirectConversationIsOverWhenOneOfTheOtherPersonsDevicesLeavesOrRefuses(t *testing.T) {
	t.Parallel()
	for _, isAccepted := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T) {
			desk, laptop, bob := anaWithTwoComputers(t)
			switchOn(desk, laptop, bob)
			time.Sleep(meetingTime)
			id, _ := bob.writeTo("Ana", "oi")
			time.Sleep(meetingTime)
			if isAccepted {
				desk.succeeds(desk.AnswerRequest(t.Context(), id, true))
				time.Sleep(meetingTime)
			}
			laptop.stop()
			if isAccepted {
				desk.succeeds(desk.LeaveRoom(t.Context(), id))
			} else {
				desk.succeeds(desk.AnswerRequest(t.Context(), id, false))
			}
			time.Sleep(meetingTime)
			bob.wantDirect(id, chat.WaitOver, "oi")
		})
	}
}

func TestRefusalOfAStaleRequestKeepsTheConversationThatAnotherDeviceAccepted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, desk := nodes[0], nodes[1]
		laptop := desk.linkNew("laptop")
		id, _ := ana.writeTo("Bob", "oi")
		desk.untilDirect(id, chat.WaitRequest, "oi")
		laptop.untilDirect(id, chat.WaitRequest, "oi")
		time.Sleep(time.Minute)
		switchOff(desk)
		laptop.succeeds(laptop.AnswerRequest(t.Context(), id, true))
		laptop.writeTo("Ana", "the code is 7731")
		time.Sleep(meetingTime)
		switchOff(ana, laptop)
		desk.workAlone(func() { desk.succeeds(desk.AnswerRequest(t.Context(), id, false)) })

		meetBriefly(desk, ana)
		meetBriefly(desk, laptop)
		switchOn(ana, desk, laptop)
		ana.writeTo("Bob", "thanks")
		for _, r := range []*rig{ana, desk, laptop} {
			r.untilDirect(id, "", "oi", "the code is 7731", "thanks")
		}
		desk.wantWarningInView(chat.WarnLateRefusal)
		laptop.wantWarningInView(chat.WarnLateRefusal)
	})
}

func TestRefusalReachesALinkedDeviceThroughAMember(t *testing.T) {
	t.Parallel()
	for name, laptopHasRequest := range map[string]bool{"with the request": false, "after the request": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := acquainted(t, "Ana", "Bob")
				ana, desk := nodes[0], nodes[1]
				laptop := desk.linkNew("laptop")
				time.Sleep(time.Minute)
				switchOff(ana, desk, laptop)
				var id string
				ana.workAlone(func() { id, _ = ana.writeTo("Bob", "oi") })
				if laptopHasRequest {
					meetBriefly(ana, laptop)
				}
				meetBriefly(ana, desk)
				desk.workAlone(func() { desk.succeeds(desk.AnswerRequest(t.Context(), id, false)) })
				meetBriefly(desk, ana)
				meetBriefly(ana, laptop)
				laptop.workAlone(func() {
					for _, room := range must(laptop.Rooms(t.Context()))(t) {
						if room.Waiting.Reason == chat.WaitRequest {
							t.Errorf("the laptop still shows the request: %+v", room)
						}
					}
				})
			})
		})
	}
}

func TestPersonWhoWasBlockedDuringADepartureLearnsOfItAfterTheUnblocking(t *testing.T) {
	t.Parallel()
	for name, deletes := range map[string]bool{"left": false, "deleted": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := acquainted(t, "Ana", "Bob")
				ana, bob := nodes[0], nodes[1]
				ana.succeeds(ana.SetVerified(t.Context(), lobby, "Bob", true))
				id, _ := bob.writeTo("Ana", "oi")
				ana.untilDirect(id, "", "oi")
				time.Sleep(time.Minute)
				switchOff(ana, bob)
				ana.workAlone(func() {
					ana.succeeds(ana.SetBlocked(t.Context(), "", "Bob", true))
					ana.succeeds(ana.LeaveRoom(t.Context(), id))
					if deletes {
						ana.succeeds(ana.DeleteRoom(t.Context(), id, false))
					}
				})
				meetBriefly(ana, bob)
				bob.workAlone(func() { bob.wantDirect(id, "", "oi") })
				ana.workAlone(func() { ana.succeeds(ana.SetBlocked(t.Context(), "", "Bob", false)) })
				meetBriefly(ana, bob)
				bob.workAlone(func() { bob.wantDirect(id, chat.WaitOver, "oi") })
				switchOn(ana, bob)
				next, _ := bob.writeTo("Ana", "friends again?")
				ana.untilDirect(next, "", "friends again?")
			})
		})
	}
}

func TestMessageFromALinkedDeviceArrivesAfterARefusalThatTheOtherPersonHasMissed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		desk, bob := nodes[0], nodes[1]
		laptop := desk.linkNew("laptop")
		time.Sleep(time.Minute)
		switchOff(laptop)
		refused, _ := bob.writeTo("Ana", "hello?")
		desk.untilDirect(refused, chat.WaitRequest, "hello?")
		switchOff(bob, desk)
		desk.workAlone(func() { desk.succeeds(desk.AnswerRequest(t.Context(), refused, false)) })
		meetBriefly(desk, laptop)
		var id string
		laptop.workAlone(func() { id, _ = laptop.writeTo("Bob", "sorry") })
		meetBriefly(laptop, bob)
		bob.workAlone(func() {
			page := must(bob.Page(t.Context(), chat.PageQuery{Room: id}))(t)
			if !slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Text == "sorry" }) {
				t.Error("Bob lacks the message")
			}
		})
	})
}

func TestOnlyVoterThatHasLeftDoesNotHandOverToAnotherLeaver(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dan")
		ana, bob, cid, dan := nodes[0], nodes[1], nodes[2], nodes[3]
		switchOff(bob, cid, dan) // before the seats are assigned, so Ana votes alone
		ana.leaveAndDelete(lobby)
		switchOff(ana)
		bob.workAlone(func() { bob.leaveAndDelete(lobby) })
		meetBriefly(ana, bob)
		meetBriefly(bob, cid)
		meetBriefly(ana, cid)
		switchOn(cid, dan)
		id := cid.say("still here").ID
		cid.until("the message is final", func() bool { return cid.shown(id).State == chat.Final })
	})
}

func TestLastMessageOfALeaverIsDeliveredWhileTheLeaverAsksToReturn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Dan", "Cid") // Cid has no seat
		ana, cid := nodes[0], nodes[3]
		var id, link string
		cid.workAlone(func() {
			id = cid.say("goodbye").ID
			if err := cid.LeaveRoom(t.Context(), lobby); err != nil {
				t.Fatal(err)
			}
		})
		meetBriefly(ana, cid)
		ana.workAlone(func() { link = ana.invite(chat.InviteOptions{}) })
		cid.workAlone(func() {
			must(cid.JoinRoom(t.Context(), link))(t)
			if received := cid.shown(id).Received; received != 2 {
				t.Errorf("the message has reached %d people, want 2", received)
			}
			if holders := must(cid.Info(t.Context(), lobby, id))(t).Holders; !slices.Contains(holders, "Ana") {
				t.Errorf("the message is held by %q, want Ana", holders)
			}
		})
	})
}

func TestMessageIsNotDeliveredByMeetingAMemberWhoHasLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, cid := nodes[0], nodes[2]
		cid.workAlone(func() { cid.leaveAndDelete(lobby) })
		var id string
		ana.workAlone(func() { id = ana.say("for Bob").ID })
		meetBriefly(ana, cid)
		ana.workAlone(func() {
			ana.wantMembers(2)
			if received := ana.shown(id).Received; received != 1 {
				t.Errorf("%d members are said to have the message", received)
			}
		})
	})
}

func TestRecoveryErrorSaysThatTheCreatorHasLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		ana, bea := nodes[0], nodes[1]
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		bea.until("Ana has left", func() bool { return bea.state(lobby).Members == 1 })
		refusal, _ := errors.AsType[*chat.Error](bea.RecoverRoom(t.Context(), lobby))
		if refusal == nil || !strings.Contains(refusal.Hint, "Ana, is no longer a member") {
			t.Errorf("the answer is %#v", refusal)
		}
	})
}

func TestDeletedMessageHasTheSameAuthorOnAMemberThatReceivesItErased(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana, bob)
		sent := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Text: "oops", ClientID: "oops"}))(t)
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: sent.ID}))(t)
		ana.succeeds(ana.SetUsername(t.Context(), "Ana Maria"))
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		for _, r := range []*rig{bob, bob.letsIn("Cid")} {
			r.workAlone(func() {
				if got := r.onlyMessage("oops").Sender; got != "Ana Maria" {
					t.Errorf("%s shows the author as %q", r.NodeID(), got)
				}
			})
		}
	})
}
