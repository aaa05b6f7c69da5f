package filecache

import (
	"cmp"
	"context"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// attachment is a file together with a message that refers to it.
type attachment struct {
	sizedFile
	room    *replica.Room
	message ordering.EntryID
	arrival uint64 // the message's storage.Row.Arrival, which orders messages without a clock
}

// sizedFile is a file with the size that a message states. Another message may state another size.
type sizedFile struct {
	id   files.ID
	size int64 // bytes
}

func attachmentOf(r *replica.Room, row *storage.Row) attachment {
	f := row.Line.File
	return attachment{
		sizedFile: sizedFile{id: files.ID(f.ID), size: int64(min(f.Size, files.MaxSize+1))},
		room:      r,
		message:   row.ID,
		arrival:   row.Arrival,
	}
}

func byArrival(a, b attachment) int { return cmp.Compare(a.arrival, b.arrival) }

// isOrphan reports whether the file's sender has left the room or was removed, so that a carried copy may be the only one.
func (f attachment) isOrphan() bool {
	v, sender := f.room.View(), f.message.Origin.Device
	return v.Former(sender) || v.HasDeparted(sender)
}

// byEviction orders carried files by when they are evicted: the oldest first, but orphans after all others.
func byEviction(a, b attachment) int {
	isFirstOrphan, isSecondOrphan := a.isOrphan(), b.isOrphan()
	switch {
	case isFirstOrphan == isSecondOrphan:
		return byArrival(a, b)
	case isFirstOrphan:
		return 1
	}
	return -1
}

func (c *Cache) findRow(ctx context.Context, r *replica.Room, id ordering.EntryID) (storage.Row, error) {
	return c.host.Store.Find(ctx, r.ID, ordering.OriginTag(id.Origin), id.Seq)
}

// foundAtStart returns the set of files that were in the store at startup, and for which match holds.
func (c *Cache) foundAtStart(match func(files.ID) bool) map[files.ID]bool {
	found := make(map[files.ID]bool)
	for _, id := range c.Store.Found {
		if match(id) {
			found[id] = true
		}
	}
	return found
}

// attachmentsIn returns every message of a room that refers to one of the given files, however old it is.
func (c *Cache) attachmentsIn(ctx context.Context, r *replica.Room, ids map[files.ID]bool) ([]attachment, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	var list []attachment
	for row, err := range c.host.Store.AllFiles(ctx, r.ID) {
		if err != nil {
			return nil, err
		}
		if ids[files.ID(row.Line.File.ID)] {
			list = append(list, attachmentOf(r, &row))
		}
	}
	return list, nil
}

// disappearedIn is like attachmentsIn, for the messages that have disappeared here and are kept for other members.
func (c *Cache) disappearedIn(ctx context.Context, r *replica.Room, ids map[files.ID]bool) ([]attachment, error) {
	kept, err := c.host.Store.KeptFiles(ctx, r.ID)
	if err != nil {
		return nil, err
	}
	var list []attachment
	for _, f := range kept {
		if !ids[files.ID(f.ID)] {
			continue
		}
		row, err := c.findRow(ctx, r, f.Message)
		if err != nil {
			return nil, err
		}
		row.Line.File = &ordering.File{ID: f.ID, Size: uint64(f.Size)}
		list = append(list, attachmentOf(r, &row))
	}
	return list, nil
}
