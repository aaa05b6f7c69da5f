package storage

import (
	"context"
	"slices"

	"tertulia/internal/clientid"
	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// A message that was handed to two nodes has two entries, of which one is hidden as a repeat (L7). Until the nodes meet, people
// reply to either copy, and change it. The store points those lines at the shown copy, so that readers need not know of
// repeats. Only the columns change; the signed entries still name the copy that their authors saw.

// isRepeat is true for a hidden line that may have a shown copy.
const isRepeat = `branch = 0 AND hidden = 1 AND stamp IS NOT NULL AND about IS NULL`

// noteTarget queues the message that l answers or changes for redirectRepeats, if that message is a hidden repeat.
func (t *writer) noteTarget(room int64, l *Line) {
	if l.ReplyTo == nil {
		return
	}
	const text = `SELECT num FROM entries WHERE room = ?1 AND origin = ` + originNum + ` AND seq = ?3 AND ` + isRepeat
	var num int64
	if t.Find(text, args{room, l.ReplyTo.Origin.Bytes(), query.Number(l.ReplyTo.Seq)}, &num) {
		t.repeats = append(t.repeats, num)
	}
}

// noteHidden remembers what must be redirected after the row num was hidden or shown.
func (t *writer) noteHidden(num int64, hidden bool) {
	if hidden {
		t.repeats = append(t.repeats, num)
		return
	}
	var room int64
	var l Line
	if t.Find(`SELECT room, reply FROM entries WHERE num = ?`, args{num}, &room, query.Blob(l.scanReply)) {
		t.noteTarget(room, &l)
	}
}

// redirectRepeats points the lines that refer to one of the remembered repeats at its shown copy.
func (t *writer) redirectRepeats(room int64) {
	const selectRepeat = `SELECT stamp, payload, ` + packed.Bytes + ` FROM entries e WHERE num = ? AND ` + isRepeat
	slices.Sort(t.repeats)
	for _, num := range slices.Compact(t.repeats) {
		var client, payload int64
		var repeat, shown *ordering.Entry
		if !t.Find(selectRepeat, args{num}, &client, &payload, query.Entry(&repeat)) {
			continue
		}
		twin, _ := t.shownDuplicate(room, num, stamp{client, payload})
		if t.Find(`SELECT `+packed.Bytes+` FROM entries e WHERE num = ?`, args{twin}, query.Entry(&shown)) {
			t.redirect(room, repeat.ID(), shown.ID())
		}
	}
	t.repeats = nil
}

// redirect points the replies and changes of a repeat at the shown copy. If the user has deleted the repeat on this computer,
// it dismisses the shown copy too. It does nothing if a timer hides the shown copy, so that the repeat's own timer still erases
// the changes.
func (t *writer) redirect(room int64, repeat, shown ordering.EntryID) {
	if cause, found := t.causeOfDismissal(room, shown); found && cause != causeUser {
		return
	}
	if cause, found := t.causeOfDismissal(room, repeat); found && cause == causeUser {
		t.dismiss(room, []ordering.EntryID{shown}, causeUser)
	}
	type referrer struct {
		num   int64
		entry *ordering.Entry
	}
	const selectReferrers = `SELECT num, ` + packed.Bytes + ` FROM entries e INDEXED BY lines_changing
			WHERE room = ?1 AND about = ?2 AND about_seq = ?3 AND move = 0 AND about IS NOT NULL AND hidden = 0
		UNION ALL SELECT num, ` + packed.Bytes + ` FROM entries e INDEXED BY lines_replying
			WHERE room = ?1 AND reply = ?4 AND reply IS NOT NULL AND about IS NULL AND hidden = 0`
	const update = `UPDATE entries SET reply = ?4,
		about = iif(about IS NULL, NULL, ?2), about_seq = iif(about IS NULL, NULL, ?3) WHERE room = ?1 AND num = ?5`
	columns := func(r *referrer) []any { return []any{&r.num, query.Entry(&r.entry)} }
	oldKey, newKey := encodeIDs([]ordering.EntryID{repeat}), encodeIDs([]ordering.EntryID{shown})
	for _, r := range query.FindAll(t.Writer, selectReferrers, t.lineKey(room, repeat, oldKey), columns) {
		if namesOneCopy(r.entry) {
			continue
		}
		t.Exec(update, t.lineKey(room, shown, newKey, r.num)...)
		t.delta.invalidates = true
		t.changes = true
		t.redirected = true
	}
}

// namesOneCopy reports whether a node wrote e about one entry, as it writes a card's result or the end of a timer.
func namesOneCopy(e *ordering.Entry) bool {
	if e.Client == nil {
		return false
	}
	purpose, _ := clientid.Parse(e.Kind, e.Client.ID)
	return purpose != clientid.None
}

// Redirected reports whether w has made a line refer to another copy of a message. That line may be a deletion. Call it after
// Commit.
func (w *Write) Redirected() bool { return w.redirected }

// refersToRepeat reports whether l is a reply to a hidden repeat. Such a line must bypass the journal, which does not redirect
// it. After an error the result is true.
func (f *tailCache) refersToRepeat(room ordering.RoomID, l *Line) bool {
	if l.ReplyTo == nil {
		return false
	}
	const text = `SELECT count(*) FROM entries ` + ofOrigin + `AND seq = ?3 AND ` + isRepeat
	values := args{room[:], l.ReplyTo.Origin.Bytes(), query.Number(l.ReplyTo.Seq)}
	count, err := query.First(context.Background(), f.db, "repeat", text, values, query.OneColumn[int])
	return err != nil || count > 0
}
