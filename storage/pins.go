package storage

import (
	"bytes"
	"context"
	"fmt"
	"slices"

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
	pins, err := s.pinsInEffect(ctx, room, by)
	if err != nil {
		return nil, err
	}
	const text = `SELECT ` + rowColumns + ` FROM (SELECT room, about, about_seq FROM entries WHERE num = ?) p
		CROSS JOIN entries e ON e.room = p.room AND e.origin = p.about AND e.seq = p.about_seq AND e.branch = 0
		WHERE e.hidden = 0 AND e.about IS NULL AND (e.text <> '' OR e.file IS NOT NULL)`
	var pinned []Row
	for _, pin := range pins {
		if len(pinned) == clampLimit(limit) {
			break
		}
		target, err := query.All(ctx, s.stmts, "pinned line", text, args{query.Number(pin.Arrival)}, (*Row).columns)
		if err != nil {
			return nil, err
		}
		pinned = append(pinned, target...)
	}
	return pinned, nil
}

// pinsInEffect returns the pins that are the [Store.Latest] pin or unpin of their lines, in reverse room order.
func (s *Store) pinsInEffect(ctx context.Context, room ordering.RoomID, by []ordering.DeviceKey) ([]*Row, error) {
	var devices []byte
	for _, d := range by {
		devices = fmt.Appendf(devices, "%X ", d[:])
	}
	// Only an origin's last change to a line can be the latest, and only lines with a pin among those changes matter.
	const text = `WITH last AS (
			SELECT num, about, about_seq, pin, max(place) FROM entries e INDEXED BY lines_pinning
			WHERE room = ` + roomNum + ` AND pin IS NOT NULL AND hidden = 0
				AND (?2 = '' OR instr(?2, hex(substr(` + originBytes + `, 1, 32))))
			GROUP BY about, about_seq, origin)
		SELECT ` + rowColumns + ` FROM last CROSS JOIN entries e ON e.num = last.num
		WHERE (last.about, last.about_seq) IN (SELECT about, about_seq FROM last WHERE pin = 1)`
	rows, err := query.All(ctx, s.stmts, "pins", text, args{room[:], string(devices)}, (*Row).columns)
	if err != nil {
		return nil, err
	}
	byTarget := make(map[ordering.EntryID][]Row)
	for _, row := range rows {
		if target := row.Line.ReplyTo; target != nil {
			byTarget[*target] = append(byTarget[*target], row)
		}
	}
	var pins []*Row
	for _, changes := range byTarget {
		latest, err := s.Latest(ctx, room, changes)
		if err != nil {
			return nil, err
		}
		if latest.Kind == ordering.LinePinned {
			pins = append(pins, latest)
		}
	}
	slices.SortFunc(pins, func(a, b *Row) int { return bytes.Compare(b.Place(), a.Place()) })
	return pins, nil
}
