package ui

import (
	"time"

	"fyne.io/fyne/v2"

	"tertulia/ui/internal/kit"
)

// WatchDesktop tells whether the desktop is dark: once at first, and again after each change. It may block until the
// program ends. Where it is nil, the toolkit decides.
var WatchDesktop func(tell func(dark bool))

// desktopWait is how long the first window waits for that answer, so that it does not open in the wrong look.
const desktopWait = 300 * time.Millisecond

// followDesktop has the look "system" follow WatchDesktop.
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
		fyne.Do(func() {
			if kit.DesktopLook != string(look) {
				kit.DesktopLook = string(look)
				app.Settings().SetTheme(app.Settings().Theme()) // draws all anew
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
