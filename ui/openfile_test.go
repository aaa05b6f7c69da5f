package ui

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/color"
	"image/gif"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/pictures"
)

// opener stands in for the desktop. It notes what it is handed among the calls of the node.
func (s *stage) opener(n *fakenode.Node, failure error) {
	note := func(deed string) func(context.Context, string) error {
		return func(_ context.Context, path string) error {
			return errors.Join(n.Do("desktop "+deed+" "+filepath.Base(path), func() {}), failure)
		}
	}
	s.win.room.Downloads.Open, s.win.room.Downloads.Reveal = note("opens"), note("shows")
}

func newHome(t *testing.T) string {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	return home
}

func TestADocumentOpensWithoutAWarningAndIsSavedOnceAlsoAfterARestart(t *testing.T) {
	home := newHome(t)
	if err := os.WriteFile(filepath.Join(home, "plan.pdf"), []byte("%PDF-old"), 0o600); err != nil {
		t.Fatal(err)
	}
	m := &chat.Message{ID: "1", File: &chat.File{Name: "plan.pdf", Size: 8, State: chat.FileHere}}
	for range 2 {
		n, s := inGallery(t, 1, []byte("%PDF-new"), nil)
		s.opener(n, nil)
		d := s.win.room.Downloads
		d.OpenFile(m)
		s.WaitForCalls(n, "desktop", "desktop opens plan (1).pdf")
		if said := s.win.notice.Text.String(); s.SheetOpen() || strings.Contains(said, phrase.FileCareful) {
			t.Errorf("a document got a warning: %q", said)
		}
		items := d.FileItems(m)
		items[slices.IndexFunc(items, func(i *fyne.MenuItem) bool { return i.Label == phrase.FileReveal })].Action()
		s.WaitForCalls(n, "desktop", "desktop opens plan (1).pdf", "desktop shows plan (1).pdf")
	}
	if saved, _ := os.ReadDir(home); len(saved) != 2 {
		t.Errorf("the folder has %v", saved)
	}
}

func TestAProgramOpensOnlyAfterAWarningEachTime(t *testing.T) {
	newHome(t)
	n, s := inGallery(t, 1, []byte("\x7fELF"), nil)
	s.opener(n, nil)
	m := &chat.Message{ID: "1", File: &chat.File{Name: "plan.pdf", Type: "application/pdf", State: chat.FileHere}}
	for _, answer := range []string{phrase.Cancel, phrase.ProgramOpen} {
		s.win.room.Downloads.OpenFile(m)
		s.Until("the warning", func() bool { return s.Reads(phrase.ProgramWarn) })
		s.Press(answer)
	}
	s.WaitForCalls(n, "desktop", "desktop opens plan.pdf")
}

func TestFailedFileOpenShowsReasonAndSavedFileName(t *testing.T) {
	newHome(t)
	n, s := inGallery(t, 1, nil, nil)
	s.opener(n, errors.New("exit status 3"))
	s.win.room.Downloads.OpenFile(&chat.Message{ID: "1", File: &chat.File{Name: "plan.xyz", State: chat.FileHere}})
	s.Until("the reason and the place", func() bool {
		said := s.win.notice.Text.String()
		return strings.Contains(said, phrase.FileNoProgram) && strings.Contains(said, "plan.xyz")
	})
}

func TestGIFAnimatesOnlyWhileViewerIsOpenAndFocused(t *testing.T) {
	var film gif.GIF
	for _, c := range []color.Color{color.Black, color.White} {
		film.Image, film.Delay = append(film.Image, image.NewPaletted(image.Rect(0, 0, 4, 4), color.Palette{c})), append(film.Delay, 2)
	}
	var file bytes.Buffer
	if err := gif.EncodeAll(&file, &film); err != nil {
		t.Fatal(err)
	}
	_, s := inGallery(t, 1, file.Bytes(), map[int]chat.File{0: {Name: "a.gif", Type: "image/gif", State: chat.FileHere}})
	d, ref := s.win.room.Downloads, pictures.FileRef{Room: s.win.shown.Room, ID: "m/0"}
	d.SetFront(true)
	d.OpenFile(&s.win.shown.Messages[0])
	v := d.Viewer
	second := func() bool { return v.Player.Frame(ref) != nil && v.Zoom.Sizes[0].Pix[0] == 0xff }
	s.Until("the second frame", second)
	if d.SetFront(false); v.Player.Frame(ref) != nil {
		t.Error("it moves in a window without focus")
	}
	d.SetFront(true)
	s.Until("the second frame again", second)
	if v.Zoom.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape}); v.Player.Frame(ref) != nil {
		t.Error("it moves after the viewer is closed")
	}
}

// albums is a node that notes the album of each draft among its calls, by a letter.
type albums struct {
	*fakenode.Node
	known []string
}

func (a *albums) Send(_ context.Context, d chat.Draft) (chat.Sent, error) {
	if !slices.Contains(a.known, d.Album) {
		a.known = append(a.known, d.Album)
	}
	return chat.Sent{}, a.Do("album "+string("-abcd"[slices.Index(a.known, d.Album)])+d.Text, func() {})
}

func TestPicturesInARowAreSentAsAlbumsOfTen(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 1)
	s := newStage(t, &albums{n, []string{""}})
	s.Until("the messages", func() bool { return len(s.win.room.List.Rows) > 0 })
	picture, text := filepath.Join(t.TempDir(), "sea.jpg"), tempFile(t, "a.txt")
	if err := os.WriteFile(picture, photo(t, 9, 6), 0o600); err != nil {
		t.Fatal(err)
	}
	paths := slices.Concat([]string{picture, text}, slices.Repeat([]string{picture}, 12), []string{text, picture, text, picture, picture})
	s.win.uploads.AttachPaths(paths)
	s.untilAttached(len(paths)).Caption.SetText("!")
	s.Press(phrase.Send)
	var want []string
	for album := range strings.FieldsSeq("- - a! a a a a a a a a a b b - - - c c") {
		want = append(want, "album "+album)
	}
	s.WaitForCalls(n, "album", want...)
}
