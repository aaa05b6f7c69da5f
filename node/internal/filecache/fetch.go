package filecache

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Limits and delays for downloads.
const (
	maxFetches         = 256              // queued or active downloads per author
	maxActivePerAuthor = 2                // concurrent downloads per author
	maxActiveFetches   = 4                // concurrent downloads in total
	fetchTurn          = 3 * time.Minute  // a download then yields its slot after the current piece
	leastPause         = time.Second      // initial retry delay; doubles on each retry
	longestPause       = 15 * time.Minute // only a fallback, because events end the pause (F2)
	progressInterval   = 500 * time.Millisecond
	spareDisk          = 32 << 20 // bytes of disk space reserved for messages
)

var errNoSpace = chat.Errorf(chat.CodeDisk, "There is not enough disk space for the file.").
	WithHint("Free some space, and download the file again.")

// Fetch is the download of one file.
type Fetch struct {
	id       files.ID
	began    time.Time
	claims   []claim       // guarded by Cache.mu
	several  chan struct{} // closed when there is more than one claim
	part     *files.File   // the partial file; nil before the first attempt
	received atomic.Int64  // bytes received, including incomplete pieces
	prefix   prefix
	flow     flow
	queued   atomic.Bool   // waiting for a download slot
	ended    chan struct{} // closed when the file is complete or err is set
	cancel   func()        // aborts the download
	again    wake.Signal   // triggers a retry because a new source is available

	err     error
	failure chat.FileFailure
}

// Fetch requests a file: it starts a download, or joins the one in progress. The request survives a restart, and a
// carried file becomes an ordinary one. Fetch returns nil if the file is already stored or its author has too many
// pending downloads.
func (c *Cache) Fetch(r *replica.Room, author ordering.DeviceKey, f *ordering.File) *Fetch {
	c.mu.Lock()
	defer c.mu.Unlock()
	id := files.ID(f.ID)
	c.retainLocked(id)
	if x := c.fetches[id]; x != nil {
		x.again.Wake()
	} else if !c.Store.Has(id) {
		_ = c.Store.Begin(id) // the download meets the same error, and reports it
	}
	return c.fetchLocked(r, author, f)
}

// fetchLocked starts or joins the download of a file that is not carried. The caller must hold Cache.mu.
func (c *Cache) fetchLocked(r *replica.Room, author ordering.DeviceKey, f *ordering.File) *Fetch {
	id := files.ID(f.ID)
	x := c.fetches[id]
	waiting := 0
	for _, other := range c.fetches {
		if slices.ContainsFunc(other.claims, func(cl claim) bool { return cl.author == author }) {
			waiting++
		}
	}
	if c.Store.Has(id) || waiting >= maxFetches {
		return x
	}
	if c.authorSlots[author] == nil {
		c.authorSlots[author] = make(chan struct{}, maxActivePerAuthor)
	}
	cl := claim{room: r, author: author, size: f.Size}
	if x != nil {
		x.add(cl)
		return x
	}
	wanted, cancel := context.WithCancel(context.Background())
	x = &Fetch{
		id:      id,
		began:   time.Now(),
		claims:  []claim{cl},
		several: make(chan struct{}),
		ended:   make(chan struct{}),
		cancel:  cancel,
		again:   wake.New(),
	}
	c.fetches[id] = x
	delete(c.failed, id)
	c.host.Go(func(ctx context.Context) {
		ctx, end := context.WithCancel(ctx)
		defer end()
		defer context.AfterFunc(wanted, end)()
		c.notifyRoom(r)
		err := c.download(ctx, x)
		switch {
		case wanted.Err() != nil:
			x.err = chat.Errorf(chat.CodeNotFound,
				"The download was cancelled, or the message with the file was deleted or has disappeared.")
		case ctx.Err() != nil:
			x.err = host.ErrStopping
		case err != nil:
			r.Log.Warn("could not fetch a file", "file", id.String(), "err", err)
			x.failure, x.err = c.failureOf(err)
		}
		c.end(x)
	})
	return x
}

// end cleans up after a download. A partial file is kept only at shutdown, to be resumed later. After a
// failure it is deleted to free space for messages.
func (c *Cache) end(x *Fetch) {
	id := x.id
	x.cancel()
	x.part = nil
	if x.err != nil && !errors.Is(x.err, host.ErrStopping) {
		if err := c.Store.Remove(id); err != nil {
			c.host.Log.Warn("could not delete a part of a file", "file", id.String(), "err", err)
		}
	}
	c.mu.Lock()
	delete(c.fetches, id)
	if x.failure != "" {
		c.failed[id] = x
	}
	c.mu.Unlock()
	close(x.ended)
	var rooms []*replica.Room
	for _, cl := range c.claimsOf(x) {
		rooms = append(rooms, cl.room)
	}
	c.ended(id, x.err == nil, rooms...)
}

// ended tells the rest of the node that a download for some rooms has ended, and announces a complete file.
func (c *Cache) ended(id files.ID, whole bool, rooms ...*replica.Room) {
	c.Deliveries.arrivals.Add(1)
	c.ScheduleLimitCheck()
	for _, r := range rooms {
		c.notifyRoom(r)
		if whole && c.OnWhole != nil {
			c.OnWhole(r)
		}
	}
	if whole {
		c.announce(id)
	}
}

// failureOf converts a download error to a failure code and a user-facing error.
func (c *Cache) failureOf(err error) (chat.FileFailure, error) {
	switch {
	case errors.Is(err, errNoSpace) || storage.IsFull(err):
		return chat.FileDiskFull, errNoSpace
	case errors.Is(err, files.ErrSize) || errors.Is(err, files.ErrTooLarge):
		return chat.FileInvalid, chat.Errorf(chat.CodeNotFound,
			"The file's size is invalid, or does not match the size stated in the message.").
			WithHint("Ask the sender to send the file again.")
	}
	return chat.FileDisk, chat.Errorf(chat.CodeDisk, "The file cannot be written to the disk.").WithCause(err).
		WithHint("Check the disk and the permissions of %s.", c.host.Dir)
}

// download downloads a file, retrying with backoff until it is complete, all claims have failed or ctx is done.
// While no peer is connected, it only waits for one.
func (c *Cache) download(ctx context.Context, x *Fetch) error {
	for pause := leastPause; ; pause = backoff.Double(pause, longestPause) {
		before := x.received.Load()
		for _, cl := range c.claimsOf(x) {
			if cl.failed {
				continue
			}
			if whole, err := c.pull(ctx, x, cl); whole || err != nil && c.fail(x, cl) {
				return err
			}
		}
		if x.received.Load() > before {
			pause = leastPause
		}
		var retry <-chan time.Time
		if slices.ContainsFunc(c.claimsOf(x), c.hasPeers) {
			retry = time.After(pause)
		}
		select {
		case <-retry:
		case <-x.again:
			pause = leastPause
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// PeerUp asks a peer that has connected which of this node's files it has.
func (c *Cache) PeerUp(d ordering.DeviceKey) {
	c.host.Go(func(ctx context.Context) {
		for _, r := range c.rooms.All() {
			c.Deliveries.connected(ctx, r, d)
		}
	})
}

// acquireSlot acquires one of an author's download slots. If the file has other claims to try, it gives up after
// [leastPause], because the author could keep all slots busy.
func (x *Fetch) acquireSlot(ctx context.Context, places chan<- struct{}) bool {
	var late <-chan time.Time
	for several := x.several; ; {
		select {
		case places <- struct{}{}:
			return true
		case <-several:
			several, late = nil, time.After(leastPause)
		case <-late:
			return false
		case <-ctx.Done():
			return false
		}
	}
}

// pull acquires a download slot and makes one attempt to get the file from the reachable members. An error
// means that the claim cl has failed permanently.
func (c *Cache) pull(ctx context.Context, x *Fetch, cl claim) (whole bool, err error) {
	c.mu.Lock()
	own := c.authorSlots[cl.author]
	c.mu.Unlock()
	x.queued.Store(true)
	defer x.queued.Store(false)
	if !x.acquireSlot(ctx, own) {
		return false, ctx.Err()
	}
	defer func() { <-own }()
	select {
	case c.slots <- struct{}{}:
		defer func() { <-c.slots }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	x.queued.Store(false)
	until := time.Now().Add(fetchTurn)
	p := &pull{
		Cache:  c,
		x:      x,
		room:   cl.room,
		shared: &c.flow,
		yields: func() bool { return time.Now().After(until) },
	}
	isRetry := x.part != nil
	sources := sourcesIn(cl.room.View(), cl.author, cl.author, isRetry)
	for _, d := range c.followersOf(cl.room) {
		if !slices.Contains(sources, d) {
			sources = append(sources, d)
		}
	}
	whole, err = p.run(ctx, int64(min(cl.size, files.MaxSize+1)), sources)
	if whole && time.Since(x.began) >= slowDownload {
		c.slowDownloads.note(x.id)
	}
	return whole, err
}
