package card

import (
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
)

// paperCount is the state of a vote that is counted on paper or by a show of hands (C13). The totals themselves are in the ballotBox.
type paperCount struct {
	entered   bool
	confirmed []ordering.PersonKey // the tellers who have confirmed the current totals
}

func checkTellers(tellers []Voter) error {
	for i, t := range tellers {
		if i >= chat.MaxTellers || slices.ContainsFunc(tellers[:i], func(other Voter) bool { return other.Key == t.Key }) {
			return chat.Errorf(chat.CodeInvalid,
				"A paper ballot must have between 1 and %d tellers, with no duplicates.", chat.MaxTellers)
		}
	}
	return nil
}

func (b *ballotBox) playPaper(m *Played) error {
	//exhaustive:ignore
	switch m.Do {
	case chat.DoTally:
		return b.tally(m)
	case chat.DoAttest:
		return b.attest(m)
	case chat.DoVote:
		if b.ByHands {
			return chat.Errorf(chat.CodeInvalid, "This vote is by a show of hands.").WithHint("Raise your hand when the chair asks.")
		}
		return chat.Errorf(chat.CodeInvalid, "This vote is on paper.").WithHint("Hand your ballot to a teller.")
	}
	return errNoSuchMove
}

// castOf validates the totals of a move, and returns the weight of all ballots. A ballot with one tick counts for one
// option, so only an election with several seats needs Details.Cast.
func (b *ballotBox) castOf(d *Details) (chat.Weight, error) {
	if len(d.Totals) != len(b.weights) && b.againstOption() > 0 {
		return 0, chat.Errorf(chat.CodeInvalid,
			"The count must have %d totals, in this order: one for each candidate, the votes against, and the "+
				"abstentions.", len(b.weights))
	}
	if len(d.Totals) != len(b.weights) {
		return 0, chat.Errorf(chat.CodeInvalid,
			"The count must have %d totals: one for each option, with the abstentions last.", len(b.weights))
	}
	limit := b.summary.Eligible()
	if len(b.Roll) == 0 {
		limit = chat.MaxWeight
	}
	errOverRoll := chat.Errorf(chat.CodeInvalid,
		"These totals would require more than the %s ballots that could have been cast.", limit).WithHint(
		"The list of voters cannot change after the vote has opened.")
	if slices.Max(d.Totals) > limit || d.Cast > limit {
		return 0, errOverRoll
	}
	ticks, unticked := b.splitTotals(d.Totals)
	// The ticks need this many ballots if each ballot has as many as it may. The sum is divided piecewise, so that it cannot overflow.
	var whole, rest chat.Weight
	for _, t := range ticks {
		whole, rest = whole+t/chat.Weight(b.seats), rest+t%chat.Weight(b.seats)
		if whole > limit {
			return 0, errOverRoll
		}
	}
	least := unticked + max(slices.Max(ticks), whole+(rest+chat.Weight(b.seats)-1)/chat.Weight(b.seats))
	switch {
	case d.Cast == 0 && b.seats > 1 && least > 0:
		return 0, chat.Errorf(chat.CodeInvalid,
			"In an election with several seats, the count must include the number of ballots cast.")
	case d.Cast != 0 && d.Cast < least:
		return 0, chat.Errorf(chat.CodeInvalid,
			"These totals require at least %s ballots, but the number of ballots entered is %s.", least, d.Cast)
	case least > limit:
		return 0, errOverRoll
	}
	return max(d.Cast, least), nil
}

// splitTotals returns the totals of the options that share a ballot, and the sum of those that take a whole ballot: the
// abstentions, and the votes against all candidates.
func (b *ballotBox) splitTotals(totals []chat.Weight) (ticks []chat.Weight, unticked chat.Weight) {
	last := len(totals) - 1
	if b.againstOption() > 0 {
		return totals[:last-1], totals[last-1] + totals[last]
	}
	return totals[:last], totals[last]
}

// blank returns the least weight of the entered ballots that are in no total.
func (b *ballotBox) blank() chat.Weight {
	rest := b.cast
	for _, total := range b.weights {
		rest = max(rest-total, 0)
	}
	return rest
}

var errNotEntered = chat.Errorf(chat.CodeInvalid, "The chair has not entered the count yet.")

// tally replaces the totals. The tellers must confirm them again.
func (b *ballotBox) tally(m *Played) error {
	if !m.chair {
		return errNotChair
	}
	cast, err := b.castOf(&m.Details)
	if err != nil {
		return err
	}
	set(b.journal, &b.weights, m.Details.Totals)
	set(b.journal, &b.cast, cast)
	set(b.journal, &b.paper, paperCount{entered: true})
	return nil
}

// attest records that a teller has signed the current totals.
func (b *ballotBox) attest(m *Played) error {
	cast, err := b.castOf(&m.Details)
	switch {
	case !slices.ContainsFunc(b.Tellers, func(t Voter) bool { return t.Key == m.By.Key }):
		return chat.Errorf(chat.CodeForbidden, "Only a teller can confirm the count.")
	case !b.paper.entered:
		return errNotEntered
	case err != nil || cast != b.cast || !slices.Equal(m.Details.Totals, b.weights):
		return chat.Errorf(chat.CodeInvalid,
			"These totals differ from the totals that the chair entered.").WithHint("Check the count again.")
	case !slices.Contains(b.paper.confirmed, m.By.Key):
		set(b.journal, &b.paper.confirmed, append(slices.Clip(b.paper.confirmed), m.By.Key))
	}
	return nil
}

// mayClose keeps a show of hands open until it has a count, and a paper ballot until all its tellers have confirmed the count.
func (b *ballotBox) mayClose() error {
	if b.ByHands && !b.paper.entered {
		return errNotEntered
	}
	if len(b.paper.confirmed) < len(b.Tellers) {
		return chat.Errorf(chat.CodeInvalid, "Not all tellers have confirmed the count.").WithHint(
			"Wait for the remaining tellers, or void the vote.")
	}
	return nil
}

func (b *ballotBox) showPaper(c *chat.Card, to *Reader) {
	c.Tally.Entered, c.ByHands, c.HideCounts = b.paper.entered, b.ByHands, false
	c.Tally.Blank = b.blank()
	for _, t := range b.Tellers {
		c.Tally.Tellers = append(c.Tally.Tellers, chat.Teller{
			Person:    to.Person(t),
			Confirmed: slices.Contains(b.paper.confirmed, t.Key),
			Own:       t.Key == to.Key,
		})
	}
}
