package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// This file keeps the texts of withheld and expired messages out of the database.

// storeExpiry stores the record of a new disappearing message. A record exists already if the room is being fetched
// again after a rollback.
func (t *writer) storeExpiry(room int64, x *Expiry) {
	t.Exec(insertExpiry, t.expiryValues(room, x)...)
	if x.Stage != StageWithheld {
		return
	}
	t.Exec(`UPDATE expiring SET stage = ?4, revision = revision + 1`+ofLine, t.lineKey(room, x.ID, StageWithheld)...)
	t.Exec(`INSERT OR IGNORE INTO dismissed (room, origin, seq, cause) VALUES (?, ?, ?, ?)`,
		t.lineKey(room, x.ID, causeWithheld)...)
}

// applyTimers is called before the line l of e is stored. If l is, or changes, a withheld or expired message, it
// removes the content from l. It also schedules the review of a changed message.
func (t *writer) applyTimers(room int64, e *ordering.Entry, l *Line) {
	if l.Report != nil {
		t.storeReport(room, e.Origin.Device, l.Report)
	}
	message := e.ID()
	changes := l.Changes && l.ReplyTo != nil && l.Move != OtherMove
	if changes {
		message = *l.ReplyTo
	} else if !e.Kind.Said() {
		return
	}
	cause, _ := t.causeOfDismissal(room, message)
	if changes && cause == causeExpired { // an edit brings new ciphertext, and a deletion may bring releases
		t.storeExpiry(room, &Expiry{ID: message, Stage: StageReleased, Reported: true, Delivered: true})
	}
	if changes {
		t.Exec(`UPDATE expiring SET review = ?4, revision = revision + 1`+ofLine,
			t.lineKey(room, message, ReviewNow)...)
	}
	if cause != causeUser && e.Kind != ordering.LineMove {
		l.Text = ""
		l.Forwarded = ""
		l.LinkWords = ""
		l.File = nil
		l.blanked = true
		t.delta.invalidates = true
	}
}

// Reveal shows withheld messages. lines has their content and that of their changes. The messages in unread count as
// unread even if the user has read later ones meanwhile, unless they were read before a restore.
func (s *Store) Reveal(ctx context.Context, room ordering.RoomID, lines []Opened, unread []ordering.EntryID) error {
	return s.do(ctx, "reveal messages", func(t *writer) {
		num := t.room(room)
		for _, id := range unread {
			t.markRevealedUnread(num, id)
		}
		for i := range lines {
			t.Exec(`DELETE FROM dismissed`+ofLine+`AND cause = ?4`, t.lineKey(num, lines[i].ID, causeWithheld)...)
			t.restoreContent(num, &lines[i])
		}
	})
}

// restoreContent puts back the content of a line that was stored without it.
func (t *writer) restoreContent(room int64, o *Opened) {
	var num int64
	var place, file []byte
	const find = `SELECT num, place FROM entries` + ofLine + `AND branch = 0 AND text = '' AND file IS NULL`
	if !t.Find(find, t.lineKey(room, o.ID), &num, &place) {
		return
	}
	if o.Line.File != nil {
		file = o.Line.File.Encode()
	}
	t.Exec(`DELETE FROM gaps WHERE room = ?1 AND low <= ?2 AND high > ?2`, room, place)
	t.Exec(`UPDATE entries AS e SET bytes = `+packed.Bytes+`, text = ?, file = ?, forwarded = ? WHERE num = ?`,
		o.Line.Text, file, o.Line.Forwarded, num)
	t.storeLinkWords(num, &o.Line)
	t.words.Opened(num)
}

// withChanges selects the row numbers of a line and of its changes.
const withChanges = `SELECT num FROM entries` + ofLine + `UNION ALL SELECT num FROM entries INDEXED BY lines_changing
	WHERE room = ?1 AND about = ?2 AND about_seq = ?3 AND about IS NOT NULL AND hidden = 0`

// Disappear hides messages for good, erases their texts and those of their changes, and moves them to StageKept. Their
// encrypted files stay in FilesNamed. Call FinishForgetting to remove the remaining traces.
func (s *Store) Disappear(ctx context.Context, room ordering.RoomID, messages []ordering.EntryID) error {
	return s.do(ctx, "make messages disappear", func(t *writer) {
		num := t.room(room)
		var texts []uint64
		for _, id := range messages {
			t.keepForDelivery(num, id)
			texts = append(texts, query.FindAll(t.Writer, withChanges, t.lineKey(num, id), query.OneColumn[uint64])...)
			for _, aside := range t.asidesOf(room, num) { // these copies are not in the search index
				t.Exec(eraseContent+`WHERE num IN (`+withChanges+`)`, t.lineKey(aside, id)...)
			}
		}
		t.dismiss(num, messages, causeExpired)
		t.forget(texts)
	})
}

func (t *writer) keepForDelivery(room int64, id ordering.EntryID) {
	t.Exec(`UPDATE expiring SET stage = ?4`+ofLine, t.lineKey(room, id, StageKept)...)
	var l Line
	if t.Find(`SELECT file FROM entries`+ofLine+`AND file IS NOT NULL`, t.lineKey(room, id), query.Blob(l.scanFile)) {
		t.Exec(`UPDATE expiring SET file_id = ?4, file_size = ?5`+ofLine,
			t.lineKey(room, id, l.File.ID[:], l.File.Size)...)
	}
}

// KeptFile is the encrypted file of a message at StageKept.
type KeptFile struct {
	Message ordering.EntryID
	ID      ordering.Hash
	Size    int64
}

// KeptFiles returns the files of a room that are stored only for delivery to other members.
func (s *Store) KeptFiles(ctx context.Context, room ordering.RoomID) ([]KeptFile, error) {
	const text = `SELECT ` + originBytes + `, seq, file_id, file_size FROM expiring e INDEXED BY expiring_files` +
		inRoom + `AND file_id IS NOT NULL`
	return query.All(ctx, s.noFlush, "kept files", text, args{room[:]},
		func(f *KeptFile) []any { return append(query.IDColumns(&f.Message), query.Array(f.ID[:]), &f.Size) })
}

// QueuedRelease is an erased entry whose release the room's mailboxes need.
type QueuedRelease struct {
	Number uint64 // increases in the order of QueueReleases
	ID     ordering.EntryID
}

// QueueReleases adds erased entries to the result of QueuedReleases.
func (s *Store) QueueReleases(ctx context.Context, room ordering.RoomID, released ordering.Released) error {
	return s.do(ctx, "queue releases", func(t *writer) {
		for _, e := range released {
			t.Exec(`INSERT INTO release_queue (room, origin, seq) VALUES (?, ?, ?)`, t.lineKey(t.room(room), e.ID())...)
		}
	})
}

// QueuedReleases returns up to limit queued releases whose Number is greater than after, in order.
func (s *Store) QueuedReleases(ctx context.Context, room ordering.RoomID, after uint64, limit int,
) ([]QueuedRelease, error) {
	const text = `SELECT ` + originBytes + `, seq, num FROM release_queue e` + inRoom + `AND num > ?2
		ORDER BY num LIMIT ?3`
	return query.All(ctx, s.noFlush, "queued releases", text, args{room[:], query.Number(after), limit},
		func(q *QueuedRelease) []any { return append(query.IDColumns(&q.ID), &q.Number) })
}
