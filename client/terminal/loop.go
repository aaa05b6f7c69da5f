package terminal

import (
	"context"
	"sync"
	"time"

	"tertulia/internal/remote/sendretry"
)

// loop lets other goroutines hand work to the one that owns the state of a conversation.
type loop struct {
	ctx     context.Context // ends with the conversation
	wg      sync.WaitGroup
	posted  chan func()
	restore func() // gives the terminal back; nil if it was not taken
}

// spawn runs f on a goroutine that Run waits for.
func (l *loop) spawn(f func()) { l.wg.Go(func() { l.restoring(f) }) }

// restoring runs f. A panic on a goroutine ends the process without the deferred calls
// of Run, so it gives the terminal back first.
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

// post makes run call f, and reports whether it will. It will not once ctx has ended: an
// error that only the end of ctx has caused must not be printed.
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

// after makes run call f after d.
func (l *loop) after(d time.Duration, f func()) {
	l.spawn(func() {
		sendretry.Wait(l.ctx, d)
		l.post(l.ctx, f)
	})
}

// each makes run call f with every value of a channel.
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
