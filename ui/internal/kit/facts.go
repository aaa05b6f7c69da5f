package kit

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/text/markup"
)

// DrawFacts draws a paragraph of text followed by a table of labelled facts. Clicking a fact that links to a
// message calls jump with its ID.
func DrawFacts(s *Sketch, words string, facts []markup.Fact, jump func(id string)) {
	const gap, right = 6, 14
	width := s.Width - right
	if words != "" {
		s.Prose(words, Ink{Size: TextSizeBody, Color: theme.ColorNameForeground}, 0, width)
		s.Y += 14
	}
	below := s.Y // bottom of the last label
	for _, f := range facts {
		if f.Label != "" || f == (markup.Fact{}) {
			s.Y = max(s.Y, below)
		}
		if f == (markup.Fact{}) {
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
