package card

import (
	"fmt"
	"strings"

	"tertulia/chat"
)

// outcomeOf returns the sentences that state the outcome of a closed motion or election, in the card's language. There
// is at least one.
func outcomeOf(c *chat.Card) (lines []string) {
	say, t := In(c.Language), c.Tally
	names := func(numbers []int) string {
		var all []string
		for _, n := range numbers {
			all = append(all, oneLine(c.Options[n-1]))
		}
		return strings.Join(all, ", ")
	}
	switch open := c.Seats - len(t.Elected); {
	case c.Verdict == chat.Voided:
		return []string{wordsOf(c.Language).verdicts[chat.Voided] + ": " + oneLine(t.VoidReason)}
	case c.Type == chat.CardMotion:
		lines = []string{wordsOf(c.Language).verdicts[c.Verdict]}
	case c.Verdict == chat.NoQuorum:
		lines = []string{say("Nobody is elected: too few voted", "Ninguém foi eleito: faltou quórum")}
	default:
		if len(t.Elected) > 0 {
			lines = append(lines, say("Elected: ", "Eleitos: ")+names(t.Elected))
		}
		if len(t.Tied) > 0 {
			seats := pick(open == 1, say("the last seat", "a última vaga"), fmt.Sprintf(say("the last %d seats", "as últimas %d vagas"), open))
			lines = append(lines, fmt.Sprintf(say("Tie for %s: %s", "Empate para %s: %s"), seats, names(t.Tied)))
		} else if open > 0 && t.Majority != "" {
			lines = append(lines, fmt.Sprintf(say("Seats not filled, for lack of the required majority: %d", "Vagas não preenchidas, por falta da maioria exigida: %d"), open))
		} else if open > 0 {
			lines = append(lines, fmt.Sprintf(say("Seats not filled: %d", "Vagas não preenchidas: %d"), open))
		}
	}
	if len(t.Tellers) > 0 {
		lines = append(lines, say("Counted on paper", "Apurada em papel"))
	} else if c.ByHands {
		lines = append(lines, say("Counted by a show of hands", "Apurada por mãos levantadas"))
	}
	return lines
}

// Outcome returns the sentences that state the outcome of a closed motion or election, in a language. Minutes print them,
// so their wording must not change.
func Outcome(c *chat.Card, language string) []string {
	translated := *c
	translated.Language = language
	return outcomeOf(&translated)
}

// Verdict is like [Outcome], but says that too few were present if the quorum was measured against the attendance. Minutes
// print it from version 4 on.
func Verdict(c *chat.Card, language string) []string {
	lines := Outcome(c, language)
	if c.Verdict != chat.NoQuorum || c.Roll.Attending == 0 {
		return lines
	}
	say := In(language)
	lines[0] = say("Not carried: too few were present", "Não aprovada: faltou quórum de presença")
	if c.Type == chat.CardElection {
		lines[0] = say("Nobody is elected: too few were present", "Ninguém foi eleito: faltou quórum de presença")
	}
	return lines
}

// VoidNotice returns the message that announces that a vote was voided after its close.
func VoidNotice(o *Opening, reason string) string {
	notice := In(o.Language)("The vote on “%s” is void: %s", "A votação de “%s” foi anulada: %s")
	return Types[o.Type].emoji + " " + fmt.Sprintf(notice, oneLine(o.Title), oneLine(reason))
}

// tallyResult is [Result] for a motion or an election.
func tallyResult(c *chat.Card) string {
	lines := []string{Types[c.Type].emoji + " " + wordsOf(c.Language).result}
	for _, item := range c.Items {
		lines = append(lines, oneLine(item.Text)+": "+WeightIn(item.Weight, c.Language))
	}
	return strings.Join(append(lines, outcomeOf(c)...), "\n")
}
