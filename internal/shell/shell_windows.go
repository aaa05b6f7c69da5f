package shell

import (
	"context"
	"log/slog"

	"fyne.io/fyne/v2"
	"fyne.io/systray"

	"tertulia/desktop"
)

const maxNotes = 32 // capacity of the notification queue

// Join returns a Shell that shows notifications at the tray icon. It avoids the toolkit's notifications,
// which run their text as part of a PowerShell script.
func Join(a fyne.App, on Events) Shell {
	systray.SetOnTapped(on.OnRaise)
	notes := make(chan desktop.Note, maxNotes)
	return Shell{
		Notify: func(n desktop.Note) {
			select {
			case notes <- n:
			default: // the queue is full
			}
		},
		HasTray: func() bool { return true },
		Run: func(ctx context.Context) {
			systray.SetTooltip(a.Metadata().Name)
			showNotes(ctx, &balloon{onClick: on.OnOpen}, notes)
		},
	}
}

// showNotes shows each queued notification in the balloon, until ctx is done.
func showNotes(ctx context.Context, b *balloon, notes <-chan desktop.Note) {
	for {
		select {
		case <-ctx.Done():
			return
		case n := <-notes:
			if err := b.show(n); err != nil {
				slog.Warn("notification not shown", "err", err)
			}
		}
	}
}
