package messages

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
)

// mouse is a hand on the mouse, over a list.
type mouse struct {
	t    *testing.T
	list *List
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
					return fyne.NewPos(s.Top.X+kit.PadBubbleSide+r.X+r.Edge(from, s.Size), y+s.textTop(l.Metrics)+s.Lines[n].Y+5)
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

func (m mouse) drag(to fyne.Position) {
	m.list.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: to}})
}

// selects drags from the beginning of one text to the end of another.
func (m mouse) selects(from, to string) {
	m.t.Helper()
	m.later()
	m.down(m.over(from, false), 0)
	m.drag(m.over(to, true))
	m.up()
	m.list.DragEnd()
}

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

func said(texts ...string) []chat.Message {
	ms := fakenode.Messages(len(texts))
	for i := range ms {
		ms[i].Text = texts[i]
	}
	return ms
}

func TestTextIsSelectedWithTheMouse(t *testing.T) {
	l, _ := newListWindow(t)
	m := mouse{t, l}
	l.SetRows(rowsOf(said("the first words", "a second\nline here, with **bold** words", "third שלום עולם yes", "**")), false, false)
	want := func(what, text string) {
		t.Helper()
		if got := l.SelectedText(); got != text {
			t.Errorf("%s: selected %q, want %q", what, got, text)
		}
	}
	m.selects("first", "wor")
	want("within a line", "first wor")
	m.selects("here", "bol")
	want("over a mark", "here, with **bol")
	m.down(m.over("line", false), fyne.KeyModifierShift)
	m.up()
	want("Shift and a click before it", "line ")
	m.selects("second", "line")
	want("over a line break", "second\nline")
	m.selects("third", "שלום")
	want("words from the right", "third שלום")
	m.clicks(m.over("econd", false), 1)
	want("a click", "")
	m.clicks(m.over("ere, with", false), 2)
	want("a double click", "here")
	m.clicks(m.over("ere, with", false), 3)
	want("three clicks", "line here, with **bold** words")
	m.clicks(m.over("ere, with", false), 4)
	want("four clicks", "a second\nline here, with **bold** words")

	m.later()
	m.down(m.over("econd", false), 0)
	m.up()
	m.down(m.over("econd", false), 0)
	m.drag(m.over("ine here", false))
	m.up()
	want("a double click that is dragged", "second\nline")
	if !l.Unselect() || l.Unselect() {
		t.Error("the selection does not end once")
	}
	want("its end", "")
}

func TestSeveralMessagesAreCopiedWithNamesAndTimes(t *testing.T) {
	l, win := newListWindow(t)
	m := mouse{t, l}
	all := said("one and two", "three", "four and five", "six")
	all[1].Kind = chat.KindJoined
	l.SetRows(rowsOf(all), false, false)
	m.selects("two", "four")
	const want = "Alice, [2026-11-20 09:00]\ntwo\n\nBob, [2026-11-20 09:06]\nfour"
	clipboard := fyne.CurrentApp().Clipboard()
	copied := func() string {
		clipboard.SetContent("")
		l.TypedShortcut(&fyne.ShortcutCopy{Clipboard: clipboard})
		return clipboard.Content()
	}
	if got := copied(); got != want {
		t.Errorf("copied %q, want %q", got, want)
	}

	// It stays while messages arrive, and become final, and the view moves.
	fakenode.Finalize(&all[0], 1)
	l.SetRows(rowsOf(append(all, fakenode.Messages(60)[4:]...)), false, false)
	win.Resize(fyne.NewSize(400, 300))
	l.ScrollBy(-2000)
	if got := copied(); got != want {
		t.Errorf("later it copies %q, want %q", got, want)
	}
	if len(l.Selection.layer.Objects) != 0 {
		t.Error("marks are drawn out of view")
	}
	l.Jump(0)
	if len(l.Selection.layer.Objects) != 2 {
		t.Errorf("%d marks are drawn, want 2", len(l.Selection.layer.Objects))
	}
	if !l.IsSelected(all[0].ID) || l.IsSelected(all[3].ID) {
		t.Error("which messages are selected is not known")
	}
	l.SetRows(rowsOf(fakenode.Messages(60)[30:]), true, false)
	if got := copied(); got != want {
		t.Errorf("far from its messages it copies %q, want %q", got, want)
	}
	l.Clear(true)
	if got := copied(); got != "" {
		t.Errorf("another room copies %q", got)
	}
}

func TestDraggingBeyondTheEdgeScrolls(t *testing.T) {
	l, _ := newListWindow(t)
	m := mouse{t, l}
	l.SetRows(rowsOf(fakenode.Messages(100)), false, false)
	var then func()
	l.later = func(_ time.Duration, f func()) { then = f }
	i, y := l.rowAt(250)
	s := l.Shape(i)
	at := fyne.NewPos(s.Top.X+20, y+s.textTop(l.Metrics)+4)
	m.down(at, 0)
	m.drag(fyne.NewPos(at.X, -60))
	top := l.Anchor
	for range 40 { // the pointer rests there
		then()
	}
	if l.Anchor >= top-5 {
		t.Errorf("the view went from row %d to %d only", top, l.Anchor)
	}
	from, to, ok := l.selected()
	if !ok || from.row > l.Anchor+1 || to.row != i {
		t.Errorf("selected are rows %d to %d, want %d to %d", from.row, to.row, l.Anchor, i)
	}
	m.up()
	top, then = l.Anchor, nil
	l.autoScroll()
	if then != nil || l.Anchor != top {
		t.Error("it scrolls on after the button was let go")
	}
}

// Clicks that follow each other open a link once, and a link that is part of a
// selection is not opened.
func TestSelectingOpensNoLink(t *testing.T) {
	l, _ := newListWindow(t)
	m := mouse{t, l}
	opened := 0
	l.OnLink = func(string) { opened++ }
	l.SetRows(rowsOf(said("see example.org/x now")), false, false)
	m.clicks(m.over("ample.org", false), 2)
	if opened != 1 || l.SelectedText() != "example" {
		t.Errorf("two clicks opened it %d times and selected %q", opened, l.SelectedText())
	}
	m.selects("see", "now")
	if opened != 1 {
		t.Error("dragging opened it")
	}
}
