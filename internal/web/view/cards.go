package view

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roster"
	"tertulia/internal/view/rowview"
)

// Docked lists the cards that are pinned in the bar above the conversation.
type Docked struct {
	// Each element is a *cardview.View, or just its id if the page already has the view in a row or in the
	// previous list.
	List []any `json:"list,omitempty" ts:"(Card | string)[]"`
}

// dockedOf encodes the docked cards of s for a page that already has the views in was and the rows of s.
func dockedOf(s *present.Snapshot, was []*cardview.View) *Docked {
	var d Docked
	for _, v := range s.Cards.Docked {
		if slices.Contains(was, v) || slices.ContainsFunc(s.Rows, func(r rowview.Row) bool { return r.Card == v }) {
			d.List = append(d.List, v.ID)
		} else {
			d.List = append(d.List, v)
		}
	}
	return &d
}

// Voters returns the people who can be chosen as voters of a decision, sorted by name.
func Voters(members []chat.Member) (list []Item) {
	listed := map[string]bool{}
	for _, m := range roster.Staying(members) {
		for _, p := range m.People {
			if !listed[p.ID] {
				list, listed[p.ID] = append(list, Item{p.ID, markup.VisibleLine(p.Called())}), true
			}
		}
	}
	slices.SortStableFunc(list, func(a, b Item) int {
		return strings.Compare(strings.ToLower(a.Text), strings.ToLower(b.Text))
	})
	return list
}
