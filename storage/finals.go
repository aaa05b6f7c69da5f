package storage

import (
	"context"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Limits on the results of one query of the final list.
const (
	MaxListed = 4096
	maxKept   = 1 << 20 // order hashes, for 2^28 finals
)

const (
	roomNum     = `(SELECT num FROM rooms WHERE id = ?1)`
	originBytes = `(SELECT o.origin FROM origins o WHERE o.num = e.origin)`
	leaderBytes = `(SELECT o.origin FROM origins o WHERE o.num = e.leader)`
	fromShown   = ` FROM entries e INDEXED BY lines_shown
		WHERE room = ` + roomNum + ` AND hidden = 0 AND place IS NOT NULL`
	fromRead     = fromShown + ` AND about IS NULL`
	fromPaged    = fromRead + ` AND NOT ` + isDismissed
	fromFinals   = fromShown + ` AND place < x'01'`
	nextFinals   = fromFinals + ` AND place > ?2 ORDER BY place LIMIT ?3`
	newestFinals = fromFinals + ` ORDER BY place DESC LIMIT ?2`
)

// newestIndex returns the last index of the room's final list.
func newestIndex(ctx context.Context, q query.Reader, room ordering.RoomID) (uint64, error) {
	const text = `SELECT final` + newestFinals
	return query.First(ctx, q, "end of the final list", text, args{room[:], 1}, query.OneColumn[uint64])
}

// Finals returns up to limit (at most chat.MaxPage) lines of the final list after
// an index.
func (s *Store) Finals(ctx context.Context, room ordering.RoomID, after uint64, limit int) ([]Row, error) {
	if rows, known := s.lineCache.finals(room, after, clampLimit(limit)); known {
		return rows, nil
	}
	const text = `SELECT ` + rowColumns + nextFinals
	values := args{room[:], FinalPlace(after), clampLimit(limit)}
	return query.All(ctx, s.stmts, "finals", text, values, (*Row).columns)
}

// LinesAfter returns all lines after place from one consistent snapshot, so a line that becomes final
// concurrently is not missed. Unlike a page, the result includes lines that modify other lines. There is no
// limit, so place should be near the end of the room.
func (s *Store) LinesAfter(ctx context.Context, room ordering.RoomID, place []byte) ([]Row, error) {
	const text = `SELECT ` + rowColumns + fromShown + ` AND place > ?2 ORDER BY place`
	return query.All(ctx, s.stmts, "last lines", text, args{room[:], place}, (*Row).columns)
}

// Records returns the original imported objects of up to limit (at most chat.MaxPage) archive lines after the
// given index.
func (s *Store) Records(ctx context.Context, room ordering.RoomID, after uint64, limit int) ([][]byte, error) {
	const text = `SELECT record` + nextFinals
	values := args{room[:], FinalPlace(after), clampLimit(limit)}
	return query.All(ctx, s.stmts, "records", text, values, query.OneColumn[[]byte])
}

// Listed returns up to limit (at most MaxListed) items of the final list after the given index.
func (s *Store) Listed(ctx context.Context, room ordering.RoomID, after uint64, limit int) ([]ordering.Listed, error) {
	const text = `SELECT ` + originBytes + `, seq, epoch, term, ` + leaderBytes + `, late` + nextFinals
	values := args{room[:], FinalPlace(after), max(1, min(limit, MaxListed))}
	columns := func(l *ordering.Listed) []any {
		return append(query.IDColumns(&l.EntryID),
			&l.Epoch, (*query.Unsigned)(&l.Term), query.Origin(&l.Leader), &l.Late)
	}
	return query.All(ctx, s.stmts, "final list", text, values, columns)
}

// Emitted returns the last emitted entry of each chain, sorted by origin.
func (s *Store) Emitted(ctx context.Context, room ordering.RoomID) ([]ordering.Ref, error) {
	const text = `SELECT o.origin, e.seq, e.hash FROM emitted e JOIN origins o ON o.num = e.origin
		WHERE e.room = ` + roomNum + ` ORDER BY o.origin LIMIT ?2`
	columns := func(e *ordering.Ref) []any {
		return append(query.IDColumns(&e.EntryID), query.Array(e.Hash[:]))
	}
	return query.All(ctx, s.stmts, "emitted chains", text, args{room[:], ordering.MaxOrigins}, columns)
}

// Recent returns the newest linear.Window finals, ascending.
func (s *Store) Recent(ctx context.Context, room ordering.RoomID) ([]linear.Recent, error) {
	all, err := query.All(ctx, s.stmts, "recent finals", `SELECT final, order_hash, `+packed.Bytes+newestFinals,
		args{room[:], linear.Window}, func(r *linear.Recent) []any {
			return []any{&r.Index, query.Array(r.OrderHash[:]), query.Blob(func(b []byte) error {
				e, err := ordering.DecodeEntry(b)
				if err == nil {
					r.ID, r.Stamp = e.ID(), linear.DigestOf(e.Client)
				}
				return err
			})}
		})
	slices.Reverse(all)
	return all, err
}

// Kept returns the order hashes at multiples of ordering.CheckpointEvery, ascending.
func (s *Store) Kept(ctx context.Context, room ordering.RoomID) ([]ordering.Checkpoint, error) {
	const text = `SELECT final, order_hash FROM entries INDEXED BY finals_kept
		WHERE room = ` + roomNum + ` AND final > 0 AND final % 256 = 0 ORDER BY final LIMIT ?2`
	columns := func(k *ordering.Checkpoint) []any {
		return []any{&k.Index, query.Array(k.Hash[:])}
	}
	return query.All(ctx, s.stmts, "order hashes", text, args{room[:], maxKept}, columns)
}
