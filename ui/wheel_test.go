package ui

import (
	"fmt"
	"runtime"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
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
	n := fakenode.New()
	fakenode.Lobby(n, 200)
	for i := range 40 {
		n.State.Rooms = append(n.State.Rooms, chat.Room{ID: fmt.Sprint(i), Name: fmt.Sprint("room ", i), State: chat.Joined})
	}
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) > 0 })
	l := s.win.room.List
	l.Jump(20)
	before := s.top(l.Rows[22].Key)
	s.wheelAt(l)
	if moved := before - s.top(l.Rows[22].Key); !near(moved, 100) {
		t.Errorf("the messages move by %.0f", moved)
	}
	s.wheelAt(s.win.rooms.List)
	if moved := s.win.rooms.List.GetScrollOffset(); !near(moved, 100) {
		t.Errorf("the conversations move by %.0f", moved)
	}
	s.win.win.Resize(fyne.NewSize(900, 420))
	s.win.dialogs.settings.ShowShortcuts()
	body := sheetstest.OnTop[*kit.Scroll](s)[0]
	s.wheelAt(body)
	if moved := body.Offset.Y; !near(moved, 100) {
		t.Errorf("a sheet moves by %.0f", moved)
	}
}
