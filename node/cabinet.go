package node

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

const (
	unaskedDaily = 1 << 30 // bytes of the files of one author that are fetched at once
	lastFiles    = 200     // of a room, that are looked at when the node starts
)

// cabinet has the files of all rooms.
type cabinet struct {
	n      *Node
	store  *files.Store
	places chan struct{} // held by what is fetched now
	flow   flow          // of all files

	uploads uploads

	changed  chan struct{} // one place: files may be over the limits
	clearing sync.Map      // has the ids of the files that are about to be cleared

	mu       sync.Mutex
	fetches  map[files.ID]*fileFetch
	failed   map[files.ID]*fileFetch              // until somebody asks again
	placesOf map[ordering.DeviceKey]chan struct{} // the same for each author
	unasked  map[ordering.DeviceKey]uint64        // bytes that came by themselves today, by author
	today    time.Time
}

func newCabinet(n *Node, s *files.Store) *cabinet {
	return &cabinet{
		n: n, store: s, places: make(chan struct{}, fetchesNow), changed: make(chan struct{}, 1),
		fetches: make(map[files.ID]*fileFetch), failed: make(map[files.ID]*fileFetch),
		placesOf: make(map[ordering.DeviceKey]chan struct{}),
	}
}

// fileOf returns a file as people see it.
func (c *cabinet) fileOf(f *ordering.File) *chat.File {
	file := &chat.File{Name: safeName(f.Name), Type: f.Type, Size: int64(min(f.Size, files.MaxSize)), ID: f.ID.String(), State: chat.FileElsewhere} //nolint:gosec // within the limit
	c.mu.Lock()
	defer c.mu.Unlock()
	if x := c.fetches[files.ID(f.ID)]; x != nil {
		file.State, file.Here = chat.FileComing, x.here.Load()
		file.Arriving = c.arriving(x)
	} else if c.store.Has(files.ID(f.ID)) {
		file.State, file.Here = chat.FileHere, file.Size
	} else if x := c.failed[files.ID(f.ID)]; x != nil && x.failedAt(f.Size) {
		file.State, file.Failure = chat.FileFailed, x.failure
	}
	return file
}

// came looks at lines that are on the disk now, and fetches their small files.
func (c *cabinet) came(r *shared, w *storage.Write) {
	for i := range w.Entries {
		if e := &w.Entries[i]; e.Line != nil {
			c.fetchSmall(r, e.Entry.Origin.Device, e.Line.File)
		}
	}
	for i := range w.Opened {
		c.fetchSmall(r, w.Opened[i].ID.Origin.Device, w.Opened[i].Line.File)
	}
}

// fetchSmall fetches a small file. An author cannot fill the disk by them.
func (c *cabinet) fetchSmall(r *shared, author ordering.DeviceKey, f *ordering.File) {
	v := r.view.Load()
	if f == nil || v.pair.kind == chat.Direct && !v.pair.agreed { // a stranger puts nothing on this disk
		return
	}
	if owner, _ := v.authors.owner(author); c.n.blocks.has(owner.Person) {
		return
	}
	below := cmp.Or(v.room.Settings.FetchBelow, chat.DefaultFetchBelow)
	if id := files.ID(f.ID); below < 0 || f.Size >= uint64(below) || c.store.Has(id) || c.store.Declined(id) {
		return
	}
	c.mu.Lock()
	if time.Since(c.today) > day {
		c.today, c.unasked = time.Now(), make(map[ordering.DeviceKey]uint64)
	}
	c.unasked[author] += f.Size
	much := c.unasked[author] > unaskedDaily
	c.mu.Unlock()
	if !much {
		c.fetch(r, author, f)
	}
}

// resume fetches the files of the last messages that did not come before the program ended, and deletes those that
// no message names.
func (c *cabinet) resume(ctx context.Context) {
	if err := c.drop(ctx, c.store.Found); err != nil && ctx.Err() == nil {
		c.n.log.Warn("could not delete files that no message names", "err", err)
	}
	for _, r := range c.n.all() {
		rows, err := c.n.store.Files(ctx, r.id, lastFiles)
		if err != nil {
			r.log.Warn("could not look for files", "err", err)
		}
		for i := range rows {
			if f := rows[i].Line.File; c.store.Begun(files.ID(f.ID)) {
				c.fetch(r.shared, rows[i].ID.Origin.Device, f)
			} else {
				c.fetchSmall(r.shared, rows[i].ID.Origin.Device, f)
			}
		}
	}
}

// drop deletes those of the files that no message names any more. Another one may name the same: its author cannot
// delete it for others.
func (c *cabinet) drop(ctx context.Context, list []files.ID) error {
	if len(list) == 0 {
		return nil
	}
	named, err := c.n.store.FilesNamed(ctx)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range list {
		if named[ordering.Hash(id)] {
			continue
		}
		if x := c.fetches[id]; x != nil {
			x.cancel()
		}
		delete(c.failed, id)
		err = errors.Join(err, c.store.Remove(id))
	}
	return err
}

// decline deletes a file, or ends its fetch. It does not come again by itself.
func (c *cabinet) decline(r *shared, id files.ID) error {
	c.mu.Lock()
	x := c.fetches[id]
	c.mu.Unlock()
	if x != nil {
		x.cancel()
		<-x.ended
	}
	defer c.tell(r)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.fetches[id] != nil {
		return nil // somebody has asked for it again
	}
	delete(c.failed, id)
	return storage.FileError(c.n.cfg.Dir, c.store.Decline(id))
}

func (c *cabinet) tell(r *shared) {
	c.n.notify(chat.Changes{Rooms: map[string]string{r.id.String(): chat.BeforeAll}})
}
