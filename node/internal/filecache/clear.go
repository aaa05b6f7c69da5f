package filecache

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

// Files are evicted ("cleared") on request or when they exceed the limits. There is no server copy, so a file
// is evicted only after another member confirms that it keeps the complete file. For carried files, see quota.go.

const (
	copyWait = 5 * time.Second // timeout for asking a member whether it has a file
	// clearPause is both the time for which a file is kept after use and the minimum interval between checks
	// of the limits.
	clearPause = 10 * time.Minute
)

// ClearRoom deletes the local copies of a room's files, or just the file only if that is not nil. With force,
// it does not check that another member has a copy.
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

// SetFileLimits saves the limits for stored files, and evicts the files that exceed them.
func (c *Cache) SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error) {
	if l.Days < 0 || l.Bytes < 0 {
		return chat.Cleared{}, chat.Errorf(chat.CodeInvalid,
			"A limit must be a positive number of days or bytes, or 0 for no limit.")
	}
	old, err := c.limits(ctx)
	if err != nil {
		return chat.Cleared{}, err
	}
	l.Carry = cmp.Or(l.Carry, old.Carry)
	b, err := json.Marshal(l)
	if err == nil {
		err = c.host.Store.Put(ctx, host.SettingLimits, b)
	}
	if err != nil {
		return chat.Cleared{}, err
	}
	defer c.ScheduleCarrying()
	return c.applyLimits(ctx, 0)
}

func (c *Cache) limits(ctx context.Context) (l chat.FileLimits, err error) {
	b, err := c.host.Store.Get(ctx, host.SettingLimits)
	if b != nil {
		err = json.Unmarshal(b, &l)
	}
	return l, err
}

// EnforceLimits applies the limits once a day, and [clearPause] after a file arrives or a member connects, until
// ctx is done.
func (c *Cache) EnforceLimits(ctx context.Context) error {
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

// ScheduleLimitCheck schedules a check of the file limits. It never blocks.
func (c *Cache) ScheduleLimitCheck() { c.changed.Wake() }

// applyLimits evicts the files that exceed the limits, unless they were used within grace. Files sent by this
// device are kept. Otherwise a member who falsely claims to have a file could make everybody delete it.
func (c *Cache) applyLimits(ctx context.Context, grace time.Duration) (chat.Cleared, error) {
	s := sweep{Cache: c}
	var err error
	s.Cleared, err = c.applyQuota(ctx)
	if err != nil {
		return s.Cleared, err
	}
	l, err := c.limits(ctx)
	if err != nil || l.Days == 0 && l.Bytes == 0 {
		return s.Cleared, err
	}
	others, total, err := c.stored(ctx)
	if err != nil {
		return s.Cleared, err
	}
	slices.SortFunc(others, func(a, b keptFile) int { return a.used.Compare(b.used) })
	for _, f := range others {
		unused := time.Since(f.used)
		tooOld := l.Days > 0 && int(unused/host.Day) >= l.Days
		overLimit := l.Bytes > 0 && total > l.Bytes
		if unused < grace || !tooOld && !overLimit {
			continue
		}
		isCarried, before := c.Store.Carried(f.id), s.Bytes
		if err := s.clear(ctx, f); err != nil {
			return s.Cleared, err
		}
		if !isCarried {
			total -= s.Bytes - before
		}
	}
	return s.Cleared, nil
}

// stored returns the complete files of all rooms that this device has not sent, and the total size of all complete
// files that are not carried.
func (c *Cache) stored(ctx context.Context) (others []keptFile, total int64, err error) {
	own := make(map[files.ID]bool)
	for _, r := range c.rooms.All() {
		kept, err := c.kept(ctx, r)
		if err != nil {
			return nil, 0, err
		}
		for _, f := range kept {
			_, seen := own[f.id]
			own[f.id] = own[f.id] || f.message.Origin.Device == c.host.Device
			if seen {
				continue
			}
			others = append(others, f)
			if !c.Store.Carried(f.id) {
				total += f.size
			}
		}
	}
	return slices.DeleteFunc(others, func(f keptFile) bool { return own[f.id] }), total, nil
}

// sweep holds the state of one eviction pass.
type sweep struct {
	*Cache
	chat.Cleared
	force  bool
	silent []ordering.DeviceKey         // members that did not answer are not asked again
	sent   map[files.ID][]*replica.Room // rooms to which the local user sent or forwarded each file
}

// clear evicts a file if another member has it, both in its own room and in every room to which the local
// user sent it. During the check this node denies having the file, so two members that evict concurrently do
// not rely on each other.
func (s *sweep) clear(ctx context.Context, f keptFile) error {
	if _, busy := s.Clearing.LoadOrStore(f.id, true); busy {
		return nil
	}
	defer s.Clearing.Delete(f.id)
	if err := s.findSent(ctx); err != nil {
		return err
	}
	lacks := func(r *replica.Room) bool {
		// Mailboxes do not count, because their copies expire.
		return !slices.ContainsFunc(r.View().Connected, func(d ordering.DeviceKey) bool {
			return r.View().Member[d] && s.isKeptBy(ctx, r, d, f.id)
		})
	}
	otherLacks := func(r *replica.Room) bool { return r != f.room && lacks(r) }
	if !s.force && (lacks(f.room) || slices.ContainsFunc(s.sent[f.id], otherLacks)) {
		s.Kept++
		return ctx.Err()
	}
	s.Files++
	s.Bytes += f.size
	return s.decline(f.room, f.id)
}

// findSent initializes s.sent on first use.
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
			id := files.ID(row.Line.File.ID)
			if by := row.ID.Origin.Device; by == s.host.Device || s.people.Linked.Has(by) {
				s.sent[id] = append(s.sent[id], r)
			}
		}
	}
	return nil
}

// isKeptBy asks a member whether it has all of a file, and does not merely carry it. If so, it tells the member that this
// node relies on that copy.
func (s *sweep) isKeptBy(ctx context.Context, r *replica.Room, d ordering.DeviceKey, id files.ID) bool {
	if slices.Contains(s.silent, d) {
		return false
	}
	held, err := askCopy(ctx, s.host, r.ID, d, id)
	if err != nil {
		s.silent = append(s.silent, d)
	}
	if held != keptCopy {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, copyWait)
	defer cancel()
	if _, err := s.host.Net.Mail(ctx, d, wire.MailRequest{Call: ReliedOnCall, Room: r.ID, Data: id[:]}); err != nil {
		r.Log.Debug("could not tell a member that its copy is relied on", "err", err) // versions up to 0.4.0 refuse the call
	}
	return true
}

// ReliedOnCall is the name of the request by which a node that clears a file tells the member that keeps it. That member
// hands the file over if it leaves.
const ReliedOnCall = "file-relied-on"

// ServeReliedOn answers a ReliedOnCall.
func (c *Cache) ServeReliedOn(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	r := c.rooms.Room(req.Room)
	if r == nil || len(req.Data) != len(files.ID{}) {
		return wire.MailReply{}
	}
	if id := files.ID(req.Data); r.View().Member[d] && c.keeps(id) {
		if _, err := c.Deliveries.holders.note(ctx, id, reliedOn, keptCopy); err != nil {
			r.Log.Warn("could not store that a member relies on a file", "err", err)
		}
	}
	return wire.MailReply{}
}

// keeps reports whether this node has the complete file and is not evicting it.
func (c *Cache) keeps(id files.ID) bool {
	_, going := c.Clearing.Load(id)
	return !going && c.Store.Has(id)
}
