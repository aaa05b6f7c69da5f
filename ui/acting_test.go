package ui

import (
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
)

// hasOutline reports whether a rectangle in o has a border of the given colour.
func hasOutline(o fyne.CanvasObject, ink fyne.ThemeColorName) (found bool) {
	drawtest.Each(o, func(o fyne.CanvasObject) {
		r, ok := o.(*canvas.Rectangle)
		found = found || ok && r.StrokeWidth > 0 && r.StrokeColor == theme.Color(ink)
	})
	return found
}

func TestCtrlUpAfterJumpStartsAtJumpTarget(t *testing.T) {
	s := newStage(t, longRooms())
	s.Until("messages", func() bool { return len(s.win.shown.Messages) > 20 })
	above, target := s.win.shown.Messages[9].ID, s.win.shown.Messages[10].ID
	s.goTo(target)
	for _, want := range []string{target, above} {
		if s.key(fyne.KeyUp, kit.Ctrl); s.win.room.Editor.Reply.To.ID != want {
			t.Errorf("the reply is to %q, want %q", s.win.room.Editor.Reply.To.ID, want)
		}
	}
}

func TestJumpButtonsStayInsideMessageListInShortWindow(t *testing.T) {
	_, s, all := withNews(t)
	view := s.win.room
	view.Pins.Set(all[:1], true)
	buttons := []*kit.Round{view.Mention, view.Skipped, view.Newest}
	for _, b := range buttons {
		b.Show()
	}
	s.win.win.Resize(fyne.NewSize(600, 300))
	at := s.win.app.Driver().AbsolutePositionForObject
	for _, b := range buttons {
		if top := at(b).Y - at(view.List).Y; top < 0 || top+b.Size().Height > view.List.Size().Height {
			t.Errorf("%q begins at %v in a list of %v", b.Label, top, view.List.Size())
		}
	}
	s.pictureIfAsked("acting-jump")
}

func TestMissingGlyphsAreDrawnAsBoxesWithOneTimeFontNotice(t *testing.T) {
	m := fakenode.Message(0, "Ana")
	m.Text = "see \U00030000\U00030001\U00030002 你好，世界" // common fonts lack the first three
	_, s := among(t, m)
	s.Until("the notice", func() bool { return strings.Contains(s.win.room.Advice.Text.String(), phrase.FontMissing) })
	s.pictureIfAsked("acting-font")
	if !strings.Contains(drawtest.WordsIn(s.win.room.List), "see □□□") {
		t.Error("no boxes are drawn")
	}
	if s.writes("again"); !s.win.room.Advice.Root.Visible() || s.win.notice.Root.Visible() {
		t.Error("the notice is gone, or floats over the messages")
	}
	s.win.room.Advice.Close.OnTapped()
	if s.writes("more"); s.win.room.Advice.Root.Visible() {
		t.Error("the notice came back")
	}
}

func TestSelectedTextIsQuotedInAReply(t *testing.T) {
	for item := range 2 { // Reply and Quote
		m := fakenode.Message(0, "Ana")
		m.Text = "bring bread"
		_, s := among(t, m)
		s.win.app.Settings().SetTheme(kit.NewTheme("dark", "", locale.English))
		view := s.win.room
		view.Editor.Field.SetText("Which?")
		s.selectWord(m.ID)
		word := view.List.SelectedText()
		view.MessageMenu(m.ID, "", fyne.NewPos(500, 200))
		if s.pictureIfAsked("acting-menu"); !hasOutline(s.win.win.Canvas().Focused().(fyne.CanvasObject), theme.ColorNameInputBorder) {
			t.Error("the dark menu has no edge")
		}
		s.chooseInMenu(item)
		if got := view.Editor.Draft(); word == "" || got.Text != "> "+word+"\nWhich?" || got.Reply.ID != m.ID {
			t.Errorf("with %q selected, the draft is %+v", word, got)
		}
		view.Editor.WriteEmoji()
		s.pictureIfAsked("acting-emoji")
	}
}

func TestTheCaptionOfAnAlbumIsCopiedFromAnyPicture(t *testing.T) {
	all := fakenode.Messages(2)
	for i := range all {
		all[i].Album, all[i].SenderID, all[i].Mine, all[i].Text, all[i].Time = "x", "ana", false, "", all[0].Time
		file := aPhoto
		all[i].File = &file
	}
	all[0].Text = "The trip"
	_, s := among(t, all...)
	s.win.room.MessageMenu(all[1].ID, "", fyne.NewPos(500, 200))
	if s.chooseInMenu(2); s.win.app.Clipboard().Content() != "The trip" {
		t.Errorf("copied: %q", s.win.app.Clipboard().Content())
	}
}

func TestFileChooserReopensInLastFolder(t *testing.T) {
	_, s := inGallery(t, 3, nil, nil)
	folder := filepath.Dir(tempFile(t, "a.txt")) + files.Separator
	s.win.uploads.ChooseFile()
	s.win.win.Canvas().Focused().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutPaste{Clipboard: &kit.Clipboard{Text: folder}})
	s.Until("the file", func() bool { return s.draws("a.txt") })
	s.Press(phrase.Cancel)
	s.win.uploads.ChooseFile()
	s.Until("the file again", func() bool { return s.draws("a.txt") })
}

func TestExportSavedDialogOffersOpenAndTakesFocusRingFromComposer(t *testing.T) {
	_, s := inRooms(t)
	field := s.win.room.Editor.Field
	s.win.room.ShowSaved("Exported", "/a/b.html", "", true)
	s.pictureIfAsked("acting-saved")
	if s.Button(phrase.Open) == nil || s.Button(phrase.OpenFolder) == nil || hasOutline(field, theme.ColorNamePrimary) {
		t.Errorf("a button is missing from %q, or the composer has its focus ring", s.Words())
	}
	if s.Press(phrase.Close); !hasOutline(field, theme.ColorNamePrimary) {
		t.Error("the focus ring did not come back")
	}
}

func TestSendingCaptionClearsItsRoomsDraftAfterSwitchingRooms(t *testing.T) {
	s := newStage(t, longRooms())
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	s.win.room.Editor.Field.SetText("Look")
	_, sent := s.win.room.Caption()
	s.visit("b")
	sent()
	if s.visit("a"); s.win.room.Editor.Field.Text != "" {
		t.Errorf("the draft is %q", s.win.room.Editor.Field.Text)
	}
}

func TestPinBarLabelsOwnPinsByYou(t *testing.T) {
	_, s := inRooms(t)
	m := fakenode.Message(0, "Ana")
	for name, want := range map[string]string{s.win.shown.View.Username: "by you", "Marta": "by Marta"} {
		m.PinnedBy = chat.Person{Name: name}
		s.win.room.Pins.Set([]chat.Message{m}, true)
		kit.Relayout(s.win.room.Root)
		if _, ok := findDrawn(s.win.room.Pins.Root, want); !ok {
			t.Errorf("the bar does not say %q", want)
		}
	}
}

// selectWord double-clicks the first word of a message.
func (s *stage) selectWord(id string) {
	l := s.win.room.List
	word, _ := findDrawn(l, s.win.shown.Message(id).Text)
	click := &desktop.MouseEvent{Button: desktop.MouseButtonPrimary}
	click.Position = word
	for range 2 {
		l.MouseDown(click)
		l.MouseUp(click)
	}
}
