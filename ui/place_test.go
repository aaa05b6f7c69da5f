package ui

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
)

// top is the upper edge of a row in view; it fails when there is none.
func (s *stage) top(key string) float32 {
	s.t.Helper()
	l := s.win.room.List
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		if l.Rows[i].Key == key {
			return y
		}
		y += l.Height(i)
	}
	s.t.Fatalf("%s is not in view", key)
	return 0
}

func near(a, b float32) bool { return a-b < 2 && b-a < 2 }

func TestARoomOpensAtItsFirstUnreadMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 1000)
	n.State.Rooms[0].Unread, n.State.Rooms[0].FirstUnread = 400, "m/600"
	s := newStage(t, n)
	s.Until("the unread line", func() bool { return s.win.room.List.Last > 0 })
	l := s.win.room.List
	if y := s.top(rowview.UnreadKey); !near(y, l.Size().Height/3) || l.Stuck {
		t.Errorf("the unread line is at %.1f of %.1f", y, l.Size().Height)
	}
	if i := slices.IndexFunc(l.Rows, func(r rowview.Row) bool { return r.Kind == rowview.RowUnread }); l.Rows[i+1].Key != "m/600" {
		t.Errorf("it is above %s", l.Rows[i+1].Key)
	}
	// What came into view was read, and nothing below.
	readTo := func() string {
		all := n.CallsWithPrefix("read")
		return strings.TrimPrefix(all[len(all)-1], "read lobby ")
	}
	lowest := func() string {
		return n.Messages["lobby"][present.IndexOf(n.Messages["lobby"], l.Rows[l.Last-1].Key)].Position
	}
	s.Until("the mark of what is in view", func() bool { return len(n.CallsWithPrefix("read")) > 0 && readTo() == lowest() })
	l.ScrollBy(-400)
	s.Until("the mark of what was scrolled to", func() bool { return readTo() == lowest() })
	told := len(n.CallsWithPrefix("read"))
	l.ScrollBy(400)
	s.elsewhere(n)
	if got := n.CallsWithPrefix("read"); len(got) != told {
		t.Errorf("scrolling back is told too: %q", got)
	}
	s.elsewhere(n)
	if y := s.top(rowview.UnreadKey); !near(y, l.Size().Height/3) {
		t.Errorf("after a change the unread line is at %.1f", y)
	}
}

func TestARoomWithoutItsFirstUnreadMessageOpensAtItsEnd(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 50)
	n.State.Rooms[0].Unread, n.State.Rooms[0].FirstUnread = 4, "m/gone"
	s := newStage(t, n)
	s.Until("the end", func() bool {
		return s.win.room.List.Stuck && s.win.room.List.Last == len(s.win.room.List.Rows) && s.win.room.List.Last > 0
	})
}

func TestARoomOpensWhereItWasLeft(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	n.Messages["a"] = fakenode.Messages(1000)
	n.State.Rooms[1].FirstUnread = ""
	s := newStage(t, n)
	in := func(room string) func() bool {
		return func() bool { return s.loadedRoom() == room && len(s.win.room.List.Rows) > 0 }
	}
	s.Until("the first room", in("a"))
	s.win.room.GoTo("m/300")
	s.Until("the past", func() bool { return s.win.room.List.Lit == "m/300" })
	s.win.room.List.ScrollBy(77)
	at := s.top("m/300")
	s.win.openRoom("b")
	s.Until("the other room", in("b"))
	if !s.win.room.List.Stuck {
		t.Error("a room that was never read does not open at its end")
	}
	s.win.openRoom("a")
	s.Until("the first room again", in("a"))
	if now := s.top("m/300"); !near(now, at) || s.win.room.List.Lit != "" {
		t.Errorf("m/300 was left at %.1f and is at %.1f, lit %q", at, now, s.win.room.List.Lit)
	}
}

func TestCalendarJumpsToChosenDay(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 2000)
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) == present.PageMessages })
	l := s.win.room.List
	day := l.Rows[0].Day
	l.Jump(0)
	test.TapAt(l, fyne.NewPos(l.Size().Width/2, l.Offset+kit.PadGroup+6))
	if len(s.win.win.Canvas().Overlays().List()) == 0 {
		t.Fatal("a click on a day asks for none")
	}
	s.closeSheets()
	var chosen string
	c := kit.NewCalendar(fakenode.Start, fakenode.Start.AddDate(0, 0, 3), nil)
	first := slices.IndexFunc(n.Messages["lobby"], func(m chat.Message) bool { return locale.DayOf(m.Time) > locale.DayOf(fakenode.Start) })
	want := n.Messages["lobby"][first]
	c.Choose = func(at time.Time) {
		chosen = locale.DayOf(at)
		s.win.session.GoToPage(chat.PageQuery{At: at})
	}
	press := func(text string) {
		for _, o := range c.Days.Objects {
			if b, ok := o.(*kit.Button); ok && b.Text == text {
				test.Tap(b)
			}
		}
	}
	press(fmt.Sprint(fakenode.Start.Day() + 4)) // in the future
	if chosen != "" {
		t.Errorf("a day that has not come, %s, can be chosen", chosen)
	}
	press(fmt.Sprint(want.Time.Day()))
	if chosen != locale.DayOf(want.Time) {
		t.Fatalf("chose %q, want %s", chosen, locale.DayOf(want.Time))
	}
	if chosen == day {
		t.Fatalf("%s is the first day", day)
	}
	s.Until("the day", func() bool { // older messages may stand above it by now
		return slices.ContainsFunc(l.Rows, func(r rowview.Row) bool { return r.Day == chosen }) && near(s.top("day/"+want.ID), kit.PadList)
	})
}

func TestHomeEndAndScrollbarReachWholeHistory(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5000)
	for i := range 4990 {
		fakenode.Finalize(&n.Messages["lobby"][i], uint64(i)+1)
	}
	n.State.Rooms[0].Total, n.State.Rooms[0].FinalIndex = 5000, 4990
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) == present.PageMessages })
	l := s.win.room.List
	l.TypedKey(&fyne.KeyEvent{Name: fyne.KeyHome})
	s.Until("the beginning", func() bool { return l.Anchor == 0 && l.Rows[0].Key == "day/m/0" })
	if at := l.Bar.Position().Y; at != 0 {
		t.Errorf("at the beginning the bar is at %.1f", at)
	}
	half := fyne.NewPos(l.Size().Width-4, l.Size().Height/2)
	l.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: half}})
	l.DragEnd()
	s.Until("the middle", func() bool { return l.Before > 2400 && l.Before < 2600 })
	if d := l.Bar.Position().Y + l.Bar.Size().Height/2 - half.Y; d > 20 || d < -20 {
		t.Errorf("in the middle the bar is off by %.1f", d)
	}
	l.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd})
	s.Until("the end", func() bool { return l.Stuck && l.Rows[len(l.Rows)-1].Key == "m/4999" })
	if end := l.Bar.Position().Y + l.Bar.Size().Height; !near(end, l.Size().Height) {
		t.Errorf("at the end the bar ends at %.1f of %.1f", end, l.Size().Height)
	}
}

func TestComposerReportsTypingAndShowsBytesLeftNearLimit(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 3)
	s := newStage(t, n)
	s.Until("three messages", func() bool { return len(s.win.shown.Messages) == 3 })
	if len(n.CallsWithPrefix("typing")) != 0 {
		t.Error("nobody writes yet")
	}
	test.Type(s.win.room.Editor.Field, "hi")
	s.Until("the node to know", func() bool { return slices.Contains(n.CallsWithPrefix("typing"), "typing lobby") })
	if s.win.room.Editor.Left.Root.Visible() {
		t.Error("two letters are counted")
	}
	s.win.room.Editor.Field.SetText(strings.Repeat("x", composer.MaxComposerBytes-1))
	if !s.win.room.Editor.Left.Root.Visible() || s.win.room.Editor.Left.Text.Text != "1 byte left" {
		t.Errorf("near the limit the counter says %q", s.win.room.Editor.Left.Text.Text)
	}
	s.win.room.Editor.Field.SetText("")
	if s.win.room.Editor.Left.Root.Visible() {
		t.Error("an empty composer is counted")
	}
}

func TestALinkToARoomAsksWhetherToJoin(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 3)
	s := newStage(t, n)
	s.Until("three messages", func() bool { return len(s.win.shown.Messages) == 3 })
	s.win.room.OpenLink("Tertulia:abcdefgh")
	if len(n.CallsWithPrefix("join")) != 0 || len(s.win.win.Canvas().Overlays().List()) != 1 {
		t.Fatal("a link joins without asking")
	}
}

// Messages of two rooms may have one ID.
func TestSwitchingRoomsDoesNotMarkUnseenMessagesRead(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	n.Messages["a"], n.Messages["b"] = fakenode.Messages(60), fakenode.Messages(60)
	n.State.Rooms[1].Unread, n.State.Rooms[1].FirstUnread = 59, "m/1"
	s := newStage(t, n)
	s.Until("the end of the first room", func() bool { return s.loadedRoom() == "a" && s.win.room.List.Stuck && len(s.win.room.List.Rows) > 0 })
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" && len(s.win.room.List.Rows) > 0 })
	s.elsewhere(n)
	if last := n.Messages["b"][59].Position; slices.Contains(n.CallsWithPrefix("read"), "read b "+last) {
		t.Error("what is far below the view counts as read")
	}
}
