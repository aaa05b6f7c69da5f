package filecache

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// keptFile is an attachment that is stored on disk.
type keptFile struct {
	room    *replica.Room
	message ordering.EntryID
	id      files.ID
	name    string
	size    int64 // bytes
	used    time.Time
}

// kept returns a room's locally stored attachments, each with the first message that refers to it.
func (c *Cache) kept(ctx context.Context, r *replica.Room) ([]keptFile, error) {
	var all []keptFile
	seen := make(map[files.ID]bool)
	for row, err := range c.host.Store.AllFiles(ctx, r.ID) {
		if err != nil {
			return nil, err
		}
		id := files.ID(row.Line.File.ID)
		if size, used, here := c.Store.Used(id); here && !seen[id] && row.Kind.Said() {
			seen[id] = true
			all = append(all, keptFile{r, row.ID, id, row.Line.File.Name, size, used})
		}
	}
	return all, nil
}

// Space reports disk usage by room. A mailbox cannot read which files its messages refer to, so it passes its
// own counts in mailbox.
func (c *Cache) Space(ctx context.Context, mailbox []chat.KeptRoom) (chat.Space, error) {
	used, free, err := storage.Space(c.host.Dir)
	if err != nil {
		return chat.Space{}, err
	}
	s := chat.Space{Used: int64(used), Free: int64(free)}
	s.Unconverted, err = c.host.Store.Unconverted(ctx)
	if err != nil {
		return s, err
	}
	var largest []keptFile
	for _, r := range slices.Concat(c.rooms.All(), c.rooms.Archives()) {
		meta := r.View().Meta
		room := chat.RoomSpace{ID: r.ID.String(), Name: meta.Name, Left: r.View().IsLeft()}
		room.Messages, err = c.host.Store.Estimate(ctx, r.ID)
		if err != nil {
			return s, err
		}
		kept, err := c.kept(ctx, r)
		if err != nil {
			return s, err
		}
		for _, f := range kept {
			room.Files += f.size
		}
		if i := slices.IndexFunc(mailbox, func(k chat.KeptRoom) bool { return k.ID == room.ID }); i >= 0 {
			room.Messages, room.Files = mailbox[i].EntryBytes, mailbox[i].FileBytes
		}
		s.Rooms = append(s.Rooms, room)
		if !room.Left {
			largest = append(largest, kept...)
		}
	}
	slices.SortStableFunc(s.Rooms, func(a, b chat.RoomSpace) int {
		return cmp.Compare(b.Messages+b.Files, a.Messages+a.Files)
	})
	slices.SortStableFunc(largest, func(a, b keptFile) int { return cmp.Compare(b.size, a.size) })
	for _, f := range largest[:min(len(largest), chat.MaxLargest)] {
		s.Largest = append(s.Largest, chat.KeptFile{
			Room:    f.room.View().Meta.Name,
			RoomID:  f.room.ID.String(),
			Message: f.message.String(),
			Name:    naming.OfFile(f.name),
			Size:    f.size,
		})
	}
	s.Limits, err = c.limits(ctx)
	if !c.host.Mailbox {
		s.Carried = totalSize(c.carriedFiles())
		s.CarryQuota = s.Limits.CarryQuota()
	}
	return s, err
}
