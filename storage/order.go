package storage

import (
	"bytes"
	"database/sql"
	"errors"
	"fmt"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// emission gives entries their place in a room's final list.
//
// There are two ways to remember that a final line was read. Either it stands up to
// readFinal. Or it was read in the tail, or from the beginning, and then became final
// beyond an unread line; then it is marked itself. So read lines stay read, and unread
// lines stay unread.
type emission struct {
	*writer
	room      int64
	head      uint64 // the newest index
	readFinal []byte // the final list was read up to here
	readTail  []byte // the tail was read up to here
	moved     bool   // one of the two has changed
	shown     int    // by how much the count of shown lines grows
	emitted   map[ordering.Origin]ordering.Ref
	fresh     map[ordering.EntryID]*newRow // not inserted yet
}

func (t *writer) emission(room int64) *emission {
	x := &emission{writer: t, room: room, emitted: map[ordering.Origin]ordering.Ref{}}
	var place []byte
	if t.Find(`SELECT place FROM entries INDEXED BY lines_shown
		WHERE room = ? AND hidden = 0 AND place < x'01' ORDER BY place DESC LIMIT 1`, args{room}, &place) {
		x.head = indexAt(place)
	}
	t.Find(`SELECT read_final, read_tail FROM rooms WHERE num = ?`, args{room}, &x.readFinal, &x.readTail)
	return x
}

func (t *writer) keepFinals(room int64, finals []linear.Final) {
	if len(finals) == 0 {
		return
	}
	x := t.emission(room)
	x.emitAll(finals)
	x.end()
}

func (x *emission) emitAll(finals []linear.Final) {
	for i := range finals {
		f := &finals[i]
		x.emit(f)
		if x.Err != nil && x.Failed("keep final %s", f.ID) {
			return
		}
		if f.Fate != linear.Lost {
			x.emitted[f.ID.Origin] = ordering.Ref{EntryID: f.ID, Hash: f.Hash}
		}
	}
}

// emit gives an entry its index, or emits it without one. An entry that has just this
// index already stays as it is.
func (x *emission) emit(f *linear.Final) {
	e := x.choose(f)
	if e != nil && e.place != nil && e.lines == 0 {
		x.now.others, x.changes = true, x.changes || e.move != OtherMove
	}
	switch {
	case e == nil: // it failed
	case e.final.Valid && uint64(e.final.Int64) == f.Index:
	case e.final.Valid:
		x.Fail(errors.New("it is emitted already, and otherwise"))
	case f.Index == 0:
		x.consume(f, e)
	case e.place == nil:
		x.Fail(errors.New("it takes no line, and so no index"))
	case f.Index != x.head+1:
		x.Fail(fmt.Errorf("its index is %d after %d", f.Index, x.head))
	default:
		x.show(f, e)
	}
}

// show moves a line from the tail to its index.
func (x *emission) show(f *linear.Final, e *stored) {
	was := e.place
	if e.hidden { // a tentative line that is shown has no twin
		x.shown += e.lines
		if twin, twinPlace := x.shownTwin(x.room, e.num, e.stamp); twin != 0 && !isFinal(twinPlace) {
			x.hide(twin, true)
			x.shown -= e.lines
			if bytes.Compare(twinPlace, was) < 0 {
				was = twinPlace // the same words were shown there
			}
		}
	}
	x.head = f.Index
	place := FinalPlace(f.Index)
	read := e.read || bytes.Compare(was, x.readTail) <= 0
	if read && (f.Index == 1 || bytes.Equal(x.readFinal, FinalPlace(f.Index-1))) {
		x.readFinal, x.moved, read = place, true, false
	}
	x.put(f, e, place, false, read)
	x.now.finals = append(x.now.finals, finalLine{uint64(e.num), f}) //nolint:gosec // SQLite counts from 1
}

// consume emits an entry without an index. Its line, if it has one, is hidden, and a
// repeat is shown instead unless the same words are shown already.
func (x *emission) consume(f *linear.Final, e *stored) {
	x.put(f, e, e.place, e.place != nil, false)
	x.now.others = x.now.others || e.place != nil
	if e.place == nil || e.hidden {
		return
	}
	x.shown -= e.lines
	twin, _ := x.shownTwin(x.room, e.num, e.stamp)
	if twin == 0 && e.stamp.client != nil && x.Find(`SELECT num FROM entries INDEXED BY lines_repeated
			WHERE room = ? AND stamp = ? AND payload = ? AND hidden = 1 AND final IS NULL ORDER BY place LIMIT 1`,
		args{x.room, e.stamp.client, e.stamp.payload}, &twin) {
		x.hide(twin, false)
		x.shown += e.lines
	}
}

func (x *emission) put(f *linear.Final, e *stored, place []byte, hidden, read bool) {
	if r := x.fresh[f.ID]; r != nil {
		r.emitted, r.place, r.hidden, r.read = f, place, hidden, read
		return
	}
	x.Exec(`UPDATE entries SET (place, was_read, `+finalColumns+`) = (?2, ?3, ?, ?, ?, ?, ?, ?, ?) WHERE num = ?1`,
		x.appendFinal(append(make(args, 0, 10), e.num, place, read), f)...)
	if hidden != e.hidden { // by itself, since SQLite rewrites every index that names a column which is set
		x.hide(e.num, hidden)
	}
}

const finalColumns = `final, fate, order_hash, epoch, term, leader, late`

// appendFinal appends the values of finalColumns; nil stands for a tentative entry.
func (t *writer) appendFinal(values args, f *linear.Final) args {
	if f == nil {
		return append(values, nil, nil, nil, nil, nil, nil, nil)
	}
	var fate, orderHash, leader any
	if f.Fate != 0 {
		fate = int(f.Fate)
	}
	if f.Index > 0 {
		orderHash = f.OrderHash[:]
	}
	if f.Leader != (ordering.Origin{}) {
		leader = t.origin(f.Leader)
	}
	return append(values, int64(f.Index), fate, orderHash, int64(f.Epoch), int64(f.Term), leader, f.Late)
}

// end stores the sums of the emission.
func (x *emission) end() {
	x.grown[x.room] = true
	for _, e := range x.emitted {
		x.Exec(`INSERT INTO emitted (room, origin, seq, hash) VALUES (?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET seq = excluded.seq, hash = excluded.hash WHERE excluded.seq > seq`,
			x.room, x.origin(e.Origin), int64(e.Seq), e.Hash[:])
	}
	x.count(x.room, x.shown)
	x.keepReading(x.readTail)
}

// keepReading stores how far people have read. For the tail this is the last line at or
// below upTo: a line that comes there later is unread, even when all others have become
// final.
func (x *emission) keepReading(upTo []byte) {
	tail := tailBegins
	if !bytes.Equal(upTo, tailBegins) {
		x.Find(`SELECT coalesce((SELECT place FROM entries INDEXED BY lines_shown
			WHERE room = ? AND hidden = 0 AND place > x'01' AND place <= ? ORDER BY place DESC LIMIT 1), x'01')`,
			args{x.room, upTo}, &tail)
	}
	if x.moved || !bytes.Equal(tail, x.readTail) {
		x.Exec(`UPDATE rooms SET read_final = ?, read_tail = ? WHERE num = ?`, x.readFinal, tail, x.room)
	}
}

// markRead notes that people have read up to a place. The line that had this place may
// have another by now.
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
		}
	}
	if final := FinalPlace(min(index, x.head)); index > 0 && bytes.Compare(final, x.readFinal) > 0 {
		x.readFinal, x.moved = final, true
	}
	x.keepReading(tail)
}

// indexOf returns the index of a line that was in the tail, 0 when it was emitted
// without one. A line that is still in the tail stands behind the whole final list: for
// it this is the head.
func (x *emission) indexOf(id ordering.EntryID) uint64 {
	var final sql.NullInt64
	x.Find(`SELECT final FROM entries WHERE room = ? AND origin = (`+findOrigin+`) AND seq = ? ORDER BY branch`,
		args{x.room, id.Origin.Bytes(), query.Number(id.Seq)}, &final)
	if !final.Valid {
		return x.head
	}
	return uint64(final.Int64)
}

const installEntries = 64 // of a chain read at a time by install; at most 5 MiB

// install takes over a snapshot with the final list up to it.
func (t *writer) install(room int64, in *control.Install) {
	if len(in.Order) != len(in.Hashes) || len(in.Order) != len(in.Entries) {
		t.Fail(errors.New("its order and its hashes differ in length"))
		return
	}
	t.Exec(`DELETE FROM control WHERE room = ?`, room)
	replace := in.Saved.Replace()
	t.keepControl(room, &replace, in.Mark, nil)
	x := t.emission(room)
	for i, l := range in.Order {
		x.emit(&linear.Final{
			ID: l.EntryID, Hash: in.Entries[i], Fate: linear.Shown, Index: in.First + uint64(i), OrderHash: in.Hashes[i], Source: l.Source,
		})
		if t.Failed("keep final %s", l.EntryID) {
			return
		}
	}
	for _, e := range in.Emitted {
		x.consumeChain(e)
		if t.Failed("emit chain %s up to %d", ordering.OriginTag(e.Origin), e.Seq) {
			return
		}
	}
	x.end()
}

// consumeChain emits the rest of a chain up to its tip without an index.
func (x *emission) consumeChain(tip ordering.Ref) {
	origin := x.origin(tip.Origin)
	x.follow(origin, tip)
	var done uint64
	x.Find(`SELECT seq FROM emitted WHERE room = ? AND origin = ?`, args{x.room, origin}, &done)
	for done < tip.Seq {
		var emitted int
		x.Find(`SELECT count(final) FROM entries WHERE room = ? AND origin = ? AND branch = 0 AND seq BETWEEN ? AND ?`,
			args{x.room, origin, query.Number(done + 1), query.Number(min(done+installEntries, tip.Seq-1))}, &emitted)
		if emitted == installEntries { // as most are: they need not be read
			done += installEntries
			continue
		}
		entries := query.FindAll(x.Writer, `SELECT `+packed.Bytes+` FROM entries e WHERE room = ? AND origin = ? AND branch = 0 AND seq BETWEEN ? AND ? ORDER BY seq LIMIT ?`,
			args{x.room, origin, query.Number(done + 1), query.Number(tip.Seq), installEntries}, query.OneEntry)
		if len(entries) == 0 || entries[0].Seq != done+1 {
			x.Fail(fmt.Errorf("entry %d is not here", done+1))
			return
		}
		for _, e := range entries {
			if e.Seq != done+1 {
				break
			}
			f := linear.Final{ID: e.ID(), Hash: e.Hash()}
			if !e.Kind.IsLine() {
				f.Fate = linear.Silent
			}
			if at := x.choose(&f); at != nil && !at.final.Valid {
				x.consume(&f, at)
			}
			done = e.Seq
			x.emitted[tip.Origin] = e.Ref()
		}
	}
}
