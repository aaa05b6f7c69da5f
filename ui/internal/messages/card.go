package messages

import (
	"fyne.io/fyne/v2"

	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/kit"
)

// A card, such as a poll, is drawn in its bubble instead of the text.

// layCard measures the card, and returns its width.
func (s *Shape) layCard(room float32) float32 {
	d := cards.Draw(s.row.Card, min(room, cards.Width()), cards.LocalState{})
	s.card = d.Y
	s.cardWidth = d.Width
	s.cardSpots = d.Spots
	return d.Width
}

func (s *Shape) cardCorner(m Metrics) fyne.Position {
	return fyne.NewPos(s.Top.X+kit.PadBubbleSide, s.ChipsTop(m)-s.card)
}

// cardSpotAt returns the card's clickable region at a point in the row, or nil.
func (s *Shape) cardSpotAt(at fyne.Position, m Metrics) *cards.Spot {
	if i := cards.SpotAt(s.cardSpots, at.Subtract(s.cardCorner(m))); i >= 0 {
		return &s.cardSpots[i]
	}
	return nil
}

func (v *rowView) bindRowCard(s *Shape, m Metrics) {
	if s.cardWidth > 0 {
		at := s.cardCorner(m)
		v.card = cards.Draw(s.row.Card, s.cardWidth, v.state.card)
		v.show(kit.Bare(v.card.Objects...), at.X, at.Y, s.cardWidth, s.card)
	}
}

// Redraw updates the checkboxes and countdowns of the visible cards.
func (l *List) Redraw() {
	for _, v := range l.Views {
		look := l.Cards.LocalState(v.row.Card)
		if look != v.state.card && !v.card.Tick(look) {
			l.draw(l.Anchor, l.Anchor+len(l.Views), l.Offset)
			return
		}
		v.state.card = look
	}
}
