package present

import (
	"context"
	"time"

	"tertulia/chat"
)

// Fetch is act for a call that returns something.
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
