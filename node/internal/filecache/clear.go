package filecache

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage/files"
)

// Files are cleared by hand, or by limits. There is no server, so a file only goes after a member has said that it
// has all of it.

const (
	copyWait   = 5 * time.Second  // for a member to say whether it has a file
	clearPause = 10 * time.Minute // for which a file stays after its use, and between two looks at the limits
)

// ClearRoom takes the files of a room off the disk, or only one of them. With force, no member has to have them.
func (c *Cache) ClearRoom(ctx context.Context, r *replica.Room, only *ordering.File, force bool) (chat.Cleared, error) {
	kept, err := c.kept(ctx, r)
	if err != nil {
		return chat.Cleared{}, err
	}
	if only != nil {
		kept = slices.DeleteFunc(kept, func(f keptFile) bool { return f.id != files.ID(only.ID) })
	}
	s := sweep{Cache: c, force: force}
	for _, f := range kept {
		if err = s.clear(ctx, f); err != nil {
			break
		}
	}
	return s.Cleared, err
}

// SetFileLimits says when files are cleared from now on, and clears those that are over the limits.
func (c *Cache) SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error) {
	if l.Days < 0 || l.Bytes < 0 {
		return chat.Cleared{}, chat.Errorf(chat.CodeInvalid, "A limit is a number of days or bytes, or 0 for none.")
	}
	b, err := json.Marshal(l)
	if err == nil {
		err = c.host.Store.Put(ctx, host.SettingLimits, b)
	}
	if err != nil {
		return chat.Cleared{}, err
	}
	return c.applyLimits(ctx, 0)
}

func (c *Cache) limits(ctx context.Context) (l chat.FileLimits, err error) {
	b, err := c.host.Store.Get(ctx, host.SettingLimits)
	if b != nil {
		err = json.Unmarshal(b, &l)
	}
	return l, err
}

// KeepLimits applies the limits once a day, and a while after a file or a member has come.
func (c *Cache) KeepLimits(ctx context.Context) error {
	for {
		select {
		case <-c.changed:
		case <-time.After(host.Day):
		case <-ctx.Done():
		}
		select {
		case <-time.After(clearPause):
		case <-ctx.Done():
			return nil
		}
		if _, err := c.applyLimits(ctx, clearPause); err != nil && ctx.Err() == nil {
			c.host.Log.Warn("could not clear files", "err", err)
		}
	}
}

// LookAtLimits has the limits applied after a while.
func (c *Cache) LookAtLimits() {
	select {
	case c.changed <- struct{}{}:
	default: // they are looked at soon
	}
}

// applyLimits clears the files that are over the limits, unless they were used within grace. Those that this device
// has sent stay: else a member that lies could make everybody clear a file.
func (c *Cache) applyLimits(ctx context.Context, grace time.Duration) (chat.Cleared, error) {
	l, err := c.limits(ctx)
	if err != nil || l == (chat.FileLimits{}) {
		return chat.Cleared{}, err
	}
	var all []keptFile
	var total int64
	own := make(map[files.ID]bool)
	for _, r := range c.rooms.All() {
		kept, err := c.kept(ctx, r)
		if err != nil {
			return chat.Cleared{}, err
		}
		for _, f := range kept {
			if _, seen := own[f.id]; !seen {
				all, total = append(all, f), total+f.size
			}
			own[f.id] = own[f.id] || f.message.Origin.Device == c.host.Device
		}
	}
	slices.SortFunc(all, func(a, b keptFile) int { return a.used.Compare(b.used) })
	s := sweep{Cache: c}
	for _, f := range all {
		unused := time.Since(f.used)
		over := l.Days > 0 && int(unused/host.Day) >= l.Days || l.Bytes > 0 && total-s.Bytes > l.Bytes
		if over && unused >= grace && !own[f.id] && err == nil {
			err = s.clear(ctx, f)
		}
	}
	return s.Cleared, err
}

// sweep clears files one after the other.
type sweep struct {
	*Cache
	chat.Cleared
	force  bool
	silent []ordering.DeviceKey         // members that did not answer are not asked again
	sent   map[files.ID][]*replica.Room // where the person here has sent or forwarded each file
}

// clear clears a file if a member has it, in its room and in each to which it was sent from here.
// Meanwhile this node tells nobody that it has the file, so two members that clear at once do not rely on each other.
func (s *sweep) clear(ctx context.Context, f keptFile) error {
	if _, busy := s.Clearing.LoadOrStore(f.id, true); busy {
		return nil
	}
	defer s.Clearing.Delete(f.id)
	if err := s.findSent(ctx); err != nil {
		return err
	}
	lacks := func(r *replica.Room) bool {
		return !slices.ContainsFunc(r.View().Connected, func(d ordering.DeviceKey) bool { return r.View().Member[d] && s.hasWhole(ctx, r, d, f.id) }) // a mailbox keeps files only for a while
	}
	if !s.force && (lacks(f.room) || slices.ContainsFunc(s.sent[f.id], func(r *replica.Room) bool { return r != f.room && lacks(r) })) {
		s.Kept++
		return ctx.Err()
	}
	s.Files++
	s.Bytes += f.size
	return s.decline(f.room, f.id)
}

// findSent fills in sent, once.
func (s *sweep) findSent(ctx context.Context) error {
	if s.sent != nil {
		return nil
	}
	s.sent = make(map[files.ID][]*replica.Room)
	for _, r := range s.rooms.All() {
		if !r.View().Inside() {
			continue
		}
		for row, err := range s.host.Store.AllFiles(ctx, r.ID) {
			if err != nil {
				return err
			}
			if id, by := files.ID(row.Line.File.ID), row.ID.Origin.Device; by == s.host.Device || s.people.Linked.Has(by) {
				s.sent[id] = append(s.sent[id], r)
			}
		}
	}
	return nil
}

// hasWhole asks a member whether it has all of a file.
func (s *sweep) hasWhole(ctx context.Context, r *replica.Room, d ordering.DeviceKey, id files.ID) bool {
	if slices.Contains(s.silent, d) {
		return false
	}
	has, err := hasWhole(ctx, s.host, r.ID, d, id)
	if err != nil {
		s.silent = append(s.silent, d)
	}
	return has
}

// keeps reports whether others can rely on this node for a file.
func (c *Cache) keeps(id files.ID) bool {
	_, going := c.Clearing.Load(id)
	return !going && c.Store.Has(id)
}
