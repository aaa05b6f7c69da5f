package storage

import (
	"bytes"
	"context"

	"tertulia/storage/internal/query"
)

// A gap is a range of final places whose lines are all dismissed or modify other lines, so no page shows any of them. Pages
// skip gaps instead of scanning them. Otherwise a room whose messages disappear would get slower with every message.
type gap struct{ low, high []byte } // low is inside the gap, and high is not

func (g *gap) columns() []any { return []any{&g.low, &g.high} }

// minGap is the number of final lines from which a gap is worth storing.
const minGap = 256

// extendGap stores the gap that ends with the dismissed final line at place.
func (t *writer) extendGap(room int64, place []byte) {
	below := gap{FinalPlace(0), FinalPlace(0)}
	const selectGap = `SELECT low, high FROM gaps WHERE room = ? AND low <= ? ORDER BY low DESC LIMIT 1`
	t.Find(selectGap, args{room, place}, below.columns()...)
	if bytes.Compare(below.high, place) > 0 {
		return
	}
	low := below.low
	var shown []byte
	const selectLastShown = `SELECT place FROM entries e INDEXED BY lines_shown
		WHERE room = ? AND hidden = 0 AND place IS NOT NULL AND about IS NULL
			AND place >= ? AND place < ? AND NOT ` + isDismissed + `
		ORDER BY place DESC LIMIT 1`
	if t.Find(selectLastShown, args{room, below.high, place}, &shown) {
		low = next(shown)
	}
	if indexAt(place)-indexAt(low) >= minGap {
		t.Exec(`INSERT OR REPLACE INTO gaps (room, low, high) VALUES (?, ?, ?)`, room, low, next(place))
	}
}

// nextGap returns where reading from place in the direction of s reaches a gap, and where it continues behind that gap.
// If there is no gap, stop is the end of the room and resume is nil.
func (p *pager) nextGap(ctx context.Context, s side, place []byte) (stop, resume []byte, err error) {
	var g gap
	if p.gaps {
		g, err = query.First(ctx, p.now, "gap", s.gap, args{p.room[:], place}, (*gap).columns)
	}
	switch {
	case g.low == nil:
		return s.end, nil, err
	case s.backward:
		return g.high, g.low, nil
	}
	return g.low, g.high, nil
}
