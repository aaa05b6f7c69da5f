package storage

import (
	"bytes"
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

const (
	fromDismissed = ` FROM dismissed d
		WHERE d.room = e.room AND d.origin = coalesce(e.about, e.origin) AND d.seq = coalesce(e.about_seq, e.seq)`
	isDismissed  = `EXISTS (SELECT 1` + fromDismissed + `)`
	whyDismissed = `(SELECT d.cause` + fromDismissed + `)` // NULL if the line is not dismissed
)

// The stored causes of a dismissal.
const (
	causeUser     = iota // Store.Dismiss
	causeWithheld        // StageWithheld
	causeExpired         // Store.Disappear
)

// dismissal scans the value of whyDismissed into a Row.
type dismissal Row

// Scan implements sql.Scanner.
func (d *dismissal) Scan(cause any) error {
	d.Dismissed = cause != nil
	d.Disappeared = cause == int64(causeExpired)
	return nil
}

// causeOfDismissal returns why a line is dismissed. For a line that is not, it returns causeUser and false.
func (t *writer) causeOfDismissal(room int64, id ordering.EntryID) (cause int, found bool) {
	found = t.Find(`SELECT cause FROM dismissed`+ofLine, t.lineKey(room, id), &cause)
	return cause, found
}

// Dismiss hides lines from local pages and searches and marks them as read. They stay in the final list, and
// members can still fetch them and their files.
func (s *Store) Dismiss(ctx context.Context, room ordering.RoomID, lines []ordering.EntryID) error {
	return s.do(ctx, "dismiss lines", func(t *writer) { t.dismiss(t.room(room), lines, causeUser) })
}

// MoveDismissal applies the user's dismissal of the line from, if there is one, to the line to instead. It is for a
// message that has a new id after a rollback.
func (s *Store) MoveDismissal(ctx context.Context, room ordering.RoomID, from, to ordering.EntryID) error {
	return s.do(ctx, "move a dismissal", func(t *writer) {
		num := t.room(room)
		deleted, _ := t.Exec(`DELETE FROM dismissed`+ofLine+`AND cause = ?4`, t.lineKey(num, from, causeUser)...)
		if deleted > 0 {
			t.Exec(`DELETE FROM gaps WHERE room = ?`, num) // a gap may cover the line that has the old id now
			t.dismiss(num, []ordering.EntryID{to}, causeUser)
		}
	})
}

func (t *writer) dismiss(room int64, lines []ordering.EntryID, cause int) {
	var last []byte // the greatest final place of the lines
	for _, id := range lines {
		t.Exec(`INSERT INTO dismissed (room, origin, seq, cause) VALUES (?1, ?2, ?3, ?4)
			ON CONFLICT DO UPDATE SET cause = max(cause, ?4)`, t.lineKey(room, id, cause)...)
		t.Exec(`UPDATE entries SET was_read = 1`+ofLine, t.lineKey(room, id)...)
		var place []byte
		t.Find(`SELECT place FROM entries`+ofLine+`AND hidden = 0`, t.lineKey(room, id), &place)
		if isFinal(place) && bytes.Compare(place, last) > 0 {
			last = place
		}
	}
	if last != nil {
		t.extendGap(room, last)
	}
}

// Skip marks only the line with the given Row.Arrival as read. Earlier unread lines stay unread.
func (s *Store) Skip(ctx context.Context, arrival uint64) error {
	return s.do(ctx, "skip a line", func(t *writer) {
		t.Exec(`UPDATE entries SET was_read = 1 WHERE num = ?`, query.Number(arrival))
	})
}

// SkipSender marks the unread lines of one person as read.
func (s *Store) SkipSender(ctx context.Context, room ordering.RoomID, sender ordering.PersonKey) error {
	return s.do(ctx, "skip the lines of a person", func(t *writer) {
		t.Exec(`UPDATE entries AS e SET was_read = 1 WHERE num IN (`+unread(`num`, `-1`)+`)
			AND `+packed.SenderKey+` = ?2`, room[:], sender[:])
	})
}

// UnskipSender makes the messages of one person unread again that were left out of the count, and that the user has not
// read past. It leaves out those for which isHistory is true.
func (s *Store) UnskipSender(ctx context.Context, room ordering.RoomID, sender ordering.PersonKey, isHistory func(*Row) bool) error {
	const text = `SELECT ` + rowColumns + ` FROM entries e INDEXED BY lines_shown
		WHERE room = ` + roomNum + ` AND hidden = 0 AND about IS NULL AND was_read <> ?4
			AND place < ?5 AND place > (SELECT seen_final FROM rooms WHERE id = ?1)
			AND (place < x'01' OR place > (SELECT read_tail FROM rooms WHERE id = ?1))
			AND ` + packed.SenderKey + ` = ?2
		ORDER BY place DESC LIMIT ?3`
	before := []byte{0xff} // after every place
	for {
		values := args{room[:], sender[:], MaxUnread, int(flagSeen), before}
		rows, err := query.All(ctx, s.stmts, "skipped lines", text, values, (*Row).columns)
		if err != nil || len(rows) == 0 {
			return err
		}
		if err := s.unskip(ctx, room, rows, isHistory); err != nil {
			return err
		}
		before = rows[len(rows)-1].Place()
	}
}

// unskip is UnskipSender for one page of lines.
func (s *Store) unskip(ctx context.Context, room ordering.RoomID, rows []Row, isHistory func(*Row) bool) error {
	return s.do(ctx, "count the lines of a person again", func(t *writer) {
		num := t.room(room)
		for _, row := range rows {
			isMessage := row.Kind.Said() && !row.Dismissed && !row.Line.Empty()
			if isMessage && !isHistory(&row) {
				t.markUnread(num, int64(row.Arrival))
			}
		}
	})
}
