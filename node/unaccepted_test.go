package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

func TestGuestOfARemovedMemberIsToldToAskForANewInvite(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		admin, inviter, other := nodes[0], nodes[1], nodes[2]
		other.say("before")
		sameLists(1, nodes...)
		admin.stop()
		other.stop()
		guest := start(t, loopback(t, "n4"))
		guest.join(inviter.invite(chat.InviteOptions{}))
		inviter.stop()
		admin, other = admin.again(), other.again()
		admin.expel(inviter)
		guest.host.Net.Meet(admin.host.Net.Addrs())
		sent := guest.say("does anybody hear me?")
		guest.until("the guest is told", func() bool { return guest.state("lobby").Waiting.Reason == chat.WaitUnaccepted })
		switchOff(admin, other, guest)
		switchOn(guest)
		if waiting := guest.state("lobby").Waiting; waiting.Reason != chat.WaitUnaccepted {
			t.Errorf("after a restart, the room waits: %+v", waiting)
		}

		switchOn(admin, other)
		guest.join(admin.invite(chat.InviteOptions{}))
		for _, r := range []*rig{admin, other, guest} {
			r.untilFinal(sent.ID)
		}
		if waiting := guest.state("lobby").Waiting; waiting.Reason == chat.WaitUnaccepted {
			t.Errorf("after the new invite, the room waits: %+v", waiting)
		}
	})
}

func TestNewcomerApprovedByADemotedAdminIsToldAndCanReturn(t *testing.T) {
	t.Parallel()
	for _, variant := range []struct{ anaWritesFirst, newInvite bool }{{false, false}, {false, true}, {true, false}, {true, true}} {
		inVirtualTime(t, func(t *testing.T) {
			ana, bob := strict(t)
			ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
			link := ana.linkTo(chat.InviteOptions{})
			time.Sleep(meetingTime)
			ana.stop()
			carla, _ := knocks(t, "n3", link.String())
			bob.untilNewcomers(1)
			bob.acceptsCarla()
			carla.untilState(lobby, chat.Joined)
			sent := carla.say("hello")
			switchOff(carla, bob)
			ana.workAlone(func() {
				if variant.anaWritesFirst { // Carla then lacks the causal past of the demotion
					ana.say("before the demotion")
				}
				ana.succeeds(ana.DemoteMember(t.Context(), lobby, "Bob"))
			})
			meetBriefly(ana, bob)

			switchOn(carla, bob)
			time.Sleep(meetingTime)
			carla.wantState(chat.Joined, chat.WaitUnaccepted)
			switchOff(carla, bob)
			carla.workAlone(func() {
				carla.wantState(chat.Joined, chat.WaitUnaccepted)
				if _, isWarned := carla.warned(chat.WarnMajority); isWarned {
					t.Error("the newcomer is told to wait for the voters")
				}
			})

			switchOn(carla, bob, ana)
			wantVoidJoins(1, ana, bob)
			if who, _ := ana.warned(chat.WarnVoidAdmission); who != "Carla" {
				t.Errorf("the administrator is warned of %q", who)
			}
			if variant.newInvite {
				must(carla.JoinRoom(t.Context(), ana.invite(chat.InviteOptions{})))(t)
				time.Sleep(meetingTime)
			}
			ana.untilNewcomers(1)
			ana.acceptsCarla()
			time.Sleep(time.Minute)
			carla.wantState(chat.Joined, "")
			ana.untilFinal(sent.ID)
			ana.untilFinal(carla.say("again").ID)
			wantVoidJoins(0, ana, bob)
			if _, isWarned := ana.warned(chat.WarnVoidAdmission); isWarned {
				t.Error("the warning outlasts the approval")
			}
		})
	}
}

func TestMemberWhoReturnedThroughADemotedAdminWaitsForApprovalAgain(t *testing.T) {
	t.Parallel()
	for _, deletes := range []bool{false, true} {
		inVirtualTime(t, func(t *testing.T) {
			ana, bob := strict(t)
			ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
			carla, room := knocks(t, "n3", ana.invite(chat.InviteOptions{}))
			ana.untilNewcomers(1)
			ana.acceptsCarla()
			carla.untilState(lobby, chat.Joined)
			carla.succeeds(carla.LeaveRoom(t.Context(), room))
			time.Sleep(meetingTime)
			if deletes {
				carla.succeeds(carla.DeleteRoom(t.Context(), room, false))
			}
			ana.stop()
			must(carla.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
			time.Sleep(meetingTime)
			if len(bob.state(lobby).Newcomers) > 0 {
				bob.acceptsCarla()
			}
			carla.untilState(lobby, chat.Joined)
			sent := carla.say("I am back")
			switchOff(carla, bob)
			ana.workAlone(func() { ana.succeeds(ana.DemoteMember(t.Context(), lobby, "Bob")) })

			switchOn(carla, ana)
			time.Sleep(meetingTime)
			carla.wantState(chat.Joined, chat.WaitApproval)
			ana.acceptsCarla()
			ana.untilShown(sent.ID)
			time.Sleep(meetingTime)
			ana.untilShown(carla.say("again").ID)
		})
	}
}

// wantVoidJoins checks how many "joined" lines each node marks as having no effect.
func wantVoidJoins(want int, nodes ...*rig) {
	for _, r := range nodes {
		r.t.Helper()
		got := 0
		for _, m := range must(r.Page(r.t.Context(), chat.PageQuery{Room: lobby}))(r.t).Messages {
			if m.Kind == chat.KindJoined && m.Change.Overruled {
				got++
			}
		}
		if got != want {
			r.t.Errorf("%s marks %d joins as void, want %d", r.NodeID(), got, want)
		}
	}
}

func TestLastMemberIsToldThatTheRemovedVoterIsMissing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		creator, voter := nodes[0], nodes[1]
		creator.say("before")
		sameLists(1, nodes...)
		creator.stop() // it hands the only vote over
		voter.stop()
		creator = creator.again()
		creator.expel(voter)
		sent := creator.say("alone")
		creator.until("the voter is missed", func() bool { return creator.state("lobby").Waiting.Reason == chat.WaitReturn })
		must(0, creator.RecoverRoom(t.Context(), "lobby"))(t)
		creator.untilFinal(sent.ID)
	})
}

func TestGuestOfARemovedMemberGetsNoNewMessagesWhicheverNewsArrivesFirst(t *testing.T) {
	t.Parallel()
	for name, needsApproval := range map[string]bool{"open": false, "with approval": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, "Ana", "Bob", "Dee")
				ana, bob, dee := nodes[0], nodes[1], nodes[2]
				var secret string
				ana.workAlone(func() {
					ana.expel(dee)
					ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, needsApproval))
					secret = ana.say("secret").ID
				})
				switchOn(dee)
				guest := start(t, loopback(t, "guest"))
				guest.join(dee.invite(chat.InviteOptions{}))
				guest.stop()
				switchOn(bob)
				time.Sleep(meetingTime)
				switchOff(bob, dee)
				meetBriefly(ana, bob)

				switchOn(bob, guest)
				guest.until("the guest is told", func() bool { return guest.state(lobby).Waiting.Reason == chat.WaitUnaccepted })
				time.Sleep(time.Minute)
				if got := guest.history(); len(got) > 0 {
					t.Fatalf("the guest reads %q", got[0].Text)
				}
				bob.wantWarningInView(chat.WarnUninvited)

				must(guest.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
				if needsApproval {
					switchOn(ana)
					ana.untilNewcomers(1)
					ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "guest"))
				}
				guest.untilShown(secret)
				guest.untilState(lobby, chat.Joined)
				bob.untilShown(guest.say("thanks").ID)
				if name, isWarned := bob.warned(chat.WarnUninvited); isWarned {
					t.Errorf("%s is still said to need an invite", name)
				}
			})
		})
	}
}

func TestGuestOfARemovedMemberStaysOutWhenThatMemberReturns(t *testing.T) {
	t.Parallel()
	for name, isGuestOn := range map[string]bool{"the guest is on": true, "the guest is off": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, "Ana", "Bob", "Dee")
				ana, dee := nodes[0], nodes[2]
				var secret string
				ana.workAlone(func() {
					ana.expel(dee)
					secret = ana.say("secret").ID
				})
				switchOn(dee)
				guest := start(t, loopback(t, "guest"))
				guest.join(dee.invite(chat.InviteOptions{}))
				switchOff(guest, dee)
				if isGuestOn {
					switchOn(guest, dee, ana)
				} else {
					switchOn(dee, ana)
				}
				time.Sleep(meetingTime)
				dee.join(ana.invite(chat.InviteOptions{}))
				dee.untilShown(secret)
				if !isGuestOn {
					switchOff(ana)
					switchOn(guest)
				}

				time.Sleep(time.Minute)
				if got := guest.history(); len(got) > 0 {
					t.Fatalf("the guest reads %q", got[0].Text)
				}
				if reason := guest.state(lobby).Waiting.Reason; reason != chat.WaitUnaccepted {
					t.Errorf("the guest waits for %q", reason)
				}
				dee.wantWarningInView(chat.WarnUninvited)

				must(guest.JoinRoom(t.Context(), dee.invite(chat.InviteOptions{})))(t)
				guest.untilShown(secret)
				guest.untilState(lobby, chat.Joined)
				dee.untilShown(guest.say("thanks").ID)
			})
		})
	}
}

func TestGuestWithTheInviteOfARemovedMemberGetsNoNewMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Dee")
		ana, bob, dee := nodes[0], nodes[1], nodes[2]
		switchOn(bob, dee)
		time.Sleep(meetingTime)
		link := dee.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		switchOff(bob, dee)
		ana.workAlone(func() {
			ana.expel(dee)
			ana.say("secret")
		})
		switchOn(bob)
		guest := start(t, loopback(t, "guest"))
		guest.join(link)
		switchOff(bob, guest)
		meetBriefly(ana, bob)

		switchOn(bob, guest)
		guest.until("the guest is told", func() bool { return guest.state(lobby).Waiting.Reason == chat.WaitUnaccepted })
		time.Sleep(time.Minute)
		if got := guest.history(); len(got) > 0 {
			t.Errorf("the guest reads %q", got[0].Text)
		}
	})
}

func TestRemovedDeviceIgnoresTheWelcomeOfAnUnawareMember(t *testing.T) {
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
		must(dee.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		bob.say("unaware")
		for range 60 {
			time.Sleep(time.Second)
			if room := dee.state(lobby); room.Waiting.Reason != chat.WaitCreator || room.Progress.Want > 0 {
				t.Fatalf("the room waits for %+v, with the progress %+v", room.Waiting, room.Progress)
			}
		}
	})
}

func TestRemovingAnUninvitedMemberLeavesItsOwnGuestUninvited(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Dee")
		ana, bob, dee := nodes[0], nodes[1], nodes[2]
		ana.workAlone(func() { ana.expel(dee) })
		switchOn(dee)
		first, second := start(t, loopback(t, "first")), start(t, loopback(t, "second"))
		first.join(dee.invite(chat.InviteOptions{}))
		second.join(first.invite(chat.InviteOptions{}))
		switchOn(bob)
		time.Sleep(meetingTime)
		switchOff(dee, first, second)
		switchOn(ana)
		ana.until("both guests need an invite", func() bool { return len(ana.inner().View().Uninvited) == 2 })

		ana.expel(first, bob)
		if uninvited := bob.inner().View().Uninvited; len(uninvited) != 1 || uninvited[second.device()] != dee.device() {
			t.Errorf("%d members need an invite, want only the second guest", len(uninvited))
		}
	})
}

// The other guest still takes the first for a member. That must neither end the rejection, nor use up the invite.
func TestGuestOfARemovedMemberKeepsItsNewInviteForTheInviter(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		switchOn(bob)
		guest, other := start(t, loopback(t, "guest")), start(t, loopback(t, "other"))
		guest.join(bob.invite(chat.InviteOptions{}))
		other.join(bob.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		switchOff(bob, guest, other)
		ana.workAlone(func() { ana.expel(bob) })
		switchOn(ana, guest)
		guest.until("the guest is told", func() bool { return guest.state(lobby).Waiting.Reason == chat.WaitUnaccepted })
		link := ana.invite(chat.InviteOptions{})
		switchOff(ana, guest)

		switchOn(guest, other)
		time.Sleep(meetingTime)
		guest.wantState(chat.Joined, chat.WaitUnaccepted)
		must(guest.JoinRoom(t.Context(), link))(t)
		time.Sleep(meetingTime)
		guest.wantState(chat.Joining, chat.WaitInviters)
		switchOff(guest, other)

		switchOn(ana, guest)
		time.Sleep(meetingTime)
		guest.untilShown(ana.tell("welcome back"))
	})
}

func TestDeviceThatTheRemoverDidNotKnowSaysThatItsOwnerWasRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		switchOn(bob)
		laptop := bob.linkNew("laptop")
		time.Sleep(meetingTime)
		switchOff(bob, laptop)
		ana.workAlone(func() { ana.expel(bob) })
		meetBriefly(ana, laptop)

		switchOn(laptop)
		if w := laptop.state(lobby).Waiting; w.Reason != chat.WaitRemoved || !slices.Equal(w.Members, []string{"Ana"}) {
			t.Errorf("the laptop waits: %+v", w)
		}
		laptop.stop()

		switchOn(ana, laptop)
		laptop.join(ana.invite(chat.InviteOptions{}))
		laptop.untilShown(ana.tell("welcome back"))
	})
}

func TestRemovedDeviceIsToldByAMemberWhomItKnowsAsGone(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.workAlone(func() { bob.succeeds(bob.LeaveRoom(t.Context(), lobby)) })
		meetBriefly(bob, cid)
		switchOn(ana, bob)
		time.Sleep(meetingTime)
		bob.join(ana.invite(chat.InviteOptions{})) // at once, although Ana has served him nothing for minutes
		ana.expel(cid, bob)
		switchOff(ana, bob)

		switchOn(bob, cid)
		time.Sleep(meetingTime)
		cid.wantState(chat.Joined, chat.WaitRemoved)
	})
}

func TestNewcomerApprovedByAnUnlinkedDeviceIsNotToldThatItWasRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, bob := anaWithTwoComputers(t)
		switchOn(desk, laptop, bob)
		rule(chat.RuleAsk, true, desk, laptop, bob)
		link := desk.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		switchOff(desk, laptop, bob)
		desk.workAlone(func() { desk.succeeds(desk.RemoveDevice(t.Context(), "laptop")) })
		switchOn(laptop, bob)
		carla, _ := knocks(t, "n3", link)
		laptop.untilNewcomers(1)
		laptop.acceptsCarla()
		carla.untilState(lobby, chat.Joined)
		time.Sleep(meetingTime)
		switchOff(carla, laptop, bob)
		meetBriefly(desk, bob)

		switchOn(carla, bob)
		time.Sleep(meetingTime)
		carla.wantState(chat.Joined, chat.WaitUnaccepted)
	})
}

// Dee knows of Cid's removal, but neither of Bob's promotion nor of Cid's return.
func TestDeviceAdmittedByAReturnedMemberIsAcceptedByWhoKnowsOnlyTheRemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := nodes[0], nodes[1], nodes[2], nodes[3]
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(meetingTime)
		switchOff(dee)
		ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
		time.Sleep(meetingTime)
		switchOff(ana)
		must(cid.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		cid.untilInside(lobby)
		time.Sleep(meetingTime)
		laptop := cid.linkNew("laptop")
		sent := laptop.say("hello")
		time.Sleep(meetingTime)
		switchOff(bob, cid, laptop)

		switchOn(laptop, dee)
		dee.untilShown(sent.ID)
		if w := laptop.state(lobby).Waiting; w.Reason == chat.WaitUnaccepted || w.Reason == chat.WaitRemoved {
			t.Errorf("the laptop waits for %+v", w)
		}
	})
}
