package ui

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

func TestOnePageHasThePicturesFilesAndLinks(t *testing.T) {
	all := messages(sharedAtOnce + 4)
	all[0].Text = "see example.org and https://example.net/x."
	all[1].File = &chat.File{Name: "plan.pdf", State: chat.FileElsewhere}
	for i := range all[2:] {
		all[2+i].File = &chat.File{Name: "a.png", Type: "image/png", State: chat.FileElsewhere}
	}
	n, s := among(t, all...)
	p := s.win.shared
	lists := func(count int, first string) {
		t.Helper()
		s.until(first, func() bool { return len(p.shelf.items) == count && p.shelf.items[0].ID == first })
	}
	s.win.header.OnShared()
	lists(sharedAtOnce, all[len(all)-1].ID)
	test.Tap(p.older)
	lists(2, "m/3")
	if !p.older.Disabled() || p.newer.Disabled() || s.win.loop.seen.Load() {
		t.Error("the last page leads elsewhere than back, or messages behind it count as read")
	}
	n.mu.Lock()
	all[3].File = nil
	n.mu.Unlock()
	n.signal()
	lists(1, "m/2")
	test.Tap(p.tabs[1])
	lists(1, "m/1")
	press(p.shelf, fyne.KeyReturn)
	s.said(n, "fetch file", "fetch file m/1")
	test.Tap(p.tabs[2])
	lists(2, "m/0")
	at, size := p.shelf.cell(1)
	test.TapAt(p.shelf, at.AddXY(size.Width-5, 5))
	s.until("the message", func() bool { return s.win.list.lit == "m/0" && s.win.atRoom() && !p.root.Visible() })
}
