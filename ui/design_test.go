package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestEscapeAsksBeforeItDiscardsWhatWasWritten(t *testing.T) {
	_, s := inRooms(t)
	for name, open := range map[string]func(){"a poll": s.win.room.Cards.NewItems()[0].Action, "a conversation": s.win.dialogs.rooms.AskNewRoom} {
		open()
		if s.escape(); s.SheetOpen() {
			t.Fatalf("%s: an untouched form stays open", name)
		}
		open()
		form, field := s.Top(), s.win.win.Canvas().Focused()
		test.Type(field, "Lunch")
		if s.escape(); !s.Reads(phrase.DiscardAsk) {
			t.Fatalf("%s: nothing is asked", name)
		}
		s.pictureIfWanted("discard")
		if s.escape(); s.Top() != form || s.win.win.Canvas().Focused() != field {
			t.Fatalf("%s: a second Escape does not return to the field", name)
		}
		s.escape()
		if s.Press(phrase.Discard); s.SheetOpen() || s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
			t.Fatalf("%s: the form stays, or the composer lacks the focus", name)
		}
	}
}

func TestShortWindowShowsOneBannerAndCyclesThroughTheOthers(t *testing.T) {
	_, s := inRooms(t)
	view := s.win.room
	shows := func(text string) (found bool) {
		for _, w := range s.win.Words() {
			found = found || w.Text == text
		}
		return found
	}
	view.Waiting.Set("Trouble")
	view.Pins.Set(s.win.shown.Messages[1:2], true)
	view.Advice.Set(kit.Advice{Text: "Advice", Action: "Act"})
	if !shows("Trouble") || !shows(phrase.PinnedOne) || !shows("Advice") || shows(phrase.NextBar) {
		t.Fatalf("a tall window shows %v", s.win.Words())
	}
	s.win.win.Resize(fyne.NewSize(600, 360))
	all := []string{"Trouble", phrase.PinnedOne, "Advice"}
	for step := range len(all) + 1 {
		for i, text := range all {
			if shows(text) != (i == step%len(all)) || view.List.Bars() > 50 {
				t.Fatalf("step %d: the bars are %v high, and show %v", step, view.List.Bars(), s.win.Words())
			}
		}
		s.pictureIfWanted("bar-" + all[step%len(all)])
		for _, w := range s.win.Words() {
			if w.Text == phrase.NextBar {
				test.TapCanvas(s.win.win.Canvas(), fyne.NewPos(float32(w.X), float32(w.Y)))
			}
		}
	}
	if view.Advice.Set(kit.Advice{}); !shows(phrase.PinnedOne) {
		t.Error("the bar changes when another one goes")
	}
	if view.Advice.Set(kit.Advice{Text: "News", Action: "Act"}); !shows("News") {
		t.Error("a new bar does not come to the front")
	}
	view.Advice.Set(kit.Advice{})
	if view.Advice.Set(kit.Advice{Text: "More", Action: "Act"}); !shows("Trouble") {
		t.Error("a new bar hides the trouble")
	}
}

func TestAMemberHasOnePrimaryActionAndTheDestructiveOnesComeLast(t *testing.T) {
	n, s := inRooms(t)
	members := fakenode.ThreeMembers()
	members[1].Title, members[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "id-Bob", Owner: true}}
	changeNode(n, func() { n.People = members })
	s.win.dialogs.members.ShowPerson(*s.room("a"), members, &members[1], "")
	var got []kit.RowWords
	for _, r := range sheetstest.OnTop[*kit.Row](s) {
		got = append(got, kit.RowWords{Title: r.Words.Title, Primary: r.Words.Primary, Danger: r.Words.Danger})
	}
	want := []kit.RowWords{
		{Title: phrase.WriteTo, Primary: true},
		{Title: phrase.Compare},
		{Title: phrase.Promote},
		{Title: phrase.Block, Danger: true},
		{Title: phrase.RemoveMember, Danger: true},
		{Title: phrase.Advanced},
	}
	if !slices.Equal(got, want) || s.Button(phrase.Close).Importance != widget.LowImportance {
		t.Errorf("the rows are %v", got)
	}
}

func TestThePictureViewerIsDarkInTheLightTheme(t *testing.T) {
	_, s := inGallery(t, 1, photo(t, 90, 60), map[int]chat.File{0: {Name: "a.png", Type: "image/png", State: chat.FileHere}})
	s.win.app.Settings().SetTheme(kit.NewTheme("light", "teal", kit.Lang()))
	s.win.room.Downloads.OpenFile(&s.win.shown.Messages[0])
	s.Until("the picture", func() bool { return s.win.room.Downloads.Viewer.Zoom.Sizes != nil })
	s.pictureIfWanted("viewer")
	drawn := s.win.win.Canvas().Capture()
	for y := range drawn.Bounds().Dy() {
		if red, _, _, _ := drawn.At(2, y).RGBA(); red > 0x2000 {
			t.Fatalf("line %d is pale", y)
		}
	}
}
