package node

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

// A person who writes faster than the room makes messages final would have everybody else wait behind a
// growing heap. So that person is answered later: the message is on the disk, and the next may wait a little.

const (
	paceFree  = 8             // messages on their way to being final that a person may always have
	paceBusy  = 64            // such messages of this node from which on those who have more must wait
	paceBatch = 16            // messages that are said at once
	paceMost  = time.Second   // the longest wait between two batches of a person
	paceStuck = 10 * paceMost // if nothing becomes final for so long, waiting does not help
)

// pace returns when a pause is over.
func (r *room) pace(ctx context.Context, pause <-chan struct{}) {
	if pause == nil {
		return
	}
	select {
	case <-pause:
	case <-time.After(paceMost):
	case <-ctx.Done():
	case <-r.done:
	}
}

// pause returns nil if a person may say more at once, or else a channel that is closed when there is room.
func (o *outbox) pause(person ordering.PersonKey) <-chan struct{} {
	if len(o.timed) <= paceBusy || len(o.peers) == 0 || time.Since(o.finalAt) > paceStuck {
		return nil
	}
	own := 0
	for i := range o.timed {
		if o.timed[i].by == person {
			own++
		}
	}
	if own <= paceFree {
		return nil
	}
	if o.paced == nil {
		o.paced = make(chan struct{})
	}
	return o.paced
}

// letGo answers those who wait, if there is room for more.
func (o *outbox) letGo() {
	if o.paced != nil && len(o.timed) <= paceBusy {
		close(o.paced)
		o.paced = nil
	}
}

// SendAll takes messages for one room, in their order, and tells what became of each. What keeps one of
// them out for a while keeps out all that follow.
func (n *Node) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	outcomes := make([]chat.Outcome, 0, len(drafts))
	for len(drafts) > 0 {
		batch := drafts[:min(len(drafts), paceBatch)]
		batch = batch[:beforeDeletion(batch)]
		drafts = drafts[len(batch):]
		said := n.sendBatch(ctx, batch)
		outcomes = append(outcomes, said...)
		if last := said[len(said)-1].Err; chat.Temporary(last) {
			for range drafts {
				outcomes = append(outcomes, chat.Outcome{Err: last})
			}
			break
		}
	}
	return outcomes
}
