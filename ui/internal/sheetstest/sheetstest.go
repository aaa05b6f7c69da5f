// Package sheetstest provides helpers for testing views. [Screen] inspects and operates a window's dialogs,
// and [Stage] lets a view open its dialogs without the rest of the program.
package sheetstest

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Screen is a test window. The test's goroutine acts as the toolkit's goroutine.
type Screen struct {
	T     *testing.T
	Posts chan func() // functions posted to the toolkit's goroutine; Until runs them

	win fyne.Window
}

// NewScreen returns the screen of a window.
func NewScreen(t *testing.T, win fyne.Window) *Screen {
	return &Screen{T: t, Posts: make(chan func(), 1024), win: win}
}

// Top returns the topmost dialog or menu, or nil.
func (s *Screen) Top() fyne.CanvasObject { return s.win.Canvas().Overlays().Top() }

// Until runs posted functions until ok returns true, and fails the test after a timeout.
func (s *Screen) Until(what string, ok func() bool) {
	s.T.Helper()
	deadline := time.After(20 * time.Second)
	for !ok() {
		select {
		case f := <-s.Posts:
			f()
		case <-time.After(10 * time.Millisecond): // also poll, since a node call may post no snapshot
		case <-deadline:
			s.T.Fatalf("never came: %s", what)
		}
	}
}

// Press taps the button with the given text in the topmost dialog.
func (s *Screen) Press(text string) {
	s.T.Helper()
	b := s.Button(text)
	if b == nil || b.Disabled() {
		s.T.Fatalf("no button %q to press", text)
	}
	test.Tap(b)
}

// WaitForCalls waits until the calls recorded by n that begin with prefix equal want.
func (s *Screen) WaitForCalls(n *fakenode.Node, prefix string, want ...string) {
	s.T.Helper()
	s.Until(prefix, func() bool { return slices.Equal(n.CallsWithPrefix(prefix), want) })
}

// Words returns the text of all paragraphs in the topmost dialog.
func (s *Screen) Words() string {
	var out []string
	for _, t := range OnTop[*widget.RichText](s) {
		out = append(out, t.String())
	}
	return strings.Join(out, "\n")
}

// Button returns the button with the given text in the topmost dialog, or nil.
func (s *Screen) Button(text string) *kit.Button {
	for _, b := range OnTop[*kit.Button](s) {
		if b.Text == text {
			return b
		}
	}
	if r := s.Row(text); r != nil && r.Button.Visible() {
		return r.Button
	}
	return nil
}

// Row returns the row with the given title in the topmost dialog, or nil.
func (s *Screen) Row(title string) *kit.Row {
	for _, r := range OnTop[*kit.Row](s) {
		if r.Words.Title == title {
			return r
		}
	}
	return nil
}

// Choose opens the menu of the row with the given title, and activates its item number i, counting from 0.
func (s *Screen) Choose(title string, i int) {
	s.T.Helper()
	s.Press(title)
	menu := OnTop[*widget.PopUpMenu](s)[0]
	for range i + 1 {
		menu.ActivateNext()
	}
	menu.TriggerLast()
}

// Discard agrees to discard a form, if the topmost dialog asks that.
func (s *Screen) Discard() {
	if b := s.Button(kit.Tr(phrase.Discard)); b != nil {
		test.Tap(b)
	}
}

// SheetOpen reports whether a dialog or menu is open.
func (s *Screen) SheetOpen() bool { return s.Top() != nil }

// Reads reports whether the topmost dialog contains text.
func (s *Screen) Reads(text string) bool { return strings.Contains(s.Words(), text) }

// Selects returns the dropdowns of the topmost dialog.
func (s *Screen) Selects() []*kit.Dropdown { return OnTop[*kit.Dropdown](s) }

// OnTop returns the visible objects of type T in the topmost dialog.
func OnTop[T fyne.CanvasObject](s interface{ Top() fyne.CanvasObject }) []T {
	if top := s.Top(); top != nil {
		return Find[T](top)
	}
	return nil
}

// Find returns the visible objects of type T in the tree below root.
func Find[T fyne.CanvasObject](root fyne.CanvasObject) (found []T) {
	if !root.Visible() {
		return nil
	}
	if o, ok := root.(T); ok {
		found = append(found, o)
	}
	for _, child := range drawtest.Children(root) {
		found = append(found, Find[T](child)...)
	}
	return found
}

// Stage is a test fixture: an empty window, and a session with a fake node that holds sample data.
type Stage struct {
	*Screen
	Host    *sheets.Host
	Node    *fakenode.Node
	Session *present.Session
	Shown   present.Snapshot // the latest snapshot
	entered []string         // the rooms that were made or joined
}

// New returns a stage whose session has opened the room "a". It runs until the test ends.
func New(t *testing.T, lang locale.Language) *Stage {
	t.Helper()
	app := drawtest.NewApp(t)
	app.Settings().SetTheme(kit.NewTheme("light", "teal", lang))
	win := app.NewWindow("")
	win.Resize(fyne.NewSize(1100, 760))
	s := &Stage{Screen: NewScreen(t, win), Node: fakenode.New()}
	fakenode.Populate(s.Node)
	s.Node.People = fakenode.ThreeMembers()
	s.Session = present.Open(s.Node, nil, lang, func(f func()) { s.Posts <- f })
	s.Host = &sheets.Host{
		Warnings: func() []chat.Warning { return nil },
		App:      app,
		Win:      win,
		Calls:    s.Session.Calls,
		Notice:   kit.NewNotice(),
		Actor:    s.Node,
		Settings: &present.Settings{Calls: s.Session.Calls, Node: s.Node},
		MarkRead: s.Session.MarkRoomRead,
		OnEnter:  func(room chat.Room) { s.entered = append(s.entered, room.ID) },
		OnAwait: func(string) func(string) {
			return func(room string) { s.entered = append(s.entered, room) }
		},
		Rooms: func() []chat.Room { return s.Shown.View.Rooms },
	}
	s.Session.OnFailure = s.Host.Notice.Fail
	s.Session.OnSnapshot = func(now *present.Snapshot) {
		changed := now.Looks != s.Shown.Looks
		s.Shown = *now
		if changed {
			s.Host.MembersChanged()
		}
	}
	var group sync.WaitGroup
	group.Go(func() { s.Session.Run(t.Context()) })
	t.Cleanup(group.Wait)
	s.Until("the first room", func() bool { return s.Shown.Room == "a" })
	return s
}

// Room returns a room of the last snapshot.
func (s *Stage) Room(id string) *chat.Room {
	s.T.Helper()
	r, ok := roomtext.FindRoom(s.Shown.View.Rooms, id)
	if !ok {
		s.T.Fatalf("no room %q is shown", id)
	}
	return &r
}

// CloseSheets presses Escape until no dialog is open. It discards what was written.
func (s *Stage) CloseSheets() {
	for s.SheetOpen() {
		s.win.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
		s.Discard()
	}
}
