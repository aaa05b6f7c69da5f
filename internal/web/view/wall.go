package view

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/cardview"
)

// wallLines is how many items of a list a wall shows.
const wallLines = 4

// Wall is all that a projector shows.
type Wall struct {
	Room    string           `json:"room"`
	Address string           `json:"address,omitempty"`
	QR      []string         `json:"qr,omitempty"`
	Poll    *cardview.View   `json:"poll,omitempty"`
	Lists   []*cardview.View `json:"lists,omitempty"`
}

// SetCards chooses among cards, which are oldest first: the newest open one of each type, or else the poll that
// closed last.
func (w *Wall) SetCards(cards []chat.Card, r cardview.Reader) {
	chosen := map[chat.CardType]*chat.Card{}
	for i := range cards {
		c := &cards[i]
		if was := chosen[c.Type]; !c.Closed || c.Type == chat.CardPoll && (was == nil || closedLater(c, was)) {
			chosen[c.Type] = c
		}
	}
	w.Poll, w.Lists = onWall(chosen[chat.CardPoll], r, chat.MaxOptions), nil
	lists := cardview.Lists()
	slices.SortStableFunc(lists, func(a, b *cardview.List) int { return a.Wall - b.Wall })
	for _, l := range lists {
		if v := onWall(chosen[l.Type], r, wallLines); v != nil {
			w.Lists = append(w.Lists, v)
		}
	}
}

// closedLater compares a closed card with an older one. A close that is not final has no place yet.
func closedLater(c, older *chat.Card) bool {
	return older.Closed && (c.Index == 0 || older.Index > 0 && c.Index > older.Index)
}

// onWall draws the first lines of a card, without the names of voters and without controls.
func onWall(c *chat.Card, r cardview.Reader, lines int) *cardview.View {
	if c == nil {
		return nil
	}
	bare := *c
	bare.Missing, bare.Items = nil, slices.Clone(c.Items)
	for i := range bare.Items {
		bare.Items[i].People = nil
	}
	v := cardview.Whole(&bare, r)
	v.Items = slices.DeleteFunc(v.Items, func(i cardview.Item) bool { return i.Faint })
	if v.Items = v.Items[:min(len(v.Items), lines)]; c.Type != chat.CardPoll {
		v.Notes = nil
	}
	return v
}
