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
	"tertulia/internal/audio/device"
	"tertulia/internal/inputmethod/hook"
	"tertulia/internal/linkpreview"
	"tertulia/internal/shell"
	"tertulia/storage/backup"
	"tertulia/storage/datakey"
	"tertulia/ui"
)

// The GUI requires a C compiler. On Linux it also requires -tags x11, because the toolkit (Fyne) otherwise
// needs the Wayland libraries too. With the ci tag the toolkit draws in memory and needs neither. `fyne
// package` always builds the GUI: it sets the migrated_fynedo tag, because FyneApp.toml enables fyneDo.

const (
	appName      = "Tertulia"
	settingsFile = "settings.toml"
)

// windowGarbage is the default GOGC percentage of the GUI. It can be low because most of the heap is
// long-lived fonts and pictures, which are cheap for the collector.
const windowGarbage = 40

// addWindow registers the GUI's entry points in b.
func addWindow(b *cli.Build) {
	b.OpenWindow, b.AskPassphrase, b.ShowError = openWindow, askPassphrase, showError
	b.AskAboutCopy = askAboutCopy
	if runtime.GOOS == "linux" { // the toolkit checks only the XDG portal, and defaults to dark without it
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
	last := first // the source that the window currently shows
	defer func() { last.Close() }()
	a := newApp()
	var win *ui.Window
	desk := shell.Join(a, shell.Events{
		OnRaise: func() { fyne.Do(func() { win.Raise() }) },
		OnOpen:  func(room string) { fyne.Do(func() { win.OpenRoom(room) }) },
		OnTray:  func() { fyne.Do(func() { win.TrayChanged() }) },
	})
	var restored, startsAfresh atomic.Bool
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
			_, err := backup.Save(file, false, backup.Lock{Passphrase: passphrase}, func(to io.Writer) error {
				return w.Node.Backup(ctx, to)
			})
			return err
		},
		Restore: func(ctx context.Context, file, passphrase string) error {
			if rooms, err := w.Node.Rooms(ctx); err != nil || len(rooms) > 0 {
				return cmp.Or(err, error(chat.Errorf(chat.CodeConflict,
					"A backup cannot be restored here, because this node already has rooms.")))
			}
			err := backup.UnpackFile(ctx, w.Dir, file, passphrase, datakey.Access{Keyring: desktop.HasKeyring()})
			restored.Store(err == nil)
			return err
		},
		StartAfresh: func() { startsAfresh.Store(true) },
		Use: func(ctx context.Context, links string) (ui.Source, error) {
			c, err := w.Use(ctx, links)
			if err != nil {
				return ui.Source{}, err
			}
			last, _ = sourceOf(w, c) // the error has already been logged
			return last, nil
		},
		Links:   w.Links,
		Version: w.Version,
		Commit:  w.Commit,
		Dir:     w.Dir,

		OpenFile:      desktop.OpenFile,
		ShowInFolder:  desktop.ShowInFolder,
		Audio:         device.System(),
		Microphones:   device.Microphones,
		UseMicrophone: device.WithMicrophone,
		OpenLab:       cli.LabOpener(),
		FetchPreview:  linkpreview.Fetch,
		Dictionaries:  desktop.DictionaryFolders(),

		AttachInputMethod: hook.Prepare(),
		WatchInput:        hook.WatchInput,
	}
	if runtime.GOOS != "darwin" {
		config.Paste = clipboard.Paste
	}
	if runtime.GOOS != "windows" && runtime.GOOS != "darwin" { // both features need X11 or the session bus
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
	switch {
	case err != nil:
		return err
	case restored.Load():
		return cli.ErrStartAnew
	case startsAfresh.Load():
		return cli.ErrStartEmpty
	}
	return nil
}

// sourceOf returns the window's data source: the remote nodes that c is attached to, or the local node if c
// is nil. An error means that the saved window state could not be restored; the source is still usable.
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

// askPassphrase prompts for the passphrase of the data directory dir until open accepts it. It returns the
// passphrase, or "" if the user cancels. Like openWindow it runs the toolkit, which a process can do only
// once.
func askPassphrase(dir string, open func(string) error) (string, error) {
	return ui.AskPassphrase(newApp(), settingsIn(dir), open)
}

// askAboutCopy asks whether the user is owner, whose data in dir comes from another computer.
func askAboutCopy(dir, owner string) (isOwner, isAnswered bool, err error) {
	return ui.AskAboutCopy(newApp(), settingsIn(dir), owner)
}

// showError opens a window that explains why the program cannot start with the data directory dir.
func showError(dir string, err error) error {
	return ui.ShowError(newApp(), settingsIn(dir), err)
}

// settingsIn loads the settings in dir, with defaults for any that cannot be read. It leaves reporting errors
// to the main window.
func settingsIn(dir string) ui.Settings {
	settings, _ := desktop.Load(filepath.Join(dir, settingsFile), nil, ui.DefaultSettings(), (*ui.Settings).Mend)
	return settings
}

// run runs the toolkit's event loop, along with the goroutines that deliver outside events to the window.
func run(ctx context.Context, a fyne.App, win *ui.Window, w cli.Window, desk shell.Shell) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var (
		group  sync.WaitGroup
		runErr error
		quit   sync.Once // the toolkit panics if Quit is called twice
	)
	a.Lifecycle().SetOnStarted(func() {
		shell.TakeSignals(cancel)
		group.Go(func() {
			runErr = win.Run(ctx)
			win.Quitting()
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
	win.OnClosed(func() {
		win.Quitting()
		time.AfterFunc(endWait, func() { endAnyway(ended) })
	})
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

// endWait is how long the toolkit may take to shut down after the window is closed.
const endWait = 5 * time.Second

// endAnyway exits the process if the toolkit has not shut down. The toolkit sometimes deadlocks on a busy
// machine. Exiting is safe because messages are already persisted.
func endAnyway(ended <-chan struct{}) {
	select {
	case <-ended:
	default:
		slog.Warn("the window's toolkit did not end")
		os.Exit(0)
	}
}

// wordsOf returns the text that is visible in win, or nil if ctx is cancelled first.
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

// newApp initializes the toolkit. It also creates the user's cache directory, which the toolkit expects to
// exist.
func newApp() fyne.App {
	if runtime.GOOS == "linux" && os.Getenv("FYNE_SCALE") == "" { // otherwise the toolkit guesses from the monitor size
		if scale := desktop.Scale(); scale > 1 {
			_ = os.Setenv("FYNE_SCALE", strconv.FormatFloat(scale, 'f', 2, 64)) // fails only for an invalid name
			_ = os.Setenv("FYNE_DISABLE_DPI_DETECTION", "1")
		}
	}
	if cache, err := os.UserCacheDir(); err == nil {
		os.MkdirAll(cache, 0o700) //nolint:errcheck // the toolkit complains in its log and goes on
	}
	app.SetMetadata(fyne.AppMetadata{ID: desktop.AppID, Name: appName}) // the tray shows the name
	a := app.NewWithID(desktop.AppID)
	// On shutdown the toolkit saves its preferences through a queue that it is closing concurrently, which
	// can panic. We do not use those preferences, so remove the hook.
	a.Lifecycle().(interface{ SetOnStoppedHookExecuted(func()) }).SetOnStoppedHookExecuted(nil)
	return a
}
