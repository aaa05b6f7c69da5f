package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
)

func (s *stage) key(name fyne.KeyName, modifier fyne.KeyModifier) {
	s.win.room.Editor.Field.TypedShortcut(&desktop.CustomShortcut{KeyName: name, Modifier: modifier})
}

// elsewhere changes something outside the open room and waits until it is shown.
func (s *stage) elsewhere(n *fakenode.Node) {
	n.Mu.Lock()
	n.State.Online = 7
	n.Mu.Unlock()
	n.Signal()
	s.Until("the change", func() bool { return s.win.shown.View.Online == 7 })
}

func press(e fyne.Focusable, names ...fyne.KeyName) {
	for _, n := range names {
		e.TypedKey(&fyne.KeyEvent{Name: n})
	}
}

func TestReplyReferencesMessageAndQuoteClickJumpsToIt(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 2000)
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) == present.PageMessages })
	s.win.room.Editor.StartReply(s.win.shown.Message("m/1990"))
	if !s.win.room.Editor.Reply.Root.Visible() || s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Fatal("an answer does not begin in the composer, below what is answered")
	}
	test.Type(s.win.room.Editor.Field, "quite so")
	press(s.win.room.Editor.Field, fyne.KeyReturn)
	s.Until("the answer", func() bool { return s.win.shown.Messages[len(s.win.shown.Messages)-1].ReplyTo == "m/1990" })
	if s.win.room.Editor.Reply.Root.Visible() {
		t.Error("the answer is sent, and still being written")
	}
	// An answer to a message that is not held.
	n.Mu.Lock()
	far := fakenode.Message(2001, "Bob")
	far.ReplyTo = "m/77"
	n.Messages["lobby"] = append(n.Messages["lobby"], far)
	n.Mu.Unlock()
	n.Signal()
	s.Until("the quote", func() bool { return s.win.shown.Rows[len(s.win.shown.Rows)-1].Quote.ID == "m/77" })
	l := s.win.room.List
	last := l.Rows[len(l.Rows)-1]
	if want := markup.VisibleLine(markup.Cut(fakenode.Message(77, "").Text, 160)); last.Quote.Text != want {
		t.Errorf("quote = %q, want %q", last.Quote.Text, want)
	}
	i := len(l.Rows) - 1
	y := float32(0)
	for _, e := range l.VisibleEdges() {
		if e.Key == last.Key {
			y = e.Bottom - l.Height(i)
		}
	}
	shape := l.Shape(i)
	l.Tapped(&fyne.PointEvent{Position: fyne.NewPos(shape.Top.X+20, y+shape.QuoteTop(l.Metrics)+4)})
	s.Until("the origin", func() bool { return l.Lit == "m/77" })
	if e := l.VisibleEdges(); l.Stuck || !slices.ContainsFunc(e, func(e messages.Edge) bool { return e.Key == "m/77" }) {
		t.Error("the answered message is not in view")
	}
	s.elsewhere(n) // does not take the reader away
	if l.Lit != "m/77" || l.Stuck {
		t.Error("the reader was taken away")
	}
	press(s.win.room.Editor.Field, fyne.KeyEscape, fyne.KeyEscape)
	s.Until("the newest", func() bool { return l.Stuck && l.Rows[len(l.Rows)-1].Key == far.ID })
}

func TestEscapeClosesSearchBeforeCancellingReply(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	s := newStage(t, n)
	s.Until("five messages", func() bool { return len(s.win.shown.Messages) == 5 })
	s.win.room.Editor.StartReply(s.win.shown.Message("m/1"))
	s.key(fyne.KeyF, fyne.KeyModifierShortcutDefault)
	if !s.win.room.Search.InRoom.Root.Visible() {
		t.Fatal("Ctrl+F does not search")
	}
	press(s.win.room.Search.InRoom.Entry, fyne.KeyEscape)
	if s.win.room.Search.InRoom.Root.Visible() || !s.win.room.Editor.Reply.Root.Visible() {
		t.Fatal("Escape leaves the search alone")
	}
	press(s.win.room.Editor.Field, fyne.KeyEscape)
	if s.win.room.Editor.Reply.Root.Visible() {
		t.Error("Escape does not leave the answer")
	}
}

func TestSearchFindsAsOneTypesAndGoesToTheMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 1000)
	n.Messages["lobby"][120].Text = "Where is the Lighthouse keeper?"
	n.Messages["lobby"][700].Text = "the lighthouse, again"
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) == present.PageMessages })
	s.win.pages.openFinder()
	test.Type(s.win.room.Search.InRoom.Entry, "lighth")
	s.Until("two hits", func() bool { return len(s.win.room.Search.InRoom.Items) == 2 })
	if item := s.win.room.Search.InRoom.Items[1]; drawtest.InBold(item.Text, item.Query) != "Lighth" || item.Text != n.Messages["lobby"][120].Text {
		t.Errorf("hit %q in %q", drawtest.InBold(item.Text, item.Query), item.Text)
	}
	press(s.win.room.Search.InRoom.Entry, fyne.KeyDown, fyne.KeyReturn)
	s.Until("the older hit", func() bool { return s.win.room.List.Lit == "m/120" })
	press(s.win.room.Search.InRoom.Entry, fyne.KeyUp, fyne.KeyReturn)
	s.Until("the newer hit", func() bool { return s.win.room.List.Lit == "m/700" })
	press(s.win.room.Search.InRoom.Entry, fyne.KeyDown, fyne.KeyReturn)
	s.Until("the older hit again", func() bool { return s.win.room.List.Lit == "m/120" })
	test.Type(s.win.room.Search.InRoom.Entry, "ouse")
	press(s.win.room.Search.InRoom.Entry, fyne.KeyReturn) // before there is an answer
	s.Until("what is found first", func() bool { return s.win.room.List.Lit == "m/700" })
	test.Type(s.win.room.Search.InRoom.Entry, " tower")
	s.Until("nothing", func() bool {
		return len(s.win.room.Search.InRoom.Items) == 0 && s.win.room.Search.InRoom.None.Visible()
	})
}

func TestAltArrowsAndCtrlKSwitchRooms(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	s := newStage(t, n)
	in := func(room string) func() bool { return func() bool { return s.loadedRoom() == room } }
	s.Until("the first room", in("a"))
	s.key(fyne.KeyDown, fyne.KeyModifierAlt)
	s.Until("the second room", in("b"))
	s.key(fyne.KeyUp, fyne.KeyModifierAlt)
	s.Until("the first room", in("a"))
	s.key(fyne.KeyUp, fyne.KeyModifierAlt) // there is none above
	s.key(fyne.KeyK, fyne.KeyModifierShortcutDefault)
	e, ok := s.win.win.Canvas().Focused().(*kit.PickerEntry)
	if !ok {
		t.Fatal("Ctrl+K does not offer rooms")
	}
	test.Type(e, "WALK")
	if len(e.Picker.Items) != 1 || e.Picker.Items[0].Title != "Sunday walk" {
		t.Fatalf("rooms offered for WALK: %v", e.Picker.Items)
	}
	press(e, fyne.KeyReturn)
	s.Until("the third room", in("c"))
	s.key(fyne.KeyK, fyne.KeyModifierShortcutDefault)
	e = s.win.win.Canvas().Focused().(*kit.PickerEntry)
	test.Type(e, "harbour")
	s.Until("what was said elsewhere", func() bool { return len(e.Picker.Items) == 1 })
	press(e, fyne.KeyReturn)
	s.Until("the message in the first room", func() bool { return s.loadedRoom() == "a" && s.win.room.List.Lit == "m/2" })
}

func TestUnreadLineIsAboveFirstUnreadMessage(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n) // room b has 40 messages, 3 of them unread
	for i := range n.Messages["b"] {
		n.Messages["b"][i].Mine = false
	}
	s := newStage(t, n)
	line := func() string {
		for i, r := range s.win.shown.Rows {
			if r.Kind == rowview.RowUnread {
				return s.win.shown.Rows[i+1].Key
			}
		}
		return ""
	}
	say := func(i int) {
		n.Mu.Lock()
		n.Messages["b"] = append(n.Messages["b"], fakenode.Message(i, "Bob"))
		n.Mu.Unlock()
		n.Signal()
		s.Until("a message", func() bool { return s.win.shown.Message(fakenode.Message(i, "").ID) != nil })
	}
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" && len(s.win.shown.Messages) == 40 })
	if got := line(); got != "m/37" {
		t.Errorf("the line is above %q, want m/37", got)
	}
	say(40)
	if got := line(); got != "m/37" || s.win.room.Newest.Visible() {
		t.Errorf("what is seen to come has the line above %q, want m/37 still", got)
	}
	s.win.room.List.ScrollBy(900)
	n.Mu.Lock()
	n.State.Rooms[1].Unread = 1
	n.Mu.Unlock()
	say(41)
	if got := line(); got != "m/41" {
		t.Errorf("what came while history was read has the line above %q, want m/41", got)
	}
	if !s.win.room.Newest.Visible() || s.win.room.Newest.Label != "1 new" {
		t.Errorf("the way to the newest says %q", s.win.room.Newest.Label)
	}
	s.win.room.Editor.Send("seen")
	s.Until("no line", func() bool { return line() == "" && s.win.room.List.Stuck })
}

func TestReadMarkIsResentWhenMessagesBecomeFinal(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	s := newStage(t, n)
	s.Until("the mark in the tail", func() bool { return slices.Equal(n.CallsWithPrefix("read"), []string{"read lobby 01000000000040"}) })
	n.Mu.Lock()
	for i := range n.Messages["lobby"] {
		fakenode.Finalize(&n.Messages["lobby"][i], uint64(i)+1)
	}
	n.Mu.Unlock()
	n.Signal()
	s.Until("the mark among the final", func() bool { return slices.Contains(n.CallsWithPrefix("read"), "read lobby 000000000000000005") })
	s.elsewhere(n)
	if got := n.CallsWithPrefix("read"); len(got) != 2 {
		t.Errorf("told %q; nothing changed after the second", got)
	}
}

func TestBannerFollowsRoomWaitingState(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	n.State.Rooms[0].Waiting = chat.Waiting{Reason: chat.WaitDiffers, Index: 3}
	s := newStage(t, n)
	s.Until("the strip", s.win.room.Waiting.Root.Visible)
	if got := s.win.room.Waiting.Text.String(); got != phrase.WaitDiffers {
		t.Errorf("strip = %q", got)
	}
	n.Mu.Lock()
	n.State.Rooms[0].Waiting = chat.Waiting{}
	n.Mu.Unlock()
	n.Signal()
	s.Until("no strip", func() bool { return !s.win.room.Waiting.Root.Visible() })
}

func TestRestoredDraftHasCaretAtEnd(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	s := newStage(t, n)
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	test.Type(s.win.room.Editor.Field, "half a thought")
	s.key(fyne.KeyDown, fyne.KeyModifierAlt)
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" })
	s.key(fyne.KeyUp, fyne.KeyModifierAlt)
	s.Until("the first room again", func() bool { return s.loadedRoom() == "a" })
	test.Type(s.win.room.Editor.Field, ", the other half")
	if got := s.win.room.Editor.Field.Text; got != "half a thought, the other half" {
		t.Errorf("the composer holds %q", got)
	}
}

func TestTabLeavesComposerAndClosingSheetRefocusesIt(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	s := newStage(t, n)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" })
	c := s.win.win.Canvas()
	if s.win.room.Editor.Field.AcceptsTab() {
		t.Error("Tab does not lead out of the composer")
	}
	c.Focus(s.win.room.Header.Invite)
	press(s.win.room.Header.Invite, fyne.KeyReturn)
	s.Until("the invite", func() bool { return c.Overlays().Top() != nil })
	press(c.Focused(), fyne.KeyEscape)
	if c.Overlays().Top() != nil || c.Focused() != s.win.room.Editor.Field {
		t.Errorf("the cursor is in %T after the sheet", c.Focused())
	}
}

func TestUnfocusedTypingReachesComposerAfterSheetCloses(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	s := newStage(t, n)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" })
	c := s.win.win.Canvas()
	test.Tap(s.win.room.Header.Invite)
	s.Until("the invite", func() bool { return c.Overlays().Top() != nil })
	c.Unfocus()
	c.OnTypedRune()('x')
	if s.win.room.Editor.Field.Text != "" {
		t.Error("what is typed into a sheet goes into the composer below it")
	}
	c.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	c.Unfocus() // as a click beside everything does
	c.OnTypedRune()('y')
	if s.win.room.Editor.Field.Text != "y" || c.Focused() != s.win.room.Editor.Field {
		t.Errorf("the composer holds %q, the cursor is in %T", s.win.room.Editor.Field.Text, c.Focused())
	}
}
