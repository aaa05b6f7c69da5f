package storage

import (
	"errors"
	"fmt"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// emission appends entries to a room's final list within one transaction. It preserves each line's read state
// (readstate.go).
type emission struct {
	*writer
	room      int64
	head      uint64 // last index of the final list
	readFinal []byte // read position in the final list
	seenFinal []byte // the last final line that the user has seen
	readTail  []byte // read position among the tentative lines
	moved     bool   // a read position has changed
	shown     int    // change in the count of shown lines
	emitted   map[ordering.Origin]ordering.Ref
	fresh     map[ordering.EntryID]*newRow // rows not inserted yet
	ahead     map[int64]readAhead          // by origin; see take
}

func (t *writer) emission(room int64) *emission {
	x := &emission{writer: t, room: room, emitted: map[ordering.Origin]ordering.Ref{}, ahead: map[int64]readAhead{}}
	var place []byte
	if t.Find(`SELECT place FROM entries INDEXED BY lines_shown
		WHERE room = ? AND hidden = 0 AND place < x'01' ORDER BY place DESC LIMIT 1`, args{room}, &place) {
		x.head = indexAt(place)
	}
	t.Find(`SELECT read_final, seen_final, read_tail FROM rooms WHERE num = ?`, args{room},
		&x.readFinal, &x.seenFinal, &x.readTail)
	return x
}

func (t *writer) storeFinals(room int64, finals []linear.Final) {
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

// emit finalizes the entry of f, with an index if f has one. It is idempotent.
func (x *emission) emit(f *linear.Final) {
	e := x.choose(f)
	if e != nil && e.place != nil && e.lines == 0 {
		x.delta.invalidates, x.changes = true, x.changes || e.move != OtherMove
	}
	switch {
	case e == nil: // choose has recorded the error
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

// show moves a tentative line to its index in the final list.
func (x *emission) show(f *linear.Final, e *stored) {
	was, flag := e.place, e.read
	if e.hidden { // only a hidden line can have a shown duplicate
		x.shown += e.lines
		if twin, twinPlace := x.shownDuplicate(x.room, e.num, e.stamp); twin != 0 && !isFinal(twinPlace) {
			x.hide(twin, true)
			x.shown -= e.lines
			was = twinPlace // the user knows the message as the duplicate, so its read state counts
			if flag == flagNone {
				flag = x.inheritedFlag(twin)
			}
		}
	}
	x.head = f.Index
	read := x.carryReadState(was, flag, f.Index)
	x.put(f, e, FinalPlace(f.Index), false, read)
	x.delta.finals = append(x.delta.finals, finalLine{uint64(e.num), f})
}

// consume emits an entry without an index and hides its line, if any. If that leaves no copy of the message
// shown, a tentative duplicate is unhidden.
func (x *emission) consume(f *linear.Final, e *stored) {
	x.put(f, e, e.place, e.place != nil, e.read)
	x.delta.invalidates = x.delta.invalidates || e.place != nil
	if e.place == nil || e.hidden {
		return
	}
	x.shown -= e.lines
	twin, _ := x.shownDuplicate(x.room, e.num, e.stamp)
	if twin == 0 && e.stamp.client != nil && x.Find(`SELECT num FROM entries INDEXED BY lines_repeated
			WHERE room = ? AND stamp = ? AND payload = ? AND hidden = 1 AND final IS NULL ORDER BY place LIMIT 1`,
		args{x.room, e.stamp.client, e.stamp.payload}, &twin) {
		x.hide(twin, false)
		x.inheritReadState(x.room, twin, e.num)
		x.shown += e.lines
	}
}

func (x *emission) put(f *linear.Final, e *stored, place []byte, hidden bool, read readFlag) {
	if r := x.fresh[f.ID]; r != nil {
		r.emitted = f
		r.place = place
		r.hidden = hidden
		r.read = read
		return
	}
	x.Exec(updateFinal, x.appendFinal(append(make(args, 0, 10), e.num, place, int(read)), f)...)
	if hidden != e.hidden { // updated separately: SQLite rewrites every index on an assigned column
		x.hide(e.num, hidden)
	}
}

const finalColumns = `final, fate, order_hash, epoch, term, leader, late`

var updateFinal = `UPDATE entries SET (place, was_read, ` + finalColumns + `)
	= (?2, ?3, ` + placeholders(finalColumns) + `) WHERE num = ?1`

// appendFinal appends the values of finalColumns. f is nil for a tentative entry.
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

// end stores the accumulated chain tips, line count and read positions.
func (x *emission) end() {
	x.grown[x.room] = true
	for _, e := range x.emitted {
		x.Exec(`INSERT INTO emitted (room, origin, seq, hash) VALUES (?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET seq = excluded.seq, hash = excluded.hash WHERE excluded.seq > seq`,
			x.room, x.origin(e.Origin), int64(e.Seq), e.Hash[:])
	}
	x.count(x.room, x.shown)
	x.storeReadPositions(x.readTail)
}

const installEntries = 64 // entries that install reads at a time; at most 5 MiB

// install stores a control log snapshot and extends the final list up to it.
func (t *writer) install(room int64, in *control.Install) {
	if len(in.Order) != len(in.Hashes) || len(in.Order) != len(in.Entries) {
		t.Fail(errors.New("its order and its hashes differ in length"))
		return
	}
	t.Exec(`DELETE FROM control WHERE room = ?`, room)
	replace := in.Saved.Replace()
	t.storeControl(room, &replace, in.Mark, nil)
	x := t.emission(room)
	for i, l := range in.Order {
		x.emit(&linear.Final{
			ID:        l.EntryID,
			Hash:      in.Entries[i],
			Fate:      linear.Shown,
			Index:     in.First + uint64(i),
			OrderHash: in.Hashes[i],
			Source:    l.Source,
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

// consumeChain emits, without an index, all entries up to tip that are not emitted yet.
func (x *emission) consumeChain(tip ordering.Ref) {
	origin := x.origin(tip.Origin)
	x.follow(origin, tip)
	var done uint64
	x.Find(`SELECT seq FROM emitted WHERE room = ? AND origin = ?`, args{x.room, origin}, &done)
	for done < tip.Seq {
		var emitted int
		x.Find(`SELECT count(final) FROM entries WHERE room = ? AND origin = ? AND branch = 0 AND seq BETWEEN ? AND ?`,
			args{x.room, origin, query.Number(done + 1), query.Number(min(done+installEntries, tip.Seq-1))}, &emitted)
		if emitted == installEntries { // common case: all are emitted already, so skip reading them
			done += installEntries
			continue
		}
		const text = `SELECT ` + packed.Bytes + ` FROM entries e
			WHERE room = ? AND origin = ? AND branch = 0 AND seq BETWEEN ? AND ? ORDER BY seq LIMIT ?`
		values := args{x.room, origin, query.Number(done + 1), query.Number(tip.Seq), installEntries}
		entries := query.FindAll(x.Writer, text, values, query.OneEntry)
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
