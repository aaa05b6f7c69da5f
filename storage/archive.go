package storage

import (
	"context"

	"tertulia/ordering"
)

// spareSeqs is the start of the sequence numbers assigned to archive lines whose own ID is already in use.
const spareSeqs = 1 << 62

// AppendArchived appends lines to an archive, with the guarantees of Commit. w must have Entries and one
// final per entry, and may have Meta and Authors.
//
// The lines are stored as final and already read. They are not deduplicated and do not form a graph. A line
// whose ID is already in use gets a new ID.
func (s *Store) AppendArchived(ctx context.Context, w *Write) error {
	return s.submit(ctx, newJob("write to an archive", w.size(), func(t *writer) {
		t.apply(&Write{Room: w.Room, Meta: w.Meta, Authors: w.Authors})
		room := t.room(w.Room)
		now := t.clock.Now().UnixMilli()
		shown := 0
		r := newRow{stored: stored{place: FinalPlace(0)}}
		for i, x := range w.Entries {
			r = newRow{
				Entry:     &x,
				stored:    stored{place: FinalPlace(w.Finals[i].Index), move: x.Line.Move},
				arrivedMS: now,
				emitted:   &w.Finals[i],
			}
			r.stamp = stampOf(x.Entry.Client, x.Line)
			for seq := spareSeqs + r.emitted.Index; t.insert(room, &r) == 0 && t.Err == nil; seq++ {
				e := *x.Entry
				e.Seq = seq
				x.Entry = ordering.Seal(e)
			}
			t.words.Unindexed += x.Line.indexedBytes()
			if !x.Line.Changes {
				shown++
			}
		}
		t.Exec(`UPDATE rooms SET total = total + ?, read_final = max(read_final, ?) WHERE num = ?`,
			shown, r.place, room)
	}))
}

// Replace atomically gives the room identified by draft the ID and metadata in meta. It reports whether
// another room already had meta.ID. If so, that room now has the ID draft and is in StateDropped.
func (s *Store) Replace(ctx context.Context, draft ordering.RoomID, meta Room) (bool, error) {
	var replaced bool
	err := s.do(ctx, "replace room "+meta.ID.String(), func(t *writer) {
		made := t.room(draft)
		t.Exec(`UPDATE rooms SET id = x'' WHERE num = ?`, made)
		rooms, _ := t.Exec(`UPDATE rooms SET id = ?, state = ? WHERE id = ?`, draft[:], StateDropped, meta.ID[:])
		t.Exec(`UPDATE rooms SET id = ? WHERE num = ?`, meta.ID[:], made)
		t.storeRoom(made, &meta)
		t.resetCaches()
		replaced = rooms > 0
	})
	return err == nil && replaced, err
}

// IsNotice reports whether r is a system message imported from another chat program into an archive. It is
// stored as a message without a sender.
func (r Row) IsNotice() bool {
	hasSender := r.ClientKey != [32]byte{} || r.Line.Sender != ""
	return r.Kind.Said() && r.Line.Readable && !hasSender
}
