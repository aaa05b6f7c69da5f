package storage

import (
	"bytes"
	"context"
	"database/sql"
	"errors"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// This file keeps track of which lines are unread, and of how far the user has read.
//
// A line is not unread if it is at or before the room's read position (read_final, or read_tail for a tentative line),
// or if it has a readFlag. The position in the final list moves past flagged lines by itself, so it does not show that
// anybody has seen them. Only seen_final does.

// readFlag is the column was_read. It takes a line after the read position out of the unread count.
type readFlag int

// The values of readFlag are stored.
const (
	flagNone     readFlag = iota
	flagIgnored           // the line does not count, for example because it is our own, blocked or erased
	flagSeen              // the user has seen this line, or read past it, before an index could cover it
	flagWithheld          // the line is hidden for now, and may become unread (Store.Reveal)
)

// firstFlag returns the flag with which an entry is stored.
func firstFlag(x *Entry) readFlag {
	switch {
	case x.Quiet:
		return flagIgnored
	case x.Line != nil && x.Line.blanked, x.UnreadOnceOpened:
		return flagWithheld
	}
	return flagNone
}

// mayBeUnread reports whether a line with this flag is unread, now or later, unless the user reads past it.
func (f readFlag) mayBeUnread() bool { return f == flagNone || f == flagWithheld }

// SeenUpTo returns the final index for a read receipt, or 0. The user has seen that line or a later one, and no line
// up to it is unread.
func (s *Store) SeenUpTo(ctx context.Context, room ordering.RoomID) (uint64, error) {
	const text = `SELECT min(read_final, seen_final) FROM rooms WHERE id = ?`
	place, err := query.First(ctx, s.stmts, "how far a room was seen", text, args{room[:]}, query.OneColumn[[]byte])
	if len(place) != finalPlaceSize {
		return 0, err
	}
	return indexAt(place), err
}

// EarliestUnread returns the lowest Row.Arrival among the first limit unread lines, or 0 if no line is unread.
func (s *Store) EarliestUnread(ctx context.Context, room ordering.RoomID, limit int) (uint64, error) {
	text := `SELECT coalesce(min(num), 0) FROM (` + unread(`num`, `?2`) + `)`
	return query.First(ctx, s.stmts, "earliest unread line", text, args{room[:], limit}, query.OneColumn[uint64])
}

// IsRead reports whether the line with the given Row.Arrival is left out of the unread count.
func (s *Store) IsRead(ctx context.Context, room ordering.RoomID, arrival uint64) (bool, error) {
	const text = `SELECT e.was_read <> 0 OR e.place <= iif(e.place < x'01', r.read_final, r.read_tail)
		FROM entries e JOIN rooms r ON r.num = e.room WHERE r.id = ?1 AND e.num = ?2`
	values := args{room[:], query.Number(arrival)}
	return query.First(ctx, s.stmts, "read state of a line", text, values, query.OneColumn[bool])
}

// SeenBeyondIndex returns the last line of each chain that the user has seen, among the lines that [Store.SeenUpTo] does not
// cover. Those are tentative, or have become final after a line that is unread.
func (s *Store) SeenBeyondIndex(ctx context.Context, room ordering.RoomID) (ordering.Vector, error) {
	const seen = `(was_read = ?2 OR was_read = 0 AND place <= (SELECT read_tail FROM rooms WHERE id = ?1))`
	last, err := s.lastTentative(ctx, room, seen, int(flagSeen))
	if err != nil {
		return nil, err
	}
	const text = `SELECT ` + originBytes + `, max(seq)` + fromRead + ` AND was_read = ?2
		AND place > (SELECT read_final FROM rooms WHERE id = ?1) AND place <= (SELECT seen_final FROM rooms WHERE id = ?1)
		GROUP BY e.origin`
	finals, err := query.All(ctx, s.stmts, "final lines that were seen", text, args{room[:], int(flagSeen)}, query.IDColumns)
	for _, id := range finals {
		last[id.Origin] = max(last[id.Origin], id.Seq)
	}
	return last, err
}

// SeenChains returns how far the user has read each chain. No line up to that seq is unread.
func (s *Store) SeenChains(ctx context.Context, room ordering.RoomID) (ordering.Vector, error) {
	const isSeen = `(was_read = ?2 OR place <= (SELECT seen_final FROM rooms WHERE id = ?1)
		OR was_read = 0 AND place > x'01' AND place <= (SELECT read_tail FROM rooms WHERE id = ?1))`
	return s.beforeUnread(ctx, room, isSeen, flagSeen)
}

// ChainsWithoutUnread is like [Store.SeenChains], but also covers the lines that have never counted as unread.
func (s *Store) ChainsWithoutUnread(ctx context.Context, room ordering.RoomID) (ordering.Vector, error) {
	return s.beforeUnread(ctx, room, `was_read <> ?2`, flagWithheld)
}

// beforeUnread returns the last line of each chain that meets a condition, whose parameter ?2 is flag. If a line up to that one is
// unread, the result ends before that line.
func (s *Store) beforeUnread(ctx context.Context, room ordering.RoomID, condition string, flag readFlag) (ordering.Vector, error) {
	// One statement reads both, because a line that arrives in between would count as read.
	text := `SELECT ` + originBytes + `, min(e.seq, coalesce(u.seq - 1, e.seq))
		FROM (SELECT origin, max(seq) AS seq` + fromRead + ` AND ` + condition + ` GROUP BY origin) e
		LEFT JOIN (SELECT origin, min(seq) AS seq FROM (` + unread(`origin, seq`, `-1`) + `) GROUP BY origin) u USING (origin)`
	ends, err := query.All(ctx, s.stmts, "how far each chain was read", text, args{room[:], int(flag)}, query.IDColumns)
	chains := make(ordering.Vector, len(ends))
	for _, id := range ends {
		if id.Seq > 0 {
			chains[id.Origin] = id.Seq
		}
	}
	return chains, err
}

// SkipChains takes the lines that chains covers out of the unread count. They do not count as seen, so no receipt names them.
func (s *Store) SkipChains(ctx context.Context, room ordering.RoomID, chains ordering.Vector) error {
	return s.do(ctx, "skip the lines that were read elsewhere", func(t *writer) { t.flagUnread(room, chains, flagIgnored) })
}

// TentativeUpTo returns the last tentative line of each chain that is at or before place.
func (s *Store) TentativeUpTo(ctx context.Context, room ordering.RoomID, place []byte) (ordering.Vector, error) {
	if isFinal(place) {
		return nil, nil
	}
	return s.lastTentative(ctx, room, `place <= ?2`, place)
}

// lastTentative returns the last tentative line of each chain that meets a condition, whose parameter ?2 is value.
func (s *Store) lastTentative(
	ctx context.Context,
	room ordering.RoomID,
	condition string,
	value any,
) (ordering.Vector, error) {
	const originOfPlace = `substr(place, 10, 40)` // follows the first byte and the ts; the index has no other copy
	text := `SELECT max(place)` + fromRead + ` AND place > x'01' AND ` + condition + ` GROUP BY ` + originOfPlace
	places, err := query.All(ctx, s.stmts, "last tentative lines", text, args{room[:], value}, query.OneColumn[[]byte])
	last := make(ordering.Vector, len(places))
	for _, place := range places {
		id := idAt(place)
		last[id.Origin] = id.Seq
	}
	return last, err
}

// MarkSeen takes single lines out of the unread count. It returns those that a receipt can name, because no earlier line of
// their chain is unread. Lines of one chain must be in ascending order.
func (s *Store) MarkSeen(ctx context.Context, room ordering.RoomID, lines []ordering.EntryID) (ordering.Vector, error) {
	ofChain := ` FROM (` + unread(`num, origin, seq`, `-1`) + `) WHERE origin = (SELECT num FROM origins WHERE origin = ?2)`
	confirmed := ordering.Vector{}
	err := s.do(ctx, "mark lines as seen", func(t *writer) {
		for _, id := range lines {
			values := args{room[:], id.Origin.Bytes(), query.Number(id.Seq)}
			var num, earlier int64
			switch {
			case !t.Find(`SELECT num`+ofChain+` AND seq = ?3`, values, &num):
			case t.Find(`SELECT num`+ofChain+` AND seq < ?3`, values, &earlier):
				t.setReadFlag(num, flagIgnored)
			default:
				t.setReadFlag(num, flagSeen)
				confirmed[id.Origin] = id.Seq
			}
		}
	})
	return confirmed, err
}

// flagUnread sets the flag of the unread lines that read covers. The other lines stay unread, wherever they are.
func (t *writer) flagUnread(room ordering.RoomID, read ordering.Vector, flag readFlag) {
	for origin, seq := range read {
		t.Exec(`UPDATE entries SET was_read = ?2 WHERE num IN (SELECT num FROM (`+unread(`num, origin, seq`, `-1`)+`)
			WHERE origin = (SELECT num FROM origins WHERE origin = ?3) AND seq <= ?4)`,
			room[:], int(flag), origin.Bytes(), query.Number(seq))
	}
}

// carryReadState updates the read positions for a line that moves from the tentative place was to the given index. It
// returns the line's new flag.
func (x *emission) carryReadState(was []byte, flag readFlag, index uint64) readFlag {
	place := FinalPlace(index)
	// An ignored line can arrive behind the read position, and so does not show how far the user has read.
	isSeen := flag == flagSeen || flag != flagIgnored && bytes.Compare(was, x.readTail) <= 0
	if isSeen {
		x.advance(&x.seenFinal, place)
	}
	if !isSeen && flag.mayBeUnread() {
		return flag
	}
	followsReadLines := index == 1 || bytes.Equal(x.readFinal, FinalPlace(index-1))
	if followsReadLines {
		x.advance(&x.readFinal, place)
	}
	switch {
	case flag == flagWithheld:
		return flag
	case followsReadLines:
		return flagNone
	case isSeen:
		return flagSeen
	}
	return flagIgnored
}

// advance moves one of the emission's positions in the final list forward to place.
func (x *emission) advance(position *[]byte, place []byte) {
	if bytes.Compare(place, *position) > 0 {
		*position = place
		x.moved = true
	}
}

// storeReadPositions stores the read positions. The tail position is lowered to the last tentative line at or before
// upTo, so a line that later arrives in that range is unread, even if all the others have become final.
func (x *emission) storeReadPositions(upTo []byte) {
	tail := tailBegins
	if !bytes.Equal(upTo, tailBegins) {
		x.Find(`SELECT coalesce((SELECT place FROM entries INDEXED BY lines_shown
			WHERE room = ? AND hidden = 0 AND place > x'01' AND place <= ? ORDER BY place DESC LIMIT 1), x'01')`,
			args{x.room, upTo}, &tail)
	}
	if x.moved || !bytes.Equal(tail, x.readTail) {
		x.Exec(`UPDATE rooms SET read_final = ?, seen_final = ?, read_tail = ? WHERE num = ?`,
			x.readFinal, x.seenFinal, tail, x.room)
	}
}

// keepUnread handles a new tentative line that sorts before the read position, as a line from a device that was away
// does. It replaces the position with a flag on each of the other lines, so that the new line is unread.
func (t *writer) keepUnread(room, num int64, place []byte) {
	var tail []byte
	if !t.Find(`SELECT read_tail FROM rooms WHERE num = ? AND read_tail >= ?`, args{room, place}, &tail) {
		return
	}
	t.Exec(`UPDATE entries INDEXED BY lines_shown SET was_read = ?
		WHERE room = ? AND hidden = 0 AND place > x'01' AND place <= ? AND was_read = 0 AND num <> ?`,
		flagSeen, room, tail, num)
	t.Exec(`UPDATE rooms SET read_tail = ? WHERE num = ?`, tailBegins, room)
}

// keepFinalUnread is like keepUnread, for a line in the final list. It moves the read position back to just before it.
func (t *writer) keepFinalUnread(room int64, place []byte) {
	var readFinal []byte
	if !t.Find(`SELECT read_final FROM rooms WHERE num = ? AND read_final >= ?`, args{room, place}, &readFinal) {
		return
	}
	t.Exec(`UPDATE entries INDEXED BY lines_shown SET was_read = ?
		WHERE room = ? AND hidden = 0 AND place > ? AND place <= ? AND was_read = 0`, flagSeen, room, place, readFinal)
	t.Exec(`UPDATE rooms SET read_final = ? WHERE num = ?`, FinalPlace(indexAt(place)-1), room)
}

// markRevealedUnread makes a withheld line unread, wherever the read position is.
func (t *writer) markRevealedUnread(room int64, id ordering.EntryID) {
	var num int64
	const find = `SELECT num FROM entries` + ofLine + `AND branch = 0 AND was_read = ?4`
	if t.Find(find, t.lineKey(room, id, flagWithheld), &num) {
		t.markUnread(room, num)
	}
}

// markUnread makes the line in row num unread, and leaves the other lines as they are.
func (t *writer) markUnread(room, num int64) {
	var place []byte
	if !t.Find(`SELECT place FROM entries WHERE num = ?`, args{num}, &place) {
		return
	}
	t.setReadFlag(num, flagNone)
	if isFinal(place) {
		t.keepFinalUnread(room, place)
	} else {
		t.keepUnread(room, num, place)
	}
}

// inheritReadState is called when the tentative line num is shown instead of its duplicate twin. The message stays
// read if it was read, and otherwise stays unread, although its place changes.
func (t *writer) inheritReadState(room, num, twin int64) {
	var place []byte
	const findUnflagged = `SELECT place FROM entries WHERE num = ? AND was_read = 0 AND place > x'01'`
	if !t.Find(findUnflagged, args{num}, &place) {
		return
	}
	var isPassed bool
	t.Find(`SELECT place <= (SELECT read_tail FROM rooms WHERE num = ?) FROM entries WHERE num = ?`,
		args{room, twin}, &isPassed)
	switch flag := t.inheritedFlag(twin); {
	case flag != flagNone:
		t.setReadFlag(num, flag)
	case isPassed:
		t.setReadFlag(num, flagSeen)
	default:
		t.keepUnread(room, num, place)
	}
}

// inheritedFlag returns the flag that the line twin passes on to a duplicate. Each copy is withheld on its own.
func (t *writer) inheritedFlag(twin int64) readFlag {
	flag := flagNone
	t.Find(`SELECT was_read FROM entries WHERE num = ? AND was_read <> ?`, args{twin, int(flagWithheld)}, (*int)(&flag))
	return flag
}

func (t *writer) setReadFlag(num int64, flag readFlag) {
	t.Exec(`UPDATE entries SET was_read = ? WHERE num = ?`, int(flag), num)
}

// coversUnknownUnread reports whether w.ReadTo covers the first unread line, although the reader does not know of that line.
func (t *writer) coversUnknownUnread(w *Write) bool {
	if w.KnownUnread == nil {
		return false
	}
	var first ordering.EntryID
	text := `SELECT ` + originBytes + `, seq FROM (` + unread(`origin, seq, place`, `1`) + `) e WHERE place <= ?2`
	isCovered := t.Find(text, args{w.Room[:], w.ReadTo}, query.IDColumns(&first)...)
	return isCovered && first.String() != *w.KnownUnread
}

// markRead advances the read position to the place to. The line that was at this place may have become final
// since.
func (t *writer) markRead(room int64, to []byte) {
	if !IsPlace(to) {
		t.Fail(errors.New("not a place"))
		return
	}
	x := t.emission(room)
	var index uint64
	tail := x.readTail
	if isFinal(to) {
		index = indexAt(to)
	} else {
		index = x.indexOf(idAt(to))
		if bytes.Compare(to, tail) > 0 {
			tail = to
			// Lines that never counted as unread, such as a newcomer's history, belong in the receipt from now on.
			t.Exec(`UPDATE entries INDEXED BY lines_shown SET was_read = ?
				WHERE room = ? AND hidden = 0 AND place > ? AND place <= ? AND was_read = ? AND about IS NULL`,
				flagSeen, room, x.readTail, to, flagIgnored)
		}
	}
	if index > 0 {
		final := FinalPlace(min(index, x.head))
		x.advance(&x.readFinal, final)
		x.advance(&x.seenFinal, final)
	}
	x.storeReadPositions(tail)
}

// indexOf returns the final index of a line that was tentative, or 0 if it was emitted without one. For a
// line that is still tentative it returns x.head, since the whole final list precedes that line.
func (x *emission) indexOf(id ordering.EntryID) uint64 {
	var final sql.NullInt64
	x.Find(`SELECT final FROM entries WHERE room = ? AND origin = (`+findOrigin+`) AND seq = ? ORDER BY branch`,
		args{x.room, id.Origin.Bytes(), query.Number(id.Seq)}, &final)
	if !final.Valid {
		return x.head
	}
	return uint64(final.Int64)
}

// ForgetSeen stops the tentative lines that the user has already seen from advancing the read receipt. The lines stay
// read. Call it before storing a history that counts as read, because that history may be ordered before those lines.
func (s *Store) ForgetSeen(ctx context.Context, id ordering.RoomID) error {
	return s.do(ctx, "forget what was seen in room "+id.String(), func(t *writer) {
		room := t.room(id)
		t.Exec(`UPDATE entries INDEXED BY lines_shown SET was_read = ?1
			WHERE room = ?3 AND hidden = 0 AND place > x'01'
			AND (was_read = ?2 OR was_read = 0 AND place <= (SELECT read_tail FROM rooms WHERE num = ?3))`,
			flagIgnored, flagSeen, room)
		t.Exec(`UPDATE rooms SET read_tail = ? WHERE num = ?`, tailBegins, room)
	})
}
