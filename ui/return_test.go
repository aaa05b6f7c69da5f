package ui

import (
	"bytes"
	"image"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

func (s *stage) visit(room string) {
	s.t.Helper()
	s.win.openRoom(room)
	s.Until("the room "+room, func() bool { return s.loadedRoom() == room })
}

// reopen looks at the room b, and returns to the room a.
func (s *stage) reopen() {
	s.t.Helper()
	s.visit("b")
	s.visit("a")
}

// onScreen is the upper edge of a row in the window.
func (s *stage) onScreen(key string) float32 {
	s.t.Helper()
	return s.win.app.Driver().AbsolutePositionForObject(s.win.room.List).Y + s.top(key)
}

// longRooms has the rooms a and b with 1,000 messages each.
func longRooms() *fakenode.Node {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	n.Messages["a"], n.Messages["b"] = fakenode.Messages(1000), fakenode.Messages(1000)
	return n
}

func (s *stage) goTo(id string) {
	s.t.Helper()
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	s.win.room.GoTo(id)
	s.Until(id, func() bool { return s.win.room.List.Lit == id })
}

func TestScrollPositionIsRestoredRegardlessOfPinAndAdviceBars(t *testing.T) {
	for name, c := range map[string]struct {
		pinned string
		advice bool
	}{"pin here": {pinned: "a"}, "pin there": {pinned: "b"}, "advice on return": {pinned: "a", advice: true}} {
		t.Run(name, func(t *testing.T) {
			n := longRooms()
			n.Messages[c.pinned][5].Pinned = true
			s := newStage(t, n)
			s.goTo("m/300")
			s.change(n, func(r *chat.Room) { r.LoneAdmin, r.Total = c.advice, 1000 })
			at := s.onScreen("m/300")
			if s.reopen(); !near(s.onScreen("m/300"), at) {
				t.Errorf("it was left at %.1f, and is at %.1f", at, s.onScreen("m/300"))
			}
			config := Config{Settings: stageSettings()}
			config.State = s.stateNow()
			s = newStageWith(t, n, config)
			s.untilInView("m/300")
			if now := s.onScreen("m/300"); !near(now, at) {
				t.Errorf("it was left at %.1f, and is at %.1f after a restart", at, now)
			}
		})
	}
}

func TestReopenedRoomRestoresPositionAmongUnreadMessages(t *testing.T) {
	n := longRooms()
	n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread = 994, "m/6" })
	s := newStage(t, n)
	s.goTo("m/600")
	at, read := s.onScreen("m/600"), len(n.CallsWithPrefix("read a"))
	s.reopen()
	if !near(s.onScreen("m/600"), at) || !s.win.room.Skipped.Visible() || s.win.room.List.Find(rowview.UnreadKey) >= 0 {
		t.Fatalf("it is at %.1f, not %.1f; the way back is shown: %t", s.onScreen("m/600"), at, s.win.room.Skipped.Visible())
	}
	s.visit("b")
	if said := n.CallsWithPrefix("read a"); len(said) != read {
		t.Errorf("the return has read %v", said[read:])
	}
	s.visit("a")
	test.Tap(s.win.room.Skipped)
	s.untilInView("m/6")

	s.visit("b")
	s.win.viewState.places["a"] = present.Place{ID: "m/gone"}
	if s.visit("a"); !slices.Contains(s.win.session.IdsInView(), "m/6") {
		t.Error("without its place, it does not open at the first unread message")
	}
}

func TestAdviceAppearsOnlyOnRoomOpenAndIsHiddenByWarning(t *testing.T) {
	n, s := inRooms(t)
	advice, trouble := s.win.room.Advice.Root, s.win.room.Waiting.Root
	if s.change(n, func(r *chat.Room) { r.LoneAdmin, r.Total = true, adviceAfter }); advice.Visible() {
		t.Error("it comes in the middle of a conversation")
	}
	if s.reopen(); !advice.Visible() {
		t.Fatal("it does not come on opening")
	}
	s.change(n, func(r *chat.Room) { r.Waiting.Reason = chat.WaitDiffers })
	if s.Until("the trouble", trouble.Visible); advice.Visible() {
		t.Error("it stays below the trouble")
	}
	s.change(n, func(r *chat.Room) { r.Waiting = chat.Waiting{} })
	if s.Until("its end", func() bool { return !trouble.Visible() }); advice.Visible() {
		t.Error("it comes back by itself")
	}
}

func TestTooltipsAreHiddenWhileSheetIsOpen(t *testing.T) {
	_, s := inRooms(t)
	content := s.win.win.Content().(*fyne.Container)
	tips := []*kit.Tip{s.win.room.List.Tip, content.Layout.(*kit.RootLayout).Tip}
	s.win.win.Canvas().Unfocus()
	capture := func() []byte { return s.win.win.Canvas().Capture().(*image.NRGBA).Pix }
	drawn := func(tip *kit.Tip) bool {
		without := capture()
		tip.Show("17:09", fyne.NewPos(90, 20), content)
		defer tip.Hide()
		return !bytes.Equal(capture(), without)
	}
	s.win.win.Resize(fyne.NewSize(800, 500))
	for _, covered := range []bool{false, true} {
		if covered {
			kit.NewSheet(s.win.win, "Title", "Close", "", kit.Bare(), nil).Show()
		}
		for i, tip := range tips {
			if drawn(tip) == covered {
				t.Errorf("tip %d, below a sheet: %t, drawn: %[2]t", i, covered)
			}
		}
	}
}

func TestTheTentativeMarkIsExplainedOnce(t *testing.T) {
	n, s := inRooms(t)
	bar := s.win.room.Advice
	changeNode(n, func() {
		messages := n.Messages["a"]
		for i := len(messages) - 2; i < len(messages); i++ {
			messages[i].State, messages[i].Index = chat.Tentative, 0
		}
	})
	s.Until("the mark", func() bool { return s.win.shown.Rows[len(s.win.shown.Rows)-1].Tentative })
	if bar.Root.Visible() {
		t.Error("a mark that is about to disappear is explained")
	}
	s.change(n, func(r *chat.Room) { r.Waiting = chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Bob"}} })
	s.Until("the explanation", bar.Root.Visible)
	if bar.Text.String() != phrase.TentativeAbout || s.win.room.Waiting.Root.Visible() {
		t.Fatalf("the advice is %q, and the banner %q", bar.Text.String(), s.win.room.Waiting.Text.String())
	}
	s.pictureIfWanted("tentative")
	if s.change(n, func(r *chat.Room) { r.Members++ }); !bar.Root.Visible() {
		t.Error("the explanation disappears while it is being read")
	}
	if s.reopen(); bar.Root.Visible() {
		t.Error("the explanation comes again")
	}
	if kept := s.stateNow(); restoreViewState(&kept).explainMark(bar, "a", true, true) {
		t.Error("the explanation comes again after a restart")
	}
}

func TestAnExplanationThatNobodySawComesAgain(t *testing.T) {
	_, s := inRooms(t)
	state, bar := s.win.viewState, s.win.room.Advice
	state.explainMark(bar, "a", true, false)
	if !state.explainMark(bar, "b", true, false) {
		t.Fatal("the explanation is used up by a window in the background")
	}
	if bar.Close.OnTapped(); state.explainMark(bar, "b", true, false) {
		t.Error("the explanation comes again after it was closed")
	}
}
