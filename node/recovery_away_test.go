package node

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/memnet"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

func TestRecoveryKeepsAMessageThatOnlyItsReaderCarries(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(bob, cid)
		cid.host.Net.Meet(bob.Addrs())
		cid.untilShown(bob.tell("Faro?"))
		bob.untilFinal(cid.tell("yes, Faro"))
		switchOff(bob, cid)
		ana.workAlone(func() {
			ana.tell("Porto")
			time.Sleep(time.Minute)
			ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
			time.Sleep(time.Minute)
		})
		switchOn(ana, bob)
		time.Sleep(2 * time.Minute)
		for _, r := range []*rig{ana, bob} {
			var texts []string
			for _, m := range must(r.Page(t.Context(), chat.PageQuery{Room: lobby}))(t).Messages {
				if m.Kind == chat.KindText {
					texts = append(texts, m.Text)
				}
			}
			if want := []string{"Porto", "Faro?", "yes, Faro"}; !slices.Equal(texts, want) {
				t.Errorf("%s has %q, want %q", r.NodeID(), texts, want)
			}
		}
	})
}

func TestReadReceiptsReturnAfterARecoveryWithoutReadingAgain(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(bob, cid)
		cid.host.Net.Meet(bob.Addrs())
		id := bob.tell("Faro?")
		cid.untilFinal(id)
		cid.readAll()
		bob.untilReadBy(id, "Cid")
		switchOff(bob, cid)
		ana.workAlone(func() {
			ana.tell("Porto")
			time.Sleep(time.Minute)
			ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
			time.Sleep(time.Minute)
		})
		meetBriefly(ana, bob)
		bob.workAlone(func() { bob.untilReadBy(id, "Cid") })
		meetBriefly(ana, cid)

		switchOn(ana, bob)
		bob.untilReadBy(id, "Cid")
		ana.untilReadBy(id, "Cid")
		switchOn(cid)
		cid.wantUnread(1)
	})
}

func TestRecoveryContinuesAfterASnapshotFromAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dee", "Eva")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.cfg.Priority = core.NoSeat
		bob.cfg.Keep = core.Keep{Records: 2, Behind: 1} // Bob has only a snapshot for Ana
		switchOn(nodes[1:]...)
		time.Sleep(15 * time.Minute)
		faro := cid.tell("Faro?")
		bob.untilFinal(faro)
		time.Sleep(meetingTime)
		switchOff(nodes[1:]...)

		switchOn(ana)
		time.Sleep(time.Minute)
		recovered := make(chan error)
		go func() { recovered <- ana.RecoverRoom(t.Context(), lobby) }()
		time.Sleep(time.Second)
		switchOn(bob)
		ana.succeeds(<-recovered)
		ana.untilFinal(faro)
		bob.untilFinal(ana.tell("yes, Faro"))
	})
}

func TestCreatorWithOneComputerRecoversWhenTheOtherPersonUnlinksTheOnlyVoter(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, desk := anaWithBob(t)
		laptop := desk.linkNew("zlaptop") // it has the highest rank
		time.Sleep(meetingTime)
		desk.stop()
		room, _ := ana.writeTo("Bob", "oi")
		laptop.untilDirect(room, chat.WaitRequest, "oi")
		laptop.succeeds(laptop.AnswerRequest(t.Context(), room, true))
		time.Sleep(time.Minute)
		ana.stop() // the laptop keeps the only vote
		switchOn(desk)
		time.Sleep(meetingTime)
		switchOff(desk, laptop)
		desk.workAlone(func() { desk.succeeds(desk.RemoveDevice(t.Context(), "zlaptop")) })

		switchOn(ana, desk)
		ana.writeTo("Bob", "was it stolen?")
		time.Sleep(time.Minute)
		if state := ana.state(room); state.HasTentative() {
			t.Errorf("the conversation waits for %+v", state.Waiting)
		}
	})
}

func TestRecoveryKeepsTheIDAndTheTimerOfAMembersOwnMessage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(bob, cid)
		cid.host.Net.Meet(bob.Addrs())
		id := bob.tell("Faro?")
		bob.untilFinal(id)
		switchOff(bob, cid)
		ana.workAlone(func() {
			time.Sleep(time.Minute)
			ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
			ana.succeeds(ana.SetTimer(t.Context(), lobby, time.Minute))
			time.Sleep(time.Minute)
		})

		switchOn(ana, bob)
		time.Sleep(10 * time.Minute)
		for _, r := range []*rig{ana, bob} {
			if m := r.shown(id); m.Text != "Faro?" || m.State != chat.Final {
				t.Errorf("%s shows %+v", r.NodeID(), m)
			}
		}
	})
}

func TestRecoveryTravelsThroughAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(bob, cid)
		cid.host.Net.Meet(bob.Addrs())
		faro := bob.tell("Faro?")
		bob.untilFinal(faro)
		switchOff(bob, cid)
		var porto string
		ana.workAlone(func() {
			porto = ana.tell("Porto")
			time.Sleep(time.Minute)
			ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
			ana.succeeds(ana.SetTimer(t.Context(), lobby, 24*time.Hour))
			time.Sleep(time.Minute)
		})
		switchOn(ana, bob)
		time.Sleep(2 * time.Minute)
		switchOff(bob, ana)

		switchOn(bob, cid)
		time.Sleep(2 * time.Minute)
		for _, id := range []string{porto, faro} {
			if got, want := cid.shown(id), bob.shown(id); got.Index != want.Index || got.Index == 0 {
				t.Errorf("%q has the index %d at Cid, and %d at Bob", want.Text, got.Index, want.Index)
			}
		}
		cid.tell("with a timer")
		time.Sleep(meetingTime)
		bob.wantText("with a timer")
	})
}

func TestPollIsCountedAgainWhenARecoveryReplacesTheOrder(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		id := ana.openCard(lunch())
		time.Sleep(time.Minute)
		ana.stop()
		for range 10 {
			bob.tell("so that the vote gets a high index")
		}
		bob.vote(id, 2)
		time.Sleep(meetingTime)
		switchOff(bob, cid)
		ana.workAlone(func() {
			ana.vote(id, 1)
			time.Sleep(time.Minute)
			ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
			ana.succeeds(ana.move(id, chat.Move{Do: chat.DoClose}))
			ana.untilResult(id, 1, 0)
		})
		switchOn(bob)
		bob.card(id)
		switchOn(ana)
		time.Sleep(2 * time.Minute)
		bob.untilResult(id, 1, 0)
		bob.wantWarningInView(chat.WarnReordered)
		if _, isWarned := ana.warned(chat.WarnReordered); isWarned {
			t.Error("the member whose order was kept is warned")
		}
		switchOff(ana, bob)
		time.Sleep(25 * time.Hour)
		switchOn(bob)
		if _, isWarned := bob.warned(chat.WarnReordered); isWarned {
			t.Error("the warning lasts for more than a day")
		}
	})
}

// letsIn starts a stopped node, lets a new one join the lobby through it, and stops both.
func (r *rig) letsIn(name string) *rig {
	switchOn(r)
	newcomer := start(r.t, loopback(r.t, name))
	newcomer.join(r.invite(chat.InviteOptions{}))
	time.Sleep(meetingTime)
	switchOff(newcomer, r)
	return newcomer
}

func TestRecoveryKeepsTheMessagesOfARemovedVoterThatMembersHaveSeen(t *testing.T) {
	t.Parallel()
	for _, carrier := range []string{"Cid", "Cid without an answer", "Bob"} {
		t.Run(carrier, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, "Ana", "Dan") // the last member to stop has the vote
				ana, dan := nodes[0], nodes[1]
				cid := ana.letsIn("Cid")
				meetBriefly(cid, dan)
				dan.workAlone(func() { dan.tell("by Dan") })
				ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan")) })
				meetBriefly(ana, cid)
				ana.workAlone(func() {
					time.Sleep(time.Minute)
					ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
					ana.tell("by Ana")
					time.Sleep(time.Minute)
				})

				want := []string{"by Ana", "by Dan"}
				switchOn(cid, dan)
				time.Sleep(time.Minute)
				cid.wantText("by Dan")
				if carrier != "Cid without an answer" {
					want = append(want, "by Cid")
					cid.tell("by Cid")
				}
				switchOff(dan, cid)
				last := cid
				if carrier == "Bob" {
					last = cid.letsIn("Bob")
				}
				switchOn(ana, last)
				last.host.Net.Meet(ana.Addrs())
				time.Sleep(2 * time.Minute)
				for _, text := range want {
					ana.wantText(text)
					last.wantText(text)
				}
			})
		})
	}
}

func TestRoomAdvisesNoRecoveryWhileAnAbsentMemberMayHaveTheRemovedVote(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan", "Eva")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana)
		for _, name := range []string{"Cid", "Dan", "Eva"} {
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, name))
		}
		time.Sleep(time.Minute)
		v := ana.inner().View()
		away, enough := v.VotersAway([]ordering.DeviceKey{bob.host.Device}) // as if Bob had no vote to give
		got := v.WaitingForVoters(away, enough)
		if got.Removed || !slices.Equal(got.Members, []string{"Bob"}) || len(got.Former) == 0 {
			t.Errorf("before Bob is back, the room waits for %+v", got)
		}
		switchOn(bob)
		time.Sleep(time.Minute)
		if got := ana.state(lobby).Waiting; !got.Removed {
			t.Errorf("after Bob is back, the room waits for %+v", got)
		}
	})
}

func TestInfoListsAnotherAuthorWithTwoDevicesOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, laptop, bob := anaWithTwoComputers(t)
		switchOn(laptop, bob)
		id := laptop.tell("from the laptop")
		bob.untilShown(id)
		if info := must(bob.Info(t.Context(), lobby, id))(t); len(info.Missing) > 0 || len(info.Holders) != 2 {
			t.Errorf("the message is at %v, and missing at %v", info.Holders, info.Missing)
		}
	})
}

func TestCountOfRecipientsSurvivesARestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana := nodes[0]
		var id string
		ana.workAlone(func() { id = ana.tell("hello") })
		meetBriefly(ana, nodes[1])
		meetBriefly(ana, nodes[2])
		ana.workAlone(func() {
			if got := must(ana.Info(t.Context(), lobby, id))(t).Message.Received; got != 3 {
				t.Errorf("%d members have the message", got)
			}
		})
	})
}

func TestRemovedMemberIsToldToAskTheAdministratorWhoRemovedIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		ana.workAlone(func() { ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Cid")) })
		meetBriefly(ana, cid)
		cid.workAlone(func() { cid.succeeds(cid.RemoveMember(t.Context(), lobby, "Bob")) })
		switchOn(cid, bob)
		time.Sleep(meetingTime)
		_, err := bob.Send(t.Context(), chat.Draft{Room: lobby, Text: "hello?"})
		if refusal, ok := errors.AsType[*chat.Error](err); !ok || !strings.Contains(refusal.Hint, "ask Cid for") {
			t.Errorf("got %+v", refusal)
		}
	})
}

func TestCreatorWhoIsAloneIsStillToldThatTheOrderNeedsARemovedVoter(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Dan") // the last member to stop has the vote
		ana := nodes[0]
		cid := ana.letsIn("Cid")
		ana.workAlone(func() { ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan")) })
		meetBriefly(ana, cid)
		switchOn(ana)
		time.Sleep(meetingTime)
		if w := ana.state(lobby).Waiting; !w.Removed || !slices.Equal(w.Members, []string{"Dan"}) {
			t.Errorf("the room waits: %+v", w)
		}
	})
}

func TestRemovedVoterThatReturnsTakesTheRecoveredOrder(t *testing.T) {
	t.Parallel()
	for _, rtt := range []time.Duration{0, 200 * time.Millisecond} {
		t.Run(rtt.String(), func(t *testing.T) {
			t.Parallel()
			onVirtualNetwork(t, memnet.Quality{RoundTrip: rtt}, func(t *testing.T, _ *memnet.Network) {
				ana, bob := anaWithBob(t)
				switchOff(bob)
				joins := func(name string) *rig {
					r := start(t, loopback(t, name))
					r.join(ana.invite(chat.InviteOptions{}))
					time.Sleep(meetingTime)
					return r
				}
				cid := joins("cid")
				switchOff(cid)
				dee := joins("dee")
				time.Sleep(meetingTime)
				switchOff(ana, dee) // the last one keeps the only vote
				ana.workAlone(func() {
					ana.expel(dee)
					ana.sayMany("Porto", 20)
					time.Sleep(time.Minute)
					ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
				})
				dee.workAlone(func() { dee.untilFinal(dee.tell("Faro")) })
				meetBriefly(dee, cid)
				meetBriefly(ana, bob)
				meetBriefly(bob, cid)
				meetBriefly(cid, dee)
				switchOn(ana, bob)
				link := ana.invite(chat.InviteOptions{})
				time.Sleep(meetingTime)
				switchOff(ana)
				switchOn(dee)
				must(dee.JoinRoom(t.Context(), link))(t)
				time.Sleep(meetingTime)
				switchOff(bob)
				switchOn(ana)
				time.Sleep(30 * time.Second)
				want := ana.inner().View().Order.FinalIndex
				if got := dee.inner().View().Order.FinalIndex; got != want {
					t.Errorf("Dee has %d final lines, want %d; %v", got, want, dee.state(lobby).State)
				}
			})
		})
	}
}

func TestStartingOverKeepsTheBranchOfAForkThatOnlyThisMemberHas(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		time.Sleep(time.Minute)
		switchOff(bob, cid)
		time.Sleep(time.Minute)
		ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
		switchOn(bob, cid)
		time.Sleep(2 * time.Minute)
		switchOff(bob, cid)
		copied := cid.copyDir()

		switchOn(cid)
		cid.untilFinal(cid.tell("by the original"))
		switchOff(ana, cid)
		original := cid.copyDir()
		cid.restore(copied)
		switchOn(bob, cid)
		cid.host.Net.Meet(bob.Addrs())
		bob.untilFinal(cid.tell("by the copy"))
		switchOff(cid)

		cid.restore(original)
		switchOn(ana, cid)
		time.Sleep(3 * time.Minute)
		if said := bob.said(); !slices.Contains(said, "by the copy") {
			t.Errorf("Bob has only %q", said)
		}
	})
}

func TestRecoveryKeepsTheMessagesOfBothCopiesOfAVoter(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		time.Sleep(time.Minute)
		switchOff(all...)
		copied := cid.copyDir()

		switchOn(ana, cid)
		cid.untilFinal(cid.tell("by the original"))
		switchOff(ana, cid)
		original := cid.copyDir()
		cid.restore(copied)
		switchOn(bob, cid)
		cid.host.Net.Meet(bob.Addrs())
		id := cid.tell("a draft")
		bob.untilFinal(must(cid.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: id, Text: "by the copy"}))(t).ID)
		bob.untilFinal(bob.tell("an answer"))
		switchOff(cid)

		cid.restore(original)
		switchOn(ana, cid)
		time.Sleep(2 * time.Minute)
		ana.succeeds(ana.RecoverRoom(t.Context(), lobby))
		time.Sleep(3 * time.Minute)
		for _, r := range all {
			if said := slices.Sorted(slices.Values(r.said())); !slices.Equal(said, []string{"an answer", "by the copy", "by the original"}) {
				t.Errorf("%s shows %q", r.NodeID(), said)
			}
		}
	})
}
