package ui

import (
	"context"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
)

// stage is a window whose posts run on the test's goroutine.
type stage struct {
	t     *testing.T
	win   *Window
	posts chan func()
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
	app := test.NewTempApp(t)
	if n != nil {
		config.Node = n
	}
	w, err := New(app, config)
	if err != nil {
		t.Fatal(err)
	}
	s := &stage{t: t, win: w, posts: make(chan func(), 1024)}
	w.session.Post = func(f func()) { s.posts <- f }
	w.session.nearbyEvery = 50 * time.Millisecond
	w.Show()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- w.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Errorf("Run = %v, want nil", err)
		}
	})
	return s
}

// until runs what the loop posts until ok.
func (s *stage) until(what string, ok func() bool) {
	s.t.Helper()
	deadline := time.After(20 * time.Second)
	for !ok() {
		select {
		case f := <-s.posts:
			f()
		case <-time.After(10 * time.Millisecond): // what is asked of the node may show nothing
		case <-deadline:
			s.t.Fatalf("never came: %s", what)
		}
	}
}

// stateNow returns what the window would keep now.
func (s *stage) stateNow() State {
	w := s.win
	w.memory.places[w.shown.Room] = w.room.List.Place()
	return w.memory.stateNow(&w.shown, w.win.Canvas().Size(), w.room.Editor.Draft())
}
