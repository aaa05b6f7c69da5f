package ui

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

func TestSeveralFilesAreChosenByKeysAndATIFFIsWarnedOf(t *testing.T) {
	_, s := inGallery(t, 3, nil, nil)
	folder := filepath.Dir(tempFile(t, "a b.txt"))
	if err := os.WriteFile(filepath.Join(folder, "scan"), []byte("II*\x00"), 0o600); err != nil {
		t.Fatal(err)
	}
	c := showChooser(s.win.win, s.win.loop.caller, s.win.attachPaths)
	c.enter(folder + separator)
	s.until("the files", func() bool { return len(c.paths) == 3 })
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyReturn, fyne.KeyDown, fyne.KeyReturn} {
		c.picker.entry.TypedKey(&fyne.KeyEvent{Name: key})
	}
	s.press(textOpen)
	if files := s.untilAttached(2).files; files[0].telling || !strings.Contains(s.words(), textKeepsPlace) {
		t.Errorf("the sheet says %q", s.words())
	}
}

func TestAFileIsSavedOnce(t *testing.T) {
	_, s := inGallery(t, 3, []byte("zip"), nil)
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	m := &chat.Message{ID: "1", File: &chat.File{Name: "maps.zip", State: chat.FileHere}}
	s.win.openFile(m)
	s.win.openFile(m)
	s.until("the notice", s.win.notice.root.Visible)
	s.win.notice.hide()
	s.win.saveFiles(s.win.shown.room, []chat.Message{*m})
	s.until("the notice again", s.win.notice.root.Visible)
	if files, _ := os.ReadDir(home); len(files) != 1 || s.win.fileItems(m)[0].Label != textFileReveal {
		t.Errorf("saved: %v; the menu offers %q", files, s.win.fileItems(m)[0].Label)
	}
}

func TestSelectedFilesAreFetchedSavedAndCounted(t *testing.T) {
	_, s := inGallery(t, 3, []byte("zip"), map[int]chat.File{
		0: {Name: "away.zip", State: chat.FileElsewhere}, 1: {Name: "unwritable", State: chat.FileHere}, 2: {Name: "here.zip", State: chat.FileHere},
	})
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	s.win.saveFiles(s.win.shown.room, s.win.shown.messages)
	s.until("the count", func() bool { return strings.Contains(s.win.notice.text.String(), "2 of 3") })
	if files, _ := os.ReadDir(home); len(files) != 2 || !strings.Contains(s.win.notice.text.String(), textFileNotWritten) {
		t.Errorf("saved: %v; the notice says %q", files, s.win.notice.text.String())
	}
}
