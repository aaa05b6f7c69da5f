package replica

import "time"

// This file postpones a commit briefly when more input is about to come. Each commit costs a sync of the disk, a
// signature, frames and a snapshot, however little it holds.

// Limits of the delay.
const (
	recordWait    = 2 * time.Millisecond  // the longest wait for the leader's record
	crowdSize     = 32                    // senders waiting for finality from which commits are postponed
	gatherEach    = 30 * time.Microsecond // delay for each such sender; well below the processor time of its message
	maxGatherTime = 3 * time.Millisecond
	crowdStuck    = time.Second // commits are not postponed if nothing has become final for this long
)

// awaitRecord postpones the commit of a pushed run until the next input, by at most recordWait and until latest. That
// input is usually the leader's record of the run, and both then share one sync of the disk.
func (r *Room) awaitRecord(timer *time.Timer, latest time.Time) {
	timer.Reset(min(recordWait, r.Host.Until(latest)))
	select {
	case f := <-r.calls.inbox:
		r.handle(f)
	case <-timer.C:
	}
}

// gatherTime returns how long to collect further input before a commit. It is zero unless many senders wait for their
// messages to become final. They then wait mostly for the processor, so fewer commits serve them sooner.
func (o *outbox) gatherTime() time.Duration {
	waiting := 0
	for i := range o.Timed {
		if o.Timed[i].final != nil {
			waiting++
		}
	}
	if waiting < crowdSize || o.Host.Since(o.finalAt) > crowdStuck {
		return 0
	}
	return min(time.Duration(waiting)*gatherEach, maxGatherTime)
}
