package ui

import (
	"net/url"
	"path/filepath"
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/file/savefile/savefiletest"
	"tertulia/internal/testing/fakenode"
)

func TestASavedFileIsMarkedAndHasASafeNameWhateverTheNodeCallsIt(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	_, s := inGallery(t, 1, []byte("at nine"), map[int]chat.File{0: {Name: `..\COM7.a:b`, State: chat.FileHere}})
	s.clickFile("m/0")
	s.Until("it is saved", s.win.notice.Root.Visible)
	savefiletest.WantMark(t, filepath.Join(home, "_COM7.a_b"))
}

// browser is an application that notes the addresses that it is asked to open.
type browser struct {
	fyne.App
	opened []string
}

func (b *browser) OpenURL(u *url.URL) error {
	b.opened = append(b.opened, u.String())
	return nil
}

func TestOnlyWebLinksAreOpenedAndNonASCIIIsPercentEncoded(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 1)
	s := newStage(t, n)
	b := &browser{App: s.win.dialogs.App}
	s.win.dialogs.App = b
	s.win.room.OpenLink("file:///C:/a.exe")
	s.win.room.OpenLink("https://example.org/?\u02ba")
	if want := []string{"https://example.org/?%CA%BA"}; !slices.Equal(b.opened, want) {
		t.Errorf("opened %q, want %q", b.opened, want)
	}
}
