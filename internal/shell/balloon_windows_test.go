package shell

import (
	"runtime"
	"testing"
	"time"
	"unsafe"

	"fyne.io/systray"

	"tertulia/desktop"
)

func TestAClickOnTheBalloonOpensItsRoom(t *testing.T) {
	if size := unsafe.Sizeof(notifyIconData{}); size != 976 {
		t.Fatalf("NOTIFYICONDATAW has 976 bytes, not %d", size)
	}
	events := make(chan string, 4)
	b := &balloon{onClick: func(room string) { events <- "open " + room }}
	want := func(event string) {
		t.Helper()
		select {
		case got := <-events:
			if got != event {
				t.Fatalf("got %q, want %q", got, event)
			}
		case <-time.After(time.Minute):
			t.Fatalf("never came: %s", event)
		}
	}
	if b.show(desktop.Note{Room: "books", Text: "too early"}) == nil {
		t.Error("a notification without an icon is no error")
	}
	systray.SetOnTapped(func() { events <- "raise" })
	go func() {
		runtime.LockOSThread()
		systray.Run(func() { events <- "ready" }, nil)
	}()
	defer systray.Quit()
	want("ready")

	for _, n := range []desktop.Note{{Room: "books", Title: "Books", Text: "hello"}, {Room: "garden", Title: `"Garden"`, Text: "sum $(6*7) <b>&"}, {Room: "books"}} {
		if err := b.show(n); err != nil {
			t.Fatal(err)
		}
	}
	const wmLButtonUp = 0x0202
	post := user32.NewProc("PostMessageW")
	post.Call(b.window, trayMessage, trayIconID, ninBalloonUserClick)
	want("open garden")
	post.Call(b.window, trayMessage, trayIconID, wmLButtonUp)
	want("raise")
	if err := b.show(desktop.Note{Room: "garden"}); err != nil {
		t.Error(err)
	}
}
