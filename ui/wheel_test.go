package ui

import (
	"fmt"
	"runtime"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

// wheelAt turns a wheel by one notch towards the user where the middle of o is, as the
// toolkit does: what lies deepest there and scrolls at all hears of it.
func (s *stage) wheelAt(o fyne.CanvasObject) {
	s.t.Helper()
	const notch = -25 // of the toolkit
	at := fyne.CurrentApp().Driver().AbsolutePositionForObject(o).AddXY(o.Size().Width/2, o.Size().Height/2)
	test.Scroll(s.win.win.Canvas(), at, 0, notch)
}

func TestANotchOfTheWheelScrolls100Pixels(t *testing.T) {
	if runtime.GOOS == "darwin" {
		t.Skip("the system says how far")
	}
	n := newFakeNode()
	lobby(n, 200)
	for i := range 40 {
		n.view.Rooms = append(n.view.Rooms, chat.Room{ID: fmt.Sprint(i), Name: fmt.Sprint("room ", i), State: chat.Joined})
	}
	s := newStage(t, n)
	s.until("a page", func() bool { return len(s.win.shown.messages) > 0 })
	l := s.win.list
	l.jump(20)
	before := s.top(l.rows[22].key)
	s.wheelAt(l)
	if moved := before - s.top(l.rows[22].key); !near(moved, 100) {
		t.Errorf("the messages move by %.0f", moved)
	}
	s.wheelAt(s.win.rooms.list)
	if moved := s.win.rooms.list.GetScrollOffset(); !near(moved, 100) {
		t.Errorf("the conversations move by %.0f", moved)
	}
	s.win.win.Resize(fyne.NewSize(900, 420))
	s.win.dialogs.showShortcuts()
	body := onTop[*scroll](s)[0]
	s.wheelAt(body)
	if moved := body.Offset.Y; !near(moved, 100) {
		t.Errorf("a sheet moves by %.0f", moved)
	}
}
