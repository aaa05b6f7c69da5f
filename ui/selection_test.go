package ui

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/internal/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
)

// mouse is a hand on the mouse, over a list.
type mouse struct {
	t    *testing.T
	list *messages.List
}

// over is where a text is drawn: its first letter's left edge, or behind the text.
func (m mouse) over(text string, behind bool) fyne.Position {
	m.t.Helper()
	l := m.list
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		s := l.Shape(i)
		for n := range s.Lines {
			for j := range s.Lines[n].Runs {
				r := &s.Lines[n].Runs[j]
				if from := strings.Index(r.Text, text); from >= 0 {
					if behind {
						from += len(text)
					}
					return fyne.NewPos(s.Top.X+kit.PadBubbleSide+r.X+r.Edge(from, s.Size), y+s.TextTop(l.Metrics)+s.Lines[n].Y+5)
				}
			}
		}
		y += s.Height
	}
	m.t.Fatalf("%q is not in view", text)
	return fyne.Position{}
}

func (m mouse) down(at fyne.Position, with fyne.KeyModifier) {
	m.list.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: at}, Button: desktop.MouseButtonPrimary, Modifier: with})
}

func (m mouse) up() { m.list.MouseUp(&desktop.MouseEvent{Button: desktop.MouseButtonPrimary}) }

// later makes the next click no double click.
func (m mouse) later() { m.list.Selection.Clicked = time.Time{} }

func (m mouse) clicks(at fyne.Position, times int) {
	m.later()
	for range times {
		m.down(at, 0)
		m.up()
		m.list.Tapped(&fyne.PointEvent{Position: at})
	}
}

// While the messages have the focus, what is typed or pasted goes into the composer.
func TestWritingAfterAClickOnAMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.Furnish(n)
	s := newStage(t, n)
	s.Until("the talk", func() bool { return len(s.win.shown.Messages) == len(fakenode.Talk()) })
	c, l := s.win.win.Canvas(), s.win.room.List
	clipboard := s.win.app.Clipboard()
	clipboard.SetContent("pasted")
	c.Focus(l)
	l.TypedShortcut(&fyne.ShortcutPaste{Clipboard: clipboard})
	c.Focus(l)
	l.TypedRune('!')
	if s.win.room.Editor.Field.Text != "pasted!" || c.Focused() != s.win.room.Editor.Field {
		t.Errorf("the composer has %q", s.win.room.Editor.Field.Text)
	}
	mouse{t, l}.clicks(mouse{t, l}.over("Hello everybody", false), 2)
	s.escape()
	if l.SelectedText() != "" {
		t.Error("Escape leaves the selection")
	}
}

// edges is where the lower edge of each message in view is.
func edges(l *messages.List) map[string]float32 {
	out := map[string]float32{}
	for _, e := range l.Reference() {
		out[e.Key] = e.Bottom
	}
	return out
}
