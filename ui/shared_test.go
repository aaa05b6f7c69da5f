package ui

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/files"
)

func TestSharedMediaPageListsPicturesFilesAndLinks(t *testing.T) {
	all := fakenode.Messages(files.SharedPageSize + 4)
	all[0].Text = "see example.org and https://example.net/x."
	all[1].File = &chat.File{Name: "plan.pdf", State: chat.FileElsewhere}
	for i := range all[2:] {
		all[2+i].File = &chat.File{Name: "a.png", Type: "image/png", State: chat.FileElsewhere}
	}
	n, s := among(t, all...)
	p := s.win.pages.shared
	lists := func(count int, first string) {
		t.Helper()
		s.Until(first, func() bool { return len(p.Shelf.Items) == count && p.Shelf.Items[0].ID == first })
	}
	s.win.room.Header.OnShared()
	lists(files.SharedPageSize, all[len(all)-1].ID)
	if p.Older.Size().IsZero() || !p.Older.Visible() {
		t.Error("the button for the next page is not shown")
	}
	test.Tap(p.Older)
	lists(2, "m/3")
	if !p.Older.Disabled() || p.Newer.Disabled() || s.win.session.Seen() {
		t.Error("the last page leads elsewhere than back, or messages behind it count as read")
	}
	n.Mu.Lock()
	all[3].File = nil
	n.Mu.Unlock()
	n.Signal()
	lists(1, "m/2")
	test.Tap(p.Tabs[1])
	lists(1, "m/1")
	if p.Older.Visible() || p.Newer.Visible() {
		t.Error("a single page has buttons for other pages")
	}
	press(p.Shelf, fyne.KeyReturn)
	s.WaitForCalls(n, "fetch file", "fetch file lobby m/1")
	test.Tap(p.Tabs[2])
	lists(2, "m/0")
	at, size := p.Shelf.Cell(1)
	test.TapAt(p.Shelf, at.AddXY(size.Width-5, 5))
	s.Until("the message", func() bool { return s.win.room.List.Lit == "m/0" && s.win.atRoom() && !p.Root.Visible() })
}
