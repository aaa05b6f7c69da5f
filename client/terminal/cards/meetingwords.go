package cards

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// This file has the lines that the cards of a formal meeting add to those of other cards.

// viewOf returns the view of c. With whole, a roll has all its entries, and an agenda the wording of its drafts.
func viewOf(c *chat.Card, whole bool) *cardview.View {
	if whole && (c.Type == chat.CardRoll || c.Type == chat.CardAgenda) {
		return numberPoints(c, cardview.WithAllNames(c, reader()))
	}
	v := numberPoints(c, cardview.Of(c, reader()))
	if c.Type == chat.CardMotion && v.Read != nil { // a terminal has no button for the rest of the wording
		v.Text = cardview.WithAllNames(c, reader()).Text
	}
	return v
}

// pointNumbers returns the numbers of an agenda's items (2), motions (2.1) and amendments (2.1.1), by id.
func pointNumbers(agenda *chat.Card) map[string]string {
	numbers, children := map[string]string{}, map[string]int{}
	for _, item := range agenda.Items {
		children[item.Parent]++
		numbers[item.ID] = strings.TrimPrefix(numbers[item.Parent]+"."+strconv.Itoa(children[item.Parent]), ".")
	}
	return numbers
}

// numberPoints numbers the drafts in the view of an agenda, marks the current item and the proposals, and returns v.
func numberPoints(c *chat.Card, v *cardview.View) *cardview.View {
	if c.Type != chat.CardAgenda {
		return v
	}
	numbers, all := pointNumbers(c), v.Items
	v.Items = nil
	for _, item := range all {
		switch number := numbers[item.ID]; {
		case number == "": // a wording
			for line := range strings.SplitSeq(item.Text, "\n") {
				v.Items = append(v.Items, cardview.Item{Text: line, Indent: item.Indent + 2})
			}
			continue
		case slices.ContainsFunc(c.Items, func(p chat.CardItem) bool { return p.ID == item.ID && p.Proposed }):
			item.Text = number + " " + item.Text + " ← awaits /admit"
		case item.Indent > 0:
			item.Text = number + " " + item.Text
		case item.Strong:
			item.Text += " ← now"
		case item.Faint:
			item.Text += " ✓"
		}
		v.Items = append(v.Items, item)
	}
	return v
}

// details returns the lines of a card that are printed again whenever they change.
func details(c *chat.Card, v *cardview.View, n numbers) []string {
	switch {
	case c.Type == chat.CardRoll || c.Type == chat.CardAgenda:
		return items(v.Items, n)
	case c.Tally != nil && c.Tally.Entered:
		return slices.Concat(items(v.Items, n), notes(v), []string{"  " + how(c)})
	}
	return proxyLines(c, v)
}

// enteredLines returns a line for each ballot that the reader has entered as the chair.
func enteredLines(c *chat.Card) (lines []string) {
	for _, b := range slices.Concat(c.Tally.Deviceless, c.Tally.Enterable) {
		if !b.ByChair {
			continue
		}
		var chosen []string
		for i, item := range c.Items {
			isAbstention := i == len(c.Items)-1
			if slices.Contains(b.Choices, i+1) || b.Abstained && isAbstention {
				chosen = append(chosen, item.Text)
			}
		}
		lines = append(lines, "  "+markup.VisibleLine("Entered for "+b.For+": "+strings.Join(chosen, ", ")))
	}
	return lines
}

// proxyLines returns a line for each ballot of a reader who holds proxies, and one for the ballots that the chair
// has yet to enter.
func proxyLines(c *chat.Card, v *cardview.View) (lines []string) {
	for _, b := range v.Ballots {
		var chosen []string
		for _, item := range c.Items {
			if slices.Contains(b.Chosen, item.ID) {
				chosen = append(chosen, item.Text)
			}
		}
		state := "not cast"
		if b.For != "" && !c.Closed {
			state += "; /vote NUMBER as " + b.For
		}
		lines = append(lines, "  "+b.Label+": "+cmp.Or(strings.Join(chosen, ", "), state))
	}
	if c.Tally == nil || c.Closed {
		return lines
	}
	lines = append(lines, enteredLines(c)...)
	var names []string
	for _, b := range c.Tally.Deviceless {
		if len(b.Choices) == 0 && !b.Abstained {
			names = append(names, markup.VisibleLine(b.For))
		}
	}
	if names != nil {
		lines = append(lines, "  Without a device: "+strings.Join(names, " · ")+
			"; enter each ballot as in /vote NUMBER as "+names[0])
	}
	return lines
}

// how returns the hint on how to take part in an open card.
func how(c *chat.Card) string {
	if c.Type == chat.CardRoll && c.Unofficial {
		return "votes do not use this roll, because no administrator created it"
	}
	t := c.Tally
	if !c.IsEntered() {
		return cardview.TypeSpecs[c.Type].How
	}
	example := "TOTALS"
	if c.Seats > 1 {
		example += " of BALLOTS"
	}
	switch {
	case !t.Entered && t.Majority != "":
		return "the chair enters the count with /tally " + example +
			": the candidates, the votes against, and the abstentions"
	case !t.Entered:
		return "the chair enters the count with /tally " + example + ", the abstentions last"
	case c.ByHands:
		return "/close ends the vote"
	case slices.ContainsFunc(t.Tellers, func(x chat.Teller) bool { return !x.Confirmed }):
		return "each teller confirms the count with /attest " + example
	}
	return "the tellers have confirmed the count; /close ends the vote"
}
