package messages

import (
	"fyne.io/fyne/v2"

	"tertulia/ui/internal/kit"
)

// Step lights up the message after the one that is lit, or the one before it where
// by is -1; without any, the last one in view. It returns its key, "" when there is
// no further one: then none is lit.
func (l *List) Step(by int) string {
	if l.Lit == "" && by > 0 {
		return ""
	}
	i := l.Last
	for j := l.Anchor; j < l.Last; j++ {
		if l.Rows[j].Key == l.Lit {
			i = j
		}
	}
	for i += by; i >= 0 && i < len(l.Rows) && !l.Rows[i].IsMessage(); {
		i += by
	}
	if i < 0 {
		return l.Lit // the first of all
	}
	if i >= len(l.Rows) {
		l.Unlight()
		return ""
	}
	l.Lit = l.Rows[i].Key
	l.reveal(i)
	return l.Lit
}

// reveal scrolls as far as it takes to have row i in view.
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
		l.settle()
	}
}

// Corner is where the bubble of a message in view begins, else the zero position.
func (l *List) Corner(key string) (at fyne.Position) {
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		if l.Rows[i].Key == key {
			return l.Shape(i).Top.AddXY(0, y)
		}
		y += l.Height(i)
	}
	return at
}
