package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Move says whether a line that changes another is a move on a card.
type Move int

// The moves. Store.Changes has the framing ones, and leaves out the others: a card may have thousands.
const (
	FramingMove Move = -1 // it may open or close a card
	OtherMove   Move = 1  // also one that is not readable
)

// ReadAgain stands for the key of lines that an earlier version has stored without understanding them.
var ReadAgain = ordering.KeyID([]byte("read these again"))

// Edition counts the commits that may have changed a move or a card's message. While it stays, so do they.
func (s *Store) Edition() uint64 { return s.editions.Load() }

// Moves returns the moves on a card behind a place, in the order of the room and as of one moment. Among them are the
// room's moves that wait for their key, since they may be on this card.
func (s *Store) Moves(ctx context.Context, room ordering.RoomID, card ordering.EntryID, after []byte) ([]Row, error) {
	const moves = `SELECT ` + rowColumns + `, place FROM entries e INDEXED BY lines_changing
		WHERE room = ` + roomNum + ` AND about IS NOT NULL AND hidden = 0 AND place > ?4 AND `
	return query.All(ctx, s.stmts, "moves", `SELECT `+rowNames+` FROM (`+moves+`about = `+originNum+` AND about_seq = ?3 AND move IN (-1, 1)
		UNION ALL `+moves+`about = 0 AND about_seq IS NULL AND move = 1 AND readable = 0 AND sealed_by IS NOT NULL) ORDER BY place`,
		args{room[:], card.Origin.Bytes(), query.Number(card.Seq), after}, (*Row).columns)
}

// FramingMoves returns up to limit (at most chat.MaxPage) of a room's moves that may open or close a card, the last first.
func (s *Store) FramingMoves(ctx context.Context, room ordering.RoomID, limit int) ([]Row, error) {
	return query.All(ctx, s.stmts, "framing moves", `SELECT `+rowColumns+` FROM entries e INDEXED BY lines_framing
		WHERE room = `+roomNum+` AND move = -1 AND hidden = 0 ORDER BY place DESC LIMIT ?2`, args{room[:], bound(limit)}, (*Row).columns)
}

// ErasedFramingMoves returns up to limit (at most chat.MaxPage) of a room's framing moves whose text was erased with
// their card: those after a Row.Arrival, in the order of their arrival.
func (s *Store) ErasedFramingMoves(ctx context.Context, room ordering.RoomID, after uint64, limit int) ([]Row, error) {
	return query.All(ctx, s.stmts, "erased framing moves", `SELECT `+rowColumns+` FROM entries e INDEXED BY lines_framing
		WHERE room = `+roomNum+` AND move = -1 AND hidden = 0 AND text = '' AND num > ?3 ORDER BY num LIMIT ?2`,
		args{room[:], bound(limit), query.Number(after)}, (*Row).columns)
}
