package ui

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/chat/emoji/catalog"
)

// among opens a room with these messages.
func among(t *testing.T, all ...chat.Message) (*fakeNode, *stage) {
	t.Helper()
	n := newFakeNode()
	lobby(n, len(all))
	n.messages["lobby"] = all
	s := newStage(t, n)
	s.until("messages", func() bool { return len(s.win.shown.messages) > 0 })
	return n, s
}

func TestNamesAndEmojiAreCompletedWhileOneTypes(t *testing.T) {
	_, s := among(t, message(0, "José Maria"), message(1, "Joana"))
	c := s.win.composer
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
		c.fill("!")
		press(c, fyne.KeyLeft)
		test.Type(c, step.typed)
		if press(c, step.keys...); c.Text != step.want || c.completion.list.Visible() {
			t.Errorf("%q and %v write %q, and suggest %v", step.typed, step.keys, c.Text, c.completion.list.items)
		}
	}
	c.fill("")
	test.Type(c, "@")
	test.TapAt(c.completion.list, fyne.NewPos(50, 1.5*suggestionHeight))
	if c.Text != "@José Maria " || s.win.win.Canvas().Focused() != c {
		t.Errorf("a click writes %q", c.Text)
	}
}

func TestMentionsStandOut(t *testing.T) {
	const text = "@ana, **@Ana Maria** @Anabela x@Ana `@Ana`"
	passages, got := passagesOf(text), map[mention]string{}
	nameBook{"1": {Name: "Ana Maria"}}.mentionedIn(text, "Ana").mark(passages)
	for _, s := range passages[0].spans {
		got[s.mention] += text[s.at : s.at+len(s.text)]
	}
	if got[mentionMe] != "@ana" || got[mentionOther] != "@Ana Maria" || got[mentionNone] != ",  @Anabela x@Ana @Ana" {
		t.Errorf("the spans are %v", got)
	}
}

func TestThePickerWritesAndReactsAndKeepsWhatWasUsed(t *testing.T) {
	n, s := among(t, message(0, "Bob"))
	picker := func() *emojiPicker { return s.win.win.Canvas().Focused().(*emojiPicker) }
	test.Tap(s.win.smiley)
	press(picker(), fyne.KeyTab, fyne.KeyRight, fyne.KeyReturn)
	test.Tap(s.win.smiley)
	test.Type(picker(), "pineap")
	test.TapAt(picker().grid, fyne.NewPos(5, emojiCell+5))
	if got := s.win.composer.Text; got != "😃🍍" || s.sheetOpen() {
		t.Errorf("the picker wrote %q", got)
	}
	if kept := s.stateNow().Emoji; !slices.Equal(kept, []string{"🍍", "😃"}) {
		t.Errorf("the window keeps %q", kept)
	}
	s.win.askReaction("m/0")
	press(picker(), fyne.KeyReturn)
	s.until("the reaction", func() bool { all := n.changes(); return len(all) == 1 && all[0].Text == "🍍" })
}

func TestEveryEmojiOnOfferIsOnePictureAndCanBeAReaction(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(newTheme("system", "teal", english))
	if len(catalog.Groups())+1 != len(emojiGroups) {
		t.Errorf("%d groups", len(catalog.Groups()))
	}
	one := textWidth("😀", 28, fyne.TextStyle{})
	for _, e := range slices.Concat(catalog.Groups()...) {
		if w := textWidth(e.Text, 28, fyne.TextStyle{}); w < one-1 || w > one+1 || !emoji.IsOne(e.Text) {
			t.Errorf("%s (%s) is %.1f wide, 😀 %.1f", e.Text, e.English, w, one)
		}
	}
}

func TestFiltersFindWithoutWords(t *testing.T) {
	all := []chat.Message{message(0, "Bob"), message(1, "Eva"), message(2, "Bob"), message(1000, "Bob")}
	all[2].File = &chat.File{Name: "plan.pdf"}
	_, s := among(t, all...)
	f := s.win.filters
	f.AskDay = func(_ string, use func(time.Time)) { use(start) }
	s.win.openFinder()
	for i, item := range []*fyne.MenuItem{f.persons()[1], f.dates()[1], f.contents()[1]} {
		item.Action()
		s.until(item.Label, func() bool { return len(s.win.finder.items) == 3-i })
	}
	if s.win.closeFinder(); !f.query.Empty() {
		t.Error("the next search would have these filters")
	}
}
