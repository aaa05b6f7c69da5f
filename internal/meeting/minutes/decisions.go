package minutes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
)

// maxSummaryWording is the number of bytes of an adopted wording that the summary shows.
const maxSummaryWording = 300

// decisions returns the summary of version 3: a line for each official motion, and one for all rounds of an election.
func (m *Minutes) decisions(w *words, x *meetingWords) []block {
	var decided []chat.Card
	for _, c := range m.Cards {
		if c.Unofficial || c.Verdict == chat.Voided || c.Tally == nil && c.Majority == "" || c.Tally != nil && c.Tally.Amends != "" {
			continue
		}
		switch i := slices.IndexFunc(decided, func(d chat.Card) bool { return d.Type == chat.CardElection && d.Draft == c.Draft }); {
		case i < 0 || c.Draft == "" || c.Type != chat.CardElection:
			decided = append(decided, c)
		case c.Closed && c.Verdict != chat.NoQuorum:
			decided[i] = joinRounds(&decided[i], c)
		}
	}
	if len(decided) == 0 {
		return nil
	}
	slices.SortStableFunc(decided, func(a, b chat.Card) int { return cmp.Compare(uint(m.itemOf(&a)), uint(m.itemOf(&b))) }) // -1 sorts last
	list := []block{{shape: section, text: w.decisions}}
	for _, c := range decided {
		outcome := cmp.Or(when(c.Verdict == chat.Carried && c.Tally != nil && len(c.Tally.Amended) > 0, x.carriedAmended), w.verdicts[c.Verdict])
		if !c.Closed {
			outcome = w.open
		} else if c.Type == chat.CardElection {
			lines := m.outcome(w, &c)
			if c.IsEntered() {
				lines = lines[:len(lines)-1] // how it was counted
			}
			outcome = notes(lines...)
		} else if m.version() >= 4 && c.Tally != nil && c.Verdict == chat.NoQuorum {
			outcome = m.outcome(w, &c)[0]
		}
		item := m.itemOf(&c) + 1
		list = append(list, block{
			shape: group,
			label: notes(when(item > 0, fmt.Sprintf(x.item, item)), c.Title),
			text:  outcome,
			note:  m.earlierVoids(&c),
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
	later.Title, later.Seats, later.Tally = earlier.Title, later.Seats+len(winners), &tally
	return later
}
