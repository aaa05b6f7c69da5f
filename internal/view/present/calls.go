package present

import (
	"context"
	"errors"
	"sync"
	"time"

	"tertulia/chat"
)

// Fetch is like [Calls.Do] for a call that returns a value.
func Fetch[T any](c *Calls, call func(context.Context) (T, error), done func(T, error)) {
	var got T
	c.Do(func(ctx context.Context) (err error) {
		got, err = call(ctx)
		return err
	}, func(err error) { done(got, err) })
}

// Busy returns the error for a queue that is full.
func Busy() error { return chat.Errorf(chat.CodeBusy, "Too many operations are in progress.") }

// Calls runs node calls in the background and delivers their results on the reader's (UI) goroutine.
type Calls struct {
	Post func(func()) // runs a function on the reader's goroutine
	Now  func() time.Time

	actions chan func(context.Context)
}

// run starts queued calls in group until ctx is done, at most maxActions at a time.
func (c *Calls) run(ctx context.Context, group *sync.WaitGroup) {
	slots := make(chan struct{}, maxActions)
	for {
		slots <- struct{}{} // cannot block forever: running calls end when ctx does
		select {
		case <-ctx.Done():
			return
		case act := <-c.actions:
			group.Go(func() {
				act(ctx)
				<-slots
			})
		}
	}
}

// Do runs call in the background, and then done on the reader's goroutine. If the queue is full, done is
// called immediately with [Busy]. done must not be nil.
func (c *Calls) Do(call func(context.Context) error, done func(error)) {
	a := func(ctx context.Context) {
		err := call(ctx)
		if errors.Is(err, context.Canceled) && ctx.Err() != nil {
			return
		}
		c.Post(func() { done(err) })
	}
	select {
	case c.actions <- a:
	default:
		done(Busy())
	}
}

// Try is like [Calls.Do], but returns a function that cancels the call. done is not called after
// cancellation.
func (c *Calls) Try(call func(context.Context) error, done func(error)) (stop func()) {
	wanted, stop := context.WithCancel(context.Background())
	c.Do(func(ctx context.Context) error {
		defer context.AfterFunc(ctx, stop)()
		return call(wanted)
	}, func(err error) {
		if wanted.Err() == nil {
			done(err)
		}
	})
	return stop
}
