package kit

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
)

// Fact is a line of a sheet that tells what is known of something; the zero
// fact parts groups of them.
type Fact struct {
	Label, Value string
	Jump         string // ID of the message that a click on the value goes to, "" = none
}

// FactsText is words and facts as text, to be sent to somebody.
func FactsText(words string, facts []Fact) string {
	var b strings.Builder
	b.WriteString(words)
	b.WriteString("\n\n")
	for _, f := range facts {
		switch {
		case f == Fact{}:
		case f.Label == "":
			b.WriteString("  " + f.Value)
		default:
			b.WriteString(f.Label + ": " + f.Value)
		}
		b.WriteString("\n")
	}
	return b.String()
}

// DrawFacts draws words and, below, the facts; jump is called with the message
// that is clicked.
func DrawFacts(s *Sketch, words string, facts []Fact, jump func(id string)) {
	const gap, right = 6, 14
	width := s.Width - right
	s.Prose(words, Ink{Size: TextSizeBody, Color: theme.ColorNameForeground}, 0, width)
	s.Y += 14
	below := s.Y // of the last label
	for _, f := range facts {
		if f.Label != "" || f == (Fact{}) {
			s.Y = max(s.Y, below)
		}
		if f == (Fact{}) {
			s.Y += gap
			continue
		}
		label := s.proseAt(f.Label, Ink{Size: TextSizeSmall, Color: ColorMuted}, 0, s.Y, sizeLabel-10)
		value := Ink{Size: TextSizeSmall, Color: theme.ColorNameForeground}
		if f.Jump != "" {
			value.Color = theme.ColorNameHyperlink
		}
		var inner Sketch
		high := inner.proseAt(cmp.Or(f.Value, "–"), value, 0, 0, width-sizeLabel)
		if f.Jump == "" {
			for _, o := range inner.Objects {
				o.Move(o.Position().AddXY(sizeLabel, s.Y))
				s.Objects = append(s.Objects, o)
			}
		} else {
			link := &Tappable{OnTap: func() { jump(f.Jump) }}
			link.Place = func(fyne.Size) []fyne.CanvasObject { return inner.Objects }
			link.ExtendBaseWidget(link)
			s.Add(link, sizeLabel, s.Y, width-sizeLabel, high)
		}
		if f.Label != "" {
			below = s.Y + label + gap
		}
		s.Y += high + gap
	}
	s.Y = max(s.Y, below)
}
