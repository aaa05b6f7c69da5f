package storage

import (
	"context"
	"time"

	"tertulia/ordering"
)

// spareSeqs begins the seqs for lines of an archive whose own id is taken.
const spareSeqs = 1 << 62

// AppendArchived is Commit for the next lines of an archive: w has Entries, a final for each, and perhaps Meta
// and Authors. The lines are final and read from the beginning. None is a repeat of another, and
// they form no graph. A line whose id is taken gets another one.
func (s *Store) AppendArchived(ctx context.Context, w *Write) error {
	return s.hand(ctx, newJob("write to an archive", w.size(), func(t *writer) {
		t.apply(&Write{Room: w.Room, Meta: w.Meta, Authors: w.Authors})
		room, now, shown := t.room(w.Room), time.Now().UnixMilli(), 0
		r := newRow{stored: stored{place: FinalPlace(0)}}
		for i, x := range w.Entries {
			r = newRow{Entry: &x, stored: stored{place: FinalPlace(w.Finals[i].Index), move: x.Line.Move}, arrivedMS: now, emitted: &w.Finals[i]}
			for seq := spareSeqs + r.emitted.Index; t.insert(room, &r) == 0 && t.Err == nil; seq++ {
				e := *x.Entry
				e.Seq = seq
				x.Entry = ordering.Seal(e)
			}
			if t.words.Unindexed += x.Line.indexedBytes(); !x.Line.Changes {
				shown++
			}
		}
		t.Exec(`UPDATE rooms SET total = total + ?, read_final = max(read_final, ?) WHERE num = ?`, shown, r.place, room)
	}))
}

// Replace gives the room draft the id and the other facts of meta, in one commit. It reports whether a room had
// that id before. That room then has the id draft, and is in StateDropped.
func (s *Store) Replace(ctx context.Context, draft ordering.RoomID, meta Room) (bool, error) {
	var replaced bool
	err := s.do(ctx, "replace room "+meta.ID.String(), func(t *writer) {
		made := t.room(draft)
		t.Exec(`UPDATE rooms SET id = x'' WHERE num = ?`, made)
		rooms, _ := t.Exec(`UPDATE rooms SET id = ?, state = ? WHERE id = ?`, draft[:], StateDropped, meta.ID[:])
		t.Exec(`UPDATE rooms SET id = ? WHERE num = ?`, meta.ID[:], made)
		t.keepRoom(made, &meta)
		t.forget()
		replaced = rooms > 0
	})
	return err == nil && replaced, err
}

// IsNotice reports whether a line is a system line of another program, in an archive. It is stored as a message of no person.
func (r Row) IsNotice() bool {
	return r.Kind.Said() && r.Line.Readable && r.ClientKey == [32]byte{} && r.Line.Sender == ""
}
