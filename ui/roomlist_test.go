package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func TestADraftIsMarkedInTheListWhileAnotherConversationIsOpen(t *testing.T) {
	_, s := inRooms(t)
	test.Type(s.win.room.Editor.Field, "half a thought")
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" })
	if words := drawtest.WordsIn(s.win.rooms.Root); !strings.Contains(words, "Draft:  half a thought") {
		t.Errorf("the list says %q", words)
	}
	s.win.openRoom("a")
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	if words := drawtest.WordsIn(s.win.rooms.Root); strings.Contains(words, "Draft:") {
		t.Errorf("the list marks the draft of the open room: %q", words)
	}
}

// cutIn lists the texts in o that are cut short.
func cutIn(o fyne.CanvasObject) []string {
	found := strings.Split(drawtest.WordsIn(o), "…")
	return found[:len(found)-1]
}

func TestNothingIsCutInAWindowOf600PixelsWithTheLargestText(t *testing.T) {
	for _, language := range []Language{LanguageEnglish, LanguagePortuguese} {
		t.Run(string(language), func(t *testing.T) {
			t.Cleanup(func() { kit.SetTextSize("normal") })
			stageLanguage = language
			t.Cleanup(func() { stageLanguage = LanguageEnglish })
			n := fakenode.New()
			fakenode.Populate(n)
			n.State.Rooms[0].Name = "Choir of the old town, tenors"
			n.State.Rooms[0].Settings.Notify = chat.NotifyNone
			s := newStage(t, n)
			s.win.changeSettings(func(s *Settings) { s.TextSize = TextLargest })
			s.win.rebuild()
			s.win.win.Resize(fyne.NewSize(600, 600))
			s.Until("the room", func() bool { return s.loadedRoom() == "a" })
			if cut := cutIn(s.win.room.Header.Root); len(cut) > 0 {
				t.Errorf("the header is cut after %q", cut)
			}
			s.win.panes.showRooms()
			if words := drawtest.WordsIn(s.win.rooms.Root); !strings.Contains(words, n.State.Rooms[0].Name) {
				t.Errorf("the list says %q", words)
			}
		})
	}
}

func TestHeaderButtonsCollapseForLongRoomName(t *testing.T) {
	_, s := inRooms(t)
	bar := func() (visible int) {
		for _, o := range s.win.room.Header.Bar.Objects {
			if o.Visible() {
				visible++
			}
		}
		return visible
	}
	if got := bar(); got != 6 {
		t.Errorf("in a wide window the header has %d parts, want 6", got)
	}
	room := *s.room("a")
	room.Name = strings.Repeat("a long name ", 5)
	s.win.room.Header.Set(room, roomtext.RemotePhones{})
	if got := bar(); got >= 6 {
		t.Error("a long name is cut before a button folds")
	}
	room.Name = strings.Repeat("a long name ", 50)
	s.win.room.Header.Set(room, roomtext.RemotePhones{})
	if got := bar(); got != 2 {
		t.Errorf("beside a name without end there are %d parts, want the name and the menu", got)
	}
}

func TestRoomListPreviewPrefersUnreadMessageToDraft(t *testing.T) {
	_, s := inRooms(t)
	s.win.viewState.work.Drafts["b"], s.win.viewState.work.Drafts["e"] = composer.Draft{Text: "half a thought"}, composer.Draft{Text: "another one"}
	s.win.listRooms()
	words := drawtest.WordsIn(s.win.rooms.Root)
	if strings.Contains(words, "half a thought") || !strings.Contains(words, "Draft:  another one") {
		t.Errorf("the list says %q", words)
	}
}

func TestRoomListHighlightFollowsRoomWhenReordered(t *testing.T) {
	n, s := inRooms(t)
	list := s.win.rooms.List
	turn := func() { // the open room and the one after it change places
		n.Mu.Lock()
		rooms := slices.Clone(n.State.Rooms)
		rooms[0], rooms[1] = rooms[1], rooms[0]
		n.State.Rooms = rooms
		n.Mu.Unlock()
		n.Signal()
		s.Until("the other order", func() bool { return s.win.rooms.Rooms[0].ID == rooms[0].ID })
	}
	marked := func() string { return s.win.rooms.Rooms[list.Marked].ID }
	turn()
	s.win.win.Canvas().Focus(list)
	if marked() != "a" {
		t.Errorf("the keys begin at %q, not at the open conversation", marked())
	}
	list.TypedKey(&fyne.KeyEvent{Name: fyne.KeyUp})
	if marked() != "b" {
		t.Errorf("one further up is %q", marked())
	}
	turn()
	if marked() != "b" {
		t.Errorf("after another change of the order %q is marked", marked())
	}
}
