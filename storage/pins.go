package storage

import (
	"context"
	"fmt"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// pinOf returns the value of the pin column: true for a pin, false for an unpin, and nil for other kinds.
func pinOf(k ordering.Kind) any {
	if !k.Pins() {
		return nil
	}
	return k == ordering.LinePinned
}

// Pinned returns up to limit (at most chat.MaxPage) pinned lines that are not erased, most recently pinned
// first. If by is not empty, only pins from those devices count.
func (s *Store) Pinned(ctx context.Context, room ordering.RoomID, by []ordering.DeviceKey, limit int) ([]Row, error) {
	var devices []byte
	for _, d := range by {
		devices = fmt.Appendf(devices, "%X ", d[:])
	}
	const text = `SELECT ` + rowColumns + ` FROM (
			SELECT room, about, about_seq, pin, max(place) AS latest FROM entries e INDEXED BY lines_pinning
			WHERE room = ` + roomNum + ` AND pin IS NOT NULL AND hidden = 0
				AND (?2 = '' OR instr(?2, hex(substr(` + originBytes + `, 1, 32))))
			GROUP BY about, about_seq) p
		CROSS JOIN entries e ON e.room = p.room AND e.origin = p.about AND e.seq = p.about_seq AND e.branch = 0
		WHERE p.pin = 1 AND e.hidden = 0 AND e.about IS NULL AND (e.text <> '' OR e.file IS NOT NULL)
		ORDER BY p.latest DESC LIMIT ?3`
	values := args{room[:], string(devices), clampLimit(limit)}
	return query.All(ctx, s.stmts, "pins", text, values, (*Row).columns)
}
