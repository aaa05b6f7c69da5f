package card

import (
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
)

// paperCount is the state of a vote that is counted on paper or by a show of hands (C13). The totals themselves are in
// the ballotBox.
type paperCount struct {
	entered   bool                 // the chair has entered totals
	confirmed []ordering.PersonKey // the tellers who have confirmed the current totals
}

// checkTellers returns an error if there are too many tellers, or if one is listed twice.
func checkTellers(tellers []Voter) error {
	for i, t := range tellers {
		isDuplicate := slices.ContainsFunc(tellers[:i], func(other Voter) bool { return other.Key == t.Key })
		if i >= chat.MaxTellers || isDuplicate {
			return chat.Errorf(chat.CodeInvalid,
				"A paper ballot must have between 1 and %d tellers, with no duplicates.", chat.MaxTellers)
		}
	}
	return nil
}

// playPaper applies a move to a vote whose totals the chair enters. Such a vote accepts no individual ballots.
func (b *ballotBox) playPaper(m *Played) error {
	//exhaustive:ignore
	switch m.Do {
	case chat.DoTally:
		return b.tally(m)
	case chat.DoAttest:
		return b.attest(m)
	case chat.DoVote:
		if b.ByHands {
			return chat.Errorf(chat.CodeInvalid, "This vote is by a show of hands.").WithHint(
				"Raise your hand when the chair asks.")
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
		"These totals would require more than the %s votes that could have been cast.", limit).WithHint(
		"The list of voters cannot change after the vote has opened.")
	if slices.Max(d.Totals) > limit || d.Cast > limit {
		return 0, errOverRoll
	}
	ticks, unticked := b.splitTotals(d.Totals)
	ticked, ok := ballotsForTicks(ticks, chat.Weight(b.seats), limit)
	if !ok {
		return 0, errOverRoll
	}
	least := unticked + ticked
	needsCast := b.seats > 1 && least > 0
	switch {
	case d.Cast == 0 && needsCast:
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

// ballotsForTicks returns the least weight of ballots that can produce the given totals, if a ballot may tick up to
// seats options, each at most once. It gives up and returns false as soon as its running sum exceeds limit. The
// caller must still compare the result with limit.
func ballotsForTicks(ticks []chat.Weight, seats, limit chat.Weight) (least chat.Weight, ok bool) {
	// Compute sum(ticks)/seats, rounded up. Each total is divided separately, so that the sum cannot overflow.
	var quotients, remainders chat.Weight
	for _, total := range ticks {
		quotients += total / seats
		remainders += total % seats
		if quotients > limit {
			return 0, false
		}
	}
	fullBallots := quotients + (remainders+seats-1)/seats
	return max(slices.Max(ticks), fullBallots), true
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
	isTeller := slices.ContainsFunc(b.Tellers, func(t Voter) bool { return t.Key == m.By.Key })
	if !isTeller {
		return chat.Errorf(chat.CodeForbidden, "Only a teller can confirm the count.")
	}
	if !b.paper.entered {
		return errNotEntered
	}
	cast, err := b.castOf(&m.Details)
	sameCount := cast == b.cast && slices.Equal(m.Details.Totals, b.weights)
	if err != nil || !sameCount {
		return chat.Errorf(chat.CodeInvalid,
			"These totals differ from the totals that the chair entered.").WithHint("Check the count again.")
	}
	if !slices.Contains(b.paper.confirmed, m.By.Key) {
		set(b.journal, &b.paper.confirmed, append(slices.Clip(b.paper.confirmed), m.By.Key))
	}
	return nil
}

// mayClose keeps a show of hands open until it has a count, and a paper ballot until all its tellers have confirmed the
// count.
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

// showPaper fills in the state of the count and of its tellers. Entered totals are never hidden.
func (b *ballotBox) showPaper(c *chat.Card, to *Reader) {
	c.ByHands = b.ByHands
	c.HideCounts = false
	c.Tally.Entered = b.paper.entered
	c.Tally.Blank = b.blank()
	for _, t := range b.Tellers {
		c.Tally.Tellers = append(c.Tally.Tellers, chat.Teller{
			Person:    to.Person(t),
			Confirmed: slices.Contains(b.paper.confirmed, t.Key),
			Own:       t.Key == to.Key,
		})
	}
}
