package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// A Revision identifies the state of the rows that a query returns. While it is unchanged, so are the rows. It is much
// cheaper to read than the rows, if they have long texts: the opening of a vote holds a whole voter roll.
//
// A caller that caches rows must read the Revision first. A commit between the two reads then causes only another read.
type Revision string

// rowState lists the columns that can change after a row of the entries table (aliased e) is stored. A text changes only
// when it is decrypted or erased, so its length is enough.
const rowState = `concat_ws(' ', e.num, hex(e.place), e.fate, e.readable, octet_length(e.text), ` + isChanged + `,
	` + whyDismissed + `)`

// FramingRevision returns the Revision of [Store.FramingMoves].
func (s *Store) FramingRevision(ctx context.Context, room ordering.RoomID, limit int) (Revision, error) {
	return s.revisionOf(ctx, `SELECT `+rowState+` AS state `+fromFramingMoves, args{room[:], clampLimit(limit)})
}

// ChangesRevision returns the Revision of [Store.Changes].
func (s *Store) ChangesRevision(ctx context.Context, room ordering.RoomID, id ordering.EntryID) (Revision, error) {
	values := args{room[:], id.Origin.Bytes(), query.Number(id.Seq)}
	return s.revisionOf(ctx, `SELECT `+rowState+` AS state `+fromChanges, values)
}

// revisionOf joins the results of the query states.
func (s *Store) revisionOf(ctx context.Context, states string, values args) (Revision, error) {
	text := `SELECT coalesce(group_concat(state), '') FROM (` + states + `)`
	return query.First(ctx, s.stmts, "revision", text, values, query.OneColumn[Revision])
}
