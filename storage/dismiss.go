package storage

import (
	"bytes"
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

const isDismissed = `EXISTS (SELECT 1 FROM dismissed d
	WHERE d.room = e.room AND d.origin = coalesce(e.about, e.origin) AND d.seq = coalesce(e.about_seq, e.seq))`

// Dismiss hides lines from local pages and searches and marks them as read. They stay in the final list, and
// members can still fetch them and their files.
func (s *Store) Dismiss(ctx context.Context, room ordering.RoomID, lines []ordering.EntryID) error {
	return s.do(ctx, "dismiss lines", func(t *writer) {
		var last []byte // the greatest final place of the lines
		for _, id := range lines {
			line := args{t.room(room), t.origin(id.Origin), query.Number(id.Seq)}
			t.Exec(`INSERT OR IGNORE INTO dismissed (room, origin, seq) VALUES (?, ?, ?)`, line...)
			t.Exec(`UPDATE entries SET was_read = 1 WHERE room = ? AND origin = ? AND seq = ?`, line...)
			var place []byte
			t.Find(`SELECT place FROM entries WHERE room = ? AND origin = ? AND seq = ? AND hidden = 0`, line, &place)
			if isFinal(place) && bytes.Compare(place, last) > 0 {
				last = place
			}
		}
		if last != nil {
			t.extendGap(t.room(room), last)
		}
	})
}

// Skip marks only the line with the given Row.Arrival as read. Earlier unread lines stay unread.
func (s *Store) Skip(ctx context.Context, arrival uint64) error {
	return s.do(ctx, "skip a line", func(t *writer) {
		t.Exec(`UPDATE entries SET was_read = 1 WHERE num = ? AND was_read = 0`, query.Number(arrival))
	})
}
