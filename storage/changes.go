package storage

import (
	"bytes"
	"context"
	"iter"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// leftToErase tests whether the target of the change e, or another change to it, still has content. With an OR inside
// one subquery, SQLite would scan the room for each change.
const leftToErase = `(EXISTS (SELECT 1 FROM entries t
		WHERE t.room = e.room AND t.origin = e.about AND t.seq = e.about_seq AND (t.text <> '' OR t.file IS NOT NULL))
	OR EXISTS (SELECT 1 FROM entries t INDEXED BY lines_changing
		WHERE t.room = e.room AND t.about = e.about AND t.about_seq = e.about_seq
			AND t.about IS NOT NULL AND t.hidden = 0
			AND (t.text <> '' OR t.file IS NOT NULL)))`

// Deletions returns possible deletions that still have content to erase, either in the target line or in a
// change to it. It returns up to limit (at most chat.MaxPage) rows whose Row.Arrival is greater than after,
// in arrival order.
func (s *Store) Deletions(ctx context.Context, room ordering.RoomID, after uint64, limit int) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_changing
		WHERE room = ` + roomNum + ` AND about IS NOT NULL AND hidden = 0 AND about > 0
			AND readable = 1 AND text = '' AND pin IS NULL AND move = 0
			AND ` + leftToErase + ` AND num > ?3 ORDER BY num LIMIT ?2`
	values := args{room[:], clampLimit(limit), query.Number(after)}
	return query.All(ctx, s.stmts, "deletions", text, values, (*Row).columns)
}

// AllDeletions is like Deletions but includes deletions whose target is already erased.
func (s *Store) AllDeletions(ctx context.Context, room ordering.RoomID, after uint64, limit int) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_changing
		WHERE room = ` + roomNum + ` AND about IS NOT NULL AND hidden = 0 AND about > 0
			AND readable = 1 AND text = '' AND pin IS NULL AND move = 0
			AND num > ?3 ORDER BY num LIMIT ?2`
	values := args{room[:], clampLimit(limit), query.Number(after)}
	return query.All(ctx, s.stmts, "deletions", text, values, (*Row).columns)
}

// RepeatsOfErased returns up to limit (at most chat.MaxPage) hidden lines that still have their text or file although
// their message was erased: its duplicates, and void changes to it.
func (s *Store) RepeatsOfErased(ctx context.Context, room ordering.RoomID, limit int) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_twins
		WHERE room = ` + roomNum + ` AND hidden = 1 AND stamp IS NOT NULL AND (text <> '' OR file IS NOT NULL)
			AND (EXISTS (SELECT 1 FROM entries t INDEXED BY lines_stamp
				WHERE t.room = e.room AND t.stamp = e.stamp AND t.payload = e.payload
					AND t.hidden = 0 AND t.text = '' AND t.file IS NULL)
				OR EXISTS (SELECT 1 FROM entries t WHERE t.room = e.room AND t.origin = e.about AND t.seq = e.about_seq
					AND t.readable = 1 AND t.text = '' AND t.file IS NULL)) LIMIT ?2`
	return query.All(ctx, s.stmts, "repeats", text, args{room[:], clampLimit(limit)}, (*Row).columns)
}

// maxChanges limits how many changes to one line are considered.
const maxChanges = 4096

// fromChanges selects the changes to one line. Its parameters are the room, and the origin and seq of the line.
const fromChanges = `FROM entries e INDEXED BY lines_changing
	WHERE room = ` + roomNum + ` AND about = ` + originNum + ` AND about_seq = ?3
		AND move <= 0 AND about IS NOT NULL AND hidden = 0`

// Changes returns the lines that modify line id (edits, reactions and so on), in room order. If there are
// more than maxChanges, it prefers administrators' decisions, then changes by author, then the newest of the
// rest. The room order does not decide between two changes to the same value; see [Store.Latest].
func (s *Store) Changes(
	ctx context.Context,
	room ordering.RoomID,
	id ordering.EntryID,
	author [32]byte,
) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` ` + fromChanges + `
		ORDER BY ` + packed.SenderKey + ` IS NULL DESC, ` + packed.SenderKey + ` = ?4 DESC, place DESC LIMIT ?5`
	values := args{room[:], id.Origin.Bytes(), query.Number(id.Seq), author[:], maxChanges}
	rows, err := query.All(ctx, s.stmts, "changes", text, values, (*Row).columns)
	slices.SortFunc(rows, func(a, b Row) int { return bytes.Compare(a.Place(), b.Place()) })
	return rows, err
}

// ChangesBy returns the newest lines by one person that modify line id, up to the same limit as [Store.Changes].
func (s *Store) ChangesBy(ctx context.Context, room ordering.RoomID, id ordering.EntryID, by [32]byte) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` ` + fromChanges + ` AND ` + packed.SenderKey + ` = ?4
		ORDER BY place DESC LIMIT ?5`
	values := args{room[:], id.Origin.Bytes(), query.Number(id.Seq), by[:], maxChanges}
	return query.All(ctx, s.stmts, "changes", text, values, (*Row).columns)
}

// FilesNamed returns the IDs of all files attached to stored lines or join previews, and those of KeptFiles.
func (s *Store) FilesNamed(ctx context.Context) (map[ordering.Hash]bool, error) {
	const selectFiles = `SELECT file FROM entries INDEXED BY lines_files WHERE file IS NOT NULL
		UNION ALL SELECT file FROM previews WHERE file IS NOT NULL`
	columns := func(l *Line) []any { return []any{query.Blob(l.scanFile)} }
	lines, err := query.All(ctx, s.stmts, "files", selectFiles, nil, columns)
	named := make(map[ordering.Hash]bool)
	for _, l := range lines {
		named[l.File.ID] = true
	}
	if err != nil {
		return named, err
	}
	const text = `SELECT file_id FROM expiring INDEXED BY expiring_files WHERE file_id IS NOT NULL`
	kept, err := query.All(ctx, s.noFlush, "kept files", text, nil,
		func(id *ordering.Hash) []any { return []any{query.Array(id[:])} })
	for _, id := range kept {
		named[id] = true
	}
	return named, err
}

// Files returns up to limit (at most chat.MaxPage) of the newest lines that have a file.
func (s *Store) Files(ctx context.Context, room ordering.RoomID, limit int) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_files
		WHERE room = ` + roomNum + ` AND file IS NOT NULL AND hidden = 0 ORDER BY num DESC LIMIT ?2`
	return query.All(ctx, s.stmts, "files", text, args{room[:], clampLimit(limit)}, (*Row).columns)
}

// AllFiles yields the lines of a room that have a file, in arrival order.
func (s *Store) AllFiles(ctx context.Context, room ordering.RoomID) iter.Seq2[Row, error] {
	return s.filesAfter(ctx, room, 0)
}

// FilesSince is like AllFiles but starts after the last file that was stored before since.
func (s *Store) FilesSince(ctx context.Context, room ordering.RoomID, since time.Time) iter.Seq2[Row, error] {
	const text = `SELECT num FROM entries INDEXED BY lines_files
		WHERE room = ` + roomNum + ` AND file IS NOT NULL AND coalesce(arrived_ms, 0) < ?2 ORDER BY num DESC LIMIT 1`
	columns := func(n *uint64) []any { return []any{(*query.Unsigned)(n)} }
	after, err := query.First(ctx, s.stmts, "files", text, args{room[:], since.UnixMilli()}, columns)
	if err != nil {
		return func(yield func(Row, error) bool) { yield(Row{}, err) }
	}
	return s.filesAfter(ctx, room, after)
}

func (s *Store) filesAfter(ctx context.Context, room ordering.RoomID, arrival uint64) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for after, more := arrival, true; more; {
			const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_files
				WHERE room = ` + roomNum + ` AND file IS NOT NULL AND num > ?2 ORDER BY num LIMIT ?3`
			values := args{room[:], query.Number(after), chat.MaxPage}
			rows, err := query.All(ctx, s.stmts, "files", text, values, (*Row).columns)
			if err != nil {
				yield(Row{}, err)
				return
			}
			for _, row := range rows {
				after = row.Arrival
				if !yield(row, nil) {
					return
				}
			}
			more = len(rows) == chat.MaxPage
		}
	}
}
