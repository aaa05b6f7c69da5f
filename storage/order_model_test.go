package storage

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// modelEntry is an entry as the naive model of a room keeps it.
type modelEntry struct {
	id       ordering.EntryID
	hash     ordering.Hash
	stamp    linear.Digest
	text     string
	line     bool
	readable bool
	emitted  bool
	final    linear.Final // once emitted
	read     bool         // of one in the final list
	quiet    bool         // read from the beginning
	changes  *ordering.EntryID
	stranded bool   // it changes a line that was hidden while no copy of it was shown
	tail     []byte // its place in the tail
}

func (e *modelEntry) place() []byte {
	if e.final.Index > 0 {
		return FinalPlace(e.final.Index)
	}
	return e.tail
}

// model is a room that looks at all its entries for every question.
type model struct {
	entries  []*modelEntry
	head     uint64
	hash     ordering.Hash
	readTail []byte
	emitted  map[ordering.Origin]ordering.Ref
}

func (m *model) twins(e *modelEntry) (all []*modelEntry) {
	for _, o := range m.entries {
		if o != e && (o.changes == nil) == (e.changes == nil) && o.line && o.readable && e.readable && e.stamp != (linear.Digest{}) && o.stamp == e.stamp {
			all = append(all, o)
		}
	}
	return all
}

func (m *model) shown(e *modelEntry) bool {
	if !e.line || e.emitted {
		return e.final.Index > 0
	}
	for _, o := range m.twins(e) {
		if o.final.Index > 0 || !o.emitted && bytes.Compare(o.tail, e.tail) < 0 {
			return false
		}
	}
	return true
}

// visible returns the shown lines in the order of their places.
func (m *model) visible() (all []*modelEntry) {
	for _, e := range m.entries {
		if m.shown(e) {
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, b *modelEntry) int { return bytes.Compare(a.place(), b.place()) })
	return all
}

// read returns those that are read, and do not change others.
func (m *model) read() []*modelEntry {
	return slices.DeleteFunc(m.visible(), func(e *modelEntry) bool { return e.changes != nil })
}

// changed reports whether a line that can be read changes e.
func (m *model) changed(e *modelEntry) bool {
	return slices.ContainsFunc(m.visible(), func(o *modelEntry) bool { return o.changes != nil && o.readable && *o.changes == e.id })
}

// redirect points each change of a hidden line at the shown copy of that line.
func (m *model) redirect() {
	for _, e := range m.entries {
		if e.changes == nil || !e.readable || !m.shown(e) {
			continue
		}
		target := m.entries[slices.IndexFunc(m.entries, func(o *modelEntry) bool { return o.id == *e.changes })]
		if m.shown(target) || e.stranded {
			continue
		}
		copies := slices.DeleteFunc(m.visible(), func(o *modelEntry) bool { return !slices.Contains(m.twins(target), o) })
		e.stranded = len(copies) == 0
		if !e.stranded {
			e.changes = &copies[len(copies)-1].id
		}
	}
}

// mayBeChanged reports whether a stranded change names e or a copy of e. That change follows to the shown copy only if another
// line names its target later.
func (m *model) mayBeChanged(e *modelEntry) bool {
	return slices.ContainsFunc(m.entries, func(o *modelEntry) bool {
		isTarget := func(line *modelEntry) bool { return line.id == *o.changes }
		return o.stranded && (isTarget(e) || slices.ContainsFunc(m.twins(e), isTarget))
	})
}

func (m *model) unread() (n uint64) {
	for _, e := range m.read() {
		if e.emitted && !e.read || !e.emitted && !e.quiet && bytes.Compare(e.tail, m.readTail) > 0 {
			n++
		}
	}
	return n
}

func (m *model) emit(e *modelEntry, f linear.Final) {
	wasShown := m.shown(e)
	if f.Index > 0 {
		e.read = e.quiet || m.isRead(cmp.Or(m.tentativeTwin(e), e))
		m.head, m.hash = f.Index, f.OrderHash
	}
	e.emitted, e.final = true, f
	if twin := m.tentativeTwin(e); wasShown && twin != nil {
		m.inherit(twin, e)
	}
	m.emitted[e.id.Origin] = ordering.Ref{EntryID: ordering.EntryID{Origin: e.id.Origin, Seq: e.id.Seq}, Hash: e.hash}
}

// isRead reports whether a line is read, or was when it was last tentative.
func (m *model) isRead(e *modelEntry) bool { return e.quiet || bytes.Compare(e.tail, m.readTail) <= 0 }

// tentativeTwin returns the shown tentative copy of e's message, or nil.
func (m *model) tentativeTwin(e *modelEntry) *modelEntry {
	for _, o := range m.twins(e) {
		if m.shown(o) && !o.emitted {
			return o
		}
	}
	return nil
}

// inherit gives e the read state of the copy that it replaces.
func (m *model) inherit(e, replaced *modelEntry) {
	e.quiet = e.quiet || m.isRead(replaced)
	if !e.quiet {
		m.keepUnread(e)
	}
}

// deduplicate lets the new or newly readable line e replace twin, which was the shown copy, if e sorts first.
func (m *model) deduplicate(e, twin *modelEntry) {
	if twin != nil && !e.emitted && bytes.Compare(e.tail, twin.tail) < 0 {
		m.inherit(e, twin)
	}
}

// keepUnread prepares for a new line, which is unread wherever it stands.
func (m *model) keepUnread(e *modelEntry) {
	if bytes.Compare(e.tail, m.readTail) > 0 {
		return
	}
	for _, o := range m.visible() {
		o.quiet = o.quiet || o != e && !o.emitted && bytes.Compare(o.tail, m.readTail) <= 0
	}
	m.readTail = tailBegins
}

// settle moves the mark in the tail to a line that stands there.
func (m *model) settle(upTo []byte) {
	m.readTail = tailBegins
	for _, e := range m.visible() {
		if !e.emitted && bytes.Compare(e.tail, upTo) <= 0 {
			m.readTail = e.tail
		}
	}
}

func (m *model) markRead(to []byte) {
	index := m.head
	upTo := m.readTail
	if isFinal(to) {
		index = indexAt(to)
	} else {
		for _, e := range m.entries {
			if e.id == idAt(to) && e.emitted {
				index = e.final.Index
			}
		}
		if bytes.Compare(to, upTo) > 0 {
			upTo = to
		}
	}
	for _, e := range m.entries {
		if e.final.Index > 0 && e.final.Index <= index {
			e.read = true
		}
	}
	m.settle(upTo)
}

// play drives a store and the model with the same random writes.
type play struct {
	t       *testing.T
	r       *rand.Rand
	s       *reopening
	m       *model
	room    ordering.RoomID
	authors []*author
	places  [][]byte // that lines ever had
	hides   int      // percent of lines that take no index
	routine bool     // the next write brings no repeat, and changes or hides no line

	remembered int // answers from memory
}

func newPlay(t *testing.T, seed uint64) *play {
	room := testRoom(1)
	p := &play{
		t: t, r: rand.New(rand.NewPCG(seed, 2)), s: openAgain(t), room: room, hides: []int{30, 90}[seed%2],
		m: &model{hash: ordering.Hash(room), readTail: tailBegins, emitted: map[ordering.Origin]ordering.Ref{}},
	}
	for i := range uint64(4) {
		p.authors = append(p.authors, newAuthor(i, room))
	}
	return p
}

// add makes an entry of any kind and gives it to the model.
func (p *play) add() Entry {
	a := p.authors[p.r.IntN(len(p.authors))]
	ts := 1 + p.r.Uint64N(60)
	e := &modelEntry{text: fmt.Sprint(len(p.m.entries)), line: true, readable: true}
	var x Entry
	switch kind := p.r.IntN(10); {
	case kind == 0:
		x = a.sealRun(Entry{Entry: a.entry(ts, ordering.KindNull, nil, "")})[0]
		e.line, e.readable = false, false
	case kind < 6:
		said := fmt.Sprint(p.r.IntN(8))
		if p.routine {
			said = "only " + e.text
		}
		x = a.handed(ts, seed(50), said, said)
		x.Line.Text = e.text
		e.stamp = linear.DigestOf(x.Entry.Client)
	default:
		x = a.say(ts, e.text)
	}
	if e.line && chance(p.r, 20) {
		x.Line = &Line{KeyID: ordering.KeyID{7}}
		e.readable = false
	}
	if e.line && len(p.m.entries) > 0 && chance(p.r, 20) && !p.routine {
		id := p.m.entries[p.r.IntN(len(p.m.entries))].id
		e.changes, x.Line.Changes = &id, true
		if e.readable {
			x.Line.ReplyTo = &id
		}
	}
	x.Quiet = chance(p.r, 20)
	e.quiet = x.Quiet || e.changes != nil
	e.id, e.hash, e.tail = x.Entry.ID(), x.Entry.Hash(), tailPlace(x.Entry.Key())
	if e.line && !e.quiet && !slices.ContainsFunc(p.m.twins(e), p.m.shown) {
		p.m.keepUnread(e)
	}
	twin := p.m.tentativeTwin(e)
	p.m.entries = append(p.m.entries, e)
	p.m.deduplicate(e, twin)
	if e.line {
		p.places = append(p.places, e.tail)
	}
	return x
}

// emit makes the next entry of some chain final.
func (p *play) emit() (linear.Final, bool) {
	a := p.authors[p.r.IntN(len(p.authors))]
	for _, e := range p.m.entries {
		if e.id.Origin != a.origin || e.emitted {
			continue
		}
		f := linear.Final{
			ID: e.id, Hash: e.hash, Fate: linear.Silent,
			Source: ordering.Source{Epoch: p.r.Uint64N(3), Term: p.r.Uint64N(9), Late: chance(p.r, 20), Leader: p.authors[p.r.IntN(2)].origin},
		}
		if e.line {
			f.Fate = linear.Shown
			if chance(p.r, p.hides) && !p.routine {
				f.Fate = []linear.Fate{linear.Repeat, linear.Void}[p.r.IntN(2)]
			}
		}
		if f.Fate == linear.Shown {
			f.Index, f.OrderHash = p.m.head+1, ordering.NextOrderHash(p.m.hash, e.hash)
			p.places = append(p.places, FinalPlace(f.Index))
		}
		p.m.emit(e, f)
		return f, true
	}
	return linear.Final{}, false
}

// open makes an unreadable line readable.
func (p *play) open() (Opened, bool) {
	for _, e := range p.m.entries {
		if e.line && !e.readable && chance(p.r, 30) {
			readable := *e
			readable.readable = true
			twin := p.m.tentativeTwin(&readable)
			e.readable = true
			p.m.deduplicate(e, twin)
			return Opened{ID: e.id, Line: Line{Sender: "Ana", Text: e.text, Readable: true, ReplyTo: e.changes, Changes: e.changes != nil}}, true
		}
	}
	return Opened{}, false
}

// next returns a write that the model has taken.
func (p *play) next() *Write {
	w := &Write{Room: p.room}
	switch {
	case chance(p.r, 15) && len(p.places) > 0:
		w.ReadTo = p.places[p.r.IntN(len(p.places))]
		p.m.markRead(w.ReadTo)
	case chance(p.r, 15) && !p.routine:
		if o, ok := p.open(); ok {
			w.Opened = []Opened{o}
		}
	default:
		for range p.r.IntN(4) {
			w.Entries = append(w.Entries, p.add())
		}
		upTo := p.m.readTail
		for range p.r.IntN(4) {
			if f, ok := p.emit(); ok {
				w.Finals = append(w.Finals, f)
			}
		}
		if len(w.Finals) > 0 {
			p.m.settle(upTo)
		}
	}
	return w
}

func (p *play) step() {
	w := p.next()
	p.m.redirect()
	before := p.lines()
	p.s.write(w)
	if now := linesBefore(p.lines(), w.From()); !slices.EqualFunc(now, linesBefore(before, w.From()), func(a, b Row) bool { return reflect.DeepEqual(a, b) }) {
		p.t.Fatalf("a write changed lines before %x:\nwas %+v\nnow %+v", w.From(), before, now)
	}
}

func (p *play) lines() []Row {
	rows, err := page(p.t, p.s.Store, p.room)
	if err != nil {
		p.t.Fatal(err)
	}
	return rows
}

// linesBefore returns the lines before a place, all where it is nil.
func linesBefore(rows []Row, place []byte) []Row {
	return slices.DeleteFunc(rows, func(r Row) bool { return place != nil && bytes.Compare(r.Place(), place) >= 0 })
}

func (p *play) check(what string) {
	p.t.Helper()
	ctx := p.t.Context()
	want, read := p.m.visible(), p.m.read()
	rows, err := page(p.t, p.s.Store, p.room)
	if err != nil || len(rows) != len(read) {
		p.t.Fatalf("%s: %d lines, %v; want %d", what, len(rows), err, len(read))
	}
	for i, e := range read {
		row := rows[i]
		text := e.text
		if !e.readable {
			text = ""
		}
		f := linear.Final{ID: e.id, Hash: e.hash, Index: e.final.Index, Fate: e.final.Fate, OrderHash: e.final.OrderHash, Source: e.final.Source}
		isChangeWrong := row.Changed != p.m.changed(e) && !p.m.mayBeChanged(e)
		if row.Line.Text != text || row.Final != f || !bytes.Equal(row.Place(), e.place()) || row.Hidden || isChangeWrong {
			p.t.Fatalf("%s: line %d is %+v\nwant %+v", what, i, row, e)
		}
	}
	p.compareWithDisk(what)
	total, unread, err := p.s.Counts(ctx, p.room)
	if err != nil || total != uint64(len(read)) || unread != p.m.unread() {
		p.t.Fatalf("%s: total %d, unread %d, %v; want %d and %d", what, total, unread, err, len(read), p.m.unread())
	}
	n := int(p.m.head)
	list, err := p.s.Listed(ctx, p.room, 0, MaxListed)
	if err != nil || len(list) != n {
		p.t.Fatalf("%s: a final list of %d, %v; want %d", what, len(list), err, n)
	}
	recent, err := p.s.Recent(ctx, p.room)
	if err != nil || len(recent) != n {
		p.t.Fatalf("%s: %d recent finals, %v; want %d", what, len(recent), err, n)
	}
	var restored []linear.Recent
	for e, err := range p.s.Restore(ctx, p.room, 0) {
		if err != nil {
			p.t.Fatalf("%s: restore: %v", what, err)
		}
		if e.Recent.Index > 0 {
			restored = append(restored, e.Recent)
		}
	}
	slices.SortFunc(restored, func(a, b linear.Recent) int { return cmp.Compare(a.Index, b.Index) })
	if !slices.Equal(restored, recent) {
		p.t.Fatalf("%s: restored finals %+v; want %+v", what, restored, recent)
	}
	for i, e := range want[:n] {
		if r := (linear.Recent{Index: e.final.Index, ID: e.id, Stamp: e.stamp, OrderHash: e.final.OrderHash}); recent[i] != r || list[i] != (ordering.Listed{EntryID: e.id, Source: e.final.Source}) {
			p.t.Fatalf("%s: final %d is %v, %+v; want %+v", what, i, list[i], recent[i], r)
		}
	}
	if index, hash, err := p.s.head(ctx, p.room); err != nil || index != p.m.head || hash != p.m.hash {
		p.t.Fatalf("%s: head %d, %s, %v; want %d, %s", what, index, hash, err, p.m.head, p.m.hash)
	}
	emitted, err := p.s.Emitted(ctx, p.room)
	if err != nil || len(emitted) != len(p.m.emitted) {
		p.t.Fatalf("%s: %d emitted chains, %v; want %d", what, len(emitted), err, len(p.m.emitted))
	}
	for _, e := range emitted {
		if p.m.emitted[e.Origin] != e {
			p.t.Fatalf("%s: emitted %+v, want %+v", what, e, p.m.emitted[e.Origin])
		}
	}
}

// compareWithDisk checks that those who follow the room get from memory what they would get from the disk.
func (p *play) compareWithDisk(what string) {
	p.t.Helper()
	after, limit := p.r.Uint64N(uint64(len(p.m.entries))+2), 1+p.r.IntN(20)
	for _, q := range []struct {
		name   string
		read   func(context.Context, ordering.RoomID, uint64, int) ([]Row, error)
		memory func(ordering.RoomID, uint64, int) ([]Row, bool)
	}{{"new", p.s.Since, p.s.lineCache.since}, {"final", p.s.Finals, p.s.lineCache.finals}} {
		got, known := q.memory(p.room, after, limit)
		if !known {
			continue
		}
		p.remembered++
		memory := p.s.lineCache.rooms
		p.s.lineCache.reset()
		want, err := q.read(p.t.Context(), p.room, after, limit)
		p.s.lineCache.rooms = memory
		if err != nil || len(got) != len(want) || len(got) > 0 && !reflect.DeepEqual(got, want) {
			p.t.Fatalf("%s: %s lines after %d from memory: %+v\nwant %+v, %v", what, q.name, after, got, want, err)
		}
	}
}

func TestTheFinalListAgreesWithANaiveModel(t *testing.T) {
	testenv.Slow(t)
	remembered := 0
	defer func() {
		if remembered == 0 {
			t.Error("nothing came from memory")
		}
	}()
	for seed := range uint64(13) {
		p := newPlay(t, seed)
		for step := range 90 {
			p.routine = seed >= 10 && chance(p.r, 80)
			p.step()
			if chance(p.r, 3) {
				p.s.restart()
			}
			p.check(fmt.Sprintf("seed %d, step %d", seed, step))
		}
		remembered += p.remembered
		for _, e := range p.m.entries {
			if !e.line {
				continue
			}
			r, err := p.s.Find(t.Context(), p.room, ordering.OriginTag(e.id.Origin), e.id.Seq)
			if err != nil || r.Hidden == p.m.shown(e) || r.Final.Fate != e.final.Fate || r.Final.Late != e.final.Late {
				t.Fatalf("seed %d: %+v, %v; want %+v", seed, r, err, e)
			}
		}
	}
}
