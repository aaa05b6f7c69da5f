package node

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/ordering"
)

// watchers are those who wait for changes and events. Nobody among them can slow
// the node down: changes that wait for one are merged, and a slow reader of events
// loses the oldest.
type watchers struct {
	mu      sync.Mutex
	closed  bool
	changes map[chan chat.Changes]bool // whether the reader may know of private rooms
	events  map[chan chat.Event]bool   // the same
	private func(room string) bool
}

// Changes returns a channel with one place, for what reads otherwise since the reader took
// something from there. It is closed when ctx or the node ends.
func (w *watchers) Changes(ctx context.Context) <-chan chat.Changes {
	return watch(ctx, w, w.changes, 1)
}

// Events returns what happens at this node from now on. A reader more than
// eventsKept behind loses the oldest. It is closed when ctx or the node ends.
func (w *watchers) Events(ctx context.Context) <-chan chat.Event {
	return watch(ctx, w, w.events, eventsKept)
}

// watch adds a channel to a set of w until ctx ends.
func watch[T any](ctx context.Context, w *watchers, set map[chan T]bool, places int) <-chan T {
	c := make(chan T, places)
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.closed {
		close(c)
		return c
	}
	set[c] = mayKnow(ctx)
	context.AfterFunc(ctx, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		if _, ok := set[c]; ok {
			delete(set, c)
			close(c)
		}
	})
	return c
}

// notify tells of changes that can be read already.
func (w *watchers) notify(changed chat.Changes) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for c, all := range w.changes {
		told := changed
		if !all {
			told.Rooms = maps.Clone(told.Rooms)
			maps.DeleteFunc(told.Rooms, func(id, _ string) bool { return w.private(id) })
		}
		told.Tell(c)
	}
}

func (w *watchers) emit(e chat.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for c, all := range w.events {
		if !all && w.private(e.RoomID) {
			continue
		}
		for {
			select {
			case c <- e:
			default:
				select {
				case <-c:
				default:
				}
				continue
			}
			break
		}
	}
}

func (w *watchers) close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.closed = true
	for c := range w.changes {
		delete(w.changes, c)
		close(c)
	}
	for c := range w.events {
		delete(w.events, c)
		close(c)
	}
}

// reasons are the refusals that are counted, in a fixed order.
var reasons = [...]ordering.Reason{
	ordering.Duplicate, ordering.Fork, ordering.BadSignature, ordering.BadClientSignature, ordering.BadChain,
	ordering.WrongTime, ordering.WrongRoom, ordering.Malformed, ordering.Oversize,
	ordering.NotMember, ordering.NotAllowed, ordering.TooMany, ordering.BadKind, ordering.NoBody,
}

// refusals counts them, in the order of reasons.
type refusals [len(reasons)]atomic.Uint64

func (c *refusals) count(reason ordering.Reason) {
	if i := slices.Index(reasons[:], reason); i >= 0 {
		c[i].Add(1)
	}
}
