package node

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/minutes"
)

func (r *rig) drawUp(title string) (id string, m *minutes.Minutes) {
	r.t.Helper()
	id = r.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: title})
	m, err := minutes.Verify(r.minutesAs(id, chat.MinutesPage))
	noError(r.t, err)
	return id, m
}

func wantInMinutes(t *testing.T, m *minutes.Minutes, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(m.Text(), text) {
			t.Errorf("%q is not in:\n%s", text, m.Text())
		}
	}
}

func TestMinutesAttendanceIgnoresLaterRollChanges(t *testing.T) {
	t.Parallel()
	for _, withAgenda := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T) {
			ana, bob, _ := meeting(t)
			roll := ana.openCard(rollOf("Ana", "Bob", "Dora", "Eva"))
			ana.moves(roll, chat.Move{Do: chat.DoPresent}, chat.Move{Do: chat.DoProxy, Item: "Dora", Text: "Bob"})
			var agenda string
			if withAgenda {
				agenda = ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Spring", Options: []string{"Roof"}})
				ana.moves(agenda, chat.Move{Do: chat.DoBegin})
			}
			motion := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Roof"})
			bob.card(motion)
			bob.vote(motion, chat.VoteFor)
			caughtUp(ana, bob)
			ana.moves(motion, chat.Move{Do: chat.DoClose})
			if withAgenda {
				ana.moves(agenda, chat.Move{Do: chat.DoClose})
			}
			later := []chat.RollEntry{{Name: "Zed"}, {Name: "Ana", Weight: 9 * chat.OneVote}, {Name: "Eva", Present: true}}
			ana.moves(roll, chat.Move{Do: chat.DoStrike, Item: "Bob"}, chat.Move{Do: chat.DoEnrol, Roll: later})
			ana.openCard(rollOf("Somebody Else"))
			_, m := ana.drawUp("Spring")
			wantInMinutes(t, m, "Present (2): Ana, Bob\n", "By proxy (1): Dora (by Bob)\n", "Absent (1): Eva\n", "3 of 4.")
		})
	}
}

func TestCorrectedMinutesReplaceTheEarlierOnes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		first, earlier := ana.drawUp("Sprnig")
		bob.card(first)
		bob.drawUp("Not by an administrator")
		caughtUp(ana, bob)
		if c := ana.card(first); c.ReplacedBy != "" {
			t.Errorf("a member has replaced the chair's minutes with %s", c.ReplacedBy)
		}
		second, corrected := ana.drawUp("Spring")
		caughtUp(ana, bob)
		if was, now := bob.card(first), bob.card(second); was.ReplacedBy != second || now.ReplacedBy != "" {
			t.Errorf("they are replaced by %q and %q", was.ReplacedBy, now.ReplacedBy)
		}
		wantCode(t, bob.move(first, chat.Move{Do: chat.DoSign}), chat.CodeExpired)
		bob.moves(second, chat.Move{Do: chat.DoSign})
		wantInMinutes(t, corrected, "These minutes replace", earlier.Digest[:16])
	})
}

func TestMinutesRecordEnteredBallotsAndExclusions(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		roll := ana.openCard(rollOf("Ana", "Bob", "Cid", "Dora", "Eva"))
		ana.moves(roll, chat.Move{Do: chat.DoPresent})
		id := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Hire Cid", Majority: chat.MajorityAbsolute, Excluded: []string{"cid"}})
		cid.card(id)
		wantCode(t, cid.move(id, chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}}), chat.CodeForbidden)
		ana.moves(id, chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}, For: "Bob"})
		ana.vote(id, chat.VoteFor)
		ana.moves(id, chat.Move{Do: chat.DoClose})
		bob.untilTold(id, "🗳️ Result\nFor: 2\nAgainst: 0\nAbstain: 0\nCarried")
		_, m := ana.drawUp("Spring")
		wantInMinutes(t, m, "The chair entered the ballots of: Bob.", "conflict of interest: Cid.", "more than half of the 2 votes of those present")
	})
}

func TestASoleCandidateCanBeVotedAgainst(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		id := ana.openCard(chat.CardSpec{Type: chat.CardElection, Title: "Treasurer", Options: []string{"Pia"}})
		caughtUp(ana, bob, cid)
		ana.vote(id, 1)
		bob.vote(id, 2)
		cid.vote(id, 2)
		caughtUp(ana, bob, cid)
		ana.moves(id, chat.Move{Do: chat.DoClose})
		if c := bob.finalCard(id); weightsOf(c) != "1 2 0" || len(c.Tally.Elected) != 0 {
			t.Errorf("the result is %s, with %+v", weightsOf(c), c.Tally)
		}
	})
}

func TestARepeatedVoteKeepsTheAmendedWording(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := hosts(t, "Ana")[0]
		agenda := ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Spring", Options: []string{"Roof"}})
		ana.moves(agenda, chat.Move{Do: chat.DoAdd, Item: "1", Text: "Roof\nSpend 900."})
		draft := ana.card(agenda).Items[1].ID
		ana.moves(agenda, chat.Move{Do: chat.DoAdd, Item: draft, Text: "Less\nOnly 600."})
		amendment := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Draft: ana.card(agenda).Items[2].ID})
		ana.vote(amendment, chat.VoteFor)
		ana.moves(amendment, chat.Move{Do: chat.DoClose})
		err := ana.move(agenda, chat.Move{Do: chat.DoRevise, Item: draft, Text: "Roof\nSpend 600."})
		if err == nil || !strings.Contains(err.Error(), "original wording") {
			t.Errorf("a revision of the amended motion: %v", err)
		}
		ana.moves(agenda, chat.Move{Do: chat.DoRevise, Item: draft, Text: "Roof\nSpend 900.", Seconder: "Bob"})
		first := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Draft: draft, Text: "Spend 600."})
		ana.moves(first, chat.Move{Do: chat.DoVoid, Text: "Too early"})
		c := ana.card(ana.openCard(chat.CardSpec{Type: chat.CardMotion, Draft: draft}))
		if c.Text != "Spend 600." || c.Tally.Original != "Roof\nSpend 900." || !slices.Equal(c.Tally.Amended, []string{"Less: Only 600."}) {
			t.Errorf("the repeat has %q, with %+v", c.Text, c.Tally)
		}
	})
}

func TestVoidingRunOffKeepsFirstRoundResultAndRemainingSeats(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		agenda := ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Spring", Options: []string{"Elections"}})
		ana.moves(agenda, chat.Move{Do: chat.DoAdd, Item: "1", Text: "Auditors\nPia\nQuin\nRos", Seats: 2})
		draft := ana.card(agenda).Items[1].ID
		first := ana.openCard(chat.CardSpec{Type: chat.CardElection, Draft: draft})
		bob.card(first)
		ana.vote(first, 1, 2)
		bob.vote(first, 1, 3)
		caughtUp(ana, bob)
		ana.moves(first, chat.Move{Do: chat.DoClose})
		runOff := chat.CardSpec{Type: chat.CardElection, Draft: draft, Options: []string{"Quin", "Ros"}, Seats: 1}
		ana.moves(ana.openCard(runOff), chat.Move{Do: chat.DoVoid, Text: "Too early"})
		if item := ana.card(agenda).Items[1]; item.Card != first || item.Verdict != "" {
			t.Errorf("the agenda has %+v", item)
		}
		again := chat.CardSpec{Type: chat.CardElection, Draft: draft, Options: []string{"Quin", "Ros"}, Seats: 2}
		_, err := ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &again})
		wantCode(t, err, chat.CodeInvalid)
		ana.openCard(runOff)
	})
}

func TestCorrectedMinutesKeepTheirHeading(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := hosts(t, "Ana")[0]
		ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Sprnig", Place: "The shed", Secretary: "Tom"})
		ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Sprnig", ChairName: "Rita"})
		_, corrected := ana.drawUp("Spring")
		wantInMinutes(t, corrected, "Place: The shed", "Chair: Rita", "Secretary: Tom")
	})
}
