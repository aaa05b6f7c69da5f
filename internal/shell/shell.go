// Package shell integrates the window with the desktop environment: notifications, the tray and the Dock.
// Each platform implements [Join], which must be called once, before the toolkit creates a window.
package shell

import (
	"context"

	"tertulia/desktop"
)

// Events holds the callbacks for desktop events. They may be called on any goroutine, and must not block.
type Events struct {
	OnRaise func()            // a click on the icon in the tray or the Dock
	OnOpen  func(room string) // a click on a notification
	OnTray  func()            // a tray has appeared or disappeared
}

// Shell provides the desktop features of the current platform.
type Shell struct {
	// Notify shows a notification asynchronously, and never blocks. The title and text are treated as plain
	// text.
	Notify func(desktop.Note)
	// HasTray reports whether a tray is currently available. It is nil if there can never be one.
	HasTray func() bool
	// Run must be started once the toolkit is running. It returns when ctx is done, or earlier.
	Run func(ctx context.Context)
}
