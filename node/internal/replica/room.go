// Package replica runs this node's copy of one room. It connects the pure state machine of ordering/room, the
// core, to the disk, the network and the clock. It also joins the room and admits newcomers.
//
// Each [Room] has one goroutine, which alone touches the core. Other goroutines submit work through the
// methods of Room, which queue it in an inbox, and read the immutable snapshot that View returns.
//
// After each batch of input, the goroutine persists the core's output in one commit, then sends messages to
// peers, and then publishes a new snapshot. If a commit fails, the room is read-only until the disk recovers
// and the core is reloaded.
//
// A Room reaches the rest of the node, including other rooms, only through [Env]. History pages, attachments
// and user interfaces are handled elsewhere.
package replica

import (
	"cmp"
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/fetchlimit"
	"tertulia/node/internal/host"
	"tertulia/node/internal/partition"
	"tertulia/node/internal/receipts"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// Limits and timeouts of a room's goroutine.
const (
	inboxSize    = 1024 // calls queued for the room's goroutine
	drainMost    = 256  // queued calls batched into one commit
	probeBytes   = 512 << 10
	ProbeEvery   = time.Second // retry interval while the disk is not writable
	PreviewSize  = 50          // newest messages shown while the history downloads
	fetchTimeout = 10 * time.Minute
	handoverLook = 20 * time.Millisecond
	HandoverWait = 3 * time.Second // timeout for handing over leadership before leaving
)

// Room is the local replica of one room. Only its goroutine touches the core and the components below; other
// goroutines post to the inbox and read the view.
type Room struct {
	*shared
	keys       *keys              // chooses the encryption key (roomkeys.go)
	lines      *lines             // decrypted lines and their authors (lines.go)
	pending    *pendingChanges    // requested mode changes and renames (pending.go)
	outbox     *outbox            // entries waiting to be written (say.go)
	transfers  *transfers         // fetches from peers (sharing.go)
	strangers  *strangers         // proofs of admission and removal (strangers.go, removal.go)
	presence   *presence          // read receipts and typing indicators (presence.go)
	separation *separation        // detects healed network partitions (separation.go)
	orphans    *orphans           // recovers entries after a rollback (setback.go)
	sharing    *sharing           // the peers that currently share the room (sharing.go)
	views      *views             // publishes snapshots (views.go)
	joining    *joining           // this device's admission and first sync (join.go)
	requests   *requests          // join requests that await approval (newcomers.go)
	served     *fetchlimit.Ration // rate limit for members' fetches (serve.go)
	delivered  delivered          // delivery status as of the last shutdown (delivered.go)

	started atomic.Bool
	again   chan struct{} // signals Reconcile; buffer of one
	turns   []chat.Turn
	probeAt time.Time // when to try the disk again
	stop    func()    // stops Run; call only on the room's goroutine
}

// shared is the state common to all components of a Room.
type shared struct {
	*Env
	whole *Room // the enclosing Room, only for passing to Env's callbacks
	ID    ordering.RoomID
	Log   *slog.Logger
	inbox chan func()
	done  chan struct{} // closed when Run returns
	view  atomic.Pointer[roomview.View]

	Deletes atomic.Uint64 // number of commits that deleted or edited messages (release.go)
	Erased  atomic.Uint64 // number of those commits whose old text is erased from disk

	// Only the room's goroutine may access the fields below.
	ctx      context.Context // Run's context; cancels work that the room started
	self     ordering.Origin // this device's origin in the room
	core     *core.Core
	meta     storage.Room
	pair     ordering.Pair // the two people of a private room, from the genesis
	settings chat.RoomSettings
	peers    map[ordering.DeviceKey]uint64         // connection session of each peer that shares the room
	removal  ordering.Ref                          // this device's removal, as pushed by a member (see learnRemoval)
	unlinked bool                                  // removal was written by a linked device, with the consent of this one
	approval chat.Waiting                          // who can approve the join, from the latest reply
	fullAt   map[ordering.DeviceKey]roomview.Space // storage status last reported by each mailbox
	full     bool                                  // this node is a mailbox with no space left for the room
	broken   bool                                  // a commit failed, so the core must not be used
	census   int                                   // MembersVersion of the published view; -1 forces a rebuild
}

// New returns a room that is not loaded yet.
func New(e *Env, meta storage.Room) *Room {
	s := &shared{
		Env: e, ID: meta.ID, meta: meta, ctx: context.Background(),
		Log:    e.Host.Log.With("room", meta.ID.String()[:8]),
		inbox:  make(chan func(), inboxSize),
		done:   make(chan struct{}),
		peers:  make(map[ordering.DeviceKey]uint64),
		fullAt: make(map[ordering.DeviceKey]roomview.Space),
		census: -1,
	}
	r := &Room{
		shared: s, again: make(chan struct{}, 1),
		keys: &keys{shared: s}, pending: &pendingChanges{shared: s, titles: make(map[ordering.EntryID]*title)},
		strangers: &strangers{
			shared: s, introduced: make(map[ordering.DeviceKey]uint64), expelled: make(map[ordering.DeviceKey]uint64),
			Vouched: make(map[ordering.DeviceKey]voucher),
		},
		presence: &presence{shared: s, Book: receipts.NewBook()}, separation: &separation{shared: s, Tracker: partition.NewTracker()},
		served: &fetchlimit.Ration{Measure: func(ctx context.Context) (int, error) { return e.Host.Store.Size(ctx, meta.ID) }},
	}
	s.whole = r
	r.Deletes.Store(1)
	r.lines = &lines{shared: s, keys: r.keys, Wanted: make(map[ordering.KeyID]*Wanted)}
	r.presence.lines = r.lines
	r.outbox = &outbox{shared: s, keys: r.keys, lines: r.lines}
	r.transfers = &transfers{shared: s, keys: r.keys}
	r.orphans = &orphans{shared: s, keys: r.keys, pending: r.pending, outbox: r.outbox, transfers: r.transfers}
	r.sharing = &sharing{shared: s, strangers: r.strangers, presence: r.presence, separation: r.separation}
	r.requests = &requests{shared: s, List: make(map[ordering.DeviceKey]request)}
	r.views = &views{shared: s, lines: r.lines, strangers: r.strangers, presence: r.presence, separation: r.separation, requests: r.requests}
	r.joining = &joining{
		shared: s, lines: r.lines, pending: r.pending, outbox: r.outbox, transfers: r.transfers, orphans: r.orphans,
		sharing: r.sharing, views: r.views,
	}
	return r
}

// Run runs the room's event loop until ctx is cancelled or End is called.
func (r *Room) Run(ctx context.Context) error {
	defer close(r.done)
	ctx, r.stop = context.WithCancel(ctx)
	defer r.stop()
	r.ctx = ctx
	r.awaitMember()
	r.lines.reopen()
	r.sharing.reconcile()
	r.orphans.salvage()
	r.outbox.PresentSelf()
	r.flush()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for r.next(ctx, timer, time.Now().Add(time.Hour)) {
	}
	r.drain()
	r.flush()
	r.leave(timer)
	r.separation.part()
	r.delivered.save(r.shared, r.View().Held)
	return nil
}

// next waits for input or a deadline, at most until latest, and processes it. It returns false once ctx is
// done.
func (r *Room) next(ctx context.Context, timer *time.Timer, latest time.Time) bool {
	if d := r.deadline(); !d.IsZero() && d.Before(latest) {
		latest = d
	}
	timer.Reset(max(0, time.Until(latest)))
	select {
	case <-ctx.Done():
		return false
	case f := <-r.inbox:
		f()
		r.drain()
	case <-r.again:
		r.sharing.reconcile()
	case <-timer.C:
	}
	r.flush()
	return true
}

// leave hands over leadership before the room stops (B9), waiting at most HandoverWait.
func (r *Room) leave(timer *time.Timer) {
	until := time.Now().Add(HandoverWait)
	r.core.Health(time.Now(), r.Host.DiskOK(), true)
	r.flush()
	for !r.broken && !r.core.MayLeave() && time.Now().Before(until) {
		r.next(context.WithoutCancel(r.ctx), timer, until)
	}
}

func (r *Room) drain() {
	for range drainMost {
		select {
		case f := <-r.inbox:
			f()
		default:
			return
		}
	}
}

func (r *Room) deadline() time.Time {
	if r.broken {
		return r.probeAt
	}
	next := r.core.Deadline()
	for _, t := range []time.Time{r.keys.RekeyAt, r.lines.keysDue(), r.joining.StallAt, r.joining.Looks.Next, r.presence.Deadline(), r.separation.Due()} {
		if !t.IsZero() && (next.IsZero() || t.Before(next)) {
			next = t
		}
	}
	return next
}

// post queues f for the room's goroutine. It blocks while the inbox is full.
func (r *shared) post(ctx context.Context, f func()) error {
	select {
	case r.inbox <- f:
		return nil
	case <-r.done:
		return host.ErrStopping
	case <-ctx.Done():
		return ctx.Err()
	}
}

// hint queues f for the room's goroutine, or drops it if the inbox is full. Anti-entropy repairs the loss.
func (r *shared) hint(f func()) {
	select {
	case r.inbox <- f:
	default:
		r.Host.Count(ordering.TooMany)
	}
}

// ask runs f on the room's goroutine and returns its answer.
func ask[T any](ctx context.Context, r *shared, f func() T) (T, error) {
	answer := make(chan T, 1)
	var none T
	if err := r.post(ctx, func() { answer <- f() }); err != nil {
		return none, err
	}
	return await(ctx, r, answer)
}

// do runs f on the room's goroutine.
func (r *shared) do(ctx context.Context, f func() error) error {
	failed, err := ask(ctx, r, f)
	return cmp.Or(err, failed)
}

// await waits for a result from the room's goroutine. It fails if ctx ends or the room stops first.
func await[T any](ctx context.Context, r *shared, answer <-chan T) (T, error) {
	var none T
	select {
	case a := <-answer:
		return a, nil
	case <-ctx.Done():
		return none, ctx.Err()
	case <-r.done:
		select {
		case a := <-answer:
			return a, nil
		default:
			return none, host.ErrStopping
		}
	}
}

// flush persists the core's pending output, then sends it to peers, and then publishes a new view.
func (r *Room) flush() {
	now := time.Now()
	if r.broken {
		r.outbox.fail(r.Host.DiskError())
		if now.Before(r.probeAt) || !r.mend() {
			return
		}
	}
	for {
		r.outbox.Speak()
		r.core.Tick(time.Now())
		r.due(time.Now())
		ready := r.core.Ready()
		if ready.Empty() && len(r.outbox.waits) == 0 && len(r.outbox.sayings) == 0 {
			r.core.Advance(time.Now())
			break
		}
		keys, err := r.persist(ready)
		if err != nil {
			r.breakDown(err)
			return
		}
		r.outbox.answer(nil)
		if ready.Install != nil {
			if err := r.load(r.ctx); err != nil {
				r.breakDown(err)
				return
			}
			r.sharing.reconcile()
			continue
		}
		r.transfers.send(ready)
		r.core.Advance(time.Now())
		r.learn(ready.Persist, keys)
		r.tell(ready.Events)
		if r.broken {
			return
		}
	}
	r.joining.Pursue(time.Now())
	r.joining.LookAgain(time.Now())
	r.joining.comeBack()
	r.views.show()
}

// due runs the timed tasks whose deadline has passed.
func (r *Room) due(now time.Time) {
	if !r.keys.RekeyAt.IsZero() && !now.Before(r.keys.RekeyAt) {
		r.keys.RekeyAt = time.Time{}
		if r.keys.owed() {
			_, _ = r.outbox.rekey() // rekey logs its errors
		} else {
			r.outbox.grantAgain()
		}
	}
	r.presence.Tell(now)
	r.outbox.presentPortraits()
	r.separation.settle(now)
	if due := r.lines.keysDue(); !due.IsZero() && !now.Before(due) {
		r.lines.AskKeys(now)
	}
}
