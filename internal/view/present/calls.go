package present

import (
	"context"
	"errors"
	"sync"
	"time"

	"tertulia/chat"
)

// Fetch is Do for a call that returns something.
func Fetch[T any](c *Calls, call func(context.Context) (T, error), done func(T, error)) {
	var got T
	c.Do(func(ctx context.Context) (err error) {
		got, err = call(ctx)
		return err
	}, func(err error) { done(got, err) })
}

// Busy returns the error for a queue that is full.
func Busy() error { return chat.Errorf(chat.CodeBusy, "Too many things are under way.") }

// Calls calls a node off the reader's goroutine, and hands the answers back to it.
type Calls struct {
	Post func(func()) // runs a function on the reader's goroutine
	Now  func() time.Time

	actions chan func(context.Context)
}

// run makes the calls in group until ctx ends, at most maxActions at once.
func (c *Calls) run(ctx context.Context, group *sync.WaitGroup) {
	slots := make(chan struct{}, maxActions)
	for {
		slots <- struct{}{} // calls end with ctx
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

// Do calls the node off the reader's goroutine. done, where it is not nil,
// runs on that goroutine.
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

// Try is Do for a call that the reader can stop. done is not called after that.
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
