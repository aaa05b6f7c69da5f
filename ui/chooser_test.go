package ui

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/files"
)

func TestChooserSelectsFilesByKeyboardAndWarnsOfTIFFMetadata(t *testing.T) {
	_, s := inGallery(t, 3, nil, nil)
	folder := filepath.Dir(tempFile(t, "a b.txt"))
	if err := os.WriteFile(filepath.Join(folder, "scan"), []byte("II*\x00"), 0o600); err != nil {
		t.Fatal(err)
	}
	c := files.ShowChooser(s.win.win, s.win.session.Calls, false, s.win.uploads.AttachPaths)
	c.Enter(folder + files.Separator)
	s.Until("the files", func() bool { return len(c.Paths) == 3 })
	for _, key := range []fyne.KeyName{fyne.KeyReturn, fyne.KeyDown, fyne.KeyReturn} {
		c.Picker.Entry.TypedKey(&fyne.KeyEvent{Name: key})
	}
	s.Press(phrase.Open)
	if files := s.untilAttached(2).Files; files[0].Uncleaned != "" || !strings.Contains(s.Words(), phrase.KeepsPlace) {
		t.Errorf("the sheet says %q", s.Words())
	}
}

func TestOpeningAndSavingSameFileWritesOneCopy(t *testing.T) {
	_, s := inGallery(t, 3, []byte("zip"), nil)
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	m := &chat.Message{ID: "1", File: &chat.File{Name: "maps.zip", State: chat.FileHere}}
	s.win.room.Downloads.Open = func(context.Context, string) error { return nil }
	s.win.room.Downloads.OpenFile(m)
	s.win.room.Downloads.OpenFile(m)
	s.Until("the notice", s.win.notice.Root.Visible)
	s.win.notice.Hide()
	s.win.room.Downloads.SaveFiles(s.win.shown.Room, []chat.Message{*m})
	s.Until("the notice again", s.win.notice.Root.Visible)
	if files, _ := os.ReadDir(home); len(files) != 1 || s.win.room.Downloads.FileItems(m)[1].Label != phrase.FileReveal {
		t.Errorf("saved: %v; the menu offers %q", files, s.win.room.Downloads.FileItems(m)[1].Label)
	}
}

func TestSelectedFilesAreFetchedSavedAndCounted(t *testing.T) {
	_, s := inGallery(t, 3, []byte("zip"), map[int]chat.File{
		0: {Name: "away.zip", State: chat.FileElsewhere}, 1: {Name: "unwritable", State: chat.FileHere}, 2: {Name: "here.zip", State: chat.FileHere},
	})
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	s.win.room.Downloads.SaveFiles(s.win.shown.Room, s.win.shown.Messages)
	s.Until("the count", func() bool { return strings.Contains(s.win.notice.Text.String(), "2 of 3") })
	if files, _ := os.ReadDir(home); len(files) != 2 || !strings.Contains(s.win.notice.Text.String(), "unwritable cannot be written.") {
		t.Errorf("saved: %v; the notice says %q", files, s.win.notice.Text.String())
	}
}
