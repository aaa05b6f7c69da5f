package ui

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/composer"
)

// among opens a room with these messages.
func among(t *testing.T, all ...chat.Message) (*fakenode.Node, *stage) {
	t.Helper()
	n := fakenode.New()
	fakenode.Lobby(n, len(all))
	n.Messages["lobby"] = all
	s := newStage(t, n)
	s.Until("messages", func() bool { return len(s.win.shown.Messages) > 0 })
	return n, s
}

func TestNamesAndEmojiAreCompletedWhileOneTypes(t *testing.T) {
	_, s := among(t, fakenode.Message(0, "José Maria"), fakenode.Message(1, "Joana"))
	c := s.win.room.Editor.Field
	for _, step := range []struct {
		typed string
		keys  []fyne.KeyName
		want  string
	}{
		{"é @jo", []fyne.KeyName{fyne.KeyReturn}, "é @Joana !"},
		{"@", []fyne.KeyName{fyne.KeyDown, fyne.KeyTab}, "@José Maria !"},
		{"(@mar", []fyne.KeyName{fyne.KeyTab}, "(@José Maria !"},
		{"@jo", []fyne.KeyName{fyne.KeyEscape}, "@jo!"},
		{":heart::smile", []fyne.KeyName{fyne.KeyReturn}, "❤️😄!"},
		{"me@jo", nil, "me@jo!"},
		{"@Joana?", nil, "@Joana?!"},
		{"` :smile:", nil, "` :smile:!"},
	} {
		c.Fill("!")
		press(c, fyne.KeyLeft)
		test.Type(c, step.typed)
		if press(c, step.keys...); c.Text != step.want || c.Completion.List.Visible() {
			t.Errorf("%q and %v write %q, and suggest %v", step.typed, step.keys, c.Text, c.Completion.List.Items)
		}
	}
	c.Fill("")
	test.Type(c, "@")
	test.TapAt(c.Completion.List, fyne.NewPos(50, 1.5*composer.SuggestionHeight))
	if c.Text != "@José Maria " || s.win.win.Canvas().Focused() != c {
		t.Errorf("a click writes %q", c.Text)
	}
}

func TestEmojiPickerInsertsReactsAndRemembersRecentEmoji(t *testing.T) {
	n, s := among(t, fakenode.Message(0, "Bob"))
	picker := func() *composer.EmojiPicker { return s.win.win.Canvas().Focused().(*composer.EmojiPicker) }
	test.Tap(s.win.room.Editor.Smiley)
	press(picker(), fyne.KeyTab, fyne.KeyRight, fyne.KeyReturn)
	test.Tap(s.win.room.Editor.Smiley)
	test.Type(picker(), "pineap")
	test.TapAt(picker().Grid, fyne.NewPos(5, composer.EmojiCell+5))
	if got := s.win.room.Editor.Field.Text; got != "😃🍍" || s.SheetOpen() {
		t.Errorf("the picker wrote %q", got)
	}
	if kept := s.stateNow().Emoji; !slices.Equal(kept, []string{"🍍", "😃"}) {
		t.Errorf("the window keeps %q", kept)
	}
	s.win.room.AskReaction("m/0")
	press(picker(), fyne.KeyReturn)
	s.Until("the reaction", func() bool { all := n.SentChanges(); return len(all) == 1 && all[0].Text == "🍍" })
}

func TestSearchFiltersWorkWithoutQueryText(t *testing.T) {
	all := []chat.Message{fakenode.Message(0, "Bob"), fakenode.Message(1, "Eva"), fakenode.Message(2, "Bob"), fakenode.Message(1000, "Bob")}
	all[2].File = &chat.File{Name: "plan.pdf"}
	_, s := among(t, all...)
	f := s.win.room.Search.Filters
	f.AskDay = func(_ string, use func(time.Time)) { use(fakenode.Start) }
	s.win.pages.openFinder()
	for i, item := range []*fyne.MenuItem{f.Persons()[1], f.Dates()[1], f.Contents()[1]} {
		item.Action()
		s.Until(item.Label, func() bool { return len(s.win.room.Search.InRoom.Items) == 3-i })
	}
	if s.win.pages.closeFinder(); !f.Query.Empty() {
		t.Error("the next search would have these filters")
	}
}
