package storage

import (
	"context"
	"math"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Query selects a range of a room's lines. At most one of Before, After, Around and At may be set; if none
// is, it selects the newest lines.
type Query struct {
	Before []byte            // the page ends just before this Row.Place
	After  []byte            // the page begins just after this Row.Place
	Around *ordering.EntryID // the page is centered on this line
	// At starts the page at a line written at or after this time whose predecessor was written earlier.
	// Authors' clocks differ, so several lines may qualify, and any of them may be chosen.
	At    time.Time
	Limit int // 1 to chat.MaxPage
}

// Page returns the lines and join previews that q selects, and whether older and newer lines exist. Final lines
// come first, then tentative lines in their predicted order. Hidden and dismissed lines are omitted. It
// returns ErrNotFound if q.Around is not stored.
func (s *Store) Page(ctx context.Context, room ordering.RoomID, q Query) (rows []Row, older, newer bool, err error) {
	now, end, err := s.stmts.Snapshot(ctx) // a line may become final, and move, between two reads
	if err != nil {
		return nil, false, false, err
	}
	defer end()
	const text = `SELECT EXISTS (SELECT 1 FROM previews WHERE room = ` + roomNum + `),
		EXISTS (SELECT 1 FROM gaps WHERE room = ` + roomNum + `)`
	columns := func(p *pager) []any { return []any{&p.joinPreviews, &p.gaps} }
	p, err := query.First(ctx, now, "previews", text, args{room[:]}, columns)
	if err != nil {
		return nil, false, false, err
	}
	p.now, p.room = now, room
	return p.page(ctx, q)
}

// pager reads the pages of a room from one snapshot.
type pager struct {
	now          query.Reader
	room         ordering.RoomID
	joinPreviews bool // whether the room has join previews
	gaps         bool // whether the room has gaps
}

func (p *pager) page(ctx context.Context, q Query) (rows []Row, older, newer bool, err error) {
	limit := clampLimit(q.Limit)
	switch {
	case q.Around != nil:
		at, err := readLine(ctx, p.now, p.room, ordering.OriginTag(q.Around.Origin), q.Around.Seq)
		if err != nil {
			return nil, false, false, err
		}
		return p.around(ctx, at.Place(), limit)
	case !q.At.IsZero():
		q.After, err = p.writtenAt(ctx, q.At)
		if err != nil {
			return nil, false, false, err
		}
		fallthrough
	case q.After != nil:
		from := next(q.After)
		rows, newer, err = p.read(ctx, after, from, limit)
		if err == nil {
			_, older, err = p.read(ctx, before, from, 0)
		}
		return rows, older, newer, err
	case q.Before != nil:
		rows, older, err = p.read(ctx, before, q.Before, limit)
		slices.Reverse(rows)
		if err == nil {
			_, newer, err = p.read(ctx, after, q.Before, 0)
		}
		return rows, older, newer, err
	default:
		rows, older, err = p.read(ctx, before, pastAll, limit)
		slices.Reverse(rows)
		return rows, older, false, err
	}
}

// around returns up to limit rows centered on place. If one side has too few rows, the other side fills the
// page.
func (p *pager) around(ctx context.Context, place []byte, limit int) (rows []Row, older, newer bool, err error) {
	earlier, older, err := p.read(ctx, before, place, limit)
	if err != nil {
		return nil, false, false, err
	}
	later, newer, err := p.read(ctx, after, place, limit)
	if err != nil {
		return nil, false, false, err
	}
	keepLater := min(len(later), max(limit-limit/2, limit-len(earlier)))
	keepEarlier := min(len(earlier), limit-keepLater)
	older = older || keepEarlier < len(earlier)
	newer = newer || keepLater < len(later)
	earlier = earlier[:keepEarlier]
	slices.Reverse(earlier)
	return append(earlier, later[:keepLater]...), older, newer, nil
}

// writtenAt returns the place just before the page that Query.At selects. It uses binary search, so even a
// long room takes only about 30 reads.
func (p *pager) writtenAt(ctx context.Context, at time.Time) ([]byte, error) {
	last, err := newestIndex(ctx, p.now, p.room)
	if err != nil {
		return nil, err
	}
	earlier := func(place []byte) (bool, error) { // is the first line from place on older than at?
		rows, _, err := p.read(ctx, after, place, 1)
		return err == nil && len(rows) > 0 && rows[0].WallMS < at.UnixMilli(), err
	}
	index, err := bisect(0, last, func(n uint64) (bool, error) { return earlier(FinalPlace(n + 1)) })
	if err != nil || index < last {
		return FinalPlace(index), err
	}
	// All final lines are older. Continue among the tentative lines, whose places sort by ts.
	inTail := func(ts uint64) []byte { return tailPlace(ordering.Key{TS: ts}) }
	rows, _, err := p.read(ctx, before, pastAll, 1)
	if err != nil || len(rows) == 0 || rows[0].Final.Index > 0 {
		return tailBegins, err
	}
	earliest, err := bisect(0, min(rows[0].TS, math.MaxInt64)+1, func(ts uint64) (bool, error) {
		return earlier(inTail(ts + 1))
	})
	if err != nil {
		return nil, err
	}
	// Lines with equal ts sort by author, so scan them for the first that is recent enough.
	place := inTail(earliest)
	for {
		rows, _, err := p.read(ctx, after, next(place), 1)
		if err != nil || len(rows) == 0 {
			return place, err
		}
		if rows[0].WallMS >= at.UnixMilli() || rows[0].TS > earliest {
			return place, nil
		}
		place = rows[0].Place()
	}
}

// bisect uses binary search to find the smallest n in [low, high) for which before(n) is false. It returns
// high if there is none. before must be true up to some n and false afterwards.
func bisect(low, high uint64, before func(uint64) (bool, error)) (uint64, error) {
	for low < high {
		middle := low + (high-low)/2
		yes, err := before(middle)
		if err != nil {
			return 0, err
		}
		if yes {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low, nil
}

// side holds the SQL queries for the lines before or after a place.
type side struct {
	lines, withJoinPreviews string
	gap                     string // selects the nearest gap that has places on this side of ?2
	end                     []byte // lies beyond all places
	backward                bool
}

var (
	before = newSide(`place < ?2 AND place >= ?4`, `low < ?2`, `DESC`, FinalPlace(0))
	after  = newSide(`place >= ?2 AND place < ?4`, `high > ?2`, `ASC`, pastAll) // includes the line at the place
)

// newSide builds queries for up to ?3 lines between the places ?2 and ?4, starting with the one nearest to ?2.
func newSide(lines, gaps, order string, end []byte) side {
	near := ` AND ` + lines + ` ORDER BY place ` + order + ` LIMIT ?3`
	return side{
		lines: `SELECT ` + rowColumns + fromPaged + near,
		withJoinPreviews: `SELECT ` + rowNames + ` FROM (
			SELECT * FROM (SELECT ` + rowColumns + `, place` + fromPaged + near + `)
			UNION ALL
			SELECT * FROM (SELECT ` + joinPreviewColumns + `, place FROM previews WHERE room = ` + roomNum + near + `)
			) ORDER BY place ` + order + ` LIMIT ?3`,
		gap: `SELECT low, high FROM gaps
			WHERE room = ` + roomNum + ` AND ` + gaps + ` ORDER BY low ` + order + ` LIMIT 1`,
		end:      end,
		backward: order == `DESC`,
	}
}

// read returns up to limit rows on one side of a place, the nearest first, and whether
// there are more.
func (p *pager) read(ctx context.Context, s side, place []byte, limit int) (rows []Row, more bool, err error) {
	text := s.lines
	if p.joinPreviews {
		text = s.withJoinPreviews
	}
	for place != nil && len(rows) <= limit {
		stop, resume, err := p.nextGap(ctx, s, place)
		if err != nil {
			return nil, false, err
		}
		values := args{p.room[:], place, limit + 1 - len(rows), stop}
		some, err := query.All(ctx, p.now, "page", text, values, (*Row).columns)
		if err != nil {
			return nil, false, err
		}
		rows = append(rows, some...)
		place = resume
	}
	return rows[:min(len(rows), limit)], len(rows) > limit, nil
}

// clampLimit clamps limit to the range from 1 to chat.MaxPage.
func clampLimit(limit int) int { return max(1, min(limit, chat.MaxPage)) }
