// Package filecache adds, downloads, serves and evicts the files attached to messages. It does not deal with
// how messages are displayed.
//
// A message carries only the ID and the key of its file. The content is downloaded from any member that has
// it: automatically for small files, and on request for others. fetch.go schedules the downloads, each on its
// own goroutine, pull.go transfers the pieces, and read.go decrypts them for a reader. deliveries.go tracks who
// has received the files sent from this node. carry.go downloads large files for other members, and
// quota.go evicts them. The rules are in docs/protocol/files.md.
package filecache

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

const (
	autoFetchQuota = 1 << 30 // daily quota of automatic downloads per author, in bytes
	lastFiles      = 200     // recent files per room that are checked at startup
)

// Cache manages the attached files of all rooms.
type Cache struct {
	host   *host.Host
	people *people.People
	rooms  *registry.Registry
	Store  *files.Store
	slots  chan struct{} // semaphore that limits concurrent downloads
	flow   flow          // activity of all downloads together, except that of a carried file

	// OnWhole, if set, is called when a download completes, for each room that requested the file.
	OnWhole func(*replica.Room)
	// Named reports whether a room refers to a file. The zero room ID matches any room. It is set only on a
	// mailbox, which cannot read messages.
	Named func(ordering.RoomID, files.ID) bool
	// IsDeleted reports whether a message is shown as deleted. It must be set before any room runs.
	IsDeleted func(context.Context, *replica.Room, *storage.Row) bool

	Deliveries  *Deliveries
	WrongPieces wrongPieces

	slowDownloads, served recentFiles // see transfers.go
	askers                askers

	changed    wake.Signal // signals that the limits may be exceeded
	carryAgain wake.Signal // signals that there may be a file to carry
	Clearing   sync.Map    // set of IDs of files being evicted

	mu          sync.Mutex
	fetches     map[files.ID]*Fetch
	failed      map[files.ID]*Fetch                  // failed downloads, kept until requested again
	authorSlots map[ordering.DeviceKey]chan struct{} // semaphores that limit concurrent downloads per author
	autoFetched map[ordering.DeviceKey]uint64        // bytes downloaded automatically today, per author
	today       time.Time
	carried     map[files.ID]attachment // complete or partial; none of them is in fetches
	carrying    *Fetch                  // the download of a carried file, or nil
}

// New returns the cache of the files in a store.
func New(h *host.Host, p *people.People, rooms *registry.Registry, s *files.Store) *Cache {
	c := &Cache{
		host:        h,
		people:      p,
		rooms:       rooms,
		Store:       s,
		slots:       make(chan struct{}, maxActiveFetches),
		changed:     wake.New(),
		carryAgain:  wake.New(),
		carried:     make(map[files.ID]attachment),
		fetches:     make(map[files.ID]*Fetch),
		failed:      make(map[files.ID]*Fetch),
		authorSlots: make(map[ordering.DeviceKey]chan struct{}),
		Deliveries:  newDeliveries(h, &p.Linked, rooms, s),
	}
	c.Deliveries.isDeleted = c.isDeleted
	return c
}

// FileOf returns the user-facing description of a file, including its download state.
func (c *Cache) FileOf(f *ordering.File) *chat.File {
	file := &chat.File{
		Name:  naming.OfFile(f.Name),
		Type:  f.Type,
		Size:  int64(min(f.Size, files.MaxSize)),
		ID:    f.ID.String(),
		State: chat.FileElsewhere,
	}
	showPicture(file, f)
	showVoice(file, f)
	c.mu.Lock()
	defer c.mu.Unlock()
	if x := c.fetches[files.ID(f.ID)]; x != nil {
		file.State, file.Here = chat.FileComing, x.received.Load()
		file.Arriving = c.arriving(x)
	} else if c.Store.Has(files.ID(f.ID)) {
		file.State, file.Here = chat.FileHere, file.Size
	} else if x := c.failed[files.ID(f.ID)]; x != nil && x.failedAt(f.Size) {
		file.State, file.Failure = chat.FileFailed, x.failure
	}
	return file
}

// OnCommit is called after a commit. It starts downloading the small files of the new lines, schedules the carrying
// of large ones, and tracks the delivery of our own files.
func (c *Cache) OnCommit(r *replica.Room, w *storage.Write) {
	deleted := deletedByAdmins(w)
	for i := range w.Entries {
		if e := &w.Entries[i]; e.Line != nil {
			if !deleted[e.Entry.ID()] {
				c.fetchSmall(r, e.Entry.Origin.Device, e.Line.File)
			}
			c.Deliveries.came(r, e.Entry, e.Line.File)
			hasNewRecipient := e.Entry.Kind == ordering.LineJoined
			if c.isToCarry(r, e.Entry.Origin.Device, e.Line.File) || e.Entry.Kind == ordering.LineDeleted || hasNewRecipient {
				c.ScheduleCarrying()
			}
		}
	}
	for i := range w.Opened {
		o := &w.Opened[i]
		if !deleted[o.ID] {
			c.fetchSmall(r, o.ID.Origin.Device, o.Line.File)
		}
		if o.Line.File == nil {
			continue
		}
		if c.isToCarry(r, o.ID.Origin.Device, o.Line.File) {
			c.ScheduleCarrying()
		}
		if e, _, err := c.host.Store.Entry(context.Background(), r.ID, o.ID); err == nil { // on error, tracking begins at the next startup
			c.Deliveries.came(r, e, o.Line.File)
		}
	}
}

// deletedByAdmins returns the messages that a decision in w deletes. Their files are not worth a download, although the
// files that are here already stay until the deletion is final.
func deletedByAdmins(w *storage.Write) map[ordering.EntryID]bool {
	deleted := make(map[ordering.EntryID]bool)
	for i := range w.Entries {
		if d, _ := entrytext.DecisionIn(w.Entries[i].Entry); d.Deed == ordering.Delete {
			deleted[d.Message] = true
		}
	}
	return deleted
}

// fetchSmall downloads f automatically if it is below the room's size limit. A daily quota per author keeps
// such downloads from filling the disk.
func (c *Cache) fetchSmall(r *replica.Room, author ordering.DeviceKey, f *ordering.File) {
	v := r.View()
	if f == nil || !c.acceptsFrom(v, author) {
		return
	}
	below := cmp.Or(v.Room.Settings.FetchBelow, chat.DefaultFetchBelow)
	if v.Pair.Kind == chat.Notes && below == chat.DefaultFetchBelow {
		below = autoFetchQuota // no other person has a copy, so the file would be lost with the device that has it
	}
	if below < 0 || f.Size >= uint64(below) {
		return
	}
	if id := files.ID(f.ID); c.Store.Has(id) || c.Store.Declined(id) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.Store.Carried(files.ID(f.ID)) {
		return // otherwise a message that states a small size could take a large file out of the quota
	}
	if time.Since(c.today) > host.Day {
		c.today = time.Now()
		c.autoFetched = make(map[ordering.DeviceKey]uint64)
	}
	c.autoFetched[author] += f.Size
	if c.autoFetched[author] <= autoFetchQuota {
		c.fetchLocked(r, author, f)
	}
}

// acceptsFrom reports whether an author's files may be downloaded without a request.
func (c *Cache) acceptsFrom(v *roomview.View, author ordering.DeviceKey) bool {
	awaitsConsent := v.Pair.Kind == chat.Direct && !v.Pair.Agreed
	return !awaitsConsent && !v.Leaving && !c.isBlocked(v, author)
}

func (c *Cache) isBlocked(v *roomview.View, author ordering.DeviceKey) bool {
	owner, _ := v.Authors.Owner(author)
	return c.people.Blocks.Has(owner.Person)
}

// FetchWaiting starts, in the background, the automatic downloads of a room's recent files. It is called when a
// reason to skip them has ended: the conversation was accepted, or an author was unblocked.
func (c *Cache) FetchWaiting(r *replica.Room) {
	c.host.Go(func(ctx context.Context) {
		r.AwaitFirstTurn(ctx)
		c.ScheduleCarrying()
		rows, err := c.host.Store.Files(ctx, r.ID, lastFiles)
		if err != nil && ctx.Err() == nil {
			r.Log.Warn("could not look for files", "err", err)
		}
		c.fetchSmallOf(ctx, r, rows)
	})
}

// fetchSmallOf calls fetchSmall for the messages that are not deleted.
func (c *Cache) fetchSmallOf(ctx context.Context, r *replica.Room, messages []storage.Row) {
	for i := range messages {
		if row := &messages[i]; !c.isDeleted(ctx, r, row) {
			c.fetchSmall(r, row.ID.Origin.Device, row.Line.File)
		}
	}
}

// Resume restarts the downloads that were unfinished at shutdown, and deletes files that no message refers to.
func (c *Cache) Resume(ctx context.Context) {
	if err := c.Drop(ctx, c.Store.Found); err != nil && ctx.Err() == nil {
		c.host.Log.Warn("could not delete files that no message names", "err", err)
	}
	isUnfinished := func(id files.ID) bool { return c.Store.Begun(id) && !c.Store.Carried(id) }
	unfinished := c.foundAtStart(isUnfinished)
	for _, r := range c.rooms.All() {
		pending, unlisted := c.attachmentsIn(ctx, r, unfinished)
		rows, err := c.host.Store.Files(ctx, r.ID, lastFiles)
		if err = cmp.Or(unlisted, err, c.Deliveries.resume(ctx, r, rows)); err != nil {
			r.Log.Warn("could not look for files", "err", err)
		}
		for _, f := range pending {
			if isUnfinished(f.id) { // the user may have cancelled the download meanwhile
				c.Fetch(r, f.message.Origin.Device, &ordering.File{ID: ordering.Hash(f.id), Size: uint64(f.size)})
			}
		}
		c.fetchSmallOf(ctx, r, rows)
	}
	c.Deliveries.resumed.Store(true)
	for _, r := range c.rooms.All() {
		c.Deliveries.recheckFarewell(r.ID)
	}
}

// Drop deletes the listed files, except those that a message still refers to. Several messages can share a
// file, and one author must not be able to delete it for the others.
func (c *Cache) Drop(ctx context.Context, list []files.ID) error {
	if len(list) == 0 {
		return nil
	}
	named, err := c.host.Store.FilesNamed(ctx)
	if err != nil {
		return err
	}
	return c.dropUnnamed(ctx, list, named)
}

// DropDeleted deletes the file of a message whose deletion is not final yet, unless another message needs that file.
func (c *Cache) DropDeleted(ctx context.Context, f *ordering.File) error {
	id := files.ID(f.ID)
	if !c.Store.Has(id) && !c.Store.Begun(id) {
		return nil
	}
	for _, r := range c.rooms.All() {
		if isNeeded, err := c.needsFile(ctx, r, f.ID); isNeeded || err != nil {
			return err
		}
	}
	return c.dropUnnamed(ctx, []files.ID{id}, nil)
}

// needsFile reports whether a message of r that is not deleted has the file id. It may have disappeared here.
func (c *Cache) needsFile(ctx context.Context, r *replica.Room, id ordering.Hash) (bool, error) {
	for row, err := range c.host.Store.AllFiles(ctx, r.ID) {
		if err != nil {
			return false, err
		}
		if row.Line.File.ID == id && !c.isDeleted(ctx, r, &row) {
			return true, nil
		}
	}
	kept, err := c.host.Store.KeptFiles(ctx, r.ID)
	return slices.ContainsFunc(kept, func(k storage.KeptFile) bool { return k.ID == id }), err
}

// dropUnnamed deletes the listed files, except those in named and those that this node stores as a mailbox.
func (c *Cache) dropUnnamed(ctx context.Context, list []files.ID, named map[ordering.Hash]bool) (err error) {
	var unnamed []files.ID
	c.mu.Lock()
	for _, id := range list {
		if named[ordering.Hash(id)] || c.Named != nil && c.Named(ordering.RoomID{}, id) {
			continue
		}
		unnamed = append(unnamed, id)
		c.stopCarrying(id)
		if x := c.fetches[id]; x != nil {
			x.cancel()
		}
		delete(c.failed, id)
		err = errors.Join(err, c.Store.Remove(id))
	}
	c.mu.Unlock()
	return errors.Join(err, c.Deliveries.dropped(ctx, list, unnamed))
}

// decline deletes a file or cancels its download, and excludes it from automatic downloads.
func (c *Cache) decline(r *replica.Room, id files.ID) error {
	c.mu.Lock()
	x := c.fetches[id]
	c.mu.Unlock()
	if x != nil {
		x.cancel()
		<-x.ended
	}
	defer c.notifyRoom(r)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stopCarrying(id)
	if c.fetches[id] != nil {
		return nil // somebody has asked for it again
	}
	delete(c.failed, id)
	return storage.FileError(c.host.Dir, c.Store.Decline(id))
}

func (c *Cache) notifyRoom(r *replica.Room) {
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
		f, err = ordering.DecodeFile(b)
		if err == nil && c.Store.Has(files.ID(f.ID)) {
			c.Retain(files.ID(f.ID))
			SetAlbum(f, d.Album)
			return f, nil
		}
	}
	return nil, chat.Errorf(chat.CodeNotFound,
		"The attached file is not stored on this node.").WithHint("Attach the file again.")
}

// Cancel stops a download and deletes the partial file. A complete file is kept.
func (c *Cache) Cancel(r *replica.Room, f *ordering.File) error {
	if c.Store.Has(files.ID(f.ID)) {
		return nil
	}
	return c.decline(r, files.ID(f.ID))
}
