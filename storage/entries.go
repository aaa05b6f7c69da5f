package storage

import (
	"bytes"
	"errors"
	"strings"

	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

const (
	addTotal = `UPDATE rooms SET total = total + ? WHERE num = ?`
	countRun = `SELECT count(DISTINCT seq) FROM entries WHERE room = ? AND origin = ? AND seq BETWEEN ? AND ?`
)

// A statement opens a cursor on each index of entries, so rows are inserted several at a time.
const rowsAtOnce = 64

// insertedColumns are the columns of a new row of entries, in the order of appendRow.
const insertedColumns = `num, context, room, origin, seq, run, sig, bytes,
	place, stamp, payload, arrived_ms, branch, hidden, was_read,
	record, about, about_seq, pin, move, ` + lineColumns + `, ` + finalColumns

// openedColumns are the columns that openLine replaces.
const openedColumns = `stamp, payload, about, about_seq, move, ` + lineColumns

var (
	rowValues    = countColumns(insertedColumns)
	insertRow    = `INSERT OR IGNORE` + intoTable(`entries`, insertedColumns)
	insertRows   = insertRow + strings.Repeat(`, (`+placeholders(insertedColumns)+`)`, rowsAtOnce-1)
	updateOpened = `UPDATE entries SET (` + openedColumns + `) = (` + placeholders(openedColumns) + `) WHERE num = ?`
)

var errPlaceTaken = errors.New("another entry has its place")

// storeEntries stores w's entries and updates the room's line count.
func (t *writer) storeEntries(room int64, w *Write) {
	var first, last int64 // range of the new row numbers; may include other rows
	text, shown := 0, 0
	for i := range w.Entries {
		x := &w.Entries[i]
		if x.Entry.Room != w.Room && x.Entry.Kind != ordering.KindGenesis {
			t.Fail(errors.New("it is of another room"))
		}
		if x.Run == 0 && !runContinues(w.Entries[i:]) {
			t.Fail(errors.New("its run is cut"))
		}
		num, more := t.storeEntry(w.Room, room, x)
		if t.Failed("keep entry %s", x.Entry.ID()) {
			return
		}
		if num == 0 {
			continue
		}
		if first == 0 {
			first = num
		}
		last = num
		if x.Line != nil && x.Line.Readable {
			text += x.Line.indexedBytes()
		}
		shown += more
	}
	t.words.Unindexed += text
	if first > 0 {
		t.reconcileWithAsides(w.Room, room, first, last)
	}
	t.count(room, shown)
}

// count adds to the room's count of shown lines.
func (t *writer) count(room int64, shown int) {
	if shown != 0 {
		t.Exec(addTotal, shown, room)
	}
}

// storeEntry stores an entry and, if it has a duplicate, decides which of the two is shown. It returns the row
// number, or 0 if the entry was already stored, and the change in the room's count of shown lines.
func (t *writer) storeEntry(id ordering.RoomID, room int64, x *Entry) (num int64, shown int) {
	origin := t.origin(x.Entry.Origin)
	if x.Expiry != nil {
		t.storeExpiry(room, x.Expiry)
	}
	if x.Line != nil && (x.Expiry != nil || x.Line.Changes) {
		t.applyTimers(room, x.Entry, x.Line)
	}
	r := t.newRow(room, x, 0, t.clock.Now().UnixMilli())
	if !x.Beside {
		num = t.insert(room, &r)
	}
	if num > 0 {
		if x.Line != nil {
			shown = t.registerLine(id, room, num, &r)
		}
	} else {
		r.branch = t.freeBranch(room, origin, x)
		if r.branch > 0 {
			r.hidden = true
			r.stamp = stamp{} // a hidden fork entry is excluded from deduplication
			num = t.insert(room, &r)
		}
	}
	if num > 0 && x.Run > 1 {
		t.checkRun(room, origin, x.Entry.Seq, x.Run)
	}
	return num, shown
}

// registerLine updates the caches and tables that depend on the line r, which was just inserted as row num, and
// deduplicates the line. It returns the change in the room's count of shown lines.
func (t *writer) registerLine(id ordering.RoomID, room, num int64, r *newRow) int {
	x := r.Entry
	t.delta.lines = append(t.delta.lines, rowOf(num, x))
	t.stamps.add(id, r.stamp)
	t.storePortrait(room, x.Entry.Origin.Device, x.Line.Portrait)
	t.storeLinkWords(num, x.Line)
	t.noteTarget(room, x.Line)
	shown := 1 + t.deduplicate(room, num, r.place, r.stamp)
	if shown > 0 && r.read.mayBeUnread() {
		t.keepUnread(room, num, r.place)
	}
	if x.Line.Changes {
		t.delta.invalidates = true
		t.changes = t.changes || x.Line.Move != OtherMove
		return 0
	}
	return shown
}

// newRow is an entry that is about to be inserted.
type newRow struct {
	*Entry
	stored    // if num is 0, SQLite assigns the row number
	arrivedMS int64
	emitted   *linear.Final // nil if the entry is tentative
}

// newRow returns the row of a tentative entry, and removes the join previews that it replaces.
func (t *writer) newRow(room int64, x *Entry, num, arrivedMS int64) newRow {
	r := newRow{Entry: x, stored: stored{num: num, read: firstFlag(x), lines: 1}, arrivedMS: arrivedMS}
	if x.Line == nil {
		return r
	}
	r.place = tailPlace(x.Entry.Key())
	r.stamp = stampOf(x.Entry.Client, x.Line)
	if x.Line.Changes {
		r.read = flagIgnored
		r.lines = 0
		r.move = x.Line.Move
	}
	t.dropJoinPreviewsOf(room, r.place, r.stamp)
	return r
}

// insert inserts r and returns its row number, or 0 if a row with the same origin, seq and branch exists.
func (t *writer) insert(room int64, r *newRow) int64 {
	const capacity = 48 // more than rowValues; only a constant capacity keeps the values off the heap
	_, num := t.Exec(insertRow, t.appendRow(make(args, 0, capacity), room, r)...)
	return num
}

// insertAll inserts rows, none of which may exist.
func (t *writer) insertAll(room int64, rows []newRow) {
	values := make(args, 0, min(len(rows), rowsAtOnce)*rowValues)
	for len(rows) > 0 {
		text, n := insertRow, 1
		if len(rows) >= rowsAtOnce {
			text, n = insertRows, rowsAtOnce
		}
		values = values[:0]
		for i := range n {
			values = t.appendRow(values, room, &rows[i])
		}
		if changed, _ := t.Exec(text, values...); changed != int64(n) {
			t.Fail(errPlaceTaken)
		}
		rows = rows[n:]
	}
}

// appendRow appends the values of insertedColumns.
func (t *writer) appendRow(values args, room int64, r *newRow) args {
	e := r.Entry.Entry
	var sig []byte
	if r.Run > 0 {
		sig = r.Sig[:]
	}
	about, aboutSeq := t.about(r.Line)
	line := r.Line
	signed := e.Bytes()
	var context int64
	if line != nil && packed.Fits(e, line.SenderKey) {
		signed, context = t.packer.Pack(room, e, line.words())
		line = new(*line)
		line.SenderKey = [32]byte{}
	}
	values = append(values,
		nullIfZero(r.num), nullIfZero(context),
		room, t.origin(e.Origin), int64(e.Seq),
		r.Run, sig, signed,
		r.place, r.stamp.client, r.stamp.payload,
		r.arrivedMS, r.branch, r.hidden, int(r.read), r.Record,
		about, aboutSeq, pinOf(e.Kind), int(r.move),
	)
	return t.appendFinal(appendLine(values, line), r.emitted)
}

func nullIfZero(n int64) any {
	if n == 0 {
		return nil
	}
	return n
}

// runContinues reports whether rest[0] is followed in rest by the next entry of its origin's chain.
func runContinues(rest []Entry) bool {
	for _, x := range rest[1:] {
		if x.Entry.Origin == rest[0].Entry.Origin {
			return x.Entry.Seq == rest[0].Entry.Seq+1
		}
	}
	return false
}

// checkRun fails the job unless every entry of the run ending at seq last is stored.
func (t *writer) checkRun(room, origin int64, last uint64, length int) {
	if length > ordering.MaxRunEntries || uint64(length) > last {
		t.Fail(errors.New("its run is too long"))
	}
	var n int
	if t.Find(countRun, args{room, origin, int64(last) - int64(length) + 1, int64(last)}, &n) && n != length {
		t.Fail(errors.New("its run has gaps"))
	}
}

// freeBranch returns an unused branch number for the fork entry x, or 0 if x is already stored.
//
// If x is not marked Beside, a conflicting entry is an error, unless that entry is final. In that case the
// final order chose a different branch from the one this node received first.
func (t *writer) freeBranch(room, origin int64, x *Entry) int64 {
	var same, last, final int64
	const text = `SELECT count(*) FILTER (WHERE substr(` + packed.Bytes + `, 1, length(?4)) = ?4),
		coalesce(max(branch), 0), count(final)
		FROM entries e WHERE room = ?1 AND origin = ?2 AND seq = ?3`
	t.Find(text, args{room, origin, int64(x.Entry.Seq), x.Entry.Head()}, &same, &last, &final)
	if same > 0 {
		return 0
	}
	if !x.Beside && final == 0 {
		t.Fail(errPlaceTaken)
	}
	return last + 1
}

// openLine replaces an unreadable line with its decrypted content. It then deduplicates, since only readable
// lines can be recognized as duplicates.
func (t *writer) openLine(id ordering.RoomID, room int64, o *Opened) {
	var num int64
	var place []byte
	var hidden, readable bool
	var e *ordering.Entry
	const selectLine = `SELECT num, place, hidden, readable, ` + packed.Bytes + ` FROM entries e
		WHERE room = ? AND origin = ? AND seq = ? AND branch = 0 AND place IS NOT NULL`
	key := args{room, t.origin(o.ID.Origin), int64(o.ID.Seq)}
	if !t.Find(selectLine, key, &num, &place, &hidden, &readable, query.Entry(&e)) {
		t.Fail(ErrNotFound)
	}
	if t.Failed("open line %s", o.ID) || readable {
		return
	}
	t.applyTimers(room, e, &o.Line)
	st := stampOf(e.Client, &o.Line)
	t.stamps.add(id, st)
	t.storePortrait(room, o.ID.Origin.Device, o.Line.Portrait)
	t.delta.invalidates = true
	about, aboutSeq := t.about(&o.Line)
	values := appendLine(args{st.client, st.payload, about, aboutSeq, int(o.Line.Move)}, &o.Line)
	t.Exec(updateOpened, append(values, num)...)
	t.noteTarget(room, &o.Line)
	if hidden {
		t.noteHidden(num, true)
	} else {
		fewer := t.deduplicate(room, num, place, st)
		if !o.Line.Changes {
			t.count(room, fewer)
		}
	}
	if !o.Line.blanked {
		t.markRevealedUnread(room, o.ID)
	}
	t.dropJoinPreviewsOf(room, place, st)
	t.storeLinkWords(num, &o.Line)
	t.words.Opened(num)
}

// storeLinkWords stores the searchable text of a line's link preview. Call it before the row num is indexed.
func (t *writer) storeLinkWords(num int64, l *Line) {
	if l.LinkWords != "" {
		t.Exec(`UPDATE entries SET link_words = ? WHERE num = ?`, l.LinkWords, num)
	}
}

// about returns the values of the about and about_seq columns, which identify the line that l modifies.
func (t *writer) about(l *Line) (origin, seq any) {
	switch {
	case l == nil || !l.Changes:
		return nil, nil
	case l.ReplyTo == nil:
		return 0, nil
	}
	return t.origin(l.ReplyTo.Origin), query.Number(l.ReplyTo.Seq)
}

// words returns the fields that a packed entry can omit because its row stores them. It returns nil if l is
// not decrypted yet, or must not be.
func (l *Line) words() *packed.Words {
	if !l.Readable || l.blanked {
		return nil
	}
	return &packed.Words{Sender: l.Sender, Text: l.Text}
}

// indexedBytes returns the number of bytes of l that go into the search index.
func (l *Line) indexedBytes() int {
	if l.File != nil {
		return len(l.Text) + len(" ") + len(l.File.Name)
	}
	return len(l.Text) + len(l.LinkWords)
}

// deduplicate deduplicates the shown line num. If another shown line has the same stamp, the one later in room
// order is hidden, regardless of which arrived first (L7). If both are final, both stay, because the final
// list cannot change. It returns the change in the room's count of shown lines.
func (t *writer) deduplicate(room, num int64, place []byte, st stamp) (shown int) {
	twin, twinPlace := t.shownDuplicate(room, num, st)
	if twin == 0 || isFinal(place) && isFinal(twinPlace) {
		return 0
	}
	if bytes.Compare(twinPlace, place) < 0 {
		t.hide(num, true)
		return -1
	}
	t.hide(twin, true)
	t.inheritReadState(room, num, twin)
	return -1
}

func (t *writer) hide(num int64, hidden bool) {
	t.delta.invalidates = true
	t.Exec(`UPDATE entries SET hidden = ? WHERE num = ?`, hidden, num)
	t.noteHidden(num, hidden)
}

// shownDuplicate returns the last shown line other than num that has stamp st, or 0 if there is none. The result
// is tentative only if no final line has the stamp.
func (t *writer) shownDuplicate(room, num int64, st stamp) (twin int64, place []byte) {
	if st.client != nil {
		t.Find(`SELECT num, place FROM entries INDEXED BY lines_stamp
			WHERE room = ? AND stamp = ? AND payload = ? AND hidden = 0 AND num <> ? ORDER BY place DESC LIMIT 1`,
			args{room, st.client, st.payload, num}, &twin, &place)
	}
	return twin, place
}
