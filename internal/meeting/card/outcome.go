package card

import (
	"fmt"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// outcomeOf returns the sentences that state the outcome of a closed motion or election, in the card's language. There
// is at least one.
func outcomeOf(c *chat.Card) (lines []string) {
	w := wordsOf(c.Language)
	switch {
	case c.Verdict == chat.Voided:
		return []string{w.verdicts[chat.Voided] + ": " + oneLine(c.Tally.VoidReason)}
	case c.Type == chat.CardMotion:
		lines = []string{w.verdicts[c.Verdict]}
	case c.Verdict == chat.NoQuorum:
		lines = []string{w.noneElectedFewVoted}
	default:
		lines = electionOutcome(c, w)
	}
	if len(c.Tally.Tellers) > 0 {
		lines = append(lines, w.onPaper)
	} else if c.ByHands {
		lines = append(lines, w.byHands)
	}
	return lines
}

// electionOutcome returns the sentences that say who is elected, and why any seats remain unfilled.
func electionOutcome(c *chat.Card, w *words) (lines []string) {
	t := c.Tally
	if len(t.Elected) > 0 {
		lines = append(lines, w.elected+candidateNames(c, t.Elected))
	}
	unfilled := c.Seats - len(t.Elected)
	switch {
	case len(t.Tied) > 0:
		seats := pick(unfilled == 1, w.lastSeat, fmt.Sprintf(w.lastSeats, unfilled))
		lines = append(lines, fmt.Sprintf(w.tie, seats, candidateNames(c, t.Tied)))
	case unfilled > 0 && t.Majority != "":
		lines = append(lines, fmt.Sprintf(w.unfilledNoMajority, unfilled))
	case unfilled > 0:
		lines = append(lines, fmt.Sprintf(w.unfilled, unfilled))
	}
	return lines
}

// candidateNames joins the names of the candidates with the given numbers, which count from 1.
func candidateNames(c *chat.Card, numbers []int) string {
	var names []string
	for _, n := range numbers {
		names = append(names, oneLine(c.Options[n-1]))
	}
	return strings.Join(names, ", ")
}

// Outcome returns the sentences that state the outcome of a closed motion or election, in a language. Minutes print
// them, so their wording must not change.
func Outcome(c *chat.Card, language string) []string {
	translated := *c
	translated.Language = language
	return outcomeOf(&translated)
}

// Verdict is like [Outcome], but says that too few were present if the quorum was measured against the attendance.
// Minutes print it from version 4 on.
func Verdict(c *chat.Card, language string) []string {
	lines := Outcome(c, language)
	if c.Verdict != chat.NoQuorum || c.Roll.Attending == 0 {
		return lines
	}
	w := wordsOf(language)
	lines[0] = w.notCarriedFewPresent
	if c.Type == chat.CardElection {
		lines[0] = w.noneElectedFewPresent
	}
	return lines
}

// VoidNotice returns the message that announces that a vote was voided after its close.
func VoidNotice(o *Opening, reason string) string {
	blanks := locale.Args{"Title": oneLine(o.Title), "Reason": oneLine(reason)}
	return Types[o.Type].emoji + " " + locale.Match(o.Language).Tr(phrase.ReportVoid, blanks)
}

// tallyResult is [Result] for a motion or an election.
func tallyResult(c *chat.Card) string {
	lines := []string{Types[c.Type].emoji + " " + wordsOf(c.Language).result}
	for _, item := range c.Items {
		lines = append(lines, oneLine(item.Text)+": "+WeightIn(item.Weight, c.Language))
	}
	return strings.Join(append(lines, outcomeOf(c)...), "\n")
}
