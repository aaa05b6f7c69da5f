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
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/fetchlimit"
	"tertulia/node/internal/partition"
	"tertulia/node/internal/receipts"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// Limits and timeouts of a room's goroutine.
const (
	inboxSize            = 1024 // calls queued for the room's goroutine
	receiptQueueSize     = 32   // receipts queued for the room's goroutine; more senders wait
	maxDrain             = 256  // queued calls batched into one commit
	probeBytes           = 512 << 10
	ProbeEvery           = time.Second // retry interval while the disk is not writable
	PreviewSize          = 50          // newest messages shown while the history downloads
	fetchTimeout         = 10 * time.Minute
	handoverPollInterval = 20 * time.Millisecond
	HandoverWait         = 3 * time.Second // timeout for handing over leadership before leaving
)

// Room is the local replica of one room. Only its goroutine touches the core and the components below; other
// goroutines post to the inbox and read the view.
type Room struct {
	*Env
	ID    ordering.RoomID
	Log   *slog.Logger
	calls *callQueue
	view  atomic.Pointer[roomview.View]

	// ownReceipts queues the receipts of phone users. They bypass the inbox because they need no flush: a receipt is
	// stored, sent and shown only when presence is next due, and a hall of phones sends hundreds for each message.
	ownReceipts chan func(now time.Time)

	Deletes atomic.Uint64 // number of commits that deleted or edited messages (release.go)
	Erased  atomic.Uint64 // number of those commits whose old text is erased from disk

	Departing longlock.Mutex // held during all the steps by which the node leaves the room

	*shared
	settings chat.RoomSettings
	peers    peerSessions

	keys       *keys               // chooses the encryption key (roomkeys.go)
	lines      *lines              // decrypted lines and their authors (lines.go)
	pending    *pendingChanges     // requested changes of settings (pending.go)
	outbox     *outbox             // entries waiting to be written (outbox.go)
	transfers  *transfers          // fetches from peers (sharing.go)
	strangers  *strangers          // proofs of admission and removal (strangers.go, removal.go)
	presence   *presence           // read receipts and typing indicators (presence.go)
	separation *separation         // detects healed network partitions (separation.go)
	orphans    *orphans            // recovers entries after a rollback (rollback.go)
	leaving    *pendingLeave       // a Leave entry that must still be written (pendingleave.go)
	sharing    *sharing            // the peers that currently share the room (sharing.go)
	views      *views              // publishes snapshots (views.go)
	joining    *joining            // this device's admission and first sync (join.go)
	requests   *requests           // join requests that await approval (newcomers.go)
	served     *fetchlimit.Limiter // rate limit for members' fetches (serve.go)
	delivered  delivered           // delivery status that survives a restart (delivered.go)
	holders    savedHolders        // the same for each member (holders.go)

	expelling     longlock.Mutex // held by expelMissed
	started       atomic.Bool
	news          peerNews
	firstTurn     chan struct{} // closed when a resumed room begins its work; nil for other rooms (stagger.go)
	storedAt      time.Time     // when the room last stored an entry
	leaderChanges []chat.LeaderChange
	awaitsRecord  bool      // the last input was a pushed run that a leader is about to order
	probeAt       time.Time // when to try the disk again
	stop          func()    // stops Run; call only on the room's goroutine

	original ordering.Origin // see [Room.succeedOriginal]; zero unless this device was restored, and is no heir here
}

// shared holds the core and the other values that are replaced while a room exists, for example when it reloads
// from disk. Components must read them through their pointer each time, and never keep a copy. Only the room's
// goroutine may access them.
type shared struct {
	ctx     context.Context // Run's context; cancels work that the room started
	core    *core.Core
	broken  bool // a commit failed, so the core must not be used
	meta    storage.Room
	pair    ordering.Pair      // the two people of a private room, from the genesis
	device  ordering.DeviceKey // this device; unlike self, it is set before the room is loaded
	self    ordering.Origin    // this device's origin in the room
	removal ordering.Ref       // this device's removal, as pushed by a member (see learnRemoval)

	reorderedAt time.Time // when a recovery last replaced this replica's order, or zero (rollback.go)
	requestKept bool      // a member or a mailbox has stored this device's request to join (keptrequest.go)
}

// peerSessions maps each peer that shares the room to its connection session. Several components hold the same
// map, so a reload must clear it instead of replacing it.
type peerSessions map[ordering.DeviceKey]uint64

// New returns a room that is not loaded yet. The fields of e must not change afterwards.
func New(e *Env, meta storage.Room) *Room {
	r := &Room{
		Env:    e,
		ID:     meta.ID,
		Log:    e.Host.Log.With("room", meta.ID.String()[:8]),
		shared: &shared{ctx: context.Background(), meta: meta, device: e.Host.Device},
		calls:  &callQueue{inbox: make(chan func(), inboxSize), done: make(chan struct{}), count: e.Host.Count},
		peers:  make(peerSessions),
		news:   peerNews{added: wake.New()},
		served: &fetchlimit.Limiter{Measure: func(ctx context.Context) (int, error) {
			return e.Host.Store.Size(ctx, meta.ID)
		}},
	}
	r.ownReceipts = make(chan func(time.Time), receiptQueueSize)
	r.Deletes.Store(1)
	r.buildComponents()
	return r
}

// buildComponents creates the components. Each depends only on components that are created before it.
func (r *Room) buildComponents() {
	r.keys = &keys{state: r.shared, View: r.View}
	r.pending = &pendingChanges{
		ID:        r.ID,
		store:     r.Host.Store,
		state:     r.shared,
		choices:   make(map[ordering.Ref]choice),
		contested: make(map[setting]bool),
	}
	r.strangers = &strangers{
		ID:         r.ID,
		Host:       r.Host,
		People:     r.People,
		Log:        r.Log,
		View:       r.View,
		state:      r.shared,
		introduced: make(map[ordering.DeviceKey]uint64),
		expelled:   make(map[ordering.DeviceKey]uint64),
		readmitted: make(map[ordering.DeviceKey]uint64),
		Vouched:    make(map[ordering.DeviceKey]voucher),
		appointed:  make(map[ordering.DeviceKey]voucher),

		shownRemoval: make(map[ordering.DeviceKey]uint64),
		shownReturn:  make(map[ordering.DeviceKey]uint64),
	}
	r.separation = &separation{
		ID:      r.ID,
		Host:    r.Host,
		Log:     r.Log,
		state:   r.shared,
		peers:   r.peers,
		Tracker: partition.NewTracker(),
	}
	r.lines = &lines{
		ID:                  r.ID,
		Host:                r.Host,
		People:              r.People,
		Log:                 r.Log,
		Siblings:            r.Siblings,
		state:               r.shared,
		calls:               r.calls,
		peers:               r.peers,
		View:                r.View,
		committed:           r.committed,
		decrypted:           r.handleLateEdits,
		keys:                r.keys,
		Wanted:              make(map[ordering.KeyID]*KeyRetry),
		shownMembersVersion: -1,
	}
	r.presence = &presence{
		ID:       r.ID,
		Host:     r.Host,
		People:   r.People,
		Log:      r.Log,
		state:    r.shared,
		calls:    r.calls,
		peers:    r.peers,
		settings: &r.settings,
		View:     r.View,
		lines:    r.lines,
		onMarks:  r.notifyMarks,
		Book:     receipts.NewBook(),
	}
	r.leaving = &pendingLeave{ID: r.ID, store: r.Host.Store}
	r.outbox = &outbox{
		ID:      r.ID,
		Host:    r.Host,
		People:  r.People,
		Metrics: r.Metrics,
		Log:     r.Log,
		state:   r.shared,
		peers:   r.peers,
		View:    r.View,
		keys:    r.keys,
		lines:   r.lines,
		leaving: r.leaving,
	}
	r.requests = &requests{
		ID:       r.ID,
		Host:     r.Host,
		People:   r.People,
		Siblings: r.Siblings,
		Log:      r.Log,
		state:    r.shared,
		View:     r.View,
		book:     &r.lines.requests,
		outbox:   r.outbox,
	}
	r.transfers = &transfers{
		ID:       r.ID,
		Host:     r.Host,
		Siblings: r.Siblings,
		Log:      r.Log,
		View:     r.View,
		state:    r.shared,
		calls:    r.calls,
		keys:     r.keys,
	}
	r.strangers.onRemovedPeer = r.transfers.fetchLeftBehind
	r.orphans = &orphans{
		ID:        r.ID,
		Host:      r.Host,
		Log:       r.Log,
		state:     r.shared,
		calls:     r.calls,
		keys:      r.keys,
		pending:   r.pending,
		outbox:    r.outbox,
		transfers: r.transfers,
		leaving:   r.leaving,
		expel:     r.Expel,
	}
	r.sharing = &sharing{
		saidGone:   make(peerSessions),
		ID:         r.ID,
		Host:       r.Host,
		state:      r.shared,
		peers:      r.peers,
		View:       r.View,
		strangers:  r.strangers,
		presence:   r.presence,
		separation: r.separation,
	}
	r.views = &views{
		holders:    &r.holders,
		isIsolated: r.sharing.isIsolated,
		onAgreed:   r.agreed,
		onPeers:    r.peersChanged,
		onMissed:   r.expelMissed,
		ID:         r.ID,
		Host:       r.Host,
		People:     r.People,
		Siblings:   r.Siblings,
		Directs:    r.Directs,
		state:      r.shared,
		settings:   &r.settings,
		view:       &r.view,
		lines:      r.lines,
		strangers:  r.strangers,
		presence:   r.presence,
		separation: r.separation,
		requests:   r.requests,
		leaving:    r.leaving,
		pending:    r.pending,
		delivered:  &r.delivered,
		fullAt:     make(map[ordering.DeviceKey]roomview.Space),
	}
	r.joining = &joining{
		ID:             r.ID,
		Host:           r.Host,
		People:         r.People,
		Siblings:       r.Siblings,
		Log:            r.Log,
		state:          r.shared,
		calls:          r.calls,
		peers:          r.peers,
		View:           r.View,
		Knows:          r.Knows,
		saveMeta:       r.saveMeta,
		dropIfReplaced: func(ctx context.Context) bool { return r.Directs.DropIfReplaced(ctx, r) },
		lines:          r.lines,
		pending:        r.pending,
		outbox:         r.outbox,
		transfers:      r.transfers,
		orphans:        r.orphans,
		sharing:        r.sharing,
		views:          r.views,
		strangers:      r.strangers,
		leaving:        r.leaving,
	}
}

// Run runs the room's event loop until ctx is cancelled or End is called.
func (r *Room) Run(ctx context.Context) error {
	defer close(r.calls.done)
	ctx, r.stop = context.WithCancel(ctx)
	defer r.stop()
	r.ctx = ctx
	r.begin(ctx)
	timer := time.NewTimer(0)
	defer timer.Stop()
	for r.next(ctx, timer, r.Host.Now().Add(time.Hour)) {
	}
	r.drain()
	r.flush()
	if !r.broken {
		r.presence.sendLastRound()
	}
	r.leave(timer)
	r.separation.shutdown()
	r.saveDelivery()
	return nil
}

// begin does the room's first work. After a restart, an idle room waits for its turn.
func (r *Room) begin(ctx context.Context) {
	var call func()
	if r.firstTurn != nil {
		call = r.awaitCall(ctx, r.turn())
		close(r.firstTurn)
	}
	r.awaitMember()
	r.lines.retryUnreadable()
	r.sharing.reconcile()
	r.orphans.salvage()
	r.outbox.AnnounceSelf()
	r.flush()
	if call != nil {
		r.handle(call)
		r.flush()
	}
}

// handle applies the waiting changes of the connections, and then runs call unless it is nil.
func (r *Room) handle(call func()) {
	reconcile, reports := r.news.take()
	for _, report := range reports {
		now := r.Host.Now()
		r.core.Observe(now, report.peer, report.health)
		r.separation.SetResponsive(now, report.peer, !report.health.Suspected)
	}
	if reconcile {
		r.sharing.reconcile()
	}
	if call != nil {
		call()
	}
}

// next waits for input or a deadline, at most until latest, and processes it. It returns false once ctx is
// done.
func (r *Room) next(ctx context.Context, timer *time.Timer, latest time.Time) bool {
	if d := r.deadline(); !d.IsZero() && d.Before(latest) {
		latest = d
	}
	timer.Reset(max(0, r.Host.Until(latest)))
	select {
	case <-ctx.Done():
		return false
	case f := <-r.calls.inbox:
		r.awaitsRecord = false
		r.handle(f)
		if r.awaitsRecord {
			r.awaitRecord(timer, latest)
		}
		time.Sleep(r.outbox.gatherTime())
		r.drain()
	case record := <-r.ownReceipts:
		record(r.Host.Now())
		return true
	case <-r.news.added:
		wait := min(r.turn(), r.Host.Until(latest))
		r.handle(r.awaitCall(ctx, wait))
	case <-timer.C:
	}
	r.flush()
	return true
}

// handoverTimeout returns HandoverWait, lengthened on slow links for the round trips in which a successor gets its
// seat. It must run on the room's goroutine.
func (r *Room) handoverTimeout() time.Duration { return HandoverWait + 2*r.core.ReplyLag() }

// leave hands over leadership before the room stops (B9), waiting at most [Room.handoverTimeout].
func (r *Room) leave(timer *time.Timer) {
	until := r.Host.Now().Add(r.handoverTimeout())
	r.core.Health(r.Host.Now(), r.Host.DiskOK(), true)
	r.flush()
	for !r.broken && !r.core.MayLeave() && r.Host.Now().Before(until) {
		r.next(context.WithoutCancel(r.ctx), timer, until)
	}
}

func (r *Room) drain() {
	for range maxDrain {
		select {
		case f := <-r.calls.inbox:
			r.handle(f)
		default:
			return
		}
	}
}

// deadline returns the earliest time at which a part of the room has work due, or the zero time if none has.
// A broken room waits only for its next probe of the disk.
func (r *Room) deadline() time.Time {
	if r.broken {
		return r.probeAt
	}
	next := r.core.Deadline()
	deadlines := []time.Time{
		r.keys.RekeyAt,
		r.lines.keysDue(),
		r.joining.StallAt,
		r.joining.Looks.Next,
		r.presence.Deadline(),
		r.separation.Due(),
		r.separation.saveAt,
		r.delivered.saveAt,
	}
	for _, t := range deadlines {
		if t.IsZero() { // not scheduled
			continue
		}
		if next.IsZero() || t.Before(next) {
			next = t
		}
	}
	return next
}

// flush persists the core's pending output, then sends it to peers, and then publishes a new view.
func (r *Room) flush() {
	now := r.Host.Now()
	if r.broken {
		r.outbox.fail(r.Host.DiskError())
		if now.Before(r.probeAt) || !r.retryDisk() {
			return
		}
	}
	for {
		r.outbox.WriteQueued()
		r.core.Tick(r.Host.Now())
		r.runTimers(r.Host.Now())
		ready := r.core.Ready()
		if ready.Empty() && len(r.outbox.waits) == 0 && len(r.outbox.queued) == 0 {
			r.core.Advance(r.Host.Now())
			break
		}
		keys, err := r.persist(ready)
		if err != nil {
			r.markBroken(err)
			return
		}
		r.outbox.answer(nil)
		if ready.Install != nil {
			r.afterPersist(ready.Persist, keys) // entries and their keys can share a commit with the snapshot
			if err := r.load(r.ctx); err != nil {
				r.markBroken(err)
				return
			}
			r.sharing.reconcile()
			continue
		}
		r.transfers.send(ready)
		r.core.Advance(r.Host.Now())
		r.afterPersist(ready.Persist, keys)
		r.handleEvents(ready.Events)
		if r.broken {
			return
		}
		r.succeedOriginal()
	}
	r.joining.CheckProgress(r.Host.Now())
	r.joining.PollAdmission(r.Host.Now())
	r.joining.rejoinWithSpare()
	r.resumeLeave()
	r.checkShownLeave()
	r.checkFetchedLeave()
	r.checkFarewell()
	r.views.publish()
	r.savePartnerName()
	if r.delivered.saveDue(now, r.View().Held) {
		r.saveDelivery()
	}
}

// runTimers runs the timed tasks whose deadline has passed.
func (r *Room) runTimers(now time.Time) {
	if !r.keys.RekeyAt.IsZero() && !now.Before(r.keys.RekeyAt) {
		r.keys.RekeyAt = time.Time{}
		if r.keys.needsRotation() {
			_, _ = r.outbox.rekey() // rekey logs its errors
		} else {
			r.outbox.grantAgain()
		}
	}
	r.presence.SendDue(now)
	r.outbox.announcePortraits()
	r.separation.settle(now)
	r.separation.saveIfDue(now)
	if due := r.lines.keysDue(); !due.IsZero() && !now.Before(due) {
		r.lines.AskKeys(now)
	}
}
