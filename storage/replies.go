package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// fromReplies selects the replies to the lines whose 48-byte IDs are concatenated in ?2. It leaves out replies that are
// erased or dismissed, and those with a deletion that the eraser has not applied yet.
const fromReplies = ` FROM entries e INDEXED BY lines_replying
	WHERE room = ` + roomNum + ` AND reply IS NOT NULL AND about IS NULL AND hidden = 0
		AND reply IN (
			WITH RECURSIVE starts (i) AS (SELECT 1 UNION ALL SELECT i + 48 FROM starts WHERE i + 48 <= length(?2))
			SELECT substr(?2, i, 48) FROM starts)
		AND (text <> '' OR file IS NOT NULL) AND NOT ` + isDismissed + `
		AND NOT EXISTS (SELECT 1 FROM entries c INDEXED BY lines_changing
			WHERE c.room = e.room AND c.about = e.origin AND c.about_seq = e.seq
				AND c.about IS NOT NULL AND c.hidden = 0
				AND c.move = 0 AND c.readable = 1 AND c.text = '' AND c.pin IS NULL)`

// ReplyCount is the number of one person's replies to one line.
type ReplyCount struct {
	To    ordering.EntryID
	By    ordering.PersonKey
	Count int
}

// ReplyCounts counts the replies to the given lines.
func (s *Store) ReplyCounts(ctx context.Context, room ordering.RoomID, to []ordering.EntryID) ([]ReplyCount, error) {
	const text = `SELECT reply, ` + packed.SenderKey + `, count(*)` + fromReplies + ` GROUP BY 1, 2`
	columns := func(c *ReplyCount) []any {
		scanTo := func(b []byte) error {
			c.To = decodeID(b)
			return nil
		}
		return []any{query.Blob(scanTo), query.Array(c.By[:]), &c.Count}
	}
	return query.All(ctx, s.stmts, "reply counts", text, args{room[:], encodeIDs(to)}, columns)
}

// replies answers a Search whose filter has RepliesTo.
func (s *Store) replies(
	ctx context.Context,
	room ordering.RoomID,
	to []ordering.EntryID,
	before uint64,
	limit int,
) ([]Hit, error) {
	const text = `SELECT ?1, ` + rowColumns + fromReplies + ` AND num < ?3 ORDER BY num DESC LIMIT ?4`
	values := args{room[:], encodeIDs(to), query.Number(before), clampLimit(limit)}
	return query.All(ctx, s.stmts, "replies", text, values, (*Hit).columns)
}

func encodeIDs(ids []ordering.EntryID) []byte {
	var e ordering.Encoder
	for _, id := range ids {
		e.ID(id)
	}
	return e.B
}
