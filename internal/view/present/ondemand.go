package present

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/turns"
)

// Start runs a viewer like [Session.Run], but as a task of q, so that it has no goroutine while it waits. The caller
// must wake the task once at first, and whenever the node has reported a change. It must stop the task once ctx is done.
func (s *Session) Start(ctx context.Context, q *turns.Queue) *turns.Task {
	changes := s.node.Changes(ctx)
	var (
		started bool
		news    *time.Timer // wakes the task for the next notification
	)
	s.task = q.NewTask(func() {
		if !started {
			started = true
			s.report(ctx, s.refresh(ctx, chat.Changes{All: true}))
		}
		select {
		case c := <-changes:
			s.report(ctx, s.handleChange(ctx, c))
		default:
		}
		for range len(s.requests) {
			s.report(ctx, s.serve(ctx, *<-s.requests))
		}
		if news != nil {
			news.Stop()
			s.sendNotifications(ctx)
		}
		news = nil
		if next := s.nextNotification(); !next.IsZero() {
			news = time.AfterFunc(next.Sub(s.Now()), s.task.Wake)
		}
	})
	return s.task
}
