package view

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// Docked has the cards that stay within reach, the newest first.
type Docked struct {
	List []any `json:"list,omitempty"` // each a *cardview.View, or the id of one that a row or the last list has
}

// dockedOf returns the docked cards of s for a page that has those of was, and the rows of s.
func dockedOf(s *present.Snapshot, was []*cardview.View) *Docked {
	var d Docked
	for _, v := range s.Cards.Docked {
		if slices.Contains(was, v) || slices.ContainsFunc(s.Rows, func(r present.Row) bool { return r.Card == v }) {
			d.List = append(d.List, v.ID)
		} else {
			d.List = append(d.List, v)
		}
	}
	return &d
}

// Voters returns those who can be put on the list of a decision, by name.
func Voters(members []chat.Member) (list []Item) {
	listed := map[string]bool{}
	for i := range members {
		for _, p := range members[i].People {
			if !listed[p.ID] {
				list, listed[p.ID] = append(list, Item{p.ID, markup.VisibleLine(p.Called())}), true
			}
		}
	}
	slices.SortStableFunc(list, func(a, b Item) int { return strings.Compare(strings.ToLower(a.Text), strings.ToLower(b.Text)) })
	return list
}
