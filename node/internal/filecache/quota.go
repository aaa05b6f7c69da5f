package filecache

import (
	"context"
	"errors"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/storage"
	"tertulia/storage/files"
)

// This file accounts for the space of carried files, and evicts them (F4). Eviction asks no member for a copy, because
// no member relies on a carried copy when it clears its own (F1).

// carrySpareDisk is how many bytes of the disk carried files leave free.
const carrySpareDisk = 1 << 30

// loadCarried restores the list of carried files from their markers in the store. It deletes those that have no message
// or no content.
func (c *Cache) loadCarried(ctx context.Context) error {
	marked := c.foundAtStart(c.Store.Carried)
	if len(marked) == 0 {
		return nil
	}
	var all []attachment
	for _, r := range c.rooms.All() {
		shown, err := c.attachmentsIn(ctx, r, marked)
		if err != nil {
			return err
		}
		disappeared, err := c.disappearedIn(ctx, r, marked)
		if err != nil {
			return err
		}
		all = slices.Concat(all, shown, disappeared)
	}
	slices.SortFunc(all, byArrival)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, f := range all {
		if c.Store.Carried(f.id) && c.hasSize(f.sizedFile) {
			c.carried[f.id] = f
		}
	}
	var err error
	for id := range marked {
		if _, listed := c.carried[id]; !listed && c.Store.Carried(id) {
			err = errors.Join(err, c.Store.Remove(id))
		}
	}
	return err
}

// hasSize reports whether a complete or partial file is stored with the size that a message states.
func (c *Cache) hasSize(f sizedFile) bool {
	stored, err := c.Store.Read(f.id)
	if err != nil {
		return false
	}
	defer stored.Close()
	return stored.Size() == f.size
}

// carriedFiles returns the carried files, complete or partial, the oldest first.
func (c *Cache) carriedFiles() []attachment {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.SortedFunc(maps.Values(c.carried), byArrival)
}

func totalSize(list []attachment) (bytes int64) {
	for _, f := range list {
		bytes += f.size
	}
	return bytes
}

// CarryQuota returns the bytes that the user's limits allow for carried files.
func (c *Cache) CarryQuota(ctx context.Context) (int64, error) {
	l, err := c.limits(ctx)
	return l.CarryQuota(), err
}

// budget returns how many bytes carried files may use: the quota, or what other files leave of the size limit.
func (c *Cache) budget(ctx context.Context) (int64, error) {
	l, err := c.limits(ctx)
	if err != nil || l.Bytes == 0 {
		return l.CarryQuota(), err
	}
	_, total, err := c.stored(ctx)
	return max(0, min(l.CarryQuota(), l.Bytes-total)), err
}

// admits reports whether f can be carried without evicting a file that takes precedence, and is neither declined nor being
// downloaded.
func (c *Cache) admits(f attachment, budget int64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.admitsLocked(f, budget)
}

func (c *Cache) admitsLocked(f attachment, budget int64) bool {
	if c.fetches[f.id] != nil || c.Store.Has(f.id) || c.Store.Declined(f.id) {
		return false
	}
	if begun, isCarried := c.carried[f.id]; isCarried {
		return begun.size == f.size
	}
	var evictable, kept int64
	for _, o := range c.carried {
		if byEviction(o, f) < 0 && !o.isOrphan() {
			evictable += o.size
		} else {
			kept += o.size
		}
	}
	isRequested := c.Store.Begun(f.id) // Resume may not have restarted the download yet
	fitsDisk := storage.Fits(c.host.Dir, uint64(max(0, f.size+carrySpareDisk-evictable)))
	return !isRequested && kept+f.size <= budget && fitsDisk
}

// reserve makes space for f, marks f as carried, and records x as its download. If reserve reports true, the caller must
// reset c.carrying and close x.ended afterwards.
func (c *Cache) reserve(f attachment, budget int64, x *Fetch) (bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.admitsLocked(f, budget) {
		return false, nil
	}
	if _, isCarried := c.carried[f.id]; !isCarried {
		if _, err := c.trim(budget-f.size, f.size+carrySpareDisk); err != nil {
			return false, err
		}
		if err := c.Store.Carry(f.id); err != nil {
			return false, err
		}
		c.carried[f.id] = f
	}
	c.carrying = x
	return true, nil
}

// reassign records another message for a carried file.
func (c *Cache) reassign(f attachment) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, isCarried := c.carried[f.id]; isCarried {
		c.carried[f.id] = f
	}
}

// applyQuota evicts the carried files that exceed the budget, or that leave too little of the disk free.
func (c *Cache) applyQuota(ctx context.Context) (chat.Cleared, error) {
	if len(c.carriedFiles()) == 0 {
		return chat.Cleared{}, nil
	}
	budget, err := c.budget(ctx)
	if err != nil {
		return chat.Cleared{}, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.trim(budget, carrySpareDisk)
}

// trim evicts carried files until the rest use at most budget bytes, and the disk has the given bytes free. A complete
// orphan gives way only to a full disk, because it may have no other copy.
// The caller must hold Cache.mu.
func (c *Cache) trim(budget, free int64) (evicted chat.Cleared, err error) {
	list := slices.SortedFunc(maps.Values(c.carried), byEviction)
	total := totalSize(list)
	for _, f := range list {
		fitsDisk := storage.Fits(c.host.Dir, uint64(free))
		if fitsDisk && total <= budget {
			break
		}
		if fitsDisk && f.isOrphan() && c.Store.Has(f.id) {
			continue
		}
		if err := c.evictLocked(f.id); err != nil {
			return evicted, err
		}
		evicted.Files++
		evicted.Bytes += f.size
		total -= f.size
	}
	return evicted, nil
}

// makeSpace checks that the disk has space for the given bytes of a download. Carried files give way to a download that
// is not carried itself.
func (p *pull) makeSpace(bytes int64) error {
	p.Cache.mu.Lock()
	defer p.Cache.mu.Unlock()
	needed := bytes + spareDisk
	carried := totalSize(slices.Collect(maps.Values(p.carried)))
	if p.x != p.carrying && storage.Fits(p.host.Dir, uint64(max(0, needed-carried))) {
		if _, err := p.trim(carried, needed); err != nil {
			return err
		}
	}
	if !storage.Fits(p.host.Dir, uint64(needed)) {
		return errNoSpace
	}
	return nil
}

// evict deletes a file if it is carried.
func (c *Cache) evict(id files.ID) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.evictLocked(id)
}

func (c *Cache) evictLocked(id files.ID) error {
	f, wasCarried := c.stopCarrying(id)
	if !wasCarried {
		return nil
	}
	defer c.notifyRoom(f.room)
	defer c.announceEviction(f)
	return c.Store.Remove(id)
}

// Retain makes a carried file an ordinary one, which is outside the quota. It does nothing to other files.
func (c *Cache) Retain(id files.ID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.retainLocked(id)
}

func (c *Cache) retainLocked(id files.ID) {
	if _, wasCarried := c.stopCarrying(id); wasCarried {
		c.ScheduleCarrying() // another file may fit now
	}
	if err := c.Store.Keep(id); err != nil {
		c.host.Log.Warn("could not mark a carried file as kept", "file", id.String(), "err", err)
	}
}

// stopCarrying ends the download of a carried file, and removes the file from the list. The caller must hold Cache.mu,
// which stopCarrying releases while it waits for the download to end.
func (c *Cache) stopCarrying(id files.ID) (_ attachment, wasCarried bool) {
	for c.carrying != nil && c.carrying.id == id {
		x := c.carrying
		x.cancel()
		c.mu.Unlock()
		<-x.ended
		c.mu.Lock()
	}
	f, wasCarried := c.carried[id]
	delete(c.carried, id)
	return f, wasCarried
}
