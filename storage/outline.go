package storage

import (
	"context"
	"database/sql"
	"iter"

	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Limits of one outline.
const (
	outlineEntries = 2048
	outlineBytes   = 8 << 20 // soft limit on the total size of the entries covered
)

// Outline is a compact summary of a range of emitted entries. Opening a room loads its outlines instead of
// those entries. The store builds outlines when it is nearly idle. They are not used for a room with a fork.
type Outline struct {
	UpTo   uint64          // row number of the last entry covered
	Graph  []byte          // encoded by dag.Outline
	Recent []linear.Recent // the covered entries among the last linear.Window finals
}

const noFork = `NOT EXISTS (SELECT 1 FROM entries INDEXED BY entries_beside WHERE room = r.num AND branch > 0)`

// Outlines returns the outlines of a room in their order. Restore returns the entries after them.
func (s *Store) Outlines(ctx context.Context, room ordering.RoomID) iter.Seq2[Outline, error] {
	const text = `SELECT up_to, graph, brief, finals FROM outlines JOIN rooms r ON r.num = room
		WHERE r.id = ? AND up_to > ? AND ` + noFork + ` ORDER BY up_to LIMIT 1`
	return func(yield func(Outline, error) bool) {
		old, err := s.beforeRecent(ctx, room)
		columns := func(o *Outline) []any {
			var brief bool
			scanFinals := func(b []byte) error { return o.decodeRecent(b, brief, old) }
			return []any{&o.UpTo, &o.Graph, &brief, query.Blob(scanFinals)}
		}
		var o Outline
		for err == nil {
			o, err = query.First(ctx, s.noFlush, "outline", text, args{room[:], query.Number(o.UpTo)}, columns)
			if err == nil && (o.UpTo == 0 || !yield(o, nil)) {
				return
			}
		}
		yield(Outline{}, err)
	}
}

// beforeRecent flushes the journal and returns the index that precedes the last linear.Window finals.
func (s *Store) beforeRecent(ctx context.Context, room ordering.RoomID) (uint64, error) {
	if err := s.catchUp(ctx); err != nil {
		return 0, err
	}
	head, err := newestIndex(ctx, s.noFlush, room)
	return head - min(head, linear.Window), err
}

// outlineSome makes one outline, if a room has enough entries for it.
func (t *writer) outlineSome() {
	for room := range t.grown {
		if t.outline(room) {
			return
		}
		delete(t.grown, room)
	}
}

// outline tries to build the room's next outline and reports whether it did.
func (t *writer) outline(room int64) bool {
	const following = ` FROM entries e INDEXED BY entries_room WHERE room = ? AND num > ? ORDER BY num LIMIT `
	var upTo, lastFinal int64
	var final sql.NullInt64
	const selectOutlined = `SELECT (SELECT max(up_to) FROM outlines WHERE room = r.num)
		FROM rooms r WHERE num = ? AND ` + noFork
	if !t.Find(selectOutlined, args{room}, &upTo) {
		return false
	}
	hasEnough := t.Find(`SELECT final`+following+`1 OFFSET ?`, args{room, upTo, outlineEntries - 1}, &final)
	if !hasEnough || !final.Valid {
		return false
	}
	var entries []*ordering.Entry
	var e *ordering.Entry
	var order ordering.Hash
	var finals []outlinedFinal
	size := 0
	const selectEntries = `SELECT num, final, order_hash, ` + packed.Bytes + following + `?`
	values := args{room, upTo, outlineEntries}
	for range t.Each(selectEntries, values, &upTo, &final, query.Array(order[:]), query.Entry(&e)) {
		if !final.Valid {
			return false
		}
		if final.Int64 > 0 {
			finals = append(finals, outlinedFinal{uint64(final.Int64), uint64(len(entries)), order})
		}
		entries = append(entries, e)
		lastFinal = max(lastFinal, final.Int64)
		size += len(e.Bytes())
		if size > outlineBytes {
			break
		}
	}
	t.Exec(`INSERT INTO outlines (room, up_to, last_final, graph, finals, brief) VALUES (?, ?, ?, ?, ?, 1)`,
		room, upTo, lastFinal, dag.Outline(entries), encodeFinals(finals, entries))
	beforeWindow := query.Number(t.emission(room).head) - linear.Window
	t.Exec(`UPDATE outlines SET finals = NULL WHERE room = ? AND last_final <= ? AND finals IS NOT NULL`,
		room, beforeWindow)
	return t.Err == nil
}
