package ui

import (
	"image/color"
	"reflect"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
)

type fixedVariant struct {
	fyne.Theme
	variant fyne.ThemeVariant
}

func (f fixedVariant) Color(name fyne.ThemeColorName, _ fyne.ThemeVariant) color.Color {
	return f.Theme.Color(name, f.variant)
}

// TestPictures draws the window, light and dark. With TERTULIA_SHOTS=DIR it
// leaves the pictures there.
func TestPictures(t *testing.T) {
	for name, variant := range map[string]fyne.ThemeVariant{"light": theme.VariantLight, "dark": theme.VariantDark} {
		t.Run(name, func(t *testing.T) {
			n := fakenode.New()
			s := newStage(t, n)
			s.win.app.Settings().SetTheme(fixedVariant{kit.NewTheme("system", "teal", locale.English), variant})
			s.Until("the name's step", s.win.onboarding.Root.Visible)
			s.picture(name + "-1-name")
			n.State.Username = "Ana"
			n.Signal()
			s.Until("the room's step", s.win.onboarding.Starting.Visible)
			s.picture(name + "-2-start")
			fakenode.Populate(n)
			n.Signal()
			s.Until("the talk", func() bool { return len(s.win.shown.Messages) == len(fakenode.Talk()) })
			s.picture(name + "-3-talk")
			s.win.notice.Info("Not sent yet.", "It goes out when a peer is back.")
			s.win.room.Editor.Field.SetText("A first line\nand a second one that somebody is still writing, so that the composer has to grow a little and wrap this text")
			s.picture(name + "-4-notice")
			s.win.notice.Hide()
			s.win.dialogs.rooms.AskNewRoom()
			s.picture(name + "-5-new")
			s.closeSheets()
			s.win.dialogs.invites.ShowLink(*s.room("a"))
			s.Until("the invite", s.SheetOpen)
			s.picture(name + "-6-invite")
			s.closeSheets()
			s.win.dialogs.members.ShowMembers(*s.room("a"))
			s.Until("the members", s.SheetOpen)
			s.picture(name + "-7-members")
			s.closeSheets()
			s.win.openRoom("b")
			s.Until("the other room", func() bool { return s.loadedRoom() == "b" && len(s.win.shown.Messages) > 0 })
			s.win.room.List.ScrollBy(700)
			s.picture(name + "-8-history")
			s.win.openRoom("c")
			s.Until("the third room", func() bool { return s.loadedRoom() == "c" })
			s.picture(name + "-9-joining")
			s.pictureLooks(name)
		})
	}
}

// pictureLooks draws what one gets to see by looking closer.
func (s *stage) pictureLooks(name string) {
	n := s.win.session.source.Node.(*fakenode.Node)
	n.Mu.Lock()
	n.State.Rooms[0].Total, n.State.Rooms[0].Waiting = 60, chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Carla", "Dan"}}
	n.Mu.Unlock()
	s.win.openRoom("a")
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" && len(s.win.shown.Messages) > 0 })
	s.win.room.GoTo("m/2")
	s.Until("the message", func() bool { return s.win.room.List.Lit == "m/2" })
	s.win.room.Editor.StartReply(s.win.shown.Message("m/3"))
	s.picture(name + "-a-reply")
	s.win.pages.openFinder()
	test.Type(s.win.room.Search.InRoom.Entry, "the")
	s.Until("hits", func() bool { return len(s.win.room.Search.InRoom.Items) > 2 })
	s.picture(name + "-b-search")
	s.win.escape()
	s.win.pages.openSearch()
	test.Type(s.win.rooms.Search.Entry, "the")
	s.Until("hits", func() bool { return len(s.win.rooms.Search.Items) > 2 })
	s.picture(name + "-c-switch")
	s.win.pages.closeSearch()
	s.win.dialogs.messages.ShowInfo(s.win.shown.Room, s.win.shown.Message("m/3"))
	s.Until("the sheet", func() bool { return len(s.win.win.Canvas().Overlays().List()) > 0 })
	s.picture(name + "-d-info")
	s.closeSheets()
	s.win.dialogs.rooms.ShowRoom(*s.room("a"))
	s.Until("the room's sheet", s.SheetOpen)
	s.picture(name + "-e-room")
	s.closeSheets()
	n.Mu.Lock()
	n.State.Rooms[1].Unread = 3
	n.Mu.Unlock()
	s.pictureNetwork(name)
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" && len(s.win.shown.Messages) > 0 })
	s.win.room.List.ScrollBy(60)
	s.win.room.List.MouseMoved(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: foot(s.win.room.List, s.win.room.List.Last-2)}})
	if !s.win.room.List.Tip.Root.Visible() {
		s.t.Error("no tip over a message's foot")
	}
	s.picture(name + "-f-unread")
	s.win.openRoom("e")
	s.Until("the last room", func() bool { return s.loadedRoom() == "e" && len(s.win.shown.Messages) > 0 })
	s.picture(name + "-g-end")
	s.win.room.List.Jump(0)
	s.win.room.List.MouseMoved(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: foot(s.win.room.List, 4)}})
	s.picture(name + "-h-rich")
	s.win.room.List.Tip.Hide()
	s.win.room.AskDay(locale.DayOf(s.win.shown.Messages[0].Time))
	s.picture(name + "-i-day")
	s.closeSheets()
	s.win.room.Editor.Field.SetText(strings.Repeat("word ", (composer.MaxComposerBytes-300)/5))
	s.win.room.List.PinToEnd()
	s.picture(name + "-j-counter")
}

// pictureNetwork draws the network of a room that waits, of one that is well in
// the smallest window, and of one whose replicas differ.
func (s *stage) pictureNetwork(name string) {
	n := s.win.session.source.Node.(*fakenode.Node)
	show := func(picture string, change func()) {
		n.Mu.Lock()
		change()
		n.Mu.Unlock()
		s.win.pages.closeNetwork()
		s.win.pages.openNetwork()
		s.Until("the network", func() bool {
			seen := s.win.pages.network.Net
			return seen != nil && reflect.DeepEqual(seen.Status, n.Health.Rooms[0])
		})
		s.picture(name + picture)
	}
	s.win.win.Resize(fyne.NewSize(1280, 800))
	show("-g-network", func() {})
	s.win.pages.network.Scroll.ScrollToBottom()
	s.picture(name + "-g-network-end")
	s.win.win.Resize(fyne.NewSize(800, 600))
	show("-h-network-small", func() {})
	s.win.pages.network.Scroll.ScrollToOffset(fyne.NewPos(0, 500))
	s.picture(name + "-h-network-small-middle")
	s.win.win.Resize(fyne.NewSize(1280, 800))
	show("-i-network-alarm", func() {
		n.Health = fakenode.SampleStatus()
		n.Health.Rooms[0].Replicas[2].OrderHash = strings.Repeat("0b", 32)
	})
	show("-j-network-many", func() { n.Health, n.People = fakenode.Crowd(12) })
	s.win.win.Resize(fyne.NewSize(1100, 760))
	s.win.pages.closeNetwork()
}

// foot is a point on the clock of row i.
func foot(l *messages.List, i int) fyne.Position {
	y := l.Offset
	for j := l.Anchor; j <= i; j++ {
		y += l.Height(j)
	}
	s := l.Shape(i)
	return fyne.NewPos(s.Top.X+s.Bubble.Width-kit.PadBubbleSide-4, y-kit.PadBubbleTop)
}

// closeSheets does as a person does.
func (s *stage) closeSheets() {
	s.t.Helper()
	for i := 0; s.SheetOpen(); i++ {
		if i > 3 {
			s.t.Fatal("Escape closes nothing")
		}
		s.escape()
		s.Discard()
	}
}

// escape presses Escape where the cursor is.
func (s *stage) escape() {
	c := s.win.win.Canvas()
	if f := c.Focused(); f != nil {
		press(f, fyne.KeyEscape)
		return
	}
	c.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
}

// room is one of the rooms that are shown.
func (s *stage) room(id string) *chat.Room {
	for i := range s.win.shown.View.Rooms {
		if s.win.shown.View.Rooms[i].ID == id {
			return &s.win.shown.View.Rooms[i]
		}
	}
	s.t.Fatalf("no room %q is shown", id)
	return nil
}

// picture fails when nothing is drawn.
func (s *stage) picture(name string) {
	s.t.Helper()
	if known(s.t, s.win.win.Content()) == 0 {
		s.t.Errorf("%s: nothing of our own is drawn", name)
	}
	img := s.win.win.Canvas().Capture()
	seen := map[any]bool{}
	for y := 0; y < img.Bounds().Dy(); y += 3 {
		for x := 0; x < img.Bounds().Dx(); x += 3 {
			seen[img.At(x, y)] = true
		}
	}
	if len(seen) < 20 {
		s.t.Errorf("%s: only %d colours are drawn", name, len(seen))
	}
	drawtest.SavePicture(s.t, name, img)
}
