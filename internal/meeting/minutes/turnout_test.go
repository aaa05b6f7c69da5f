package minutes

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

func TestMinutesStateQuorumAndShareInFavourOfEachVote(t *testing.T) {
	for _, c := range []struct {
		present      bool
		quorum, want string
		majority     chat.Majority
	}{
		{true, "5", "Present or represented: 7 of 7, so the quorum of 5 was met. Votes cast: 3. In favour: 66.6% of the votes for and against.", chat.MajorityTwoThirds},
		{true, "", "Present or represented: 7 of 7. Votes cast: 3. In favour: 28.5% of the eligible votes.", chat.MajorityAbsolute},
		{false, "3", "Votes cast: 3 of 7. Nobody was marked as present, so the quorum is measured against the votes cast. The quorum of 3 was met.", chat.MajoritySimple},
		{false, "5", "against the votes cast. The quorum of 5 was not met.", chat.MajoritySimple},
	} {
		r, terms := club(), card.Terms{Majority: c.majority, Quorum: c.quorum, Amended: []string{"Less: Replace 18 with 16."}}
		for i, p := range []member{ana, bob, cid} {
			terms.Roll = append(terms.Roll, card.Entry{Name: p.name, Weight: []chat.Weight{2, 1, 4}[i] * chat.OneVote, Key: card.Key(p.voter().Key), Present: c.present})
		}
		id := r.official(card.Opening{Type: chat.CardMotion, Title: "Levy", Terms: terms})
		r.move(ana, id, vote(1))
		r.move(bob, id, vote(2))
		r.move(ana, id, card.Move{Do: chat.DoClose})
		wantInOrder(t, r.text(t), "with 16”.\n", "For: 2 (1 ballot · Ana)", "Abstain: 0\n", c.want)
	}
}

func TestMinutesShowElectionTotalsWithoutVoterNames(t *testing.T) {
	r := club()
	r.elect(2, card.Opening{Terms: card.Terms{Quorum: "3"}})
	wantInOrder(t, r.text(t), "  Xavier: 1\n  Yara: 0\n  Abstain: 0\n  Did not vote: 1\n", "2 of 4, so the quorum of 3 was not met. Votes cast: 1.")
}

func TestEachCardIsOneBoxForPrinting(t *testing.T) {
	page := string(pageOf(cooperative("en").drawUp(t, "Assembly", "en")))
	if n := strings.Count(page, "<h3"); strings.Count(page, `<div class="card"><h3`) != n || strings.Count(page, "</div>") != n {
		t.Error("a card is not in a box of its own")
	}
}
