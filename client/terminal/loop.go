package terminal

import (
	"context"
	"sync"
	"time"

	"tertulia/internal/remote/sendretry"
)

// loop lets other goroutines post work to the run goroutine, which owns the session's state.
type loop struct {
	ctx     context.Context // cancelled when the session ends
	wg      sync.WaitGroup
	posted  chan func()
	restore func() // leaves raw mode; nil if the terminal is not in raw mode
}

// spawn runs f on a goroutine that Run waits for.
func (l *loop) spawn(f func()) { l.wg.Go(func() { l.restoring(f) }) }

// restoring runs f and restores the terminal if f panics. A panic on another goroutine would skip Run's
// deferred calls.
func (l *loop) restoring(f func()) {
	done := false
	defer func() {
		if !done && l.restore != nil {
			l.restore()
		}
	}()
	f()
	done = true
}

// post passes f to the run goroutine and reports whether it will be called. Once ctx is done, f is dropped,
// so that errors caused by the cancellation are not printed.
func (l *loop) post(ctx context.Context, f func()) bool {
	if ctx.Err() != nil {
		return false
	}
	select {
	case l.posted <- f:
		return true
	case <-ctx.Done():
		return false
	}
}

// after calls f on the run goroutine after the delay d.
func (l *loop) after(d time.Duration, f func()) {
	l.spawn(func() {
		sendretry.Wait(l.ctx, d)
		l.post(l.ctx, f)
	})
}

// each calls f on the run goroutine for every value received from values.
func each[T any](l *loop, values <-chan T, f func(T)) {
	l.spawn(func() {
		for {
			select {
			case v, open := <-values:
				if !open || !l.post(l.ctx, func() { f(v) }) {
					return
				}
			case <-l.ctx.Done():
				return
			}
		}
	})
}
