package minutes

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// This file has what version 4 adds. Changing its wording breaks the verification of saved version 4 pages.

// maxReplaced limits the earlier minutes that one page names.
const maxReplaced = 50

func areWellFormed(t *card.AddedTerms) bool {
	isMalformed := func(earlier card.ReplacedMinutes) bool {
		digest, err := hex.DecodeString(earlier.Digest)
		return err != nil || len(digest) != sha256.Size
	}
	return !t.Malformed && len(t.Replaces) <= maxReplaced && !slices.ContainsFunc(t.Replaces, isMalformed)
}

// digestAddedTerms writes what version 4 adds to the digest.
func (m *Minutes) digestAddedTerms(h io.Writer) {
	for _, earlier := range m.Opening.Terms.Added.Replaces {
		fmt.Fprintf(h, "replaces %s %d\n", earlier.Digest, earlier.DrawnMS)
	}
	for _, c := range m.Cards {
		if t := c.Tally; t != nil {
			fmt.Fprintf(h, "revised %s %x %x %x %d\n", c.ID, t.Majority, c.Excluded, t.EnteredFor, int64(t.Blank))
		}
	}
}

func (m *Minutes) say(english, portuguese string) string {
	return card.In(m.Opening.Language)(english, portuguese)
}

// shownDigits is the number of digits by which a page names the digest of replaced minutes.
const shownDigits = 16

// replaced returns a line for each of the earlier minutes that these correct.
func (m *Minutes) replaced() (list []block) {
	if m.version() < 4 {
		return nil
	}
	form := m.say("These minutes replace those drawn up on %s at %s, whose digest begins with %s.",
		"Esta ata substitui a lavrada em %s, às %s, cujo código de verificação começa com %s.")
	for _, earlier := range m.Opening.Terms.Added.Replaces {
		drawn := m.local(earlier.DrawnMS)
		text := fmt.Sprintf(form, m.meetingWords().date(drawn), drawn.Format("15:04"), earlier.Digest[:shownDigits])
		list = append(list, block{shape: remark, text: text})
	}
	return list
}

// attendeesOfVotes returns the entries that were present or represented at the opening of an official vote, in the order of
// their first such vote.
func (m *Minutes) attendeesOfVotes() (list []chat.RollEntry) {
	listed := map[string]bool{}
	for _, c := range m.Cards {
		if c.Roll == nil || c.Unofficial {
			continue
		}
		present := map[string]bool{}
		for _, e := range c.Roll.Entries {
			present[e.Name] = e.Present
		}
		for _, e := range c.Roll.Entries {
			attends := present[e.Proxy] || e.Proxy == "" && e.Present
			if attends && !listed[e.Name] {
				listed[e.Name] = true
				list = append(list, e)
			}
		}
	}
	return list
}

// proxiesInVotes describes, from version 4 on, each entry that was represented at the first official vote that it attended.
func (m *Minutes) proxiesInVotes(x *meetingWords) map[string]string {
	if m.version() < 4 {
		return nil
	}
	described := map[string]string{}
	for _, e := range m.attendeesOfVotes() {
		if e.Proxy != "" {
			weight := when(e.Weight != chat.OneVote, fmt.Sprintf(x.votes, m.weight(e.Weight)))
			described[e.Name] = annotated(e.Name, weight, fmt.Sprintf(x.by, e.Proxy))
		}
	}
	return described
}

// changedAttendance says, from version 4 on, that the figures of the attendance are not those of every vote, if that is so.
func (m *Minutes) changedAttendance() string {
	differs := func(c chat.Card) bool {
		return c.Roll != nil && !c.Unofficial && (c.Roll.Attending != m.Roll.Attending || c.Roll.Total != m.Roll.Total)
	}
	if m.version() < 4 || !slices.ContainsFunc(m.Cards, differs) {
		return ""
	}
	return m.say("These are the last figures of the meeting. Each vote was judged by the attendance at its opening.",
		"Estes são os últimos números da reunião. Cada votação considerou a presença em sua abertura.")
}

// Unlisted returns the entries that attended an official vote, but are not on the roll that the author recorded. Version 4
// names them in the attendance. Version 3 leaves them out.
func (m *Minutes) Unlisted() []chat.RollEntry {
	if m.Roll == nil {
		return nil
	}
	onRoll := map[string]bool{}
	for _, e := range m.Roll.Entries {
		onRoll[e.Name] = true
	}
	return slices.DeleteFunc(m.attendeesOfVotes(), func(e chat.RollEntry) bool { return onRoll[e.Name] })
}

// unlistedGroup names the result of Unlisted, from version 4 on.
func (m *Minutes) unlistedGroup() (label string, names []string) {
	if m.version() < 4 {
		return "", nil
	}
	for _, e := range m.Unlisted() {
		names = append(names, e.Name)
	}
	return m.say("Attended a vote, and were then taken off the roll", "Presentes em votação, depois retirados da lista"), names //nolint:misspell // it is not English
}

// majorityRule returns the sentence that says what a motion or a candidate needs.
func (m *Minutes) majorityRule(w *words, c *chat.Card) string {
	if m.version() < 4 {
		return when(c.Majority != "", fmt.Sprintf(w.needs, w.majorities[c.Majority]))
	}
	ofEligible := m.say("more than half of the %s votes of those present or represented who may vote",
		"mais da metade dos %s votos dos presentes ou representados que podem votar") //nolint:misspell // it is not English
	if c.Roll.Attending == 0 {
		ofEligible = m.say("more than half of the %s votes of those on the roll who may vote",
			"mais da metade dos %s votos de quem está na lista e pode votar")
	}
	rule := w.majorities[c.Majority]
	switch t := c.Tally; {
	case c.Majority == chat.MajorityAbsolute, t.Majority == chat.MajorityAbsolute:
		rule = fmt.Sprintf(ofEligible, m.weight(c.Roll.Eligible()))
	case t.Majority == chat.MajoritySimple:
		rule = m.say("more than half of the valid votes, without abstentions", "mais da metade dos votos válidos, sem as abstenções")
	case t.Majority == chat.MajorityTwoThirds:
		rule = m.say("two thirds of the valid votes, without abstentions", "dois terços dos votos válidos, sem as abstenções")
	case t.Majority == chat.MajorityUnanimous:
		rule = m.say("all valid votes, without abstentions", "todos os votos válidos, sem as abstenções")
	case c.Type == chat.CardElection:
		return m.say("Those with the most votes are elected.", "São eleitos os mais votados.")
	}
	return fmt.Sprintf(w.needs, rule)
}

// chairsPart says what the chair did in a vote: whose ballots the chair entered, and who was excluded.
func (m *Minutes) chairsPart(c *chat.Card) string {
	t := c.Tally
	if m.version() < 4 {
		return when(t.ByChair > 0, fmt.Sprintf(m.meetingWords().byChair, t.ByChair))
	}
	entered := m.say("The chair entered the ballots of: %s.", "A mesa registrou os votos de: %s.")
	excluded := m.say("Excluded from this vote because of a conflict of interest: %s.", "Impedidos de votar por conflito de interesses: %s.")
	return sentences(
		when(t.ByChair > 0, fmt.Sprintf(entered, joined(t.EnteredFor))),
		when(len(c.Excluded) > 0, fmt.Sprintf(excluded, joined(c.Excluded))),
	)
}

// earlierVoids says that earlier votes on the same draft were voided, if any were.
func (m *Minutes) earlierVoids(c *chat.Card) string {
	voided := slices.DeleteFunc(m.earlierVerdicts(c), func(v chat.Verdict) bool { return v != chat.Voided })
	if len(voided) > 1 && m.version() >= 4 {
		return fmt.Sprintf(m.say("%d earlier votes were voided", "%d votações anteriores foram anuladas"), len(voided))
	}
	return when(len(voided) > 0, m.meetingWords().afterVoid)
}

// casterNotes returns, by the name of an entry, who cast its ballot in its place. Version 3 always names the proxy.
func (m *Minutes) casterNotes(c *chat.Card) map[string]string {
	casters := map[string]string{}
	for _, e := range c.Roll.Entries {
		holderHasNoBallot := m.version() >= 4 && slices.Contains(c.Excluded, e.Proxy)
		casters[e.Name] = when(e.Proxy != "" && !holderHasNoBallot, fmt.Sprintf(m.meetingWords().by, e.Proxy))
	}
	if m.version() >= 4 {
		for _, name := range c.Tally.EnteredFor {
			casters[name] = m.say("entered by the chair", "registrado pela mesa")
		}
	}
	return casters
}

// arrivalClock returns, from version 4 on, when the vote opened that a latecomer first attended. The number of its item
// is not enough, because the chair can take the items in any order.
func (m *Minutes) arrivalClock(vote *chat.Card) string {
	return when(m.version() >= 4, m.local(vote.Time.UnixMilli()).Format("15:04"))
}

// servedOneItem reports, from version 4 on, whether all who spoke from a list did so during the item at which it was opened.
func (m *Minutes) servedOneItem(list *chat.Card) bool {
	spokeElsewhere := func(turn chat.CardItem) bool {
		return (turn.Done || turn.Now) && m.itemAt(turn.Time) != m.itemOf(list)
	}
	return m.version() >= 4 && !slices.ContainsFunc(list.Items, spokeElsewhere)
}

// blankRow returns the row of the entered ballots that are in no total, from version 4 on.
func (m *Minutes) blankRow(c *chat.Card) []block {
	if m.version() < 4 || c.Tally.Blank == 0 {
		return nil
	}
	row := block{shape: count, label: m.say("Blank or invalid", "Brancos ou nulos"), text: m.weight(c.Tally.Blank)}
	row.note = when(c.Seats > 1, m.say("at least", "no mínimo"))
	return []block{row}
}

// outcome returns the sentences that state the outcome of a closed motion or election.
func (m *Minutes) outcome(w *words, c *chat.Card) []string {
	if m.version() < 4 {
		return card.Outcome(c, w.language)
	}
	return card.Verdict(c, w.language)
}

// laterProofs returns the paragraphs about the evidence that a printout leaves out.
func (m *Minutes) laterProofs(x *meetingWords) []string {
	proofs := slices.Clone(x.proves[footerParagraphs:])
	if m.version() < 4 {
		return proofs
	}
	return append(proofs, m.say("A ballot that the chair entered counts unless a ballot of its owner arrived before the close.",
		"Um voto registrado pela mesa conta, a menos que um voto do próprio titular tenha chegado antes do encerramento."))
}
