package reader

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/async/turns"
	"tertulia/internal/view/present"
)

// lookPause is the longest pause between two reads of the room's state while changes are being deferred.
const lookPause = 10 * time.Millisecond

// RoomCaches holds a shared query cache for each room that is open on at least one phone.
type RoomCaches struct {
	Node Node

	sessions turns.Queue // runs the viewers of all guests

	mu         sync.Mutex // guards the fields below, and the readers and tabs fields of each cache
	byAudience map[audience]*roomCache
	copies     *rate.Limiter
}

// audience identifies the phones that see the same messages. Most rooms have only one.
type audience struct {
	room       string
	lastMissed uint64 // see [chat.Guest.LastMissed]
}

// roomCache caches the node's query results for one room, so that all phones share a single read. Callers must
// not modify the results.
type roomCache struct {
	present.Node
	all     *RoomCaches
	room    string
	ctx     context.Context // anonymous phone guest; cancelled when the last reader leaves
	end     context.CancelFunc
	readers map[*subscription]bool
	tabs    map[string][]*Phone // the open pages of each guest, by person id

	// revision is incremented after each change that may have edited or deleted any message, however old.
	revision atomic.Uint32

	ofRoom  memo.Cache // results that any change invalidates
	ofNode  memo.Cache // results that only node or membership changes invalidate
	derived memo.Cache // values computed from those results, such as rows; never stale, because each key identifies all inputs
}

// subscription carries a room's changes to one reader.
type subscription struct {
	changes chan chat.Changes
	// receipts is set once the reader has loaded a message that they wrote. Only such readers are notified of a change
	// that consists of read receipts alone.
	receipts atomic.Bool
	task     atomic.Pointer[turns.Task] // the reader's viewer, which is woken after each change; may be nil
}

// tell reports c to the reader. The caller must hold RoomCaches.mu.
func (sub *subscription) tell(c chat.Changes) {
	c.Tell(sub.changes)
	if task := sub.task.Load(); task != nil {
		task.Wake()
	}
}

// Watch returns a channel that reports a room's changes until ctx is done, batched in the same way as for
// phones.
func (as *RoomCaches) Watch(ctx context.Context, room string) <-chan chat.Changes {
	_, sub := as.join(ctx, room)
	return sub.changes
}

// join subscribes the guest of ctx to a room until ctx is done.
func (as *RoomCaches) join(ctx context.Context, room string) (*roomCache, *subscription) {
	as.mu.Lock()
	defer as.mu.Unlock()
	key := audience{room: room}
	if guest := chat.GuestOf(ctx); guest != nil {
		key.lastMissed = guest.LastMissed
	}
	a := as.byAudience[key]
	if a == nil {
		a = &roomCache{
			Node:    as.Node,
			all:     as,
			room:    room,
			readers: make(map[*subscription]bool),
			tabs:    make(map[string][]*Phone),
		}
		anybody := &chat.Guest{Grant: chat.Grant{Kind: chat.GrantPhone, Room: room}, LastMissed: key.lastMissed}
		a.ctx, a.end = context.WithCancel(chat.WithGuest(context.Background(), anybody))
		if as.byAudience == nil {
			as.byAudience = make(map[audience]*roomCache)
		}
		as.byAudience[key] = a
		go a.follow(as.Node.Changes(a.ctx))
	}
	sub := &subscription{changes: make(chan chat.Changes, 1)}
	a.readers[sub] = true
	context.AfterFunc(ctx, func() {
		as.mu.Lock()
		defer as.mu.Unlock()
		delete(a.readers, sub)
		if len(a.readers) == 0 {
			delete(as.byAudience, key)
			a.end()
		}
	})
	return a, sub
}

// wantReceipts subscribes a reader to read receipts, and reports a change so that it loads the receipts it has missed.
func (a *roomCache) wantReceipts(sub *subscription) {
	if sub.receipts.Swap(true) {
		return
	}
	a.all.mu.Lock()
	defer a.all.mu.Unlock()
	sub.tell(chat.Changes{Rooms: map[string]string{a.room: ""}})
}

func (a *roomCache) countReaders() int {
	a.all.mu.Lock()
	defer a.all.mu.Unlock()
	return len(a.readers)
}

// follow forwards changes to the readers, and batches those that are not urgent.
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
		var pause time.Duration
		now := a.readState(&held)
		if left := held.delay(&now, a.countReaders()); left > 0 {
			due, pause = time.After(left), min(left/4, lookPause)
		} else {
			pause = time.Duration(a.broadcast(held.changes, held.onlyReceipts(&now))) * pauseEach
			held, due = batch{was: now, began: time.Now()}, nil
		}
		select {
		case <-time.After(pause):
		case <-a.ctx.Done():
		}
	}
}

// broadcast invalidates the cached results that c affects, and then notifies the readers. It returns the number of
// readers notified.
func (a *roomCache) broadcast(c chat.Changes, onlyReceipts bool) (told int) {
	if c.Node || c.All {
		a.ofNode.Clear()
	}
	a.ofRoom.Clear()
	if c.All || present.ChangesAny(c.Rooms[a.room]) {
		a.revision.Add(1)
	}
	if !onlyReceipts {
		a.derived.Sweep()
	}
	c.Rooms = map[string]string{a.room: c.Rooms[a.room]} // all readers get the same map, whose address identifies the change
	a.all.mu.Lock()
	defer a.all.mu.Unlock()
	for sub := range a.readers {
		if !onlyReceipts || sub.receipts.Load() {
			sub.tell(c)
			told++
		}
	}
	return told
}

// cached returns the cached result for question, calling ask on a miss. Concurrent callers share one call.
func cached[K comparable, T any](in *memo.Cache, question K, ask func() (T, error)) (T, error) {
	type result struct {
		value T
		err   error
	}
	r := memo.Get(in, question, func() *result {
		value, err := ask()
		return &result{value, err}
	})
	return r.value, r.err
}

// query is the key of a cached result other than a page.
type query struct{ call, room string }

// View implements present.Node.
func (a *roomCache) View(context.Context) (chat.View, error) {
	return cached(&a.ofRoom, query{call: "view"}, func() (chat.View, error) { return a.Node.View(a.ctx) })
}

// Room implements present.Node.
func (a *roomCache) Room(_ context.Context, id string) (chat.Room, error) {
	return cached(&a.ofRoom, query{"room", id}, func() (chat.Room, error) { return a.Node.Room(a.ctx, id) })
}

// Page implements present.Node.
func (a *roomCache) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	return cached(&a.ofRoom, q, func() (chat.Page, error) { return a.Node.Page(a.ctx, q) })
}

// recent returns the room's newest messages, back to a final one at least. If there are more than maxTentative
// tentative messages, the page omits the oldest of them.
func (a *roomCache) recent(ctx context.Context) (chat.Page, error) {
	newest, err := a.Page(ctx, chat.PageQuery{Room: a.room, Limit: newestMessages})
	if err != nil || !newest.Older || len(newest.Messages) == 0 || isFinal(newest.Messages[0].Position) {
		return newest, err
	}
	return cached(&a.ofRoom, query{call: "recent"}, func() (chat.Page, error) {
		page, err := a.Node.Page(a.ctx, chat.PageQuery{Room: a.room, Before: chat.BeforeTentative, Limit: 1})
		if err != nil {
			return newest, err
		}
		q := chat.PageQuery{Room: a.room, After: chat.BeforeAll, Limit: maxTentative}
		if len(page.Messages) > 0 {
			q.After = page.Messages[0].Position
		}
		rest, err := a.Node.Page(a.ctx, q)
		if rest.Newer {
			rest, err = a.Node.Page(a.ctx, chat.PageQuery{Room: a.room, Limit: maxTentative})
		}
		page.Messages, page.Newer = slices.Concat(page.Messages, rest.Messages), false
		return page, err
	})
}

// Pins implements present.Node.
func (a *roomCache) Pins(_ context.Context, room string) ([]chat.Message, error) {
	return cached(&a.ofRoom, query{"pins", room}, func() ([]chat.Message, error) { return a.Node.Pins(a.ctx, room) })
}

// Members implements present.Node.
func (a *roomCache) Members(_ context.Context, room string) ([]chat.Member, error) {
	return cached(&a.ofNode, query{"members", room}, func() ([]chat.Member, error) {
		return a.Node.Members(a.ctx, room)
	})
}

// mayHaveOpenCards returns false if the room is known to have no open card.
func (a *roomCache) mayHaveOpenCards() bool {
	return memo.Get(&a.ofRoom, query{call: "cards"}, func() bool {
		cards, err := a.all.Node.Cards(a.ctx, chat.CardQuery{Room: a.room, Open: true})
		return err != nil || len(cards) > 0
	})
}

// names yields the names of the room's people.
func (a *roomCache) names(yield func(string) bool) {
	members, _ := a.Members(a.ctx, a.room) // on error, a name that begins with the reader's counts as a mention
	for i := range members {
		for j := range members[i].People {
			if !yield(members[i].People[j].Name) {
				return
			}
		}
	}
}
