package filecache

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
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
	deleted bool // the message is deleted, but the file stays for another room, or until the deletion is final
}

// kept returns a room's locally stored attachments, each with the first message that refers to it. It prefers a
// message that is not deleted.
func (c *Cache) kept(ctx context.Context, r *replica.Room) ([]keptFile, error) {
	var all []keptFile
	position := make(map[files.ID]int)
	for row, err := range c.host.Store.AllFiles(ctx, r.ID) {
		if err != nil {
			return nil, err
		}
		id := files.ID(row.Line.File.ID)
		size, used, here := c.Store.Used(id)
		if !here || !row.Kind.Said() {
			continue
		}
		f := keptFile{r, row.ID, id, row.Line.File.Name, size, used, c.isDeleted(ctx, r, &row)}
		if i, isListed := position[id]; !isListed {
			position[id] = len(all)
			all = append(all, f)
		} else if all[i].deleted {
			all[i] = f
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
		room := chat.RoomSpace{ID: r.ID.String(), Name: meta.Name, Left: r.View().IsLeft(), Earlier: r.View().IsContinued()}
		room.Messages, err = c.host.Store.Estimate(ctx, r.ID)
		if err != nil {
			return s, err
		}
		kept, err := c.kept(ctx, r)
		if err != nil {
			return s, err
		}
		kept = slices.DeleteFunc(kept, func(f keptFile) bool { return f.deleted })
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
		message := f.message.String()
		if f.room.View().IsContinued() { // the room's name means its successor, where the id stands for another message
			message = earlier.ID(message, f.room.ID.String())
		}
		s.Largest = append(s.Largest, chat.KeptFile{
			Room:    f.room.View().Meta.Name,
			RoomID:  f.room.ID.String(),
			Message: message,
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
