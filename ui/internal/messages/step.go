package messages

import (
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// Step moves the highlight to the next (1) or previous (-1) message and returns its key. With no highlight,
// stepping back starts at the last visible message. Stepping past the newest message clears the highlight and
// returns "".
func (l *List) Step(by int) string {
	if l.Lit == "" && by > 0 {
		return ""
	}
	i := l.Last
	for j := l.Anchor; j < l.Last; j++ {
		if l.Rows[j].Has(l.Lit) {
			i = j
		}
	}
	var stops []string
	at := -1
	if i < l.Last {
		stops = stepsOf(&l.Rows[i])
		at = max(slices.Index(stops, l.Lit), 0) + by
	}
	for at < 0 || at >= len(stops) {
		i += by
		if i < 0 {
			return l.Lit // stay on the first message
		}
		if i >= len(l.Rows) {
			l.ClearHighlight()
			return ""
		}
		stops, at = stepsOf(&l.Rows[i]), 0
		if by < 0 {
			at = len(stops) - 1
		}
	}
	l.Lit = stops[at]
	l.reveal(i)
	return l.Lit
}

// stepsOf is like stopsOf, but leaves out system lines, which cannot be replied to.
func stepsOf(r *rowview.Row) []string {
	if r.Kind == rowview.RowSystem {
		return nil
	}
	return stopsOf(r)
}

// stopsOf returns the IDs of the individually selectable messages in a row.
func stopsOf(r *rowview.Row) []string {
	if r.Kind == rowview.RowSystem {
		return []string{r.Key}
	}
	return slices.Collect(r.IDs())
}

// reveal scrolls just enough to bring row i into view.
func (l *List) reveal(i int) {
	y := l.Offset
	for j := l.Anchor; j < i; j++ {
		y += l.Height(j)
	}
	for j := i; j < l.Anchor; j++ {
		y -= l.Height(j)
	}
	room := max(l.Size().Height-kit.PadList-l.Height(i), kit.PadList)
	switch {
	case y < kit.PadList:
		l.ScrollBy(kit.PadList - y)
	case y > room:
		l.ScrollBy(room - y)
	default:
		l.relayout()
	}
}

// Corner returns the top left corner of a message's bubble, or the zero position if it is not visible.
func (l *List) Corner(key string) (at fyne.Position) {
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		if l.Rows[i].Has(key) {
			return l.Shape(i).Top.AddXY(0, y)
		}
		y += l.Height(i)
	}
	return at
}
