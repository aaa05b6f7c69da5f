package storage

import (
	"context"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Copies returns the entry with the given Row.Arrival and its hidden duplicates, at most chat.MaxPage in
// total.
func (s *Store) Copies(ctx context.Context, arrival uint64) ([]*ordering.Entry, error) {
	const text = `SELECT ` + packed.Bytes + ` FROM entries e WHERE num = ?1 UNION ALL
		SELECT ` + packed.Bytes + ` FROM entries t
		CROSS JOIN entries e INDEXED BY lines_twins ON e.room = t.room AND e.stamp = t.stamp AND e.payload = t.payload
		WHERE t.num = ?1 AND e.num <> ?1 AND e.hidden = 1 AND e.stamp IS NOT NULL LIMIT ?2`
	columns := func(e **ordering.Entry) []any { return []any{query.Entry(e)} }
	return query.All(ctx, s.stmts, "copies", text, args{query.Number(arrival), chat.MaxPage}, columns)
}

// EraseBodies replaces stored entries, including those in the control log, with their released versions,
// which carry a signed erasure permit instead of a body. Call FinishForgetting to remove the remaining
// traces.
func (s *Store) EraseBodies(ctx context.Context, room ordering.RoomID, released ordering.Released) error {
	return s.do(ctx, "erase bodies", func(t *writer) {
		t.Exec(`INSERT OR IGNORE INTO settings (key, value) VALUES (?, x'01')`, settingForgetting)
		for _, e := range released {
			t.Exec(`UPDATE entries AS e SET bytes = ?5 `+ofOrigin+`AND seq = ?3
				AND substr(`+packed.Bytes+`, 1, length(?4)) = ?4 AND `+packed.Size+` > length(?5)`,
				room[:], e.Origin.Bytes(), query.Number(e.Seq), e.Head(), e.Bytes())
		}
		const text = `SELECT idx, data FROM control_log WHERE room = ` + roomNum + ` AND kind = ?2 AND NOT brief`
		columns := func(r *control.Record) []any { return []any{&r.Index, &r.Data} }
		records := query.FindAll(t.Writer, text, args{room[:], int(control.KindNormal)}, columns)
		for _, r := range records {
			if data, changed := released.In(r.Data); changed {
				t.Exec(`UPDATE control_log SET data = ?3 WHERE room = `+roomNum+` AND idx = ?2`,
					room[:], query.Number(r.Index), data)
			}
		}
	})
}
