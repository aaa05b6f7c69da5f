// Package filecache keeps the files that come with messages: it adds, fetches, serves and clears them. It does not know how a
// message reads.
//
// A message has the key and the id of its file; the file itself comes from any member that has it. Small ones are fetched at
// once, others when somebody asks for them. fetch.go gives each its turns, and pull.go moves the pieces.
// deliveries.go tracks who has the files that were sent from here.
package filecache

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"io"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

const (
	unaskedDaily = 1 << 30 // bytes of the files of one author that are fetched at once
	lastFiles    = 200     // of a room, that are looked at when the node starts
)

// Cache has the files of all rooms.
type Cache struct {
	host   *host.Host
	people *people.People
	rooms  *registry.Registry
	Store  *files.Store
	places chan struct{} // held by what is fetched now
	flow   flow          // of all files

	// OnWhole, if set, is told of the rooms of a file that has come.
	OnWhole func(*replica.Room)
	// Named is set at a mailbox, which reads no message. It reports whether a room names a file; the zero room stands for any.
	Named func(ordering.RoomID, files.ID) bool

	Deliveries  *Deliveries
	WrongPieces wrongPieces

	changed  chan struct{} // one place: files may be over the limits
	Clearing sync.Map      // has the ids of the files that are about to be cleared

	mu       sync.Mutex
	fetches  map[files.ID]*Fetch
	failed   map[files.ID]*Fetch                  // until somebody asks again
	placesOf map[ordering.DeviceKey]chan struct{} // the same for each author
	unasked  map[ordering.DeviceKey]uint64        // bytes that came by themselves today, by author
	today    time.Time
}

// New returns the cache of the files in a store.
func New(h *host.Host, p *people.People, rooms *registry.Registry, s *files.Store) *Cache {
	return &Cache{
		host: h, people: p, rooms: rooms, Store: s, places: make(chan struct{}, fetchesNow), changed: make(chan struct{}, 1),
		fetches: make(map[files.ID]*Fetch), failed: make(map[files.ID]*Fetch),
		placesOf: make(map[ordering.DeviceKey]chan struct{}), Deliveries: newDeliveries(h, &p.Linked, s),
	}
}

// FileOf returns a file as people see it.
func (c *Cache) FileOf(f *ordering.File) *chat.File {
	file := &chat.File{Name: naming.OfFile(f.Name), Type: f.Type, Size: int64(min(f.Size, files.MaxSize)), ID: f.ID.String(), State: chat.FileElsewhere} //nolint:gosec // within the limit
	showPicture(file, f)
	c.mu.Lock()
	defer c.mu.Unlock()
	if x := c.fetches[files.ID(f.ID)]; x != nil {
		file.State, file.Here = chat.FileComing, x.here.Load()
		file.Arriving = c.arriving(x)
	} else if c.Store.Has(files.ID(f.ID)) {
		file.State, file.Here = chat.FileHere, file.Size
	} else if x := c.failed[files.ID(f.ID)]; x != nil && x.failedAt(f.Size) {
		file.State, file.Failure = chat.FileFailed, x.failure
	}
	return file
}

// Came looks at lines that are on the disk now, and fetches their small files.
func (c *Cache) Came(r *replica.Room, w *storage.Write) {
	for i := range w.Entries {
		if e := &w.Entries[i]; e.Line != nil {
			c.fetchSmall(r, e.Entry.Origin.Device, e.Line.File)
			c.Deliveries.came(r, e.Entry, e.Line.File)
		}
	}
	for i := range w.Opened {
		o := &w.Opened[i]
		c.fetchSmall(r, o.ID.Origin.Device, o.Line.File)
		if o.Line.File == nil {
			continue
		}
		if e, _, err := c.host.Store.Entry(context.Background(), r.ID, o.ID); err == nil { // else the next start tracks it
			c.Deliveries.came(r, e, o.Line.File)
		}
	}
}

// fetchSmall fetches a small file. An author cannot fill the disk by them.
func (c *Cache) fetchSmall(r *replica.Room, author ordering.DeviceKey, f *ordering.File) {
	v := r.View()
	if f == nil || v.Pair.Kind == chat.Direct && !v.Pair.Agreed { // a stranger puts nothing on this disk
		return
	}
	if owner, _ := v.Authors.Owner(author); c.people.Blocks.Has(owner.Person) {
		return
	}
	below := cmp.Or(v.Room.Settings.FetchBelow, chat.DefaultFetchBelow)
	if id := files.ID(f.ID); below < 0 || f.Size >= uint64(below) || c.Store.Has(id) || c.Store.Declined(id) {
		return
	}
	c.mu.Lock()
	if time.Since(c.today) > host.Day {
		c.today, c.unasked = time.Now(), make(map[ordering.DeviceKey]uint64)
	}
	c.unasked[author] += f.Size
	much := c.unasked[author] > unaskedDaily
	c.mu.Unlock()
	if !much {
		c.Fetch(r, author, f)
	}
}

// Resume fetches the files of the last messages that did not come before the program ended, and deletes those that
// no message names.
func (c *Cache) Resume(ctx context.Context) {
	c.Deliveries.since() // stores the time at the first start
	if err := c.Drop(ctx, c.Store.Found); err != nil && ctx.Err() == nil {
		c.host.Log.Warn("could not delete files that no message names", "err", err)
	}
	for _, r := range c.rooms.All() {
		rows, err := c.host.Store.Files(ctx, r.ID, lastFiles)
		if err = cmp.Or(err, c.Deliveries.resume(ctx, r, rows)); err != nil {
			r.Log.Warn("could not look for files", "err", err)
		}
		for i := range rows {
			if f := rows[i].Line.File; c.Store.Begun(files.ID(f.ID)) {
				c.Fetch(r, rows[i].ID.Origin.Device, f)
			} else {
				c.fetchSmall(r, rows[i].ID.Origin.Device, f)
			}
		}
	}
}

// Drop deletes those of the files that no message names any more. Another one may name the same: its author cannot
// delete it for others.
func (c *Cache) Drop(ctx context.Context, list []files.ID) error {
	if len(list) == 0 {
		return nil
	}
	named, err := c.host.Store.FilesNamed(ctx)
	if err != nil {
		return err
	}
	var unnamed []files.ID
	c.mu.Lock()
	for _, id := range list {
		if named[ordering.Hash(id)] || c.Named != nil && c.Named(ordering.RoomID{}, id) {
			continue
		}
		unnamed = append(unnamed, id)
		if x := c.fetches[id]; x != nil {
			x.cancel()
		}
		delete(c.failed, id)
		err = errors.Join(err, c.Store.Remove(id))
	}
	c.mu.Unlock()
	return errors.Join(err, c.Deliveries.dropped(ctx, list, unnamed))
}

// decline deletes a file, or ends its fetch. It does not come again by itself.
func (c *Cache) decline(r *replica.Room, id files.ID) error {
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
	return storage.FileError(c.host.Dir, c.Store.Decline(id))
}

func (c *Cache) tell(r *replica.Room) {
	c.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): chat.BeforeAll}})
}

// FileFrom returns the file of a draft, nil if it has none.
func (c *Cache) FileFrom(d *chat.Draft) (*ordering.File, error) {
	if d.File == "" {
		return nil, nil
	}
	b, err := base64.RawURLEncoding.DecodeString(d.File)
	if err == nil {
		var f *ordering.File
		if f, err = ordering.DecodeFile(b); err == nil && c.Store.Has(files.ID(f.ID)) {
			SetAlbum(f, d.Album)
			return f, nil
		}
	}
	return nil, chat.Errorf(chat.CodeNotFound, "The file of the message is not on this node.").WithHint("Add it again.")
}

// Cancel ends the fetch of a file, and deletes what has come. A file that is here stays.
func (c *Cache) Cancel(r *replica.Room, f *ordering.File) error {
	if c.Store.Has(files.ID(f.ID)) {
		return nil
	}
	return c.decline(r, files.ID(f.ID))
}

// Read writes the file of a line, once it is here.
func (c *Cache) Read(ctx context.Context, r *replica.Room, row *storage.Row, w io.Writer) error {
	if x := c.Fetch(r, row.ID.Origin.Device, row.Line.File); x != nil {
		select {
		case <-x.ended:
			if x.err != nil {
				return x.err
			}
		case <-ctx.Done():
			return ctx.Err()
		case <-c.host.Ctx.Done():
			return host.ErrStopping
		}
	}
	f, err := c.Store.Read(files.ID(row.Line.File.ID))
	if err != nil {
		return chat.Errorf(chat.CodeBusy, "Too many files are fetched already.").WithHint("Try again in a moment.")
	}
	defer f.Close()
	if err = f.WriteTo(w, row.Line.File.Key); err == nil {
		c.Deliveries.noteRead(ctx, r, row)
	}
	return err
}
