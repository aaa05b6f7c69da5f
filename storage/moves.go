package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Move classifies a line as a move on a card, such as a vote in a poll. Zero means that the line is not a
// move.
type Move int

// The kinds of moves. Store.Changes returns only framing moves, because a card may have thousands of the
// others.
const (
	FramingMove Move = -1 // may open or close a card
	OtherMove   Move = 1  // any other move, including an unreadable one
)

// ReadAgain is a placeholder key ID. It marks lines that an earlier version stored but could not interpret,
// so that they are decoded again.
var ReadAgain = ordering.KeyID([]byte("read these again"))

// Edition returns the number of commits that may have changed a move, a card's message or a setting. Cached
// copies of these are valid as long as it is unchanged.
func (s *Store) Edition() uint64 { return s.editions.Load() }

// Moves returns the moves on card after the given place, in room order and from one consistent snapshot. It
// includes the room's moves that cannot be decrypted yet, since they may belong to this card.
func (s *Store) Moves(ctx context.Context, room ordering.RoomID, card ordering.EntryID, after []byte) ([]Row, error) {
	const moves = `SELECT ` + rowColumns + `, place FROM entries e INDEXED BY lines_changing
		WHERE room = ` + roomNum + ` AND about IS NOT NULL AND hidden = 0 AND place > ?4 AND `
	const text = `SELECT ` + rowNames + `
		FROM (` + moves + `about = ` + originNum + ` AND about_seq = ?3 AND move IN (-1, 1)
		UNION ALL ` + moves + `about = 0 AND about_seq IS NULL AND move = 1 AND readable = 0 AND sealed_by IS NOT NULL)
		ORDER BY place`
	values := args{room[:], card.Origin.Bytes(), query.Number(card.Seq), after}
	return query.All(ctx, s.stmts, "moves", text, values, (*Row).columns)
}

// fromFramingMoves selects the newest framing moves. Its parameters are the room and the limit.
const fromFramingMoves = `FROM entries e INDEXED BY lines_framing
	WHERE room = ` + roomNum + ` AND move = -1 AND hidden = 0 ORDER BY place DESC LIMIT ?2`

// FramingMoves returns up to limit (at most chat.MaxPage) of a room's moves that may open or close a card,
// newest first.
func (s *Store) FramingMoves(ctx context.Context, room ordering.RoomID, limit int) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` ` + fromFramingMoves
	return query.All(ctx, s.stmts, "framing moves", text, args{room[:], clampLimit(limit)}, (*Row).columns)
}

// ErasedFramingMoves returns the framing moves whose text was erased along with their card. It returns up to
// limit (at most chat.MaxPage) rows whose Row.Arrival is greater than after, in arrival order.
func (s *Store) ErasedFramingMoves(ctx context.Context, room ordering.RoomID, after uint64, limit int) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_framing
		WHERE room = ` + roomNum + ` AND move = -1 AND hidden = 0 AND text = '' AND num > ?3 ORDER BY num LIMIT ?2`
	values := args{room[:], clampLimit(limit), query.Number(after)}
	return query.All(ctx, s.stmts, "erased framing moves", text, values, (*Row).columns)
}

// MovesBeginning is like FramingMoves for the moves whose text begins with prefix.
func (s *Store) MovesBeginning(ctx context.Context, room ordering.RoomID, prefix string, limit int) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_framing
		WHERE room = ` + roomNum + ` AND move = -1 AND hidden = 0 AND substr(text, 1, length(?3)) = ?3
		ORDER BY place DESC LIMIT ?2`
	values := args{room[:], clampLimit(limit), prefix}
	return query.All(ctx, s.stmts, "moves beginning", text, values, (*Row).columns)
}
