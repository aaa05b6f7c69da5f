package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/messages"
)

// While the messages have the focus, what is typed or pasted goes into the composer.
func TestTypingAndPastingInMessageListGoToComposer(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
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
	var at fyne.Position
	drawtest.Each(l, func(o fyne.CanvasObject) {
		if text, ok := o.(*canvas.Text); ok && strings.HasPrefix(text.Text, "Hello everybody") {
			where := s.win.app.Driver().AbsolutePositionForObject
			at = where(text).Subtract(where(l)).AddXY(1, 5)
		}
	})
	l.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: at}, Button: desktop.MouseButtonPrimary})
	l.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: at.AddXY(40, 0)}})
	l.MouseUp(&desktop.MouseEvent{Button: desktop.MouseButtonPrimary})
	l.DragEnd()
	if l.SelectedText() == "" {
		t.Fatal("dragging selects nothing")
	}
	s.escape()
	if l.SelectedText() != "" {
		t.Error("Escape leaves the selection")
	}
}

// edges is where the lower edge of each message in view is.
func edges(l *messages.List) map[string]float32 {
	out := map[string]float32{}
	for _, e := range l.VisibleEdges() {
		out[e.Key] = e.Bottom
	}
	return out
}
