package node

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

// pointCalled waits until an agenda has a point with a text, and returns the point.
func (r *rig) pointCalled(agenda, text string) chat.CardItem {
	r.t.Helper()
	called := func(p chat.CardItem) bool { return p.Text == text }
	c := r.untilCard(agenda, "the agenda has "+text, func(c chat.Card) bool { return slices.ContainsFunc(c.Items, called) })
	return c.Items[slices.IndexFunc(c.Items, called)]
}

func (r *rig) finalCard(id string) chat.Card {
	r.t.Helper()
	return r.untilCard(id, "the result is final", func(c chat.Card) bool { return c.State == chat.Final })
}

func TestAProposalIsVotedOnOnlyOnceTheChairHasAdmittedIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		agenda := ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Assembly", Options: []string{"Building"}})
		bob.card(agenda)
		bob.moves(agenda, chat.Move{Do: chat.DoPropose, Item: "1", Text: "Buy a bell"})
		p := ana.pointCalled(agenda, "Buy a bell")
		if !p.Proposed || p.By.Name != "Bob" || p.Own || !bob.pointCalled(agenda, p.Text).Own {
			t.Errorf("the proposal is %+v", p)
		}
		motion, admit, note := chat.CardSpec{Type: chat.CardMotion, Draft: p.ID}, chat.Move{Do: chat.DoAdmit, Item: p.ID}, chat.Move{Do: chat.DoNote, Item: "1", Text: "It leaks."}
		wantCode(t, ana.tryCard(motion), chat.CodeInvalid)
		wantCode(t, bob.move(agenda, admit), chat.CodeForbidden)
		wantCode(t, bob.move(agenda, note), chat.CodeForbidden)
		ana.moves(agenda, admit, note, chat.Move{Do: chat.DoRevise, Item: p.ID, Text: p.Text, Mover: p.Mover, Seconder: "Cid"})
		caughtUp(ana, bob, cid)
		bob.moves(agenda, chat.Move{Do: chat.DoPropose, Item: p.ID, Text: "Of brass"})
		ana.pointCalled(agenda, "Of brass") // a proposed amendment does not hold up its motion
		id := ana.openCard(motion)
		ana.moves(id, chat.Move{Do: chat.DoClose})
		cid.stop()
		for _, r := range []*rig{bob, cid.again()} {
			c, points := r.finalCard(id), r.card(agenda).Items
			if c.Tally.Mover != "Bob" || c.Tally.Seconder != "Cid" || c.ClosedAt.Before(c.Time) || points[0].Note != note.Text || points[1].Proposed || !points[2].Proposed {
				t.Errorf("the motion is %+v with %+v, and the agenda has %+v", c, c.Tally, points)
			}
		}
	})
}

func TestADraftedElectionTakesNominationsAndIsDecidedByHandsWithARunOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		agenda := ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Assembly", Options: []string{"Elections"}})
		ana.moves(agenda, chat.Move{Do: chat.DoAdd, Item: "1", Text: "Treasurer\nEva", Seats: 1})
		draft := bob.pointCalled(agenda, "Treasurer\nEva").ID
		bob.moves(agenda, chat.Move{Do: chat.DoPropose, Item: draft, Text: "Flo"})
		ana.moves(agenda, chat.Move{Do: chat.DoAdmit, Item: ana.pointCalled(agenda, "Flo").ID})
		wantCode(t, ana.tryCard(chat.CardSpec{Type: chat.CardMotion, Draft: draft}), chat.CodeNotFound)

		spec := chat.CardSpec{Type: chat.CardElection, Draft: draft, ByHands: true}
		count := func(eva, flo chat.Weight) string {
			id, tally := ana.openCard(spec), chat.Move{Do: chat.DoTally, Totals: []chat.Weight{eva * chat.OneVote, flo * chat.OneVote, 0}}
			bob.card(id)
			wantCode(t, bob.move(id, chat.Move{Do: chat.DoVote, Choices: []int{1}}), chat.CodeInvalid)
			wantCode(t, bob.move(id, tally), chat.CodeForbidden)
			wantCode(t, ana.move(id, chat.Move{Do: chat.DoClose}), chat.CodeInvalid)
			ana.moves(id, tally, chat.Move{Do: chat.DoClose})
			return id
		}
		first := bob.finalCard(count(5, 5))
		if first.Title != "Treasurer" || first.Topic != "1. Elections" || len(first.Tally.Tied) != 2 {
			t.Fatalf("the election is %+v with %+v", first, first.Tally)
		}
		wantCode(t, ana.tryCard(spec), chat.CodeInvalid)
		spec.Options = first.Options
		id := count(4, 6)
		cid.stop()
		for _, r := range []*rig{bob, cid.again()} {
			if c, p := r.finalCard(id), r.pointCalled(agenda, "Treasurer\nEva\nFlo"); !c.ByHands || !slices.Equal(c.Tally.Elected, []int{2}) || p.Card != id || !p.Done {
				t.Errorf("the run-off is %+v with %+v, and its draft %+v", c, c.Tally, p)
			}
		}
	})
}

func TestTheChairEntersTheBallotsOfThosePresentWithoutADevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		roll := ana.openCard(rollOf("Ana", "Bob", "Dora", "Eva", "Flo"))
		ana.moves(roll, chat.Move{Do: chat.DoPresent}, chat.Move{Do: chat.DoPresent, Item: "Dora"}, chat.Move{Do: chat.DoProxy, Item: "Eva", Text: "Dora"})
		id := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Roof"})
		if own, other := ana.card(id).Tally.Deviceless, bob.card(id).Tally.Deviceless; len(own) != 2 || len(other) != 0 {
			t.Fatalf("Ana enters %+v, and Bob %+v", own, other)
		}
		as := func(name string, choice int) chat.Move {
			return chat.Move{Do: chat.DoVote, Choices: []int{choice}, For: name}
		}
		wantCode(t, bob.move(id, as("Dora", chat.VoteFor)), chat.CodeForbidden)
		bob.vote(id, chat.VoteAbstain)
		caughtUp(ana, bob)
		wantCode(t, ana.move(id, as("Bob", chat.VoteFor)), chat.CodeForbidden)
		wantCode(t, ana.move(id, as("Flo", chat.VoteFor)), chat.CodeForbidden)
		ana.moves(id, as("Dora", chat.VoteAgainst), as("Dora", chat.VoteFor), as("Eva", chat.VoteFor), as("", chat.VoteAgainst), chat.Move{Do: chat.DoClose})
		cid.stop()
		for _, r := range []*rig{bob, cid.again()} {
			if c := r.finalCard(id); weightsOf(c) != "2 1 1" || c.Tally.ByChair != 2 {
				t.Errorf("the result is %s, with %+v", weightsOf(c), c.Tally)
			}
		}
	})
}

func TestTheEndOfAMeetingAndALaterVoidingArePostedOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		posted := func(part string) int {
			return len(slices.DeleteFunc(bob.history(), func(m chat.Message) bool {
				return !strings.Contains(m.Text, part) || m.Result != nil && m.Result.Verdict == chat.Voided
			}))
		}
		spec, closing := chat.CardSpec{Type: chat.CardAgenda, Title: "Assembly", Options: []string{"Building"}}, chat.Move{Do: chat.DoClose}
		ana.moves(ana.openCard(spec), closing) // this meeting never began
		agenda, id := ana.openCard(spec), ana.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Roof"})
		ana.moves(id, closing)
		bob.until("the result is posted", func() bool { return posted("For: 0") > 0 })
		ana.moves(id, chat.Move{Do: chat.DoVoid, Text: "Miscounted"})
		ana.moves(agenda, chat.Move{Do: chat.DoBegin}, closing)
		bob.until("both are posted", func() bool { return posted("The meeting has ended.") > 0 && posted("Miscounted") > 0 })
		ana.stop()
		ana = ana.again()
		ana.moves(ana.openCard(lunch()), closing)
		bob.until("a later result is posted", func() bool { return posted("soup: 0") > 0 })
		if ends, voidings := posted("The meeting has ended."), posted("Miscounted"); ends != 1 || voidings != 1 {
			t.Errorf("the end is posted %d times, and the voiding %d times", ends, voidings)
		}
		if found := bob.cardsOf(chat.CardQuery{Agenda: true}); len(found) != 1 || found[0].ID != agenda {
			t.Errorf("the last agenda is %+v", found)
		}
	})
}
