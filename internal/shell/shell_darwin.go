package shell

import (
	"context"
	"log/slog"

	"fyne.io/fyne/v2"
	"github.com/ebitengine/purego/objc"

	"tertulia/desktop"
)

// Join uses the toolkit's notifications. In an application bundle, they go to the notification center.
// Otherwise the toolkit calls osascript, and escapes the two characters that have a meaning in its strings.
func Join(a fyne.App, on Events) Shell {
	if !onReopen(on.OnRaise) {
		slog.Warn("the dock cannot open the window")
	}
	return Shell{
		Notify: func(n desktop.Note) {
			if n.Text != "" {
				fyne.Do(func() { a.SendNotification(fyne.NewNotification(n.Title, n.Text)) })
			}
		},
		HasTray: func() bool { return true },
		Run:     func(context.Context) {},
	}
}

// onReopen has f called when a person clicks on the icon in the Dock, or starts the application again.
// macOS tells that to the application's delegate. The toolkit's delegate lacks the method, so it is added.
func onReopen(f func()) bool {
	delegate := objc.GetClass("GLFWApplicationDelegate")
	reopen := objc.NewIMP(func(_ objc.ID, _ objc.SEL, _ objc.ID, _ bool) bool {
		f()
		return true // macOS goes on as usual, and brings back a window that is minimized
	})
	return delegate != 0 && delegate.AddMethod(objc.RegisterName("applicationShouldHandleReopen:hasVisibleWindows:"), reopen, "B@:@B")
}
