package replica

import (
	"context"
	"time"

	"tertulia/ordering"
)

// This file applies backpressure. A person who posts faster than messages become final would build a backlog
// that delays everybody else. Such a person's message is persisted at once, but the call returns late, which
// delays the next message.

// Limits of pacing.
const (
	PaceFree     = 8                 // tentative messages that a person may have without being slowed
	PaceBusy     = 64                // tentative local messages above which pacing starts
	PaceBatch    = 16                // messages written per batch
	MaxPaceDelay = time.Second       // the longest wait between two batches of a person
	paceStuck    = 10 * MaxPaceDelay // pacing stops if nothing becomes final for this long
)

// pace waits until pause is closed, or at most MaxPaceDelay. It returns at once if pause is nil.
func (r *Room) pace(ctx context.Context, pause <-chan struct{}) {
	if pause == nil {
		return
	}
	select {
	case <-pause:
	case <-time.After(MaxPaceDelay):
	case <-ctx.Done():
	case <-r.calls.done:
	}
}

// pause returns nil if person may post again immediately, or else a channel that is closed when the backlog
// has shrunk.
func (o *outbox) pause(person ordering.PersonKey) <-chan struct{} {
	if len(o.Timed) <= PaceBusy || len(o.peers) == 0 || o.Host.Since(o.finalAt) > paceStuck {
		return nil
	}
	own := 0
	for i := range o.Timed {
		if o.Timed[i].by == person {
			own++
		}
	}
	if own <= PaceFree {
		return nil
	}
	if o.paced == nil {
		o.paced = make(chan struct{})
	}
	return o.paced
}

// releasePaused releases the paused senders if the backlog is within PaceBusy.
func (o *outbox) releasePaused() {
	if o.paced != nil && len(o.Timed) <= PaceBusy {
		close(o.paced)
		o.paced = nil
	}
}
