package ui

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestOpenMenuDoesNotStopMessagesFromBeingMarkedRead(t *testing.T) {
	_, s := inRooms(t)
	s.win.menu.showForOpen(fyne.Position{})
	s.Until("the menu", s.SheetOpen)
	if s.win.updateVisibility(); !s.win.looking {
		t.Error("messages behind a menu stay unread")
	}
}

func TestAClickBesideADialogClosesItUnlessSomethingWouldBeLost(t *testing.T) {
	_, s := inRooms(t)
	c, field := s.win.win.Canvas(), kit.NewEntry("")
	beside := func() { test.TapCanvas(c, fyne.NewPos(5, 300)) }
	form := kit.NewSheet(s.win.win, "Form", phrase.Cancel, phrase.Save, field, nil)
	form.Show()
	test.TapCanvas(c, form.Popup.Position().AddXY(5, 5))
	form.Begin()
	if beside(); !form.Popup.OnTop() {
		t.Fatal("a click inside, or during the action, closed the dialog")
	}
	form.Action.Enable()
	test.Type(field, "draft")
	beside()
	if beside(); !s.Reads(phrase.DiscardAsk) {
		t.Fatal("no question waits for its answer")
	}
	s.Press(phrase.KeepWriting)
	field.SetText("")
	if beside(); s.SheetOpen() {
		t.Error("the dialog stays")
	}
}

func TestADescriptionIsFormattedAndItsLinksShowTheirAddresses(t *testing.T) {
	n, s := inRooms(t)
	s.change(n, func(r *chat.Room) {
		r.Members++
		r.Description = "We meet on **Sundays**, see https://example.org/plan\n[the map](https://example.org/a/long/path/that/does/not/fit/into/one/line/of/the/dialog) ||cake||"
	})
	s.win.room.Header.OnAbout()
	s.Until("the description", func() bool { return s.Reads("We meet on Sundays, see") })
	s.pictureIfAsked("dialogs-group")
	var links, bold []string
	for _, text := range sheetstest.OnTop[*widget.RichText](s) {
		for _, segment := range text.Segments {
			if link, ok := segment.(*widget.HyperlinkSegment); ok {
				links = append(links, link.Text)
			} else if plain, ok := segment.(*widget.TextSegment); ok && plain.Style.TextStyle.Bold {
				bold = append(bold, plain.Text)
			}
		}
	}
	if len(links) != 3 || slices.Contains(links, "the map") || !slices.Contains(bold, "Sundays") || s.Reads("cake") {
		t.Errorf("the links are %q, and %q is bold", links, bold)
	}
}

func TestTheInfoOfADirectConversationIsTheProfileOfThePerson(t *testing.T) {
	n, s := inRooms(t)
	bob := chat.Person{Name: "Bob", ID: "bob", Owner: true}
	s.change(n, func(r *chat.Room) {
		r.Kind, r.With, r.Name, r.Members = chat.Direct, bob, "Bob", 2
		n.People = []chat.Member{n.People[0], {Title: "Bob", PeerID: "b", People: []chat.Person{bob}}}
	})
	s.win.room.Header.OnAbout()
	s.Until("the profile", s.SheetOpen)
	s.pictureIfAsked("dialogs-direct")
	if s.Reads("2 members") || s.Row(phrase.Compare) == nil || s.Row(phrase.Block) == nil || s.Row(phrase.Notify) == nil {
		t.Errorf("the dialog says %q", s.Words())
	}
	s.Press(phrase.RemoveRoom)
	s.Until("the question", func() bool { return s.Button(phrase.Remove) != nil })
}

func TestPictureChooserShowsThumbnailsAndSelectsWithEnter(t *testing.T) {
	_, s := inRooms(t)
	home := filepath.Dir(tempFile(t, "a.pdf"))
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	want, got := filepath.Join(home, "sea.JPG"), ""
	if err := os.WriteFile(want, photo(t, 90, 60), 0o600); err != nil {
		t.Fatal(err)
	}
	s.win.dialogs.ChoosePicture(func(path string) { got = path })
	s.Until("the thumbnail", func() bool {
		return slices.ContainsFunc(sheetstest.OnTop[*kit.PickCell](s), func(c *kit.PickCell) bool { return c.Thumbnail != nil })
	})
	s.pictureIfAsked("dialogs-chooser")
	if s.win.win.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn}); got != want || s.SheetOpen() {
		t.Errorf("Enter chose %q", got)
	}
}
