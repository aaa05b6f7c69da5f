// Package cards implements the terminal's commands for cards (polls, lists and minutes), formats cards as
// text, and decides when to show them again. It starts no goroutines and writes no output.
package cards

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
	"tertulia/internal/view/cardview"
)

// numbers lists a card's item ids by display number. An item keeps its number when the list is reordered, so
// that a command refers to what the user saw.
type numbers []string

// add numbers the new items of c, the oldest first.
func (n *numbers) add(c *chat.Card) {
	byTime := func(a, b chat.CardItem) int { return a.Time.Compare(b.Time) }
	for _, item := range slices.SortedStableFunc(slices.Values(c.Items), byTime) {
		if cardview.TypeSpecs[c.Type].Numbered && !slices.Contains(*n, item.ID) {
			*n = append(*n, item.ID)
		}
	}
}

func reader() cardview.Reader { return cardview.Reader{Now: zone.Now(), Plays: true} }

// Head returns a one-line summary of c, starting with name.
func Head(c *chat.Card, name string) string {
	line := head(c, cardview.Of(c, reader()), name)
	switch {
	case c.State != chat.Final:
	case c.Late:
		line += " · your last vote came too late"
	case c.LateVoters > 0:
		line += fmt.Sprintf(" · %d more came too late to count", c.LateVoters)
	}
	if c.LeftBehindVoters > 0 {
		line += fmt.Sprintf(" · %d from a computer that was left behind not counted", c.LeftBehindVoters)
	}
	return line
}

// Whole returns all lines of a card that was read with chat.CardQuery.Names.
func Whole(c *chat.Card, name string) []string {
	var n numbers
	n.add(c)
	v := cardview.WithAllNames(c, reader())
	if v == nil {
		return []string{head(c, v, name)}
	}
	return append([]string{head(c, v, name)}, body(c, numberPoints(c, v), n)...)
}

// body returns the lines of a card below its head.
func body(c *chat.Card, v *cardview.View, n numbers) (lines []string) {
	if c.Author.Blocked {
		return nil
	}
	for line := range strings.Lines(v.Text) {
		lines = append(lines, "  "+strings.TrimSuffix(line, "\n"))
	}
	return slices.Concat(lines, items(v.Items, n), proxyLines(c, v), notes(v))
}

func head(c *chat.Card, v *cardview.View, name string) string {
	if c.Author.Blocked {
		return name + " (blocked)"
	}
	if v == nil {
		return name + " needs a newer version: " + strings.Join(strings.Fields(c.Title), " ")
	}
	verdict := strings.ReplaceAll(v.Verdict, "\n", " · ")
	parts := []string{fmt.Sprintf("%s “%s”", name, v.Title), v.Kind, v.Status, verdict}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " · ")
}

func items(all []cardview.Item, n numbers) (lines []string) {
	for _, item := range all {
		if item.Heading != "" {
			lines = append(lines, "  "+item.Heading+":")
		}
		line := strings.Repeat("  ", 1+item.Indent) + item.Text
		if i := slices.Index(n, item.ID); i >= 0 {
			line = fmt.Sprintf("  %d. %s", i+1, item.Text)
		}
		if item.Count != "" {
			line += " — " + item.Count
		}
		if item.Detail != "" {
			line += " (" + item.Detail + ")"
		}
		if item.Chosen {
			line += " ← you"
		}
		lines = append(lines, line)
	}
	return lines
}

func notes(v *cardview.View) (lines []string) {
	for _, note := range append(slices.Clone(v.Notes), v.Warning) {
		if note != "" {
			lines = append(lines, "  "+note)
		}
	}
	return lines
}

// marks is the part of an item's state whose changes are printed. It excludes other people's votes.
type marks struct{ strong, chosen, faint, asked bool }

// gist is the part of a card's state whose changes are printed.
type gist struct {
	kind, verdict string
	closed        bool
	final         bool // set only for a vote, because a closed list looks the same once it is final
	due           bool
	listStatus    string           // for the chair, a count such as that of raised hands or of signatures
	totals        string           // of a closed vote; they can change until the close is final
	items         map[string]marks // omits items without marks
}

func gistOf(c *chat.Card, v *cardview.View) gist {
	g := gist{
		kind:    v.Kind,
		verdict: v.Verdict,
		closed:  v.Closed,
		final:   v.Final && c.Type.IsVote(),
		due:     v.Due,
		items:   map[string]marks{},
	}
	isList := cardview.TypeSpecs[c.Type].List != nil
	if c.Chair && (isList || c.Type == chat.CardMinutes) {
		g.listStatus = v.Status
	}
	for _, item := range v.Items {
		if m := (marks{item.Strong, item.Chosen, item.Faint, item.Mark == cardview.MarkUpvote}); m != (marks{}) {
			g.items[item.ID] = m
		}
		if v.Closed && item.Bar {
			g.totals += item.Count + "\n"
		}
	}
	return g
}

// news compares g with the earlier state was. It returns the items to print, and whether the card should be
// printed at all.
func (g gist) news(was gist, v *cardview.View) (changed []cardview.Item, worth bool) {
	hasNewTotals := g.closed && (!was.closed || g.totals != was.totals)
	for _, item := range v.Items {
		m, marked := g.items[item.ID]
		hasNewMark := marked && m != was.items[item.ID]
		if hasNewMark || hasNewTotals && item.Bar {
			item.Heading = ""
			if item.Faint {
				item.Text += " ✓"
			}
			changed = append(changed, item)
		}
	}
	itemsChanged := len(changed) > 0 || len(g.items) != len(was.items)
	headChanged := g.kind != was.kind || g.verdict != was.verdict || g.listStatus != was.listStatus
	stateChanged := g.closed != was.closed || g.final != was.final || g.due != was.due
	return changed, itemsChanged || headChanged || stateChanged
}
