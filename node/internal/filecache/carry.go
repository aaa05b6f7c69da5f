package filecache

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// A member carries large files: it downloads them without being asked, so that members who never meet the author can
// get them (F3). This file chooses and downloads the files, and quota.go limits the space that they use.

const (
	// carryDelay is the time from an event to the pass that it causes. Messages go first, and a burst of events causes
	// one pass.
	carryDelay = time.Second
	// lastCarryRetry ends the backoff after a failed transfer. The next pass then needs an event.
	lastCarryRetry = time.Minute
	// maxCarriers is the number of other members online above which only voters carry files.
	maxCarriers = 8
)

// carrier is the state of the goroutine that carries files.
type carrier struct {
	*Cache
	failed map[sizedFile]bool // files that cannot be stored, which are skipped until the next start
}

// Carry downloads files for other members, from when ready is closed until ctx is done.
func (c *Cache) Carry(ctx context.Context, ready <-chan struct{}) error {
	select {
	case <-ready:
	case <-ctx.Done():
		return nil
	}
	if c.host.Mailbox {
		return nil
	}
	if err := c.loadCarried(ctx); err != nil && ctx.Err() == nil {
		c.host.Log.Warn("could not list the carried files", "err", err)
	}
	k := carrier{Cache: c, failed: make(map[sizedFile]bool)}
	var retry <-chan time.Time
	for pause := leastPause; ; pause *= 2 {
		select {
		case <-c.carryAgain:
			pause = leastPause
		case <-retry:
		case <-ctx.Done():
			return nil
		}
		if !sleep(ctx, carryDelay) {
			return nil
		}
		unfinished, err := k.pass(ctx)
		if err != nil && ctx.Err() == nil {
			c.host.Log.Warn("could not carry files", "err", err)
		}
		retry = nil
		if unfinished && pause <= lastCarryRetry {
			retry = time.After(pause)
		}
	}
}

// sleep waits for d, and reports whether ctx is still active.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

// ScheduleCarrying makes the node look for files to carry. It never blocks.
func (c *Cache) ScheduleCarrying() { c.carryAgain.Wake() }

// pass downloads the files to carry that a connected peer has, the newest first. It reports whether a transfer failed.
func (k *carrier) pass(ctx context.Context) (unfinished bool, err error) {
	if err := k.evictDeleted(ctx); err != nil {
		return false, err
	}
	missing, err := k.missing(ctx)
	if err != nil || len(missing) == 0 {
		return false, err
	}
	budget, err := k.budget(ctx)
	if err != nil {
		return false, err
	}
	silent := make(map[ordering.DeviceKey]bool)
	for _, f := range missing {
		if !k.admits(f, budget) {
			continue
		}
		holder, found := k.findHolder(ctx, f, silent)
		if !found {
			continue
		}
		budget, err = k.budget(ctx) // an earlier download of this pass may have taken long
		if err != nil {
			return false, err
		}
		interrupted, err := k.carry(ctx, f, holder, budget)
		if err != nil {
			return false, err
		}
		unfinished = unfinished || interrupted
	}
	return unfinished || len(silent) > 0, nil
}

// missing returns the files to carry that are not complete here, the newest first. A partial file is listed even if
// its message is no longer recent, or has disappeared here.
func (k *carrier) missing(ctx context.Context) ([]attachment, error) {
	isAlone := func(r *replica.Room) bool { return !r.View().HasFileSources() }
	list, err := k.recentToCarry(ctx, slices.DeleteFunc(slices.Clone(k.rooms.All()), isAlone))
	if err != nil {
		return nil, err
	}
	for _, f := range k.carriedFiles() {
		if !slices.Contains(list, f) {
			list = append(list, f)
		}
	}
	list = slices.DeleteFunc(list, func(f attachment) bool {
		return k.failed[f.sizedFile] || k.Store.Has(f.id) || !k.mayCarry(f)
	})
	slices.SortFunc(list, byArrival)
	slices.Reverse(list)
	return list, nil
}

// recentToCarry returns the files to carry of the recent messages that are shown, in those rooms whose files this
// node carries. A keeper carries files of any age and size.
func (c *Cache) recentToCarry(ctx context.Context, rooms []*replica.Room) (list []attachment, err error) {
	for _, r := range rooms {
		if !carriesIn(r.View()) {
			continue
		}
		since := c.host.Now().Add(-DeliveryPeriod)
		if r.View().IsKeptHere() {
			since = time.UnixMilli(0)
		}
		for row, err := range c.host.Store.FilesSince(ctx, r.ID, since) {
			if err != nil {
				return nil, err
			}
			isRecent := entrytext.WrittenAt(row.WallMS).After(since)
			isShown := row.Kind.Said() && !row.Hidden && !row.Dismissed
			isKept := r.View().IsKeptHere() && row.Line.File != nil && row.Line.File.Size <= files.MaxSize
			isWanted := isKept || c.isToCarry(r, row.ID.Origin.Device, row.Line.File)
			if isWanted && isRecent && isShown && !c.isDeleted(ctx, r, &row) {
				list = append(list, attachmentOf(r, &row))
			}
		}
	}
	return list, nil
}

// isToCarry reports whether f, which may be nil, is a file that this node downloads only for other members: a large one, or one of
// a blocked author.
func (c *Cache) isToCarry(r *replica.Room, author ordering.DeviceKey, f *ordering.File) bool {
	if f == nil || f.Size > files.MaxSize {
		return false
	}
	return f.Size >= chat.DefaultFetchBelow || c.isBlocked(r.View(), author)
}

// isDeleted reports whether a message that still stores its file is shown as deleted.
func (c *Cache) isDeleted(ctx context.Context, r *replica.Room, row *storage.Row) bool {
	return row.Changed && row.Line.File != nil && c.IsDeleted(ctx, r, row)
}

// carriesIn reports whether this node carries the files of a room.
func carriesIn(v *roomview.View) bool {
	below := v.Room.Settings.FetchBelow
	savesTraffic := below != 0 && below < chat.DefaultFetchBelow
	isNeeded := v.Present() <= maxCarriers || slices.Contains(v.Order.Voters, v.Origin)
	return v.IsKeptHere() || v.Inside() && !savesTraffic && isNeeded
}

// mayCarry reports whether the user's settings allow downloading f, and a copy is needed: another member may lack the
// file, or its author or a connected peer has left the room. A file of this device is missing after a return or a restore.
func (c *Cache) mayCarry(f attachment) bool {
	v, author := f.room.View(), f.message.Origin.Device
	others := len(v.Member) - 1 + len(v.Phones.List) - v.Phones.Removed
	if v.Member[author] && author != c.host.Device {
		others--
	}
	if v.Room.Waiting.Reason == chat.WaitConsent { // the recipient of a request is not a member yet
		others++
	}
	isNeeded := others > 0 || v.IsKeptHere() || v.HasLeft(author) || len(v.Leavers) > 0
	// A block must not keep a file from the other members of a group.
	isForGroup := others > 0 && !v.Private() && !v.Leaving
	isAllowed := isForGroup || c.acceptsFrom(v, author)
	return isNeeded && isAllowed && carriesIn(v)
}

// findHolder asks the connected peers for a complete copy of f. It skips the peers in silent, and adds those that do
// not answer.
func (c *Cache) findHolder(
	ctx context.Context,
	f attachment,
	silent map[ordering.DeviceKey]bool,
) (_ ordering.DeviceKey, found bool) {
	for _, d := range f.room.View().FileSources(f.message.Origin.Device) {
		if silent[d] {
			continue
		}
		held, err := askCopy(ctx, c.host, f.room.ID, d, f.id)
		if held != noCopy {
			return d, true
		}
		if err != nil {
			silent[d] = true
		}
	}
	return ordering.DeviceKey{}, false
}

// carry downloads f if it still fits, and reports whether the transfer was interrupted.
func (k *carrier) carry(
	ctx context.Context,
	f attachment,
	holder ordering.DeviceKey,
	budget int64,
) (interrupted bool, err error) {
	wanted, cancel := context.WithCancel(ctx)
	defer cancel()
	x := &Fetch{id: f.id, ended: make(chan struct{}), cancel: cancel}
	if reserved, err := k.reserve(f, budget, x); !reserved {
		return false, err
	}
	// The message may have gone since the pass began. A later erasure finds the reservation, and removes the file.
	gone, err := k.isGone(ctx, f)
	whole := false
	if err == nil && !gone {
		whole, err = k.transfer(wanted, x, f, holder)
	}
	k.mu.Lock()
	k.carrying = nil
	k.mu.Unlock()
	close(x.ended)
	switch {
	case gone:
		return false, k.evict(f.id)
	case err != nil && wanted.Err() == nil:
		f.room.Log.Warn("could not carry a file", "file", f.id.String(), "err", err)
		k.failed[f.sizedFile] = true
		return false, k.evict(f.id)
	case whole && err == nil:
		f.room.Log.Debug("carrying a file", "file", f.id.String(), "entry", f.message.String())
		k.ended(f.id, true, f.room)
	}
	return !whole, nil
}

// isGone reports whether the message of f was deleted or erased. A message that has disappeared here is not gone while
// its file is kept for other members.
func (c *Cache) isGone(ctx context.Context, f attachment) (bool, error) {
	row, err := c.findRow(ctx, f.room, f.message)
	switch {
	case errors.Is(err, storage.ErrNotFound):
		return true, nil
	case err != nil:
		return false, err
	case row.Line.File != nil:
		return c.isDeleted(ctx, f.room, &row), nil
	}
	kept, err := c.host.Store.KeptFiles(ctx, f.room.ID)
	isKept := slices.ContainsFunc(kept, func(k storage.KeptFile) bool { return k.Message == f.message })
	return err == nil && !isKept, err
}

// transfer downloads a carried file for as long as pieces arrive. It pauses while another download receives data.
func (c *Cache) transfer(ctx context.Context, x *Fetch, f attachment, holder ordering.DeviceKey) (bool, error) {
	missing := files.MaxPieces + 1
	for ctx.Err() == nil && c.mayCarry(f) {
		if c.flow.active() {
			sleep(ctx, leastPause)
			continue
		}
		p := &pull{
			Cache:  c,
			x:      x,
			room:   f.room,
			shared: new(flow),
			yields: func() bool { return c.flow.active() || !c.mayCarry(f) },
		}
		whole, err := p.run(ctx, f.size, sourcesIn(f.room.View(), f.message.Origin.Device, holder, true))
		if whole || err != nil {
			return whole, err
		}
		if x.part.Missing() == missing && !c.flow.active() {
			break
		}
		missing = x.part.Missing()
	}
	return false, nil
}

// evictDeleted evicts the carried files whose messages are deleted, unless another message has the same file.
func (c *Cache) evictDeleted(ctx context.Context) error {
	for _, f := range c.carriedFiles() {
		gone, err := c.isGone(ctx, f)
		if err != nil {
			return err
		}
		if !gone {
			continue
		}
		shown, err := c.recentToCarry(ctx, c.rooms.All())
		if err != nil {
			return err
		}
		if i := slices.IndexFunc(shown, func(o attachment) bool { return o.sizedFile == f.sizedFile }); i >= 0 {
			c.reassign(shown[i])
		} else if err := c.evict(f.id); err != nil {
			return err
		}
	}
	return nil
}
