package node

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/internal/locale/words"
)

// afterTheft returns a group that has continued with Ana's desk, after a thief has unlinked the desk on her stolen computer.
func afterTheft(t *testing.T) (bob, stolen, desk *rig) {
	t.Helper()
	all := acquainted(t, "Bob", "Ana")
	bob, stolen = all[0], all[1]
	desk = stolen.linkNew("desk")
	desk.writeTo("Ana", "my first note")
	time.Sleep(meetingTime)
	lost := time.Now()
	time.Sleep(time.Second)
	stolen.succeeds(stolen.RemoveDevice(t.Context(), "desk"))
	time.Sleep(meetingTime)
	bob.continuesSince(lost, stolen.PeerID())
	desk.follows()
	time.Sleep(meetingTime)
	return bob, stolen, desk
}

func TestStolenComputerThatIsInvitedBackDoesNotRepeatTheThiefsUnlinking(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob, found, desk := afterTheft(t)
		successor := must(found.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		found.untilState(successor.ID, chat.Joined)
		time.Sleep(meetingTime)
		desk.tell("still here")
		bob.withText("still here")

		other := must(bob.CreateRoom(t.Context(), "other", chat.Lamport))(t)
		for _, r := range []*rig{desk, found} {
			must(r.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{Room: other.ID})))(t)
			r.untilState(other.ID, chat.Joined)
		}
		time.Sleep(meetingTime)
		if w := desk.state(other.ID).Waiting; w.Reason == chat.WaitRemoved {
			t.Errorf("in a later group, the desk waits for %+v", w)
		}
	})
}

func TestDeviceThatAThiefHasUnlinkedIsNotToldToEmptyItsData(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, _, desk := afterTheft(t)
		for _, room := range must(desk.Rooms(t.Context()))(t) {
			if w := room.Waiting; w.Unlinked || w.Reason == chat.WaitRemoved && !w.Removed {
				t.Errorf("%s waits for %+v", room.Name, w)
			}
		}
		desk.writeTo("Ana", "a new note")
	})
}

func TestNewDirectConversationWithoutTheThiefDoesNotWarnOfTheThief(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob, _, _ := afterTheft(t)
		bob.writeTo("Ana", "the new password")
		time.Sleep(meetingTime)
		if name, isWarned := bob.warned(chat.WarnLeftBehind); isWarned {
			t.Errorf("Bob is warned of %s", name)
		}
	})
}

func TestLostComputerThatItsOwnerHasUnlinkedIsToldSoWhenItUsesAnInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Bob", "Ana")
		bob, found := all[0], all[1]
		desk := found.linkNew("desk")
		time.Sleep(meetingTime)
		switchOff(found)
		successor := bob.continues(found.PeerID())
		desk.follows()
		time.Sleep(meetingTime)
		switchOn(found)
		must(found.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		found.untilState(successor.ID, chat.Failed)
		if w := found.state(successor.ID).Waiting; !w.Unlinked {
			t.Errorf("it waits for %+v", w)
		}
	})
}

func TestComputerThatIsLeftOutIsNotPromisedDelivery(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, stolen, _ := afterTheft(t)
		room := stolen.state(lobby)
		if got := words.RoomWaiting(&room); got != words.LeftOut {
			t.Errorf("it is told %q", got)
		}
	})
}

func TestMemberWhoLeavesASuccessorAndReturnsHasTheEarlierMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		file := earlier.ID(ana.sends("rent.bin", []byte("rent"), "before").ID, ana.state(lobby).ID)
		ana.continues()
		bob.follows()
		ana.tell("after")
		for range 2 {
			bob.untilSays("before", "after")
			bob.receives(file, []byte("rent"))
			noError(t, bob.LeaveRoom(t.Context(), lobby))
			time.Sleep(meetingTime)
			bob.join(ana.invite(chat.InviteOptions{}))
		}
		bob.untilSays("before", "after")
		if found := must(bob.Search(t.Context(), chat.SearchQuery{Text: "before"}))(t); len(found) != 1 || bob.listed() != 1 {
			t.Errorf("%d rooms are listed, and the search finds %+v", bob.listed(), found)
		}
	})
}

func TestFileOfTheFirstRoomComesFromADeviceThatHasOnlyCopiedThatRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		fetchesOnRequest(cid)
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		file := earlier.ID(bob.sends("rent.bin", []byte("rent"), "").ID, bob.state(lobby).ID)
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continues("Ana")
		cid.follows()
		bob.continues()
		cid.follows()
		laptop := bob.linkNew("laptop")
		time.Sleep(meetingTime)
		laptop.receives(file, []byte("rent"))
		switchOff(bob)
		cid.receives(file, []byte("rent"))
	})
}

func TestNewcomerWhoWasRemovedFromTheEarlierRoomIsShownWithThatRemover(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		ana.expel(cid, bob)
		bob.continues()
		ana.follows()
		must(cid.JoinRoom(t.Context(), ana.invite(chat.InviteOptions{})))(t)
		switchOff(ana)
		bob.until("Cid asks", func() bool { return len(bob.state(lobby).Newcomers) == 1 })
		if by := bob.state(lobby).Newcomers[0].RemovedBy; by != "Ana" {
			t.Errorf("he was removed by %q", by)
		}
	})
}

func TestFindersDecisionsAboutPhonesStayInTheEarlierRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := hosts(t, "Ana", "Bob")
		finder, bob := all[0], all[1]
		address := bob.openPhones()
		kim, lee, troll := passOf(address, 1, "Kim"), passOf(address, 2, "Lee"), passOf(address, 3, "Troll")
		before := bob.visit(kim)
		bob.visit(lee)
		bob.visit(troll)
		finder.untilPhones(3)
		noError(t, finder.RemoveMember(t.Context(), lobby, "Troll"))
		lost := time.Now()
		time.Sleep(time.Second)
		noError(t, finder.RemoveMember(t.Context(), lobby, "Kim"))
		noError(t, finder.SignOut(t.Context(), lobby, "Lee", ""))
		time.Sleep(meetingTime)
		switchOff(finder, bob)
		switchOn(bob)

		successor := bob.continuesSince(lost, "Ana")
		time.Sleep(meetingTime)
		if after := bob.visit(kim); after.RoomID != successor.ID || after.Person.ID != before.Person.ID {
			t.Errorf("the visit is %+v", after.Visit)
		}
		bob.visit(lee).say("still here")
		bob.refuses(troll, chat.CodeForbidden)
	})
}

func TestMailboxThatAFinderHasRemovedIsReportedAndCanBeAddedAgain(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		_, link := postOffice(t, "box")
		ana.uses(link, true, bob, cid)
		time.Sleep(meetingTime)
		switchOff(cid)
		lost := time.Now()
		time.Sleep(time.Second)
		noError(t, ana.RemoveMailbox(t.Context(), lobby, "box"))
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continuesSince(lost, "Ana")
		bob.tell("news")
		time.Sleep(meetingTime)
		if name, _ := bob.warned(chat.WarnLostMailbox); name != "box" {
			t.Errorf("the warning names %q", name)
		}
		must(bob.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: link, Settle: true}))(t)
		bob.untilRead("news", func(m chat.Message) bool { return m.Mailed })
		if _, isWarned := bob.warned(chat.WarnLostMailbox); isWarned {
			t.Error("the warning stays")
		}
	})
}

func TestWarningOfALostComputerEndsWhenALaterSuccessorInvitesIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		found, bob := all[0], all[1]
		direct, _ := found.writeTo("Bob", "hello")
		bob.untilDirect(direct, chat.WaitRequest, "hello")
		bob.succeeds(bob.AnswerRequest(t.Context(), direct, true))
		bob.continues("Ana")
		bob.untilWarned(chat.WarnLeftBehind)
		newest := bob.continues()
		must(found.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		found.untilState(newest.ID, chat.Joined)
		time.Sleep(meetingTime)
		if name, isWarned := bob.warned(chat.WarnLeftBehind); isWarned {
			t.Errorf("Bob is warned of %s", name)
		}
	})
}

func TestWarningOfALostComputerStaysWhenItsFinderReplacesIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		lost, bob := all[0], all[1]
		direct, _ := lost.writeTo("Bob", "hello")
		bob.untilDirect(direct, chat.WaitRequest, "hello")
		bob.succeeds(bob.AnswerRequest(t.Context(), direct, true))
		bob.continues("Ana")
		time.Sleep(meetingTime)
		finders := lost.linkNew("finders")
		finders.untilInside(direct)
		finders.succeeds(finders.RemoveDevice(t.Context(), lost.NodeID()))
		bob.until("the lost computer is out", func() bool { return !bob.replicaOf(direct).View().Member[lost.device()] })
		time.Sleep(meetingTime)
		if _, isWarned := bob.warned(chat.WarnLeftBehind); !isWarned {
			t.Error("Bob is no longer warned")
		}
	})
}

func TestMemberWhoHasYetToFollowGetsDirectMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		bob, cid := all[1], all[2]
		bob.continues("Ana")
		members := must(bob.Members(t.Context(), lobby))(t)
		if called := chat.MembersCalled(members, "Cid"); len(called) != 1 || len(called[0].People) != 1 || !called[0].People[0].Owner {
			t.Errorf("the list of members offers no person to write to: %+v", called)
		}
		direct, _ := bob.writeTo("Cid", "please follow")
		cid.untilDirect(direct, chat.WaitRequest, "please follow")
		_, err := bob.OpenDirect(t.Context(), "", "", "Ana")
		wantCode(t, err, chat.CodeNotFound)
	})
}
