package ui

import (
	"os"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func TestFileUploadsAreQueuedInOrder(t *testing.T) {
	n, s := inGallery(t, 3, nil, nil)
	for _, name := range []string{"slow", "next"} {
		s.win.uploads.AttachPaths([]string{tempFile(t, name)})
		s.untilAttached(1).Caption.SetText(name)
		s.Press(phrase.Send)
	}
	slow := s.untilPlaceholder("slow", isUploaded)
	if sent := n.CallsWithPrefix("send"); len(sent) > 0 {
		t.Fatalf("%q has overtaken the first file", sent)
	}
	s.win.room.List.OnFile(slow)
	s.WaitForCalls(n, "send", "send next")
}

func TestAttachingShowsNoticeWhenFilesAreNotAccepted(t *testing.T) {
	_, s := inGallery(t, 3, nil, nil)
	s.win.uploads.Accepts = func() bool { return false }
	s.win.uploads.AttachPaths([]string{tempFile(t, "a")})
	s.Until("the notice", s.win.notice.Root.Visible)
}

func TestViewerShowsAlbumCaptionAndPictureIndex(t *testing.T) {
	n, s := inGallery(t, 4, photo(t, 90, 60), map[int]chat.File{1: aPhoto, 2: aPhoto, 3: aPhoto})
	n.Mu.Lock()
	all := n.Messages[n.State.Rooms[0].ID]
	for i := 1; i < 4; i++ {
		all[i].Album, all[i].SenderID, all[i].Text = "x", "ana", ""
	}
	all[1].Text, all[2].File.State = "at the lake", chat.FileHere
	second := all[2]
	n.Mu.Unlock()
	s.win.room.Downloads.OpenFile(&second)
	s.Until("caption and place", func() bool { return s.draws("at the lake") && s.draws("Photo 2 of 3") })
}

// draws reports whether a text in sight begins with some words.
func (s *stage) draws(words string) bool {
	return slices.ContainsFunc(s.win.Words(), func(w Word) bool { return strings.HasPrefix(w.Text, words) })
}

func TestPinnedMessagesAreCopiedAndPrintedInFull(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir)
	_, s := inRooms(t)
	pins := s.win.room.Pins
	pins.Set([]chat.Message{{ID: "p", Room: "Workshop", Kind: chat.KindText, State: chat.Final, Sender: "Ana", Text: "**Decided**\n<b>Saturday"}}, true)
	test.Tap(pins.All)
	s.Press(phrase.PinsCopy)
	if got := fyne.CurrentApp().Clipboard().Content(); !strings.Contains(got, "Workshop: pinned messages") || !strings.Contains(got, "<b>Saturday") {
		t.Errorf("copied %q", got)
	}
	s.Press(phrase.PhonesPrint)
	pages, _ := os.ReadDir(dir)
	if len(pages) != 1 {
		t.Fatalf("the pages are %v", pages)
	}
	if page, _ := os.ReadFile(dir + "/" + pages[0].Name()); !strings.Contains(string(page), `<span class="bold">Decided`) || !strings.Contains(string(page), "&lt;b&gt;Saturday") {
		t.Errorf("the page is %s", page)
	}
}
