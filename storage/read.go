package storage

import (
	"context"
	"time"

	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Limits on query results.
const (
	MaxUnread   = 1000 // Counts stops counting unread lines here
	MaxSettings = 4096 // settings returned by Settings
	MaxSealed   = 1024 // key IDs returned by Sealed
	maxLookBack = 10_000
)

const originNum = `(SELECT num FROM origins WHERE origin = ?2)`

// Rooms returns the rooms whose Write.Meta has been committed, in the order they were first written to.
func (s *Store) Rooms(ctx context.Context) ([]Room, error) {
	const text = `SELECT id, name, state, reason, invite, via, target, mode FROM rooms WHERE listed = 1 ORDER BY num`
	columns := func(r *Room) []any {
		scanTarget := func(b []byte) error {
			if len(b) == 0 {
				return nil
			}
			d := ordering.Decoder{B: b}
			r.Target = d.Vector()
			return d.End()
		}
		return []any{
			query.Array(r.ID[:]),
			&r.Name,
			&r.State,
			&r.Reason,
			&r.Invite,
			query.Array(r.Via[:]),
			query.Blob(scanTarget),
			&r.Mode,
		}
	}
	return query.All(ctx, s.stmts, "rooms", text, nil, columns)
}

// Keys returns the room's keys, oldest first.
func (s *Store) Keys(ctx context.Context, room ordering.RoomID) ([]ordering.RoomKey, error) {
	return query.All(ctx, s.stmts, "room keys", `SELECT key FROM room_keys WHERE room = `+roomNum+` ORDER BY num`,
		args{room[:]}, func(k *ordering.RoomKey) []any { return []any{query.Array(k[:])} })
}

// Size returns the total size of a room's entries in bytes. It scans all of them.
func (s *Store) Size(ctx context.Context, room ordering.RoomID) (int, error) {
	const text = `SELECT coalesce(sum(` + packed.Size + `), 0) FROM entries e WHERE room = ` + roomNum
	return query.First(ctx, s.stmts, "size", text, args{room[:]}, query.OneColumn[int])
}

// Since returns up to limit (at most chat.MaxPage) lines whose Row.Arrival is greater than arrival, in
// arrival order. Hidden lines are omitted. Use Finals to learn when a line later becomes final.
func (s *Store) Since(ctx context.Context, room ordering.RoomID, arrival uint64, limit int) ([]Row, error) {
	if rows, known := s.lineCache.since(room, arrival, clampLimit(limit)); known {
		return rows, nil
	}
	return query.All(ctx, s.stmts, "new lines", `SELECT `+rowColumns+` FROM entries e INDEXED BY entries_room
		WHERE room = `+roomNum+` AND num > ?2 AND place IS NOT NULL AND hidden = 0 ORDER BY num LIMIT ?3`,
		args{room[:], query.Number(arrival), clampLimit(limit)}, (*Row).columns)
}

// Find returns the line or join preview with the given origin tag and seq, even if it is hidden. It returns
// ErrNotFound if there is none.
func (s *Store) Find(ctx context.Context, room ordering.RoomID, originTag string, seq uint64) (Row, error) {
	if row, known := s.lineCache.line(room, originTag, seq); known {
		return row, nil
	}
	return readLine(ctx, s.stmts, room, originTag, seq)
}

func readLine(ctx context.Context, q query.Reader, room ordering.RoomID, originTag string, seq uint64) (Row, error) {
	const named = ` WHERE room = ` + roomNum + ` AND origin IN (SELECT num FROM origins WHERE tag = ?2) AND seq = ?3`
	const text = `SELECT ` + rowColumns + ` FROM entries e` + named + ` AND branch = 0 AND place IS NOT NULL
		UNION ALL SELECT ` + joinPreviewColumns + ` FROM previews` + named + ` LIMIT 1`
	r, err := query.First(ctx, q, "line", text, args{room[:], originTag, query.Number(seq)}, (*Row).columns)
	if err == nil && r.ID == (ordering.EntryID{}) {
		err = ErrNotFound
	}
	return r, err
}

// Client looks up the first shown, readable line that was submitted with the given client key and client ID,
// and reports whether it exists.
func (s *Store) Client(ctx context.Context, room ordering.RoomID, key [32]byte, id string) (Row, bool, error) {
	if isNew, _ := s.stamps.isNew(room, clientNumber(key, id)); isNew {
		return Row{}, false, nil
	}
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_stamp
		WHERE room = ` + roomNum + ` AND stamp = ?2 AND hidden = 0 ORDER BY place`
	values := args{room[:], clientNumber(key, id)}
	rows, err := query.All(ctx, s.stmts, "client line", text, values, (*Row).columns)
	for _, r := range rows {
		if r.ClientKey == key && r.ClientID == id {
			return r, true, nil
		}
	}
	return Row{}, false, err
}

// Entry returns a signed entry and the time it was stored, which is zero if unknown. It returns ErrNotFound
// if the entry is not stored.
func (s *Store) Entry(
	ctx context.Context,
	room ordering.RoomID,
	id ordering.EntryID,
) (*ordering.Entry, time.Time, error) {
	type stored struct {
		ms    uint64 // 0 if unknown
		entry *ordering.Entry
	}
	const text = `SELECT arrived_ms, ` + packed.Bytes + ` FROM entries e ` + ofOrigin + `AND seq = ?3 AND branch = 0`
	values := args{room[:], id.Origin.Bytes(), query.Number(id.Seq)}
	columns := func(x *stored) []any { return []any{(*query.Unsigned)(&x.ms), query.Entry(&x.entry)} }
	found, err := query.First(ctx, s.stmts, "entry", text, values, columns)
	if err == nil && found.entry == nil {
		err = ErrNotFound
	}
	if found.ms == 0 {
		return found.entry, time.Time{}, err
	}
	return found.entry, time.UnixMilli(int64(found.ms)), err
}

// Writers returns the origins of the lines stored at or after since. It considers only the last 10,000 lines.
func (s *Store) Writers(ctx context.Context, room ordering.RoomID, since time.Time) ([]ordering.Origin, error) {
	return query.All(ctx, s.stmts, "writers", `SELECT DISTINCT `+originBytes+` FROM (
			SELECT origin, arrived_ms FROM entries INDEXED BY entries_room
				WHERE room = `+roomNum+` AND place IS NOT NULL ORDER BY num DESC LIMIT ?3) e
		WHERE arrived_ms >= ?2`, args{room[:], since.UnixMilli(), maxLookBack}, query.OneOrigin)
}

// unread returns SQL that selects up to limit unread lines, final ones first.
func unread(columns, limit string) string {
	part := func(readTo, end string) string {
		return `SELECT * FROM (SELECT ` + columns + fromRead + `
			AND place > (SELECT ` + readTo + ` FROM rooms WHERE id = ?1)` + end + `
			AND was_read = 0 ORDER BY place LIMIT ` + limit + `)`
	}
	return part(`read_final`, ` AND place < x'01'`) + ` UNION ALL ` + part(`read_tail`, ``) + ` LIMIT ` + limit
}

var (
	countLines  = `SELECT total, (SELECT count(*) FROM (` + unread(`1`, `?2`) + `)) FROM rooms WHERE id = ?1`
	firstUnread = `SELECT ` + originBytes + `, seq FROM (` + unread(`origin, seq`, `1`) + `) e`
)

// Counts returns the number of shown lines in the room and how many of them are unread. The unread count is
// capped at MaxUnread.
func (s *Store) Counts(ctx context.Context, room ordering.RoomID) (total, unread uint64, err error) {
	n, err := query.First(ctx, s.stmts, "counts", countLines, args{room[:], MaxUnread}, func(n *[2]uint64) []any {
		return []any{&n[0], &n[1]}
	})
	return n[0], n[1], err
}

// Unread returns the number of unread lines, capped at limit.
func (s *Store) Unread(ctx context.Context, room ordering.RoomID, limit int) (uint64, error) {
	n, err := query.First(ctx, s.stmts, "counts", countLines, args{room[:], limit}, func(n *[2]uint64) []any {
		return []any{&n[0], &n[1]}
	})
	return n[1], err
}

// Total returns the number of shown lines. It is cheaper than Counts.
func (s *Store) Total(ctx context.Context, room ordering.RoomID) (uint64, error) {
	n, err := query.First(ctx, s.stmts, "counts", countLines, args{room[:], 0}, func(n *[2]uint64) []any {
		return []any{&n[0], &n[1]}
	})
	return n[0], err
}

// Tentative returns the number of lines after the given final index, including lines that modify others.
func (s *Store) Tentative(ctx context.Context, room ordering.RoomID, final uint64) (uint64, error) {
	const text = `SELECT count(*)` + fromShown + ` AND place > ?2`
	values := args{room[:], FinalPlace(final)}
	return query.First(ctx, s.stmts, "tentative lines", text, values, query.OneColumn[uint64])
}

// FirstUnread returns the first of the lines that Counts counts as unread. The
// error is ErrNotFound when there is none.
func (s *Store) FirstUnread(ctx context.Context, room ordering.RoomID) (ordering.EntryID, error) {
	id, err := query.First(ctx, s.stmts, "first unread line", firstUnread, args{room[:]}, query.IDColumns)
	if err == nil && id == (ordering.EntryID{}) {
		err = ErrNotFound
	}
	return id, err
}

// ReadUpTo returns the index up to which every final line has been read, or 0.
func (s *Store) ReadUpTo(ctx context.Context, room ordering.RoomID) (uint64, error) {
	const text = `SELECT read_final FROM rooms WHERE id = ?`
	values := args{room[:]}
	place, err := query.First(ctx, s.stmts, "how far a room was read", text, values, query.OneColumn[[]byte])
	if len(place) != finalPlaceSize {
		return 0, err
	}
	return indexAt(place), err
}

// Unreadable returns up to limit (at most chat.MaxPage) entries that are encrypted with key and not yet
// decrypted, in arrival order.
func (s *Store) Unreadable(
	ctx context.Context,
	room ordering.RoomID,
	key ordering.KeyID,
	limit int,
) ([]*ordering.Entry, error) {
	const text = `SELECT ` + packed.Bytes + ` FROM entries e INDEXED BY lines_sealed
		WHERE room = ` + roomNum + ` AND sealed_by = ?2 AND readable = 0 AND branch = 0 ORDER BY num LIMIT ?3`
	values := args{room[:], key[:], clampLimit(limit)}
	return query.All(ctx, s.stmts, "unreadable lines", text, values, query.OneEntry)
}

// missingKeysQuery selects distinct key IDs by skipping through the index, so its cost depends on the number of
// keys, not lines.
const missingKeysQuery = `WITH RECURSIVE steps (id) AS (
		SELECT min(sealed_by) FROM entries INDEXED BY lines_sealed
			WHERE room = ` + roomNum + ` AND readable = 0 AND sealed_by > x''
		UNION ALL
		SELECT (SELECT min(sealed_by) FROM entries INDEXED BY lines_sealed
			WHERE room = ` + roomNum + ` AND readable = 0 AND sealed_by > steps.id)
		FROM steps WHERE steps.id IS NOT NULL)
	SELECT id FROM steps WHERE id IS NOT NULL LIMIT ?2`

// Sealed returns the distinct IDs of the keys needed to decrypt the room's unreadable lines, at most
// MaxSealed.
func (s *Store) Sealed(ctx context.Context, room ordering.RoomID) ([]ordering.KeyID, error) {
	return query.All(ctx, s.stmts, "keys of unreadable lines", missingKeysQuery, args{room[:], MaxSealed},
		func(id *ordering.KeyID) []any { return []any{query.Array(id[:])} })
}
