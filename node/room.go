package node

import (
	"cmp"
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// Limits and waits of a room's owner.
const (
	inboxSize    = 1024 // things waiting for the room's goroutine
	drainMost    = 256  // of these, taken before one commit
	probeBytes   = 512 << 10
	probeEvery   = time.Second // between tries while the disk takes nothing
	previewSize  = 50          // newest messages shown while history comes
	fetchTimeout = 10 * time.Minute
	handoverLook = 20 * time.Millisecond
	handoverWait = 3 * time.Second // for another to lead, before this node leaves
)

// room owns the core of one room. Its goroutine alone touches the core and the parts; others
// post to the inbox and read the view.
type room struct {
	*shared
	keys       *keys       // which room key seals (roomkeys.go)
	lines      *lines      // how entries read, and who wrote them (lines.go)
	wishes     *wishes     // the order and the names that the creator asked for (switch.go)
	outbox     *outbox     // what waits to be said (say.go)
	transfers  *transfers  // what is fetched from peers (sharing.go)
	strangers  *strangers  // what devices that do not share the room are shown (introduce.go, removal.go)
	presence   *presence   // how far people have read, and who is writing (reading.go)
	separation *separation // parts of the room that talked separately (seams.go)
	leftovers  *leftovers  // what only an older copy of the directory has (setback.go)
	sharing    *sharing    // with whom the room is shared now (sharing.go)
	views      *views      // what others may know of the room (view.go)
	joining    *joining    // until the history is here (join.go)
	requests   *requests   // newcomers that people decide about (requests.go)
	served     *served     // what members fetched (serve.go)
	mentions   mentions    // which messages are meant for the readers here (mentions.go)
	delivered  delivered   // which own messages others had before the start (delivered.go)

	started atomic.Bool
	again   chan struct{} // one place: look again at whom the room is shared with
	turns   []chat.Turn
	probeAt time.Time // when to try the disk again
	stop    func()    // ends run; for its own goroutine
}

// shared is what the parts of a room have in common.
type shared struct {
	n     *Node
	id    ordering.RoomID
	log   *slog.Logger
	inbox chan func()
	done  chan struct{} // closed when run returned
	view  atomic.Pointer[roomView]

	deletes atomic.Uint64 // commits that deleted or corrected something which may still be on the disk (changes.go)

	wrongPieces wrongPieces // members that sent some (pull.go)

	// The room's goroutine alone touches what follows.
	ctx      context.Context // of run: ends what the room started
	self     ordering.Origin // under which this device writes here
	core     *core.Core
	meta     storage.Room
	pair     ordering.Pair // as the genesis has it
	settings chat.RoomSettings
	peers    map[ordering.DeviceKey]uint64 // that share the room, and in which session
	removal  ordering.Ref                  // by which this device was removed, as it was shown (see learnRemoval)
	approval chat.Waiting                  // who can let this device in, as a member said last
	broken   bool                          // the disk took no writes; the core is not to be trusted
	census   int                           // MembersVersion that the view shows; -1: its titles are out of date
}

func newRoom(n *Node, meta storage.Room) *room {
	s := &shared{
		n: n, id: meta.ID, meta: meta, ctx: context.Background(),
		log:    n.log.With("room", meta.ID.String()[:8]),
		inbox:  make(chan func(), inboxSize),
		done:   make(chan struct{}),
		peers:  make(map[ordering.DeviceKey]uint64),
		census: -1,
	}
	r := &room{
		shared: s, again: make(chan struct{}, 1),
		keys: &keys{shared: s}, wishes: &wishes{shared: s, titles: make(map[ordering.EntryID]*title)},
		strangers: &strangers{
			shared: s, introduced: make(map[ordering.DeviceKey]uint64), expelled: make(map[ordering.DeviceKey]uint64),
			vouched: make(map[ordering.DeviceKey]voucher),
		},
		presence: &presence{shared: s, people: newPeople()}, separation: &separation{shared: s, seams: newSeams()},
		served: &served{measure: func(ctx context.Context) (int, error) { return n.store.Size(ctx, meta.ID) }},
	}
	r.deletes.Store(1)
	r.lines = &lines{shared: s, keys: r.keys, wanted: make(map[ordering.KeyID]*wanted)}
	r.presence.lines = r.lines
	r.outbox = &outbox{shared: s, keys: r.keys, lines: r.lines}
	r.transfers = &transfers{shared: s, keys: r.keys}
	r.leftovers = &leftovers{shared: s, keys: r.keys, wishes: r.wishes, outbox: r.outbox, transfers: r.transfers}
	r.sharing = &sharing{shared: s, strangers: r.strangers, presence: r.presence, separation: r.separation}
	r.requests = &requests{shared: s, list: make(map[ordering.DeviceKey]request)}
	r.views = &views{shared: s, lines: r.lines, strangers: r.strangers, presence: r.presence, separation: r.separation, requests: r.requests}
	r.joining = &joining{
		shared: s, lines: r.lines, wishes: r.wishes, outbox: r.outbox, transfers: r.transfers, leftovers: r.leftovers,
		sharing: r.sharing, views: r.views,
	}
	return r
}

// run owns the room until ctx ends.
func (r *room) run(ctx context.Context) error {
	defer close(r.done)
	ctx, r.stop = context.WithCancel(ctx)
	defer r.stop()
	r.ctx = ctx
	r.awaitMember()
	r.lines.reopen()
	r.sharing.reconcile()
	r.leftovers.salvage()
	r.outbox.presentSelf()
	r.flush()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for r.next(ctx, timer, time.Now().Add(time.Hour)) {
	}
	r.drain()
	r.flush()
	r.leave(timer)
	r.separation.part()
	r.delivered.save(r.shared, r.view.Load().held)
	return nil
}

// next handles what comes or is due next, or nothing until latest. It reports false when ctx has
// ended.
func (r *room) next(ctx context.Context, timer *time.Timer, latest time.Time) bool {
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
// handoverWait.
func (r *room) leave(timer *time.Timer) {
	until := time.Now().Add(handoverWait)
	r.core.Health(time.Now(), r.n.diskOK(), true)
	r.flush()
	for !r.broken && !r.core.MayLeave() && time.Now().Before(until) {
		r.next(context.WithoutCancel(r.ctx), timer, until)
	}
}

func (r *room) drain() {
	for range drainMost {
		select {
		case f := <-r.inbox:
			f()
		default:
			return
		}
	}
}

func (r *room) deadline() time.Time {
	if r.broken {
		return r.probeAt
	}
	next := r.core.Deadline()
	for _, t := range []time.Time{r.keys.rekeyAt, r.lines.keysDue(), r.joining.stallAt, r.joining.looks.next, r.presence.deadline(), r.separation.due()} {
		if !t.IsZero() && (next.IsZero() || t.Before(next)) {
			next = t
		}
	}
	return next
}

var errStopping = chat.Errorf(chat.CodeUnreachable, "The node is stopping.").WithHint("Start it again.")

// post hands f to the room's goroutine, and waits while the inbox is full.
func (r *shared) post(ctx context.Context, f func()) error {
	select {
	case r.inbox <- f:
		return nil
	case <-r.done:
		return errStopping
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
		r.n.count(ordering.TooMany)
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
			return none, errStopping
		}
	}
}

// flush brings what happened to disk, then to the peers, then to people.
func (r *room) flush() {
	now := time.Now()
	if r.broken {
		r.outbox.fail(r.n.diskError())
		if now.Before(r.probeAt) || !r.mend() {
			return
		}
	}
	for {
		r.outbox.speak()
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
	r.joining.pursue(time.Now())
	r.joining.lookAgain(time.Now())
	r.joining.comeBack()
	r.views.show()
}

// due does what its time has come for.
func (r *room) due(now time.Time) {
	if !r.keys.rekeyAt.IsZero() && !now.Before(r.keys.rekeyAt) {
		r.keys.rekeyAt = time.Time{}
		_, _ = r.outbox.rekey() // it logs what fails
	}
	r.presence.tell(now)
	r.outbox.presentPortraits()
	r.separation.settle(now)
	if due := r.lines.keysDue(); !due.IsZero() && !now.Before(due) {
		r.lines.askKeys(now)
	}
}
