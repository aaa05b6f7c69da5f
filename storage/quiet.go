package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// QuietLines returns a person's metadata lines, such as profile pictures: readable lines that appear on no
// page and refer to no other line. It returns up to limit (at most chat.MaxPage) rows, newest first.
func (s *Store) QuietLines(
	ctx context.Context,
	room ordering.RoomID,
	person ordering.PersonKey,
	limit int,
) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_changing
		WHERE room = ` + roomNum + ` AND about IS NOT NULL AND hidden = 0
			AND about = 0 AND about_seq IS NULL AND move = 0
			AND readable = 1 AND ` + packed.SenderKey + ` = ?2 ORDER BY place DESC LIMIT ?3`
	values := args{room[:], person[:], clampLimit(limit)}
	return query.All(ctx, s.stmts, "quiet lines", text, values, (*Row).columns)
}

// RoomProfileLines returns each origin's last readable line that sets a field of the room's profile, for up to
// ordering.MaxMembers origins. The client id of such a line is ordering.ClientRoomProfile, the field and a slash, followed
// by a random id. The index only narrows the search, because a name or the client id of a message can contain the same text.
func (s *Store) RoomProfileLines(ctx context.Context, room ordering.RoomID, field string) ([]Row, error) {
	return s.RoomProfileLinesBefore(ctx, room, field, nil)
}

// RoomProfileLinesBefore is like RoomProfileLines. Unless place is nil, it considers only the lines that the history shows
// before that place.
func (s *Store) RoomProfileLinesBefore(ctx context.Context, room ordering.RoomID, field string, place []byte) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e
		WHERE num IN (SELECT max(num) FROM entries e INDEXED BY lines_describing
			WHERE room = ` + roomNum + ` AND text = ''
				AND instr(bytes, CAST('` + ordering.ClientRoomProfile + `' AS BLOB)) > 0
				AND instr(portrait_id(` + packed.Bytes + `), ?2) = 1 AND readable = 1 AND hidden = 0
				AND (?4 OR about IS NULL AND place < ?5)
			GROUP BY origin)
		ORDER BY num DESC LIMIT ?3`
	values := args{room[:], ordering.ClientRoomProfile + field + "/", ordering.MaxMembers, place == nil, place}
	return query.All(ctx, s.stmts, "the room's profile", text, values, (*Row).columns)
}

// LastQuietLines returns each origin's last readable metadata line whose client id begins with prefix, for up to
// ordering.MaxMembers origins, newest first.
func (s *Store) LastQuietLines(ctx context.Context, room ordering.RoomID, prefix string) ([]Row, error) {
	const text = `SELECT ` + rowColumns + ` FROM entries e
		WHERE num IN (SELECT max(num) FROM entries e INDEXED BY lines_changing
			WHERE room = ` + roomNum + ` AND about IS NOT NULL AND hidden = 0
				AND about = 0 AND about_seq IS NULL AND move = 0 AND readable = 1
				AND instr(bytes, CAST(?2 AS BLOB)) > 0 AND instr(portrait_id(` + packed.Bytes + `), ?2) = 1
			GROUP BY origin)
		ORDER BY num DESC LIMIT ?3`
	values := args{room[:], prefix, ordering.MaxMembers}
	return query.All(ctx, s.stmts, "last quiet lines", text, values, (*Row).columns)
}
