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
	return q[i].at < q[j].at || q[i].at == q[j].at && q[i].order < q[j].order
}
func (q events) Swap(i, j int) { q[i], q[j] = q[j], q[i] }
func (q *events) Push(x any)   { *q = append(*q, x.(event)) }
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
	heap.Push(&w.events, event{w.now + max(0, d), w.scheduled, do})
}

// during is like after, but skips do if the phase has changed by then.
func (w *World) during(d time.Duration, do func()) {
	act := w.act
	w.after(d, func() {
		if w.act == act {
			do()
		}
	})
}

// run advances virtual time by d, stopping early if done returns true, and reports whether it did. done is
// polled every 50 ms and may be nil.
func (w *World) run(d time.Duration, done func() bool) bool {
	const askEvery = 50 * time.Millisecond
	end, ask := w.now+d, w.now
	ticks := 0
	for w.fail == nil {
		if done != nil && w.now >= ask {
			if done() {
				return true
			}
			ask = w.now + askEvery
		}
		next, who := end, (*node)(nil)
		if done != nil {
			next = min(end, ask)
		}
		limit := next
		if len(w.events) > 0 {
			next = min(next, w.events[0].at)
		}
		for _, n := range w.nodes {
			if n.due >= 0 && n.due < next {
				next, who = n.due, n
			}
		}
		if next > w.now {
			w.rec.endStep()
			w.now, ticks = next, 0
		}
		w.stats.Steps++
		if w.stats.Steps > maxSteps {
			w.failf(-1, "U14", "more than %d steps", maxSteps)
			break
		}
		switch {
		case who != nil:
			ticks++
			if ticks > maxTicks {
				w.failf(who.i, "U14", "more than %d ticks at one moment", maxTicks)
				return false
			}
			who.tick()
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

// finishInstant handles everything that is due now, in the same order as run, without advancing time.
func (w *World) finishInstant() {
	for w.run(0, nil); w.fail == nil; w.run(0, nil) {
		i := slices.IndexFunc(w.nodes, func(n *node) bool { return n.due >= 0 && n.due <= w.now })
		if i < 0 {
			return
		}
		w.nodes[i].tick()
	}
}
