package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

func TestADraftIsMarkedInTheListWhileAnotherConversationIsOpen(t *testing.T) {
	_, s := inRooms(t)
	test.Type(s.win.composer, "half a thought")
	s.win.openRoom("b")
	s.until("the other room", func() bool { return s.win.shown.room == "b" })
	if words := wordsIn(s.win.rooms.root); !strings.Contains(words, "Draft:  half a thought") {
		t.Errorf("the list says %q", words)
	}
	s.win.openRoom("a")
	s.until("the first room", func() bool { return s.win.shown.room == "a" })
	if words := wordsIn(s.win.rooms.root); strings.Contains(words, "Draft:") {
		t.Errorf("the list marks what is before the eyes: %q", words)
	}
}

// cut lists what is cut short in o.
func cutIn(o fyne.CanvasObject) (found []string) {
	for text := range strings.SplitSeq(wordsIn(o), "…") {
		found = append(found, text)
	}
	return found[:len(found)-1]
}

func TestNothingIsCutInAWindowOf600PixelsWithTheLargestText(t *testing.T) {
	for _, language := range []Language{LanguageEnglish, LanguagePortuguese} {
		t.Run(string(language), func(t *testing.T) {
			t.Cleanup(func() { setTextSize("normal") })
			stageLanguage = language
			t.Cleanup(func() { stageLanguage = LanguageEnglish })
			n := newFakeNode()
			furnish(n)
			n.view.Rooms[0].Name = "Choir of the old town, tenors"
			n.view.Rooms[0].Settings.Notify = chat.NotifyNone
			s := newStage(t, n)
			s.win.choose(func(s *Settings) { s.TextSize = TextLargest })
			s.win.rebuild()
			s.win.win.Resize(fyne.NewSize(600, 600))
			s.until("the room", func() bool { return s.win.shown.room == "a" })
			if cut := cutIn(s.win.header.root); len(cut) > 0 {
				t.Errorf("the header is cut after %q", cut)
			}
			s.win.panes.showRooms()
			if words := wordsIn(s.win.rooms.root); !strings.Contains(words, n.view.Rooms[0].Name) {
				t.Errorf("the list says %q", words)
			}
		})
	}
}

func TestButtonsOfTheHeaderFoldWhereTheNameNeedsTheRoom(t *testing.T) {
	_, s := inRooms(t)
	bar := func() (visible int) {
		for _, o := range s.win.header.bar.Objects {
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
	s.win.header.set(room)
	if got := bar(); got >= 6 {
		t.Error("a long name is cut before a button folds")
	}
	room.Name = strings.Repeat("a long name ", 50)
	s.win.header.set(room)
	if got := bar(); got != 2 {
		t.Errorf("beside a name without end there are %d parts, want the name and the menu", got)
	}
}

func TestANewMessageIsShownBeforeADraft(t *testing.T) {
	_, s := inRooms(t)
	s.win.drafts["b"], s.win.drafts["e"] = draft{text: "half a thought"}, draft{text: "another one"}
	s.win.listRooms()
	words := wordsIn(s.win.rooms.root)
	if strings.Contains(words, "half a thought") || !strings.Contains(words, "Draft:  another one") {
		t.Errorf("the list says %q", words)
	}
}

// The name before a message must not turn its direction.
func TestAMessageInTheListKeepsItsDirection(t *testing.T) {
	last := message(1, "Bob")
	last.Text = "שלום (הכול בסדר)?"
	who, text := preview(&last)
	if parts := inParts(who, who+text, ""); len(parts) != 2 || parts[0].shown() != "Bob: " || parts[1].shown() != rightMark+last.Text {
		t.Errorf("it is drawn as %+v", parts)
	}
}

func TestTheMarkInTheListStaysWithItsConversation(t *testing.T) {
	n, s := inRooms(t)
	list := s.win.rooms.list
	turn := func() { // the open room and the one after it change places
		n.mu.Lock()
		rooms := slices.Clone(n.view.Rooms)
		rooms[0], rooms[1] = rooms[1], rooms[0]
		n.view.Rooms = rooms
		n.mu.Unlock()
		n.signal()
		s.until("the other order", func() bool { return s.win.rooms.rooms[0].ID == rooms[0].ID })
	}
	marked := func() string { return s.win.rooms.rooms[list.marked].ID }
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
