package sim

import (
	"container/heap"
	"slices"
	"time"
)

const (
	maxSteps = 3_000_000 // per world
	maxTicks = 1000      // ticks without virtual time advancing
)

// event is a callback scheduled in virtual time.
type event struct {
	at    time.Duration
	order uint64 // breaks ties between simultaneous events
	do    func()
}

// events is a min-heap ordered by time.
type events []event

func (q events) Len() int { return len(q) }

func (q events) Less(i, j int) bool {
	if q[i].at != q[j].at {
		return q[i].at < q[j].at
	}
	return q[i].order < q[j].order
}

func (q events) Swap(i, j int) { q[i], q[j] = q[j], q[i] }

func (q *events) Push(x any) { *q = append(*q, x.(event)) }

func (q *events) Pop() any {
	old := *q
	e := old[len(old)-1]
	old[len(old)-1] = event{}
	*q = old[:len(old)-1]
	return e
}

// after calls do after d in virtual time.
func (w *World) after(d time.Duration, do func()) {
	w.scheduled++
	heap.Push(&w.events, event{at: w.now + max(0, d), order: w.scheduled, do: do})
}

// afterInPhase is like after, but skips do if the phase has changed by then.
func (w *World) afterInPhase(d time.Duration, do func()) {
	phase := w.phase
	w.after(d, func() {
		if w.phase == phase {
			do()
		}
	})
}

// run advances virtual time by d, stopping early if done returns true, and reports whether it did. done is
// polled every 50 ms and may be nil.
func (w *World) run(d time.Duration, done func() bool) bool {
	const pollInterval = 50 * time.Millisecond
	end := w.now + d
	nextPoll := w.now
	ticks := 0 // since time last advanced
	for w.fail == nil {
		if done != nil && w.now >= nextPoll {
			if done() {
				return true
			}
			nextPoll = w.now + pollInterval
		}
		limit := end
		if done != nil {
			limit = min(end, nextPoll)
		}
		next, ticking := w.nextStep(limit)
		if next > w.now {
			w.rec.endStep()
			w.now = next
			ticks = 0
		}
		w.stats.Steps++
		if w.stats.Steps > maxSteps {
			w.failf(-1, "U14", "more than %d steps", maxSteps)
			break
		}
		switch {
		case ticking != nil:
			ticks++
			if ticks > maxTicks {
				w.failf(ticking.i, "U14", "more than %d ticks at one moment", maxTicks)
				return false
			}
			ticking.tick()
		case len(w.events) > 0 && w.events[0].at <= next:
			e := heap.Pop(&w.events).(event)
			e.do()
		case limit >= end:
			return done != nil && done()
		}
		if w.topologyChanged {
			w.topologyChanged = false
			w.watchQuorum()
		}
	}
	return false
}

// nextStep returns the time of the next event or tick, but at most limit. If a tick comes strictly first, it also
// returns the node whose tick that is.
func (w *World) nextStep(limit time.Duration) (at time.Duration, ticking *node) {
	at = limit
	if len(w.events) > 0 {
		at = min(at, w.events[0].at)
	}
	for _, n := range w.nodes {
		if n.nextTick >= 0 && n.nextTick < at {
			at = n.nextTick
			ticking = n
		}
	}
	return at, ticking
}

// finishInstant handles everything that is due now, in the same order as run, without advancing time.
func (w *World) finishInstant() {
	for {
		w.run(0, nil)
		if w.fail != nil {
			return
		}
		i := slices.IndexFunc(w.nodes, func(n *node) bool { return n.nextTick >= 0 && n.nextTick <= w.now })
		if i < 0 {
			return
		}
		w.nodes[i].tick()
	}
}
