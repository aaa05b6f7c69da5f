package mailing

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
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

// Limits and waits of a courier.
const (
	visitsNow    = 4                      // to all mailboxes, at a time
	leastRevisit = 100 * time.Millisecond // while something is pending; doubles
	mostRevisit  = 5 * time.Minute
	confirmWait  = 10 * time.Second // for a mailbox to confirm an own entry, before it is asked whether it is full
)

// Courier tells mailboxes what they cannot read: the files of messages (M7) and the releases of deletions (M8). It
// also learns whether they are full (M9).
type Courier struct {
	host   *host.Host
	rooms  *registry.Registry
	cache  *filecache.Cache
	eraser *erasure.Eraser
	places chan struct{} // held during a visit

	mu     sync.Mutex
	routes map[ordering.RoomID][]*route // a new list for each change
}

// route is one connection to one mailbox of one room.
type route struct {
	*Courier
	room    *replica.Room
	mailbox ordering.DeviceKey
	session uint64
	end     func()

	due     chan struct{}                    // one place: there is a reason to visit
	wrote   chan struct{}                    // one place: last has changed
	last    atomic.Pointer[ordering.EntryID] // that this device has written
	unfinal atomic.Bool                      // a deletion waits to be final
	ask     atomic.Bool                      // the next visit asks how full the mailbox is, also without files

	// Its goroutine alone touches the rest.
	since    int64                     // as mailbox.Offered
	offered  map[ordering.EntryID]bool // whose files need no more offer
	whole    map[files.ID]bool         // at the mailbox
	released map[uint64]bool           // deletions behind the cursor that were sent, by arrival: whether for good
}

// NewCourier returns a courier, which is to run Run.
func NewCourier(h *host.Host, rooms *registry.Registry, cache *filecache.Cache, eraser *erasure.Eraser) *Courier {
	return &Courier{host: h, rooms: rooms, cache: cache, eraser: eraser, places: make(chan struct{}, visitsNow), routes: make(map[ordering.RoomID][]*route)}
}

// Run keeps a route to each connected mailbox of each room.
func (c *Courier) Run(ctx context.Context) error {
	if c.host.Mailbox {
		return nil
	}
	changes := c.host.Changes(ctx)
	for ctx.Err() == nil {
		now := make(map[ordering.RoomID][]*route)
		for _, r := range c.rooms.All() {
			if v := r.View(); len(v.Mailboxes) > 0 && v.Inside() {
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
				if !slices.Contains(before[id], t) {
					signal(t.due) // only now, when Came finds it
				}
			}
		}
		<-changes
	}
	return nil
}

// connect returns the routes that a room has now, and starts the new ones.
func (c *Courier) connect(ctx context.Context, r *replica.Room) (routes []*route) {
	v, old := r.View(), c.routesOf(r.ID)
	for _, b := range v.Mailboxes {
		session := c.host.Connections.SessionOf(b.Device)
		if b.Former || !slices.Contains(v.Connected, b.Device) {
			continue
		}
		if i := slices.IndexFunc(old, func(t *route) bool { return t.mailbox == b.Device && t.session == session && t.room == r }); i >= 0 {
			routes = append(routes, old[i])
			continue
		}
		open, end := context.WithCancel(ctx)
		t := &route{Courier: c, room: r, mailbox: b.Device, session: session, end: end, due: make(chan struct{}, 1), wrote: make(chan struct{}, 1)}
		t.forget()
		routes = append(routes, t)
		c.host.Go(func(context.Context) { t.run(open) })
	}
	return routes
}

func (c *Courier) routesOf(id ordering.RoomID) []*route {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.routes[id]
}

func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default: // it is about to be seen
	}
}

// Came looks at what is on the disk now. It runs on the room's goroutine.
func (c *Courier) Came(r *replica.Room, w *storage.Write) {
	for _, t := range c.routesOf(r.ID) {
		due := len(w.Opened) > 0
		for _, e := range w.Entries {
			own := e.Entry.Origin.Device == c.host.Device
			due = due || e.Line != nil && (own && e.Line.File != nil || e.Entry.Kind == ordering.LineDeleted || e.Entry.Kind == ordering.LineDecision)
			if own && e.Line != nil {
				t.last.Store(new(e.Entry.ID()))
				signal(t.wrote)
			}
		}
		if final := len(w.Finals) > 0 || w.Install != nil; due || final && t.unfinal.Load() {
			signal(t.due)
		}
	}
}

// FileCame offers a file of a room that is whole now.
func (c *Courier) FileCame(r *replica.Room) {
	for _, t := range c.routesOf(r.ID) {
		signal(t.due)
	}
}

// News asks a mailbox again that has news of a room.
func (c *Courier) News(d ordering.DeviceKey, room ordering.RoomID) {
	for _, t := range c.routesOf(room) {
		if t.mailbox == d {
			t.ask.Store(true)
			signal(t.due)
		}
	}
}

// run visits the mailbox when there is a reason, and again only while something is pending.
func (t *route) run(ctx context.Context) {
	var again, check <-chan time.Time
	t.ask.Store(true)
	for pause := leastRevisit; ; {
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
			if check = nil; t.confirmed(ctx) {
				continue
			}
			t.ask.Store(true)
		case <-t.due:
			pause = leastRevisit
		case <-again:
			pause = min(2*pause, mostRevisit)
		}
		pending, err := t.visit(ctx)
		if errors.Is(err, mailbox.UnknownCall) || errors.Is(err, mailbox.NoMailbox) {
			return
		}
		if err != nil && ctx.Err() == nil {
			t.ask.Store(true)
			t.room.Log.Debug("could not tell a mailbox of files and deletions", "err", err)
		}
		if again = nil; pending || err != nil {
			again = time.After(pause)
		}
	}
}

// confirmed reports whether the mailbox has the last line that this device wrote.
func (t *route) confirmed(ctx context.Context) bool {
	holds, _ := replica.Inspect(ctx, t.room, func(c *core.Core) bool { return c.Holds(t.mailbox, *t.last.Load()) })
	return holds
}

// visit tells the mailbox what it lacks, and reports whether some of that has to be told again.
func (t *route) visit(ctx context.Context) (pending bool, err error) {
	select {
	case t.places <- struct{}{}:
		defer func() { <-t.places }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	if pending, err = t.offerFiles(ctx); err != nil {
		return false, err
	}
	early, err := t.sendReleases(ctx)
	return pending || early, err
}

// forget forgets what the mailbox was told.
func (t *route) forget() {
	t.offered, t.whole, t.released = make(map[ordering.EntryID]bool), make(map[files.ID]bool), make(map[uint64]bool)
}

// note shows how full the mailbox is.
func (t *route) note(ctx context.Context, s roomview.Space) error {
	if s.Full != "" && s.Full != chat.FullForFiles {
		s.Full = chat.FullForAll // a word of another version is not shown
	}
	if !slices.Contains([]chat.Shortage{chat.ShortOfDisk, chat.ShortOfQuota, chat.ShortOfFiles}, s.Shortage) {
		s.Shortage = ""
	}
	return t.room.NoteFull(ctx, t.mailbox, s)
}
