package node

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

func (r *rig) moves(id string, moves ...chat.Move) {
	r.t.Helper()
	for _, m := range moves {
		noError(r.t, r.move(id, m))
	}
}

func (r *rig) card(id string) chat.Card {
	r.t.Helper()
	return r.untilCard(id, "the card is here", func(chat.Card) bool { return true })
}

func (r *rig) tryCard(spec chat.CardSpec) error {
	return second(r.Send(r.t.Context(), chat.Draft{Room: lobby, Card: &spec}))
}

func weightsOf(c chat.Card) string {
	var all []string
	for _, item := range c.Items {
		all = append(all, item.Weight.String())
	}
	return strings.Join(all, " ")
}

func rollOf(names ...string) chat.CardSpec {
	spec := chat.CardSpec{Type: chat.CardRoll, Title: "Members"}
	for _, name := range names {
		spec.Entries = append(spec.Entries, chat.RollEntry{Name: name})
	}
	return spec
}

func TestDecisionUsesRollSnapshotFromItsOpening(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		spec := rollOf("ana", "Bob", "Dora")
		spec.Entries[2].Weight, spec.QuorumRule = 2500000, ">50%"
		roll := ana.openCard(spec)
		cid.card(roll)
		cid.openCard(rollOf("Cid")) // not an administrator's, so the room does not use it
		ana.moves(roll, chat.Move{Do: chat.DoProxy, Item: "Dora", Text: "bob"}, chat.Move{Do: chat.DoPresent})
		caughtUp(ana, bob, cid)
		if found := ana.cardsOf(chat.CardQuery{Roll: true, Open: true}); len(found) != 1 || found[0].Roll.Attending.String() != "4.5" {
			t.Fatalf("the room's roll is %+v", found)
		}

		id := ana.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Roof", Majority: chat.MajoritySimple})
		ana.moves(roll, chat.Move{Do: chat.DoProxy, Item: "Dora", Text: "Ana"}, chat.Move{Do: chat.DoEnrol, Roll: []chat.RollEntry{{Name: "Cid"}}})
		caughtUp(ana, bob, cid)
		if c := bob.card(id); c.Type != chat.CardMotion || len(c.Tally.Ballots) != 2 || c.Tally.Ballots[1].For != "Dora" {
			t.Fatalf("Bob has %+v", c.Tally)
		}
		wantCode(t, cid.move(id, chat.Move{Do: chat.DoVote, Choices: []int{1}}), chat.CodeForbidden)
		ana.vote(id, chat.VoteAgainst)
		bob.vote(id, chat.VoteAgainst)
		bob.moves(id, chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}, For: "Dora"})
		ana.untilCard(id, "all have voted", func(c chat.Card) bool { return c.Voted == 3 })
		wantCode(t, ana.move(id, chat.Move{Do: chat.DoVote, Choices: []int{1}, For: "Dora"}), chat.CodeForbidden)
		ana.moves(id, chat.Move{Do: chat.DoClose})
		cid.stop()
		for _, r := range []*rig{ana, bob, cid.again()} {
			if c := r.untilCard(id, "the result is final", func(c chat.Card) bool { return c.State == chat.Final }); weightsOf(c) != "2.5 2 0" || c.Verdict != chat.Carried {
				t.Errorf("the result is %s, %s", weightsOf(c), c.Verdict)
			}
		}
	})
}

func TestRollStillAppliesAfterMoreThanMaxCardsPolls(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := hosts(t, "Ana")[0]
		roll := ana.openCard(rollOf("Ana", "Kim"))
		for range 2*chat.MaxCards + 1 {
			ana.openCard(lunch())
		}
		election := chat.CardSpec{Type: chat.CardElection, Title: "Board", Options: []string{"A", "B"}}
		kim := ana.visit(passOf(ana.openPhones(), 1, "Kim"))
		mayVote := func() bool {
			found := must(ana.Cards(kim.ctx, chat.CardQuery{Room: lobby, IDs: []string{ana.openCard(election)}}))(t)
			return found[0].Roll.Total == 2*chat.OneVote && !found[0].Barred
		}
		if mayVote() {
			t.Error("joining under a name of the roll gives a vote")
		}
		if ana.moves(roll, chat.Move{Do: chat.DoPresent, Item: "Kim"}); !mayVote() {
			t.Error("Kim has no vote after the chair has marked Kim as present")
		}
	})
}

func TestAnAmendmentIsDecidedBeforeItsMotionAndAVoidVoteIsRepeated(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		agenda := ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Assembly", Options: []string{"1. Welcome", "2) Building"}})
		ana.moves(agenda, chat.Move{Do: chat.DoAdd, Item: "2", Text: "Mend the roof\nFor at most 9,000."}, chat.Move{Do: chat.DoBegin})
		motion := chat.CardSpec{Type: chat.CardMotion, Draft: ana.card(agenda).Items[2].ID}
		ana.moves(agenda, chat.Move{Do: chat.DoAdd, Item: motion.Draft, Text: "Use clay tiles\nNot metal."})
		amendment := chat.CardSpec{Type: chat.CardMotion, Draft: ana.card(agenda).Items[3].ID}
		if topic := ana.card(ana.openCard(lunch())).Topic; topic != "1. Welcome" {
			t.Errorf("a poll belongs to %q", topic)
		}
		wantCode(t, ana.tryCard(motion), chat.CodeInvalid)
		wantCode(t, bob.tryCard(amendment), chat.CodeForbidden)

		first := ana.openCard(amendment)
		wantCode(t, ana.tryCard(amendment), chat.CodeInvalid)
		wantCode(t, ana.move(first, chat.Move{Do: chat.DoVoid}), chat.CodeInvalid)
		ana.moves(first, chat.Move{Do: chat.DoVoid, Text: "Opened too early"})
		bob.untilCard(first, "the vote is void", func(c chat.Card) bool { return c.Closed && c.Tally.VoidReason == "Opened too early" })
		wantCode(t, ana.tryCard(motion), chat.CodeInvalid)

		again := ana.openCard(amendment)
		ana.vote(again, chat.VoteFor)
		ana.moves(again, chat.Move{Do: chat.DoClose})
		c := bob.card(ana.openCard(motion))
		if c.Title != "Mend the roof" || c.Text != "For at most 9,000." || c.Topic != "2. Building" || !slices.Equal(c.Tally.Amended, []string{"Use clay tiles: Not metal."}) {
			t.Errorf("the motion is %+v with %+v", c, c.Tally)
		}
		if item := bob.card(agenda).Items[3]; item.Card != again || item.Verdict != chat.Carried {
			t.Errorf("the agenda has %+v", item)
		}
	})
}

func TestAPaperBallotClosesOnceItsTellersHaveConfirmedTheCount(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		id := ana.openCard(chat.CardSpec{Type: chat.CardElection, Title: "Treasurer", Options: []string{"Eva", "Flo"}, Tellers: []string{"Bob", "Cid"}})
		count := chat.Move{Do: chat.DoTally, Totals: []chat.Weight{7 * chat.OneVote, 4 * chat.OneVote, chat.OneVote}}
		ana.moves(id, count)
		count.Do = chat.DoAttest
		for _, teller := range []*rig{bob, cid} {
			wantCode(t, ana.move(id, chat.Move{Do: chat.DoClose}), chat.CodeInvalid)
			teller.untilCard(id, "the count is here", func(c chat.Card) bool { return c.Tally.Entered })
			teller.moves(id, count)
		}
		ana.untilCard(id, "both have confirmed", func(c chat.Card) bool { return c.Tally.Tellers[0].Confirmed && c.Tally.Tellers[1].Confirmed })
		ana.moves(id, chat.Move{Do: chat.DoClose})
		bob.until("the result is posted", func() bool {
			return slices.ContainsFunc(bob.history(), func(m chat.Message) bool { return strings.HasSuffix(m.Text, "Elected: Eva\nCounted on paper") })
		})
		if open := bob.cardsOf(chat.CardQuery{Open: true}); len(open) > 0 {
			t.Errorf("%d cards are open", len(open))
		}
	})
}

func TestCardOptionThatDoesNotApplyToItsTypeIsRefused(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := hosts(t, "Ana")[0]
		poll := lunch()
		poll.Seats = 2
		for _, spec := range []chat.CardSpec{
			poll, rollOf("Kim", "kim"), {Type: chat.CardAgenda, Title: "A", Text: "x"}, {Type: chat.CardMotion, Title: "M", QuorumRule: "2"},
			{Type: chat.CardMotion, Title: "M", Options: []string{"a", "b"}}, {Type: chat.CardElection, Title: "E", Options: []string{"a"}, Seats: 2},
		} {
			wantCode(t, ana.tryCard(spec), chat.CodeInvalid)
		}
		wantCode(t, ana.move(ana.openCard(lunch()), chat.Move{Do: chat.DoVote, Choices: []int{1}, For: "Kim"}), chat.CodeInvalid)
	})
}
