// Package shell joins the window to the desktop around it: notifications, the tray and the Dock.
// Each system has its own Join, which is called once, before the toolkit makes a window.
package shell

import (
	"context"

	"tertulia/desktop"
)

// Events are what the desktop asks of the window. They are called on any goroutine, and must not block.
type Events struct {
	OnRaise func()            // a click on the icon in the tray or the Dock
	OnOpen  func(room string) // a click on a notification
	OnTray  func()            // a tray has come or gone
}

// Shell is what the desktop offers.
type Shell struct {
	// Notify shows a notification soon. Its title and text stay text. It never blocks.
	Notify func(desktop.Note)
	// HasTray reports whether there is a tray now. It is nil where none can come.
	HasTray func() bool
	// Run is started when the toolkit runs. It returns when ctx ends, or earlier.
	Run func(ctx context.Context)
}
