package replica

import (
	"context"
	"time"

	"tertulia/ordering"
)

// A person who writes faster than the room makes messages final would have everybody else wait behind a
// growing heap. So that person is answered later: the message is on the disk, and the next may wait a little.

// Limits of pacing.
const (
	PaceFree  = 8             // messages on their way to being final that a person may always have
	PaceBusy  = 64            // such messages of this node from which on those who have more must wait
	PaceBatch = 16            // messages that are said at once
	PaceMost  = time.Second   // the longest wait between two batches of a person
	paceStuck = 10 * PaceMost // if nothing becomes final for so long, waiting does not help
)

// pace returns when a pause is over.
func (r *Room) pace(ctx context.Context, pause <-chan struct{}) {
	if pause == nil {
		return
	}
	select {
	case <-pause:
	case <-time.After(PaceMost):
	case <-ctx.Done():
	case <-r.done:
	}
}

// pause returns nil if a person may say more at once, or else a channel that is closed when there is room.
func (o *outbox) pause(person ordering.PersonKey) <-chan struct{} {
	if len(o.Timed) <= PaceBusy || len(o.peers) == 0 || time.Since(o.finalAt) > paceStuck {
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

// letGo answers those who wait, if there is room for more.
func (o *outbox) letGo() {
	if o.paced != nil && len(o.Timed) <= PaceBusy {
		close(o.paced)
		o.paced = nil
	}
}
