package reader

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// Limits of a room's shared cache.
const (
	maxAnswers = 64                     // cached query results
	pauseEach  = 100 * time.Microsecond // pause after a broadcast, per reader, so that changes coalesce
	lookPause  = 20 * time.Millisecond  // pause between checks while changes are being deferred
)

// RoomCaches holds a shared query cache for each room that is open on at least one phone.
type RoomCaches struct {
	Node Node

	mu     sync.Mutex // guards the fields below, and the readers field of each cache
	byRoom map[string]*roomCache
	copies *rate.Limiter
}

// roomCache caches the node's query results for one room, so that all phones share a single read. Callers must
// not modify the results.
type roomCache struct {
	present.Node
	all     *RoomCaches
	room    string
	ctx     context.Context // anonymous phone guest; cancelled when the last reader leaves
	end     context.CancelFunc
	readers map[chan chat.Changes]bool

	ofRoom atomic.Pointer[queryCache] // results that any change invalidates
	ofNode atomic.Pointer[queryCache] // results that only node or membership changes invalidate
	views  atomic.Pointer[queryCache] // see Phone.SharedView; separate, so that views do not evict query results
}

// join subscribes a reader to a room until ctx is done. It returns the room's cache and a channel of changes.
func (as *RoomCaches) join(ctx context.Context, room string) (*roomCache, <-chan chat.Changes) {
	as.mu.Lock()
	defer as.mu.Unlock()
	a := as.byRoom[room]
	if a == nil {
		a = &roomCache{Node: as.Node, all: as, room: room, readers: make(map[chan chat.Changes]bool)}
		a.ctx, a.end = context.WithCancel(chat.WithGuest(context.Background(), &chat.Guest{Grant: chat.Grant{Kind: chat.GrantPhone, Room: room}}))
		a.ofRoom.Store(new(queryCache))
		a.views.Store(new(queryCache))
		a.ofNode.Store(new(queryCache))
		if as.byRoom == nil {
			as.byRoom = make(map[string]*roomCache)
		}
		as.byRoom[room] = a
		go a.follow(as.Node.Changes(a.ctx))
	}
	changes := make(chan chat.Changes, 1)
	a.readers[changes] = true
	context.AfterFunc(ctx, func() {
		as.mu.Lock()
		defer as.mu.Unlock()
		if delete(a.readers, changes); len(a.readers) == 0 {
			delete(as.byRoom, room)
			a.end()
		}
	})
	return a, changes
}

// follow forwards changes to the readers. Votes come in bursts, so it batches changes that are not urgent.
func (a *roomCache) follow(changes <-chan chat.Changes) {
	var (
		held batch
		due  <-chan time.Time // non-nil while changes are deferred
	)
	for {
		select {
		case c, open := <-changes:
			if !open {
				return
			}
			if _, here := c.Rooms[a.room]; !here && !c.Node && !c.All {
				continue
			}
			held.changes = held.changes.And(c)
		case <-due:
		}
		pause, now := lookPause, a.readUrgentState(held.was)
		if left := held.delay(now); left > 0 {
			due = time.After(left)
		} else {
			pause = a.broadcast(held.changes)
			held, due = batch{was: now, began: time.Now()}, nil
		}
		select {
		case <-time.After(pause):
		case <-a.ctx.Done():
		}
	}
}

// broadcast invalidates the cached results that c affects, and then notifies the readers. It returns how long to
// pause before the next broadcast.
func (a *roomCache) broadcast(c chat.Changes) time.Duration {
	if c.Node || c.All {
		a.ofNode.Store(new(queryCache))
	}
	a.ofRoom.Store(new(queryCache))
	a.views.Store(new(queryCache))
	a.all.mu.Lock()
	defer a.all.mu.Unlock()
	for reader := range a.readers {
		c.Tell(reader)
	}
	return time.Duration(len(a.readers)) * pauseEach
}

// queryCache caches the node's results by query.
type queryCache struct {
	mu    sync.Mutex
	known map[any]any
}

// cached returns the cached result for question, calling ask on a miss. Concurrent callers share one call.
func cached[T any](in *atomic.Pointer[queryCache], question any, ask func() (T, error)) (T, error) {
	as := in.Load()
	as.mu.Lock()
	answer, ok := as.known[question].(func() (T, error))
	if !ok {
		if as.known == nil || len(as.known) >= maxAnswers {
			as.known = make(map[any]any)
		}
		answer = sync.OnceValues(ask)
		as.known[question] = answer
	}
	as.mu.Unlock()
	return answer()
}

// View implements present.Node.
func (a *roomCache) View(context.Context) (chat.View, error) {
	return cached(&a.ofRoom, "view", func() (chat.View, error) { return a.Node.View(a.ctx) })
}

// Room implements present.Node.
func (a *roomCache) Room(_ context.Context, id string) (chat.Room, error) {
	return cached(&a.ofRoom, "room "+id, func() (chat.Room, error) { return a.Node.Room(a.ctx, id) })
}

// Page implements present.Node.
func (a *roomCache) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	return cached(&a.ofRoom, q, func() (chat.Page, error) { return a.Node.Page(a.ctx, q) })
}

// Pins implements present.Node.
func (a *roomCache) Pins(_ context.Context, room string) ([]chat.Message, error) {
	return cached(&a.ofRoom, "pins "+room, func() ([]chat.Message, error) { return a.Node.Pins(a.ctx, room) })
}

// Members implements present.Node.
func (a *roomCache) Members(_ context.Context, room string) ([]chat.Member, error) {
	return cached(&a.ofNode, "members "+room, func() ([]chat.Member, error) { return a.Node.Members(a.ctx, room) })
}

// names returns the names of the room's people.
func (a *roomCache) names(ctx context.Context) present.NameBook {
	book, _ := cached(&a.ofNode, "names", func() (present.NameBook, error) {
		members, err := a.Members(ctx, a.room)
		return present.NameBook{}.With(members), err
	})
	return book
}
