//go:build !nogui && (ci || (cgo && (x11 || migrated_fynedo || !linux)))

package main

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/app"

	"tertulia/chat"
	"tertulia/cli"
	"tertulia/client"
	"tertulia/desktop"
	"tertulia/desktop/clipboard"
	"tertulia/internal/shell"
	"tertulia/storage/backup"
	"tertulia/storage/datakey"
	"tertulia/ui"
)

// The window is built where it can be: always with a C compiler, and on Linux only
// with -tags x11, because without it the toolkit wants Wayland's libraries too. The
// tag ci has the toolkit draw in memory, which needs neither. `fyne package` always
// means the window: it sets the tag migrated_fynedo, because FyneApp.toml has fyneDo.

const (
	appName      = "Tertulia"
	settingsFile = "settings.toml"
)

// windowGarbage is how far the heap grows between collections, in percent. Most of a window's heap is fonts and
// pictures, which stay and cost the collector little.
const windowGarbage = 40

// addWindow gives the program its windows.
func addWindow(b *cli.Build) {
	b.OpenWindow, b.AskPassphrase, b.ShowError = openWindow, askPassphrase, showError
	if runtime.GOOS == "linux" { // the toolkit asks only the portal, and is dark on a desktop that has none
		ui.WatchDesktop = func(tell func(dark bool)) { desktop.WatchDark(context.Background(), tell) }
	}
}

// openWindow shows the window until it is closed or ctx ends, then returns nil.
// It must be called on the main goroutine.
func openWindow(ctx context.Context, w cli.Window) error {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(windowGarbage)
	}
	settings := desktop.Open(filepath.Join(w.Dir, settingsFile), nil, ui.DefaultSettings(), (*ui.Settings).Mend)
	defer settings.Close()
	elsewhere, lost := w.Elsewhere(ctx)
	first, trouble := sourceOf(w, elsewhere)
	last := first // the source that is in the window
	defer func() { last.Close() }()
	a := newApp()
	var win *ui.Window
	desk := shell.Join(a, shell.Events{
		OnRaise: func() { fyne.Do(func() { win.Raise() }) },
		OnOpen:  func(room string) { fyne.Do(func() { win.OpenRoom(room) }) },
		OnTray:  func() { fyne.Do(func() { win.TrayChanged() }) },
	})
	var restored atomic.Bool
	config := ui.Config{
		Source:       first,
		Settings:     settings.Value,
		Trouble:      cmp.Or(settings.Trouble, trouble, lost),
		KeepSettings: settings.Keep,
		Notify:       func(n ui.Notification) { desk.Notify(desktop.Note(n)) },
		HasTray:      desk.HasTray,
		Autostarts:   func() bool { return desktop.Autostarts(w.Autostart) },
		SetAutostart: func(on bool) error { return desktop.SetAutostart(w.Autostart, on) },
		HasPassphrase: func() bool {
			place, err := datakey.Where(w.Dir)
			return err == nil && place == datakey.Passphrase
		},
		SetPassphrase: func(now, next string) error {
			return datakey.Access{Keyring: desktop.HasKeyring(), Passphrase: now}.SetPassphrase(w.Dir, next)
		},
		Backup: func(ctx context.Context, file, passphrase string) error {
			_, err := backup.Save(file, false, backup.Lock{Passphrase: passphrase}, func(to io.Writer) error { return w.Node.Backup(ctx, to) })
			return err
		},
		Restore: func(ctx context.Context, file, passphrase string) error {
			if rooms, err := w.Node.Rooms(ctx); err != nil || len(rooms) > 0 {
				return cmp.Or(err, error(chat.Errorf(chat.CodeConflict, "There are rooms here already.")))
			}
			err := backup.UnpackFile(ctx, w.Dir, file, passphrase, datakey.Access{Keyring: desktop.HasKeyring()})
			restored.Store(err == nil)
			return err
		},
		Use: func(ctx context.Context, links string) (ui.Source, error) {
			c, err := w.Use(ctx, links)
			if err != nil {
				return ui.Source{}, err
			}
			last, _ = sourceOf(w, c) // the log tells of trouble
			return last, nil
		},
		Links:   w.Links,
		Version: w.Version,
		Commit:  w.Commit,
		Dir:     w.Dir,

		OpenFile:     desktop.OpenFile,
		ShowInFolder: desktop.ShowInFolder,
	}
	if runtime.GOOS != "darwin" {
		config.Paste = clipboard.Paste
	}
	if runtime.GOOS != "windows" && runtime.GOOS != "darwin" { // these need X11 and the session bus
		config.CopyPicture, config.ChooseFiles = clipboard.CopyPicture, desktop.ChooseFiles
	}
	win, err := ui.New(a, config)
	if err != nil {
		return err
	}
	if w.Link != "" {
		win.OpenLink(w.Link)
	}
	err = run(ctx, a, win, w, desk)
	if err == nil && restored.Load() {
		return cli.ErrStartAnew
	}
	return err
}

// sourceOf returns what the window shows of the nodes that c uses or, if c is nil, of its
// own. The error is not nil if the window cannot go on where it was left.
func sourceOf(w cli.Window, c *client.Client) (ui.Source, error) {
	name := "window.toml"
	if c != nil {
		name = "elsewhere.toml"
	}
	state := desktop.Open(filepath.Join(w.Dir, name), &w.Node.Key, ui.State{}, (*ui.State).Mend)
	s := ui.Source{Node: w.Node, State: state.Value, KeepState: state.Keep, Close: state.Close}
	if c != nil {
		s.Node, s.Hold = c, c.Hold
		s.Close = func() {
			state.Close()
			c.Close()
		}
	}
	return s, state.Trouble
}

// askPassphrase asks for the passphrase to the data in dir until open takes it, and
// returns it, "" if the person gave up. Like openWindow it runs the toolkit, which a
// process can do once.
func askPassphrase(dir string, open func(string) error) (string, error) {
	return ui.AskPassphrase(newApp(), settingsIn(dir), open)
}

// showError says in a window why the program does not start on dir.
func showError(dir string, err error) error {
	return ui.ShowError(newApp(), settingsIn(dir), err)
}

// settingsIn returns what can be read of them; the window that opens later tells of the rest.
func settingsIn(dir string) ui.Settings {
	settings, _ := desktop.Load(filepath.Join(dir, settingsFile), nil, ui.DefaultSettings(), (*ui.Settings).Mend)
	return settings
}

// run runs the toolkit, and beside it all that reaches the window from outside.
func run(ctx context.Context, a fyne.App, win *ui.Window, w cli.Window, desk shell.Shell) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var (
		group  sync.WaitGroup
		runErr error
		quit   sync.Once // a second Quit of the toolkit panics
	)
	a.Lifecycle().SetOnStarted(func() {
		shell.TakeSignals(cancel)
		group.Go(func() {
			runErr = win.Run(ctx)
			quit.Do(func() { fyne.Do(a.Quit) })
		})
		group.Go(func() {
			err := w.ServeStarts(ctx, func(link string) {
				if link == "" {
					fyne.Do(win.Raise)
					return
				}
				fyne.Do(func() { win.OpenLink(link) })
			}, func() any { return wordsOf(ctx, win) })
			if err != nil {
				slog.Warn("window cannot be raised from outside", "err", err)
			}
		})
		group.Go(func() { desk.Run(ctx) })
	})
	ended := make(chan struct{})
	win.OnClosed(func() { time.AfterFunc(endWait, func() { endAnyway(ended) }) })
	if w.InTray {
		win.ShowInTray()
	} else {
		win.Show()
	}
	a.Run()
	close(ended)
	quit.Do(func() {})
	cancel()
	group.Wait()
	return runErr
}

// endWait is how long the toolkit may take to end after its window was closed.
const endWait = 5 * time.Second

// endAnyway ends the program if the toolkit has not. On a busy computer, that sometimes waits for itself. What
// people wrote is on the disk.
func endAnyway(ended <-chan struct{}) {
	select {
	case <-ended:
	default:
		slog.Warn("the window's toolkit did not end")
		os.Exit(0)
	}
}

// wordsOf returns what can be read in a window, nil when ctx ends first.
func wordsOf(ctx context.Context, win *ui.Window) []ui.Word {
	words := make(chan []ui.Word, 1)
	fyne.Do(func() { words <- win.Words() })
	select {
	case all := <-words:
		return all
	case <-ctx.Done():
		return nil
	}
}

// newApp begins the toolkit, which expects the user to have a cache directory.
func newApp() fyne.App {
	if runtime.GOOS == "linux" && os.Getenv("FYNE_SCALE") == "" { // the toolkit guesses by the size of the monitor
		if scale := desktop.Scale(); scale > 1 {
			_ = os.Setenv("FYNE_SCALE", strconv.FormatFloat(scale, 'f', 2, 64)) // it fails only for a bad name
			_ = os.Setenv("FYNE_DISABLE_DPI_DETECTION", "1")
		}
	}
	if cache, err := os.UserCacheDir(); err == nil {
		os.MkdirAll(cache, 0o700) //nolint:errcheck // the toolkit complains in its log and goes on
	}
	app.SetMetadata(fyne.AppMetadata{ID: desktop.AppID, Name: appName}) // the tray shows the name
	a := app.NewWithID(desktop.AppID)
	// At its end the toolkit saves preferences, which we do not use, through a queue that it closes at the same time. That can panic.
	a.Lifecycle().(interface{ SetOnStoppedHookExecuted(func()) }).SetOnStoppedHookExecuted(nil)
	return a
}
