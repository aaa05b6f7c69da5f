package node

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// keptFile is the file of a message, on the disk.
type keptFile struct {
	room    *room
	message ordering.EntryID
	id      files.ID
	name    string
	size    int64 // bytes
	used    time.Time
}

// kept returns the files of a room's messages that are here, each with its first message.
func (c *cabinet) kept(ctx context.Context, r *room) ([]keptFile, error) {
	var all []keptFile
	seen := make(map[files.ID]bool)
	for row, err := range c.n.store.AllFiles(ctx, r.id) {
		if err != nil {
			return nil, err
		}
		id := files.ID(row.Line.File.ID)
		if size, used, here := c.store.Used(id); here && !seen[id] && row.Kind.Said() {
			seen[id] = true
			all = append(all, keptFile{r, row.ID, id, row.Line.File.Name, size, used})
		}
	}
	return all, nil
}

// Space says what takes the disk. It lists the rooms that this node has left, too.
func (n *Node) Space(ctx context.Context) (chat.Space, error) {
	used, free, err := storage.Space(n.cfg.Dir)
	if err != nil {
		return chat.Space{}, err
	}
	s := chat.Space{Used: int64(used), Free: int64(free)}
	var largest []keptFile
	for _, r := range slices.Concat(n.all(), n.archives()) {
		meta := r.view.Load().meta
		room := chat.RoomSpace{ID: r.id.String(), Name: meta.Name, Left: meta.State == stateLeft}
		if room.Messages, err = n.store.Estimate(ctx, r.id); err != nil {
			return s, err
		}
		kept, err := n.cabinet.kept(ctx, r)
		if err != nil {
			return s, err
		}
		for _, f := range kept {
			room.Files += f.size
		}
		if s.Rooms = append(s.Rooms, room); !room.Left {
			largest = append(largest, kept...)
		}
	}
	slices.SortStableFunc(s.Rooms, func(a, b chat.RoomSpace) int { return cmp.Compare(b.Messages+b.Files, a.Messages+a.Files) })
	slices.SortStableFunc(largest, func(a, b keptFile) int { return cmp.Compare(b.size, a.size) })
	for _, f := range largest[:min(len(largest), chat.MaxLargest)] {
		s.Largest = append(s.Largest, chat.KeptFile{
			Room: f.room.view.Load().meta.Name, RoomID: f.room.id.String(), Message: f.message.String(), Name: safeName(f.name), Size: f.size,
		})
	}
	s.Limits, err = n.cabinet.limits(ctx)
	return s, err
}
