package ui

import (
	"context"
	"sync"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/sheetstest"
)

// stage is a window whose posts run on the test's goroutine.
type stage struct {
	*sheetstest.Screen
	t   *testing.T
	win *Window

	stop func() // ends the session of the window, and waits for it
}

func newStage(t *testing.T, n Node) *stage {
	t.Helper()
	s := newStageWith(t, n, Config{Settings: stageSettings()})
	s.win.win.Resize(fyne.NewSize(1100, 760))
	return s
}

// stageLanguage is the language of windows in tests; inPortuguese changes it.
var stageLanguage = LanguageEnglish

func stageSettings() Settings {
	s := DefaultSettings()
	s.Language = stageLanguage
	return s
}

func newStageWith(t *testing.T, n Node, config Config) *stage {
	t.Helper()
	app := drawtest.NewApp(t)
	if n != nil {
		config.Node = n
	}
	w, err := New(app, config)
	if err != nil {
		t.Fatal(err)
	}
	s := &stage{t: t, win: w, Screen: sheetstest.NewScreen(t, w.win)}
	w.session.Post = func(f func()) { s.Posts <- f }
	w.session.nearbyEvery = 50 * time.Millisecond
	w.Show()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- w.Run(ctx) }()
	s.stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			t.Errorf("Run = %v, want nil", err)
		}
	})
	t.Cleanup(s.stop)
	return s
}

// stateNow returns what the window would keep now.
func (s *stage) stateNow() State {
	w := s.win
	w.viewState.places[w.shown.Room] = w.room.List.Place()
	return w.viewState.stateNow(&w.shown, w.win.Canvas().Size(), w.room.Editor.Unsent())
}

// loadedRoom returns the ID of the open room, or "" while its messages are being loaded.
func (s *stage) loadedRoom() string {
	if s.win.shown.Opening {
		return ""
	}
	return s.win.shown.Room
}
