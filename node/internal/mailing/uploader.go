package mailing

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/erasure"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Limits and delays of the [Uploader].
const (
	maxActiveSyncs = 4                      // concurrent syncs across all mailboxes
	minResyncDelay = 100 * time.Millisecond // initial retry delay; doubles on each retry
	maxResyncDelay = 5 * time.Minute
	// If a mailbox does not acknowledge our entry within confirmWait, it is asked whether it is full.
	confirmWait = 10 * time.Second
)

// Uploader sends mailboxes the information that they cannot read from encrypted entries: which files messages
// refer to (M7), and the releases that allow erasing deleted messages (M8). It also queries whether they are
// full (M9), and exchanges read marks through them (M15).
type Uploader struct {
	Notices Notices // must be set before Run is called

	host   *host.Host
	rooms  *registry.Registry
	cache  *filecache.Cache
	eraser *erasure.Eraser
	slots  chan struct{} // semaphore that limits concurrent syncs

	mu     sync.Mutex
	routes map[ordering.RoomID][]*route // the slices are replaced, never modified
}

// route is one connection to one mailbox of one room.
type route struct {
	*Uploader
	room    *replica.Room
	mailbox ordering.DeviceKey
	session uint64
	end     func()

	due     wake.Signal                      // triggers a sync
	wrote   wake.Signal                      // signals that last has changed
	last    atomic.Pointer[ordering.EntryID] // the newest line written by this device
	unfinal atomic.Bool                      // a deletion is not final yet
	ask     atomic.Bool                      // the next sync must query free space, even without files

	marksDue wake.Signal // triggers a round of the markExchange

	// Only the route's goroutine uses the remaining fields.
	since   int64                     // last value of mailbox.Offered.Since
	offered map[ordering.EntryID]bool // entries whose files need not be offered again
	whole   map[files.ID]bool         // files that are complete at the mailbox
	// released holds the deletions after the cursor that were sent, by arrival number. True means that no
	// resend is needed.
	released map[uint64]bool

	sharedSecret replica.GroupSecret // what the mailbox has accepted last
}

// NewUploader returns a new [Uploader]. The caller must call Run.
func NewUploader(h *host.Host, rooms *registry.Registry, cache *filecache.Cache, eraser *erasure.Eraser) *Uploader {
	return &Uploader{
		host:   h,
		rooms:  rooms,
		cache:  cache,
		eraser: eraser,
		slots:  make(chan struct{}, maxActiveSyncs),
		routes: make(map[ordering.RoomID][]*route),
	}
}

// Run keeps a route to each connected mailbox of each room.
func (c *Uploader) Run(ctx context.Context) error {
	if c.host.Mailbox {
		return nil
	}
	changes := c.host.Changes(ctx)
	for ctx.Err() == nil {
		now := make(map[ordering.RoomID][]*route)
		for _, r := range c.rooms.All() {
			if v := r.View(); len(v.Mailboxes) > 0 && (v.Inside() || isSayingFarewell(v)) {
				now[r.ID] = c.connect(ctx, r)
			}
		}
		c.mu.Lock()
		before := c.routes
		c.routes = now
		c.mu.Unlock()
		for id, routes := range before {
			for _, t := range routes {
				if !slices.Contains(now[id], t) {
					t.end()
				}
			}
		}
		for id, routes := range now {
			for _, t := range routes {
				t.marksDue.Wake() // a member may have gone, or a key may have arrived
				if !slices.Contains(before[id], t) {
					t.due.Wake() // only after publishing the route, so no commit is missed
				}
			}
		}
		<-changes
	}
	return nil
}

// isSayingFarewell reports whether this device has left the room, and may still have files that nobody else has.
func isSayingFarewell(v *roomview.View) bool { return v.Meta.Reason == roomview.ReasonUntold }

// connect returns the routes that a room has now, and starts the new ones.
func (c *Uploader) connect(ctx context.Context, r *replica.Room) (routes []*route) {
	v := r.View()
	old := c.routesOf(r.ID)
	for _, b := range v.Mailboxes {
		session := c.host.Connections.SessionOf(b.Device)
		// A device that has left no longer shares the room, so View.Connected does not list the mailbox.
		isConnected := slices.Contains(v.Connected, b.Device) || isSayingFarewell(v) && session != 0
		if b.Former || !isConnected {
			continue
		}
		isSame := func(t *route) bool { return t.mailbox == b.Device && t.session == session && t.room == r }
		if i := slices.IndexFunc(old, isSame); i >= 0 {
			routes = append(routes, old[i])
			continue
		}
		open, end := context.WithCancel(ctx)
		t := &route{
			Uploader: c,
			room:     r,
			mailbox:  b.Device,
			session:  session,
			end:      end,
			due:      wake.New(),
			wrote:    wake.New(),
			marksDue: wake.New(),
		}
		t.forget()
		routes = append(routes, t)
		c.host.Go(func(context.Context) { t.run(open) })
		c.host.Go(func(context.Context) { t.exchangeMarks(open) })
	}
	return routes
}

func (c *Uploader) routesOf(id ordering.RoomID) []*route {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.routes[id]
}

// OnCommit triggers a sync with the room's mailboxes if a commit may contain files, deletions or keys. It runs
// on the room's goroutine.
func (c *Uploader) OnCommit(r *replica.Room, w *storage.Write) {
	for _, t := range c.routesOf(r.ID) {
		due := len(w.Opened) > 0 || len(w.Keys) > 0
		for _, e := range w.Entries {
			if e.Line == nil {
				continue
			}
			own := e.Entry.Origin.Device == c.host.Device
			isOwnFile := own && e.Line.File != nil
			mayDelete := e.Entry.Kind == ordering.LineDeleted || e.Entry.Kind == ordering.LineDecision
			if isOwnFile || mayDelete {
				due = true
			}
			if own {
				t.last.Store(new(e.Entry.ID()))
				t.wrote.Wake()
			}
		}
		finalizes := len(w.Finals) > 0 || w.Install != nil
		if due || (finalizes && t.unfinal.Load()) {
			t.due.Wake()
		}
	}
}

// Sync triggers a sync with a room's mailboxes. Call it when a download completes or releases are queued.
func (c *Uploader) Sync(r *replica.Room) {
	for _, t := range c.routesOf(r.ID) {
		t.due.Wake()
	}
}

// News handles a change notification from mailbox d by querying its status for the room.
func (c *Uploader) News(d ordering.DeviceKey, room ordering.RoomID) {
	for _, t := range c.routesOf(room) {
		if t.mailbox == d {
			t.ask.Store(true)
			t.due.Wake()
		}
	}
}

// run syncs with the mailbox when signaled, and retries with backoff while work is pending.
func (t *route) run(ctx context.Context) {
	var again, check <-chan time.Time
	t.ask.Store(true)
	for pause := minResyncDelay; ; {
		wrote := t.wrote
		if check != nil {
			wrote = nil
		}
		select {
		case <-ctx.Done():
			return
		case <-wrote:
			check = time.After(confirmWait)
			continue
		case <-check:
			check = nil
			if t.confirmed(ctx) {
				continue
			}
			t.ask.Store(true)
		case <-t.due:
			pause = minResyncDelay
		case <-again:
			pause = backoff.Double(pause, maxResyncDelay)
		}
		pending, err := t.syncOnce(ctx)
		if errors.Is(err, mailbox.UnknownCall) || errors.Is(err, mailbox.NoMailbox) {
			return
		}
		if err != nil && ctx.Err() == nil {
			t.ask.Store(true)
			t.room.Log.Debug("could not tell a mailbox of files and deletions", "err", err)
		}
		again = nil
		if pending || err != nil {
			again = time.After(pause)
		}
	}
}

// confirmed reports whether the mailbox has the last line that this device wrote.
func (t *route) confirmed(ctx context.Context) bool {
	holds, _ := replica.Inspect(ctx, t.room, func(c *core.Core) bool { return c.Holds(t.mailbox, *t.last.Load()) })
	return holds
}

// syncOnce sends the mailbox the outstanding file offers, releases and secret, and reports whether any must be retried.
func (t *route) syncOnce(ctx context.Context) (pending bool, err error) {
	select {
	case t.slots <- struct{}{}:
		defer func() { <-t.slots }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	pending, err = t.offerFiles(ctx)
	if err != nil || isSayingFarewell(t.room.View()) { // a mailbox takes nothing else from a former member
		return pending, err
	}
	early, err := t.sendReleases(ctx)
	if err != nil {
		return false, err
	}
	unshared, err := t.shareGroupSecret(ctx)
	return pending || early || unshared, err
}

// forget resets the record of what was sent to the mailbox.
func (t *route) forget() {
	t.offered = make(map[ordering.EntryID]bool)
	t.whole = make(map[files.ID]bool)
	t.released = make(map[uint64]bool)
	t.sharedSecret = replica.GroupSecret{}
}

// note publishes the mailbox's reported fullness in the room's view.
func (t *route) note(ctx context.Context, s roomview.Space) error {
	if s.Full != "" && s.Full != chat.FullForFiles {
		s.Full = chat.FullForAll // treat unknown values from other versions as full
	}
	if !slices.Contains([]chat.Shortage{chat.ShortOfDisk, chat.ShortOfQuota, chat.ShortOfFiles}, s.Shortage) {
		s.Shortage = ""
	}
	return t.room.NoteFull(ctx, t.mailbox, s)
}
