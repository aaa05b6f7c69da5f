package minutes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// maxSummaryWording is the number of bytes of an adopted wording that the summary shows.
const maxSummaryWording = 300

// decisions returns the summary of version 3: a line for each official motion, and one for all rounds of an election.
func (l layout) decisions() []block {
	decided := l.decidedCards()
	if len(decided) == 0 {
		return nil
	}
	slices.SortStableFunc(decided, func(a, b chat.Card) int {
		return cmp.Compare(uint(l.itemOf(&a)), uint(l.itemOf(&b))) // -1 sorts last
	})
	x := l.meetingWords
	list := []block{{shape: section, text: l.words.decisions}}
	for _, c := range decided {
		item := l.itemOf(&c) + 1
		list = append(list, block{
			shape: group,
			label: notes(when(item > 0, fmt.Sprintf(x.item, item)), c.Title),
			text:  l.shortOutcome(&c),
			note:  l.earlierVoids(&c),
		})
		if c.Verdict == chat.Carried && c.Tally != nil && c.Text != "" {
			text := sentences(when(c.Tally.Original == "", x.amendments(&c)), c.Text)
			if len(text) > maxSummaryWording {
				text = strings.ToValidUTF8(text[:maxSummaryWording], "") + "…"
			}
			list = append(list, block{shape: wording, text: text})
		}
	}
	return list
}

// decidedCards returns the official votes, except amendments and voided votes. The rounds of an election are joined.
func (l layout) decidedCards() (decided []chat.Card) {
	for _, c := range l.Cards {
		decides := c.Tally != nil || c.Majority != ""
		isAmendment := c.Tally != nil && c.Tally.Amends != ""
		counts := !c.Unofficial && c.Verdict != chat.Voided
		if !decides || !counts || isAmendment {
			continue
		}
		firstRound := slices.IndexFunc(decided, func(d chat.Card) bool {
			return d.Type == chat.CardElection && d.Draft == c.Draft
		})
		switch {
		case firstRound < 0 || c.Draft == "" || c.Type != chat.CardElection:
			decided = append(decided, c)
		case c.Closed && c.Verdict != chat.NoQuorum:
			decided[firstRound] = joinRounds(&decided[firstRound], c)
		}
	}
	return decided
}

// shortOutcome returns the outcome of a vote for the summary.
func (l layout) shortOutcome(c *chat.Card) string {
	switch {
	case !c.Closed:
		return l.words.open
	case c.Type == chat.CardElection:
		lines := l.outcome(c)
		if c.IsEntered() {
			lines = lines[:len(lines)-1] // how it was counted
		}
		return notes(lines...)
	case l.version() >= 4 && c.Tally != nil && c.Verdict == chat.NoQuorum:
		return l.outcome(c)[0]
	case c.Verdict == chat.Carried && c.Tally != nil && len(c.Tally.Amended) > 0:
		return l.meetingWords.carriedAmended
	}
	return l.words.verdicts[c.Verdict]
}

// outcome returns the sentences that state the outcome of a closed motion or election.
func (l layout) outcome(c *chat.Card) []string {
	if l.version() < 4 {
		return card.Outcome(c, l.words.language)
	}
	return card.Verdict(c, l.words.language)
}

// earlierVoids says that earlier votes on the same draft were voided, if any were.
func (l layout) earlierVoids(c *chat.Card) string {
	voided := slices.DeleteFunc(l.earlierVerdicts(c), func(v chat.Verdict) bool { return v != chat.Voided })
	if len(voided) > 1 && l.version() >= 4 {
		return fmt.Sprintf(l.revisedWords.earlierVoided, len(voided))
	}
	return when(len(voided) > 0, l.meetingWords.afterVoid)
}

// earlierVerdicts returns the verdicts of the official votes on the draft of c that were opened before it.
func (l layout) earlierVerdicts(c *chat.Card) (verdicts []chat.Verdict) {
	for i := 0; c.Draft != "" && !c.Unofficial && l.Cards[i].ID != c.ID; i++ {
		if d := &l.Cards[i]; d.Draft == c.Draft && !d.Unofficial {
			verdicts = append(verdicts, d.Verdict)
		}
	}
	return verdicts
}

// joinRounds returns the later round of an election with the title of the earlier one, and with the winners of both.
func joinRounds(earlier *chat.Card, later chat.Card) chat.Card {
	tally, winners := *later.Tally, []int{}
	for _, n := range earlier.Tally.Elected {
		name := earlier.Options[n-1]
		if !slices.Contains(tally.Elected, slices.Index(later.Options, name)+1) {
			later.Options = append(slices.Clip(later.Options), name)
			winners = append(winners, len(later.Options))
		}
	}
	tally.Elected = append(winners, tally.Elected...)
	later.Title = earlier.Title
	later.Seats += len(winners)
	later.Tally = &tally
	return later
}
