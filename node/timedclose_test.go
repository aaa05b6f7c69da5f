package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

// voteWhileTheChairIsAway opens a timed poll at the chair, stops the chair, and has the voter choose the second option
// in time. It returns after the closing time, with the poll and the running voter.
func voteWhileTheChairIsAway(t *testing.T, chair, voter *rig) (id string, running *rig) {
	t.Helper()
	for life := 2 * time.Second; ; life *= 2 { // a slow machine may need longer
		spec := lunch()
		spec.Until = time.Now().Add(life)
		sent, err := chair.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec})
		if err != nil {
			continue
		}
		voter.untilCard(sent.ID, "it is there", func(chat.Card) bool { return true })
		voter.stop() // or the chair would hand over its seat, and the vote would be final at once
		chair.stop()
		voter = voter.again()
		if voter.move(sent.ID, chat.Move{Do: chat.DoVote, Choices: []int{2}}) == nil {
			voter.untilCard(sent.ID, "its time is up", func(c chat.Card) bool { return c.Overdue })
			return sent.ID, voter
		}
		chair = chair.again()
	}
}

func TestATimedCloseWaitsForTheVotesAtAMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		id, bob := voteWhileTheChairIsAway(t, ana, bob)
		bob.say("I have voted")
		bob.untilRead("I have voted", isMailed)
		bob.stop()
		box.stop()

		ana = ana.again()
		ana.untilCard(id, "it waits for the mailbox", func(c chat.Card) bool { return c.Closed || slices.Equal(c.AwaitedMailboxes, []string{"box"}) })
		box.again()
		ana.untilResult(id, 0, 1)
	})
}

func TestATimedCloseWaitsWhileTheChairIsAlone(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		id, bob := voteWhileTheChairIsAway(t, all[0], all[1])
		bob.stop()
		ana := all[0].again()
		time.Sleep(time.Hour)
		bob.again()
		ana.untilResult(id, 0, 1)
	})
}

func TestATimedCloseCollectsTheVotesOfMembersAfterAStart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		id, _ := voteWhileTheChairIsAway(t, all[0], all[1])
		all[0].again().untilResult(id, 0, 1)
	})
}

func TestATimedCloseWaitsForAnAbsentMemberWhoMayHaveVoted(t *testing.T) {
	t.Parallel()
	for _, returns := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T) {
			all := party(t, "n1", "n2", "n3", "n4")
			ana, bob, cy, di := all[0], all[1], all[2], all[3]
			time.Sleep(meetingTime)
			switchOff(all...)
			time.Sleep(time.Hour)
			switchOn(ana, bob)
			spec := lunch()
			spec.Until = time.Now().Add(time.Hour)
			id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
			time.Sleep(meetingTime)
			switchOff(ana, bob)
			meetBriefly(bob, di)
			di.workAlone(func() { di.succeeds(di.move(id, chat.Move{Do: chat.DoVote, Choices: []int{2}})) })
			time.Sleep(2 * time.Hour)
			switchOn(ana, bob)
			ana.untilCard(id, "it names the absent members", func(c chat.Card) bool { return len(c.AwaitedMembers) == 2 })
			switchOff(ana, bob)
			votes := 0
			if returns {
				meetBriefly(ana, di)
				votes = 1
			} else {
				time.Sleep(aWeek)
			}
			switchOn(ana, bob, cy)
			time.Sleep(meetingTime)
			ana.untilResult(id, 0, votes)
		})
	}
}

func TestATimedCloseDoesNotWaitForAMemberWhoHasMetAnotherSinceTheClosingTime(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		spec := lunch()
		spec.Until = time.Now().Add(24 * time.Hour)
		id := ana.openCard(spec)
		cid.vote(id, 2)
		time.Sleep(meetingTime)
		switchOff(all...)
		time.Sleep(25 * time.Hour)
		meetBriefly(bob, cid)
		written := func() uint64 { return bob.inner().View().OwnSeq }
		switchOn(bob)
		time.Sleep(time.Minute)
		before := written()
		time.Sleep(time.Hour)
		if written() != before {
			t.Error("a member keeps writing entries")
		}
		switchOn(ana)
		time.Sleep(time.Minute)
		ana.untilResult(id, 0, 1)
	})
}

func TestATimedCloseWithMostPeopleOnlineWaitsOnlyForVotesThatCouldTurnIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		early    int  // how many of the three people who stay vote for the first option
		sawPoll  bool // the two others are online when the poll opens, and later vote for the second option
		life     time.Duration
		isClosed bool
	}{
		"a narrow lead":                {1, true, time.Hour, false},
		"a safe lead":                  {3, true, time.Hour, true},
		"away throughout a short poll": {1, false, time.Hour, true},
		"away throughout a long poll":  {1, false, 48 * time.Hour, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				all := acquainted(t, "Ana", "Bob", "Cid", "Dan", "Eva")
				ana, staying, leaving := all[0], all[:3], all[3:]
				if !c.sawPoll {
					switchOff(leaving...)
				}
				time.Sleep(meetingTime)
				spec := lunch()
				spec.Until = time.Now().Add(c.life)
				id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
				time.Sleep(meetingTime)
				for _, r := range staying[:c.early] {
					r.succeeds(r.move(id, chat.Move{Do: chat.DoVote, Choices: []int{1}}))
				}
				switchOff(staying...)
				late := 0
				if c.sawPoll {
					for _, r := range leaving {
						r.succeeds(r.move(id, chat.Move{Do: chat.DoVote, Choices: []int{2}}))
						late++
					}
					switchOff(leaving...)
				}
				time.Sleep(c.life)
				switchOn(staying...)
				time.Sleep(time.Minute)
				if got := ana.card(id).Closed; got != c.isClosed {
					t.Fatalf("the poll is closed: %t", got)
				}
				if !c.isClosed {
					switchOn(leaving...)
					ana.untilResult(id, c.early, late)
				}
			})
		})
	}
}

func TestALongPollWaitsForAnAbsentVoterWhoCouldTurnItByChangingTheVote(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dan")
		ana, cid, dan := all[0], all[2], all[3]
		spec := lunch()
		spec.Until = time.Now().Add(48 * time.Hour)
		id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
		time.Sleep(meetingTime)
		for _, r := range all {
			choice := 1
			if r == cid {
				choice = 2
			}
			r.succeeds(r.move(id, chat.Move{Do: chat.DoVote, Choices: []int{choice}}))
		}
		time.Sleep(meetingTime)
		switchOff(all...)
		dan.workAlone(func() { dan.succeeds(dan.move(id, chat.Move{Do: chat.DoVote, Choices: []int{2}})) })
		time.Sleep(48 * time.Hour)
		switchOn(all[:3]...)
		time.Sleep(time.Minute)
		switchOn(dan)
		time.Sleep(meetingTime)
		ana.untilResult(id, 2, 2)
	})
}

func TestATimedCloseWaitsForTheThirdOfThreePeople(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cy")
		ana, bob, cy := all[0], all[1], all[2]
		laptop := ana.linkNew("laptop")
		all = append(all, laptop)
		time.Sleep(meetingTime)
		spec := lunch()
		spec.Until = time.Now().Add(time.Hour)
		id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
		time.Sleep(meetingTime)
		switchOff(all...)
		cy.workAlone(func() { cy.succeeds(cy.move(id, chat.Move{Do: chat.DoVote, Choices: []int{2}})) })
		time.Sleep(2 * time.Hour)
		switchOn(ana, laptop, bob)
		time.Sleep(meetingTime)
		switchOn(cy)
		time.Sleep(meetingTime)
		ana.untilResult(id, 0, 1)
	})
}

func TestATimedCloseEndsOnceTheChairHasMetEveryDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dan")
		ana := all[0]
		all = append(all, ana.linkNew("laptop"))
		time.Sleep(meetingTime)
		switchOff(all[1:]...)
		spec := lunch()
		spec.Until = time.Now().Add(time.Hour)
		id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
		ana.stop()
		time.Sleep(2 * time.Hour)
		for _, other := range slices.Backward(all[1:]) {
			meetBriefly(ana, other)
		}
		ana.workAlone(func() {
			if !ana.card(id).Closed {
				t.Error("the poll is still open")
			}
		})
	})
}

func TestShortPollWaitsIfMoreMembersAreAbsentThanPhonesHaveJoined(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := hosts(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ana.visit(passOf(ana.openPhones(), 1, "Kim"))
		spec := lunch()
		spec.Until = time.Now().Add(time.Hour)
		id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
		time.Sleep(meetingTime)
		switchOff(cid, bob, ana)
		bob.workAlone(func() { bob.succeeds(bob.move(id, chat.Move{Do: chat.DoVote, Choices: []int{2}})) })
		time.Sleep(time.Hour)
		switchOn(ana)
		time.Sleep(time.Minute)
		switchOn(bob, cid)
		time.Sleep(meetingTime)
		ana.untilResult(id, 0, 1)
	})
}

func TestOnlyALongPollWaitsForAbsentVotersInARoomWithPhones(t *testing.T) {
	t.Parallel()
	for life, votes := range map[time.Duration]int{time.Hour: 0, 48 * time.Hour: 1} {
		inVirtualTime(t, func(t *testing.T) {
			all := hosts(t, "Ana", "Bob")
			ana, bob := all[0], all[1]
			ana.visit(passOf(ana.openPhones(), 1, "Kim"))
			spec := lunch()
			spec.Until = time.Now().Add(life)
			id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
			time.Sleep(meetingTime)
			switchOff(bob, ana)
			bob.workAlone(func() { bob.succeeds(bob.move(id, chat.Move{Do: chat.DoVote, Choices: []int{2}})) })
			time.Sleep(life)
			switchOn(ana)
			time.Sleep(time.Minute)
			switchOn(bob)
			time.Sleep(meetingTime)
			ana.untilResult(id, 0, votes)
		})
	}
}

func TestAPhonesVoteFromBeforeTheDeadlineCountsUntilThePollIsClosed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := hosts(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		kim := bob.visit(passOf(bob.openPhones(), 1, "Kim"))
		deadline := time.Now().Add(time.Minute)
		spec := &chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"Soup", "Salad"}, Until: deadline}
		id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: spec}))(t).ID
		bob.card(id)
		switchOff(ana)
		time.Sleep(2 * time.Minute)

		vote := chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoVote, Choices: []int{2}}}
		vote.Written = deadline.Add(time.Second)
		_, err := bob.Send(kim.ctx, vote)
		wantCode(t, err, chat.CodeExpired)
		vote.Written = deadline.Add(-time.Second)
		must(bob.Send(kim.ctx, vote))(t)
		switchOn(ana)
		ana.untilCard(id, "the vote is counted", func(c chat.Card) bool { return c.Closed && c.Items[1].Count == 1 })
	})
}
