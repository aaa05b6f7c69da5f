package replica

import (
	"cmp"
	"context"

	"tertulia/node/internal/host"
	"tertulia/ordering"
)

// callQueue passes functions to a room's goroutine. It is safe for concurrent use.
type callQueue struct {
	inbox chan func()
	done  chan struct{}         // closed when Run returns
	count func(ordering.Reason) // counts a dropped call in the node's metrics
}

// post queues f for the room's goroutine. It blocks while the inbox is full.
func (q *callQueue) post(ctx context.Context, f func()) error {
	select {
	case q.inbox <- f:
		return nil
	case <-q.done:
		return host.ErrStopping
	case <-ctx.Done():
		return ctx.Err()
	}
}

// tryPost queues f for the room's goroutine, or drops it if the inbox is full. Anti-entropy repairs the loss.
func (q *callQueue) tryPost(f func()) {
	select {
	case q.inbox <- f:
	default:
		q.count(ordering.TooMany)
	}
}

// ask runs f on the room's goroutine and returns its answer.
func ask[T any](ctx context.Context, q *callQueue, f func() T) (T, error) {
	answer := make(chan T, 1)
	var none T
	if err := q.post(ctx, func() { answer <- f() }); err != nil {
		return none, err
	}
	return await(ctx, q, answer)
}

// do runs f on the room's goroutine.
func (q *callQueue) do(ctx context.Context, f func() error) error {
	failed, err := ask(ctx, q, f)
	return cmp.Or(err, failed)
}

// await waits for a result from the room's goroutine. It fails if ctx ends or the room stops first.
func await[T any](ctx context.Context, q *callQueue, answer <-chan T) (T, error) {
	var none T
	select {
	case a := <-answer:
		return a, nil
	case <-ctx.Done():
		return none, ctx.Err()
	case <-q.done:
		select {
		case a := <-answer:
			return a, nil
		default:
			return none, host.ErrStopping
		}
	}
}
