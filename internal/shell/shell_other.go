//go:build !windows && !darwin

package shell

import (
	"context"
	"log/slog"

	"fyne.io/fyne/v2"
	"fyne.io/systray"

	"tertulia/desktop"
)

// Join returns a Shell that uses the D-Bus session bus. Without a bus, there are no notifications and no
// tray.
func Join(_ fyne.App, on Events) Shell {
	bus, err := desktop.Connect()
	if err != nil {
		slog.Warn("no notifications and no tray", "err", err)
	}
	if bus == nil {
		return Shell{Notify: func(desktop.Note) {}, Run: func(context.Context) {}}
	}
	systray.SetOnTapped(on.OnRaise)
	bus.OnOpen = on.OnOpen
	bus.OnTray = func(bool) { on.OnTray() }
	return Shell{
		Notify:  bus.Notify,
		HasTray: bus.HasTray,
		Run:     func(ctx context.Context) { bus.Run(ctx) }, //nolint:errcheck // it never fails
	}
}
