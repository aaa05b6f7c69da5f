package ui

import (
	"time"

	"fyne.io/fyne/v2"

	"tertulia/ui/internal/kit"
)

// WatchDesktop calls tell with whether the desktop is in dark mode, once at first and again after each
// change. It may block until the program exits. If it is nil, Fyne chooses the colour scheme.
var WatchDesktop func(tell func(dark bool))

// desktopWait is how long the first window waits for WatchDesktop's first report, so that it does not open in
// the wrong colour scheme.
const desktopWait = 300 * time.Millisecond

// followDesktop makes LookSystem track the colour scheme reported by WatchDesktop.
func followDesktop(app fyne.App) {
	if WatchDesktop == nil {
		return
	}
	first := make(chan Look, 1)
	go WatchDesktop(func(dark bool) {
		look := LookLight
		if dark {
			look = LookDark
		}
		select {
		case first <- look:
		default:
		}
		kit.Post(func() {
			if kit.DesktopLook != string(look) {
				kit.DesktopLook = string(look)
				app.Settings().SetTheme(app.Settings().Theme()) // forces a full redraw
			}
		})
	})
	select {
	case look := <-first:
		kit.DesktopLook = string(look)
	case <-time.After(desktopWait):
		kit.DesktopLook = string(LookLight)
	}
}
