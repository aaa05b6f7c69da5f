// Package replica runs one room: a goroutine that owns the room's core, makes its work durable, speaks to the members, and
// publishes a view. It also joins the room, and lets others in. Other parts read the view and use the calls of Room.
// It knows other rooms only through Env, and no page, file or window.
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

// Limits and waits of a room's owner.
const (
	inboxSize    = 1024 // things waiting for the room's goroutine
	drainMost    = 256  // of these, taken before one commit
	probeBytes   = 512 << 10
	ProbeEvery   = time.Second // between tries while the disk takes nothing
	PreviewSize  = 50          // newest messages shown while history comes
	fetchTimeout = 10 * time.Minute
	handoverLook = 20 * time.Millisecond
	HandoverWait = 3 * time.Second // for another to lead, before this node leaves
)

// Room owns the core of one room. Its goroutine alone touches the core and the parts; others
// post to the inbox and read the view.
type Room struct {
	*shared
	keys       *keys              // which room key seals (roomkeys.go)
	lines      *lines             // how entries read, and who wrote them (lines.go)
	pending    *pendingChanges    // the order and the names that the creator asked for (pending.go)
	outbox     *outbox            // what waits to be said (say.go)
	transfers  *transfers         // what is fetched from peers (sharing.go)
	strangers  *strangers         // what devices that do not share the room are shown (strangers.go, removal.go)
	presence   *presence          // how far people have read, and who is writing (presence.go)
	separation *separation        // parts of the room that talked separately (separation.go)
	orphans    *orphans           // what only an older copy of the directory has (setback.go)
	sharing    *sharing           // with whom the room is shared now (sharing.go)
	views      *views             // what others may know of the room (views.go)
	joining    *joining           // until the history is here (join.go)
	requests   *requests          // newcomers that people decide about (newcomers.go)
	served     *fetchlimit.Ration // what members fetched (serve.go)
	delivered  delivered          // which own messages others had before the start (delivered.go)

	started atomic.Bool
	again   chan struct{} // one place: look again at whom the room is shared with
	turns   []chat.Turn
	probeAt time.Time // when to try the disk again
	stop    func()    // ends run; for its own goroutine
}

// shared is what the parts of a room have in common.
type shared struct {
	*Env
	whole *Room // for those that env names; no part uses it
	ID    ordering.RoomID
	Log   *slog.Logger
	inbox chan func()
	done  chan struct{} // closed when run returned
	view  atomic.Pointer[roomview.View]

	Deletes atomic.Uint64 // counts the commits that deleted or corrected something (release.go)
	Erased  atomic.Uint64 // how many of them have left no text on the disk

	// The room's goroutine alone touches what follows.
	ctx      context.Context // of run: ends what the room started
	self     ordering.Origin // under which this device writes here
	core     *core.Core
	meta     storage.Room
	pair     ordering.Pair // as the genesis has it
	settings chat.RoomSettings
	peers    map[ordering.DeviceKey]uint64         // that share the room, and in which session
	removal  ordering.Ref                          // by which this device was removed, as it was shown (see learnRemoval)
	unlinked bool                                  // removal was written by a linked device, with the consent of this one
	approval chat.Waiting                          // who can let this device in, as a member said last
	fullAt   map[ordering.DeviceKey]roomview.Space // of mailboxes, as they said last
	full     bool                                  // this node is a mailbox, and takes no more of the room
	broken   bool                                  // the disk took no writes; the core is not to be trusted
	census   int                                   // MembersVersion that the view shows; -1: its titles are out of date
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

// Run owns the room until ctx ends.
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

// next handles what comes or is due next, or nothing until latest. It reports false when ctx has
// ended.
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

// leave hands leadership over before this node goes (B9), for as long as
// HandoverWait.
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

// post hands f to the room's goroutine, and waits while the inbox is full.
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

// hint hands f to the room's goroutine unless the inbox is full: what is dropped
// is repaired by anti-entropy.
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

// await waits for an answer that the room's goroutine owes.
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

// flush brings what happened to disk, then to the peers, then to people.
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

// due does what its time has come for.
func (r *Room) due(now time.Time) {
	if !r.keys.RekeyAt.IsZero() && !now.Before(r.keys.RekeyAt) {
		r.keys.RekeyAt = time.Time{}
		if r.keys.owed() {
			_, _ = r.outbox.rekey() // it logs what fails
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
