package node

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
)

// These tests are about computers that an offer has left out, and that are invited to the successor after all.

// returnsByInviteOf joins the successor of the lobby by an invite of host, and then follows the offer.
func (r *rig) returnsByInviteOf(host *rig) {
	r.t.Helper()
	old, successor := r.state(lobby).ID, host.state(lobby).ID
	must(r.JoinRoom(r.t.Context(), host.invite(chat.InviteOptions{})))(r.t)
	r.untilState(successor, chat.Joined)
	r.until("it has the offer", func() bool { return len(r.state(old).Offers) == 1 })
	if offer := r.state(old).Offers[0]; !offer.Included || len(offer.Unlinks) > 0 {
		r.t.Errorf("the offer is %+v", offer)
	}
	must(r.FollowRoom(r.t.Context(), old, successor))(r.t)
}

func TestComputerThatHasTurnedUpAgainLinksAnother(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		switchOff(ana)
		bob.continues("Ana")
		switchOn(ana)
		ana.returnsByInviteOf(bob)
		tablet := ana.linkNew("tablet")
		time.Sleep(time.Minute)
		bob.tell("welcome back")
		tablet.withText("welcome back")
		if devices := must(ana.Devices(t.Context()))(t); len(devices) != 2 {
			t.Errorf("the devices are %+v", devices)
		}
	})
}

func TestGuestOfALostComputerIsReportedAndGetsTheEarlierRoomOnceInvited(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		lost := time.Now()
		time.Sleep(time.Second)
		replacement, _ := newcomer(ana, "new-laptop", "Dee")
		time.Sleep(meetingTime)
		switchOff(ana, cid, replacement)
		bob.continuesSince(lost, "Ana")
		if w := bob.untilWarned(chat.WarnLeftOutGuests); len(w.Members) != 1 {
			t.Errorf("the warning is %+v", w)
		}
		switchOn(replacement)
		replacement.tell("my new laptop")
		replacement.returnsByInviteOf(bob)
		time.Sleep(meetingTime)
		if m := bob.withText("my new laptop"); m.LeftBehind {
			t.Errorf("the message is still marked: %+v", m)
		}
		if w, isWarned := bob.warned(chat.WarnLeftOutGuests); isWarned {
			t.Errorf("the warning stays: %+v", w)
		}

		switchOff(bob, replacement)
		cid.workAlone(func() { cid.tell("rehearsal moved") })
		switchOn(bob, cid, replacement)
		cid.follows()
		replacement.withText("rehearsal moved")
	})
}

func TestMemberWhoIsRemovedFromTheSuccessorBeforeFollowingLearnsOfThat(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		switchOff(ana, cid)
		successor := bob.continues("Ana")
		bob.expel(cid)
		time.Sleep(meetingTime)
		switchOn(cid)
		cid.untilOffers(1)
		old := cid.state(lobby).ID
		must(cid.FollowRoom(t.Context(), lobby, successor.ID))(t)
		cid.untilState(successor.ID, chat.Failed)
		if w := cid.state(successor.ID).Waiting; w.Reason != chat.WaitRemoved {
			t.Errorf("the reason is %+v", w)
		}
		cid.until("the offer excludes him", func() bool {
			offers := cid.state(old).Offers
			return len(offers) == 1 && !offers[0].Included
		})
	})
}

func TestUnlinkingAnAdministratorsDeviceIsNoMissedSetting(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		tablet := ana.linkNew("tablet")
		time.Sleep(meetingTime)
		bob.continues()
		ana.follows()
		time.Sleep(meetingTime)
		ana.succeeds(ana.RemoveDevice(t.Context(), tablet.NodeID()))
		time.Sleep(meetingTime)
		for _, r := range all {
			if _, isWarned := r.warned(chat.WarnMissedSettings); isWarned {
				t.Errorf("%s is warned", r.NodeID())
			}
		}
	})
}

func TestLinkedDeviceDoesNotFollowAWithdrawnOffer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana := all[0]
		old := ana.state(lobby).ID
		tablet := ana.linkNew("tablet")
		time.Sleep(meetingTime)
		switchOff(tablet)
		successor := ana.continues("Cid")
		time.Sleep(meetingTime)
		ana.succeeds(ana.LeaveRoom(t.Context(), successor.ID))
		switchOn(tablet)
		time.Sleep(time.Minute)
		rooms := must(tablet.Rooms(t.Context()))(t)
		if slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.ID == successor.ID }) || tablet.state(lobby).ID != old {
			t.Errorf("the tablet lists %+v", rooms)
		}
	})
}

func TestMemberWhoWasRemovedBeforeTheOfferNeedsAnAdministratorsInviteToTheSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ana.expel(cid)
		time.Sleep(meetingTime)
		successor := ana.continues()
		bob.follows()
		time.Sleep(meetingTime)
		must(cid.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		time.Sleep(time.Minute)
		if cid.isInside(successor.ID) {
			t.Fatal("an ordinary member's invite has admitted him")
		}
		must(cid.JoinRoom(t.Context(), ana.invite(chat.InviteOptions{})))(t)
		cid.untilState(successor.ID, chat.Joined)
	})
}

func TestMemberWhoWasRemovedWhileAwayLearnsOfThatAfterTheRoomIsContinued(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		switchOff(cid)
		ana.expel(cid)
		ana.continues()
		bob.follows()
		time.Sleep(meetingTime)
		switchOn(cid)
		cid.until("he knows of his removal", func() bool { return cid.state(lobby).Waiting.Reason == chat.WaitRemoved })
	})
}

func TestComputerThatHasTurnedUpDoesNotBringAlongADeviceThatItsFinderHasLinked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		lost := time.Now()
		time.Sleep(time.Second)
		finders := ana.linkNew("finders")
		time.Sleep(meetingTime)
		successor := bob.continuesSince(lost, ana.PeerID())
		time.Sleep(meetingTime)
		switchOff(finders)
		ana.returnsByInviteOf(bob)
		time.Sleep(time.Minute)
		switchOn(finders)
		time.Sleep(time.Minute)
		if finders.isInside(successor.ID) || bob.replicaOf(lobby).View().Member[finders.device()] {
			t.Error("the finder's device is in the successor")
		}
		bob.untilWarned(chat.WarnLeftOutGuests)
	})
}

func TestAbsentMemberGetsTheOfferFromAnUnknownComputerThatTheFinderHasRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		switchOff(dee)
		laptop := cid.linkNew("laptop")
		time.Sleep(meetingTime)
		laptop.succeeds(laptop.RemoveDevice(t.Context(), cid.NodeID()))
		time.Sleep(meetingTime)
		switchOff(cid)
		lost := time.Now()
		time.Sleep(time.Second)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(meetingTime)
		bob.continuesSince(lost, "Ana")
		laptop.follows()
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		switchOn(dee)
		dee.host.Net.Meet(host.AddrsOf(laptop.invite(chat.InviteOptions{})))
		dee.follows()
		dee.tell("here I am")
		laptop.withText("here I am")
	})
}

func TestLateMemberFollowsTwoOffersThroughAMemberWhomAFinderHasRemovedFromTheMiddleRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee", "Eli")
		ana, bob, cid, dee, eli := all[0], all[1], all[2], all[3], all[4]
		switchOff(ana, dee)
		cid.continues("Ana")
		bob.follows()
		eli.follows()
		time.Sleep(meetingTime)
		lost := time.Now()
		time.Sleep(time.Second)
		cid.succeeds(cid.RemoveMember(t.Context(), lobby, "Bob"))
		time.Sleep(meetingTime)
		switchOff(cid)
		eli.continuesSince(lost, "Cid")
		bob.follows()
		time.Sleep(meetingTime)
		switchOff(eli)

		switchOn(dee)
		dee.follows()
		dee.follows()
		dee.tell("here I am")
		bob.withText("here I am")
	})
}

func TestDeviceThatIsLinkedLaterGetsAnEarlierRoomThatNeededApproval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ana.tell("from before")
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		time.Sleep(meetingTime)
		switchOff(ana)
		successor := bob.continues("Ana")
		cid.follows()
		noError(t, bob.SetRule(t.Context(), successor.ID, chat.RuleAsk, false))
		time.Sleep(meetingTime)
		laptop := cid.linkNew("laptop")
		laptop.withText("from before")
		if rooms := laptop.listed(); rooms != 1 {
			t.Errorf("the laptop lists %d rooms", rooms)
		}
	})
}

func TestDeviceThatAPupilLinksInAContinuedClassIsToldToAskForAnInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleClass, true))
		time.Sleep(meetingTime)
		switchOff(ana)
		successor := bob.continues("Ana")
		cid.follows()
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(cid.LinkCode(t.Context(), ""))(t)))
		time.Sleep(meetingTime)
		if w := laptop.state(successor.ID).Waiting; w.Reason != chat.WaitRevoked {
			t.Errorf("the laptop waits for %+v", w)
		}
	})
}

func TestErrorForAnEarlierMessageNamesItsIDInTheSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		for range 20 { // more entries than the successors get
			ana.tell("filler")
		}
		id := ana.tell("first")
		ana.continues()
		ana.continues()
		hintFor := func(id string) string {
			_, err := ana.Info(t.Context(), lobby, id)
			refusal, _ := errors.AsType[*chat.Error](err)
			return refusal.Hint
		}
		if shown := ana.withText("first").ID; !strings.Contains(hintFor(id), shown) {
			t.Errorf("the hint %q lacks %s", hintFor(id), shown)
		}
		if hint := hintFor(id + "00"); hint != "" {
			t.Errorf("the hint for a message that never existed is %q", hint)
		}
	})
}

func TestDeviceThatHasOnlyCopiedTheEarlierRoomPassesTheOfferOn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		switchOff(cid)
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		ana.tell("Ana's last")
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continues("Ana")
		laptop := bob.linkNew("laptop")
		laptop.withText("Ana's last")
		laptop.succeeds(laptop.RemoveDevice(t.Context(), bob.NodeID()))
		time.Sleep(meetingTime)
		switchOff(bob)

		switchOn(cid)
		cid.tell("Cid's last")
		cid.host.Net.Meet(laptop.Addrs())
		cid.follows()
		cid.withText("Ana's last")
		laptop.withText("Cid's last")
	})
}

func TestOfferDoesNotNameTheReplacementOfAnIncludedComputerAsLeftOut(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		switchOff(ana, cid)
		bob.continues("Ana")
		laptop := bob.linkNew("laptop")
		time.Sleep(meetingTime)
		laptop.succeeds(laptop.RemoveDevice(t.Context(), bob.NodeID()))
		time.Sleep(meetingTime)
		switchOff(bob)
		switchOn(cid)
		cid.host.Net.Meet(laptop.Addrs())
		time.Sleep(meetingTime)
		if offer := cid.untilOffers(1)[0]; offer.By != "Bob" || !slices.Equal(offer.LeftOut, []string{"Ana"}) {
			t.Errorf("the offer is %+v", offer)
		}
	})
}

func TestRestoredFollowerFollowsAgainByItself(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		bob, cid := all[1], all[2]
		backup := cid.backup()
		successor := bob.continues("Ana")
		cid.follows()
		time.Sleep(meetingTime)
		cid = cid.restoredFrom(backup)
		cid.until("it is in the successor", func() bool { return cid.isInside(successor.ID) && cid.state(lobby).ID == successor.ID })
	})
}

func TestDirectMessagesReachTheDeviceThatAThiefHasUnlinkedAndNotTheThief(t *testing.T) {
	t.Parallel()
	for name, hasTalked := range map[string]bool{"first conversation": false, "existing conversation": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				all := acquainted(t, "Bob", "Ana")
				bob, stolen := all[0], all[1]
				desk := stolen.linkNew("desk")
				var earlier string
				if hasTalked {
					earlier, _ = stolen.writeTo("Bob", "hello")
					bob.untilDirect(earlier, chat.WaitRequest, "hello")
					bob.succeeds(bob.AnswerRequest(t.Context(), earlier, true))
				}
				time.Sleep(meetingTime)
				lost := time.Now()
				time.Sleep(time.Second)
				stolen.succeeds(stolen.RemoveDevice(t.Context(), "desk"))
				time.Sleep(meetingTime)
				bob.continuesSince(lost, stolen.PeerID())
				desk.follows()
				time.Sleep(meetingTime)
				if hasTalked {
					if w := bob.state(earlier).Waiting; w.Reason != chat.WaitOver || !w.Removed {
						t.Errorf("the earlier conversation waits for %+v", w)
					}
				}

				room, _ := bob.writeTo("Ana", "the new password")
				time.Sleep(time.Minute)
				for r, want := range map[*rig]int{desk: 1, stolen: 0} {
					page, _ := r.Page(t.Context(), chat.PageQuery{Room: room})
					if got := slices.DeleteFunc(page.Messages, func(m chat.Message) bool { return m.Text != "the new password" }); len(got) != want {
						t.Errorf("%s has the message %d times", r.NodeID(), len(got))
					}
				}
			})
		})
	}
}
