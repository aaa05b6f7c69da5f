package shell

import (
	"context"
	"log/slog"

	"fyne.io/fyne/v2"
	"github.com/ebitengine/purego/objc"

	"tertulia/desktop"
)

// Join returns the macOS integration, which uses the toolkit's notifications. In an application bundle, they
// go to the notification center. Otherwise the toolkit calls osascript, and escapes the two characters that
// are special in AppleScript strings.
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

// onReopen arranges for f to be called when the user clicks the Dock icon or launches the application again,
// and reports whether that succeeded. macOS sends this event to the application delegate, so onReopen adds
// the missing method to the toolkit's delegate.
func onReopen(f func()) bool {
	delegate := objc.GetClass("GLFWApplicationDelegate")
	reopen := objc.NewIMP(func(_ objc.ID, _ objc.SEL, _ objc.ID, _ bool) bool {
		f()
		return true // keep the default behaviour of restoring a minimized window
	})
	if delegate == 0 {
		return false
	}
	selector := objc.RegisterName("applicationShouldHandleReopen:hasVisibleWindows:")
	const signature = "B@:@B" // the Objective-C type encoding of reopen
	return delegate.AddMethod(selector, reopen, signature)
}
