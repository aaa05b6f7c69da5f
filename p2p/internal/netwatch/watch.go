package netwatch

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"tertulia/internal/async/wake"
)

const (
	settle    = 200 * time.Millisecond // debounce: link, address and route change separately
	pollEvery = 2 * time.Second        // fallback if change notifications are unavailable
)

// Watcher keeps the network State up to date. It is idle until the system reports a change.
type Watcher struct {
	state atomic.Pointer[State]
	woke  atomic.Bool
	look  wake.Signal
}

// New returns a watcher that has read the state.
func New() *Watcher {
	w, s := &Watcher{look: wake.New()}, Read()
	w.state.Store(&s)
	return w
}

// State returns the state that was read last. The caller must not change it.
func (w *Watcher) State() State { return *w.state.Load() }

// Woke forces a change notification after the computer slept, because it may be on a different network with
// the same addresses.
func (w *Watcher) Woke() {
	w.woke.Store(true)
	w.look.Wake()
}

// Run calls changed after each change until ctx ends. After a sleep, old is nil.
func (w *Watcher) Run(ctx context.Context, changed func(old, now State)) {
	var poll <-chan time.Time
	if stop, err := subscribe(w.look.Wake); err != nil {
		poll = time.Tick(pollEvery)
	} else {
		defer stop()
	}
	w.look.Wake() // for the changes since New
	for {
		select {
		case <-ctx.Done():
			return
		case <-poll:
		case <-w.look:
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(settle):
		}
		old, now := w.State(), Read()
		w.state.Store(&now)
		if w.woke.Swap(false) {
			changed(nil, now)
		} else if !slices.Equal(old, now) {
			changed(old, now)
		}
	}
}
