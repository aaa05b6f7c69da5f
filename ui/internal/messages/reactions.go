package messages

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Reactions are drawn below a message's text as chips, each with an emoji and a count. Clicking a chip
// toggles the user's reaction. A last chip counts the replies, and lists them.

const (
	chipPad float32 = 7 // between the edge of a reaction and its content
	chipGap float32 = 4 // between chips
)

// Chip is the layout of one reaction below a message.
type Chip struct {
	Emoji, text string
	names       string
	mine        bool
	Replies     bool          // the chip counts the replies
	At          fyne.Position // relative to the bottom of the text
	width       float32
}

// layChips wraps the reactions into lines no wider than room. It returns the widths of the longest and the
// last line.
func (s *Shape) layChips(room float32, m Metrics) (widest, last float32) {
	s.Chips = nil
	for r := range s.row.Reactions.All() {
		s.Chips = append(s.Chips, Chip{Emoji: r.Emoji, text: r.Emoji + " " + r.Count, mine: r.Mine, names: r.Names})
	}
	if s.row.Replies != "" {
		s.Chips = append(s.Chips, Chip{text: s.row.Replies, Replies: true})
	}
	if s.Chips == nil {
		return 0, 0
	}
	at := fyne.NewPos(0, chipGap)
	for i := range s.Chips {
		c := &s.Chips[i]
		c.width = typeset.TextWidth(c.text, kit.TextSizeSmall, fyne.TextStyle{}) + 2*chipPad
		if at.X > 0 && at.X+c.width > room {
			at = fyne.NewPos(0, at.Y+s.chipHeight(m)+chipGap)
		}
		c.At = at
		last = at.X + c.width
		at.X, widest = last+chipGap, max(widest, last)
	}
	s.chipsHeight = at.Y + s.chipHeight(m) + chipGap/2
	return widest, last
}

func (s *Shape) chipHeight(m Metrics) float32 { return m.small + 6 }

// ChipsTop returns the y of the reactions within the row.
func (s *Shape) ChipsTop(m Metrics) float32 {
	y := s.textTop(m) + s.text + s.card
	if s.Fold != "" {
		y += m.body
	}
	return y
}

// chipAt returns the reaction at a place in the row, or nil.
func (s *Shape) chipAt(at fyne.Position, m Metrics) *Chip {
	x, y := at.X-s.Top.X-kit.PadBubbleSide, at.Y-s.ChipsTop(m)
	i := slices.IndexFunc(s.Chips, func(c Chip) bool {
		withinX := x >= c.At.X && x < c.At.X+c.width
		withinY := y >= c.At.Y && y < c.At.Y+s.chipHeight(m)
		return withinX && withinY
	})
	if i < 0 {
		return nil
	}
	return &s.Chips[i]
}

func (v *rowView) bindChips(s *Shape, m Metrics) {
	x := s.Top.X + kit.PadBubbleSide
	y := s.ChipsTop(m)
	height := s.chipHeight(m)
	for i := range s.Chips {
		c := &s.Chips[i]
		ground, ink := theme.ColorNameHover, kit.ColorText
		if c.mine {
			ground, ink = theme.ColorNamePrimary, theme.ColorNameForegroundOnPrimary
		} else if c.Replies {
			ink = theme.ColorNameHyperlink
		}
		v.show(v.patch(ground, height/2), x+c.At.X, y+c.At.Y, c.width, height)
		label := v.word(c.text, kit.TextSizeSmall, theme.Color(ink), fyne.TextStyle{})
		v.show(label, x+c.At.X+chipPad, y+c.At.Y+3, c.width-2*chipPad, m.small)
	}
}
