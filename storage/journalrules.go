package storage

import (
	"context"

	"tertulia/internal/wallclock"
	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/query"
)

// This file decides which writes may go into the journal. All others go directly to the database.
//
// A write is "routine" if it only appends to chains, the final list, the control log and the authors. It contains no fork,
// duplicate, edit, file, link preview, forwarded or disappearing message, or setting. Such a write can go to the
// journal, because it cannot fail validation in the database later, and its rows can be served without a query.

// fitsJournal reports whether encodeEntry stores all of l. The journal's format of a line is frozen, so a line that
// uses any other field must go directly to the database.
func (l *Line) fitsJournal() bool {
	return !l.Changes && l.File == nil && l.Forwarded == "" && l.LinkWords == ""
}

// maxLookups limits how many finals of a routine write may need a database lookup for their entry.
const maxLookups = 512

// tailCache caches the ends of each room's chains and final list as they will be once the journal is flushed.
// Each value is loaded from the database on first use, which is safe because no journal record can have
// changed it before then. A non-routine write invalidates the cache.
type tailCache struct {
	db     query.Reader
	stamps *stampFilter
	clock  *wallclock.Clock
	last   int64 // highest entry row number; 0 if not loaded yet
	rooms  map[ordering.RoomID]*roomEnd
}

// roomEnd holds the ends of a room's final list and chains.
type roomEnd struct {
	id     ordering.RoomID
	head   uint64 // last index of the final list
	chains map[ordering.Origin]*chainEnd
}

// chainEnd is the cached state of the end of one chain.
type chainEnd struct {
	forked    bool
	last      uint64      // highest seq
	emitted   uint64      // highest seq emitted by a journal record
	tentative []tentative // journaled entries after emitted, ending at seq last
}

// tentative is an entry that is not emitted.
type tentative struct {
	num  int64
	line bool
}

func newTailCache(db query.Reader, s *stampFilter, clock *wallclock.Clock) *tailCache {
	return &tailCache{db: db, stamps: s, clock: clock, rooms: make(map[ordering.RoomID]*roomEnd)}
}

// take applies a routine write to the cache and returns its journal record and line changes. It returns nils
// if w is not routine.
func (f *tailCache) take(w *Write) (*record, *lineDelta) {
	changesRoom := w.Meta != nil || w.Install != nil
	marksRead := w.ReadTo != nil || len(w.Read) > 0 || len(w.ReadEntries) > 0
	hasOtherData := len(w.Opened) > 0 || len(w.Keys) > 0 || len(w.Put) > 0
	if changesRoom || marksRead || hasOtherData {
		return nil, nil
	}
	room, err := f.room(w.Room)
	if err != nil {
		return nil, nil
	}
	r := &record{w, f.last + 1, f.clock.Now().UnixMilli()}
	n := &lineDelta{}
	if !f.takeEntries(room, w.Entries, n) || !f.takeFinals(room, w.Finals, n) {
		return nil, nil
	}
	return r, n
}

func (f *tailCache) takeEntries(room *roomEnd, entries []Entry, n *lineDelta) bool {
	run := 0 // entries seen in the current run
	for i := range entries {
		x, e := &entries[i], entries[i].Entry
		c := f.chain(room, e.Origin)
		extendsChain := c != nil && e.Seq == c.last+1 && e.Room == room.id
		if !extendsChain || x.Beside || x.Record != nil {
			return false
		}
		if run > 0 && e.Origin != entries[i-1].Entry.Origin { // a run has a single origin
			return false
		}
		run++
		if x.Run == run && run <= ordering.MaxRunEntries {
			run = 0
		} else if x.Run != 0 {
			return false
		}
		f.last++
		c.last = e.Seq
		c.tentative = append(c.tentative, tentative{f.last, x.Line != nil})
		if x.Line == nil {
			continue
		}
		if x.Expiry != nil || x.UnreadOnceOpened || !x.Line.fitsJournal() {
			return false
		}
		if f.refersToRepeat(room.id, x.Line) {
			return false
		}
		if !f.stamps.addNew(f.db, room, stampOf(e.Client, x.Line)) {
			return false
		}
		n.lines = append(n.lines, rowOf(f.last, x))
	}
	return run == 0
}

func (f *tailCache) takeFinals(room *roomEnd, finals []linear.Final, n *lineDelta) bool {
	lookups := 0
	for i := range finals {
		x := &finals[i]
		c := f.chain(room, x.ID.Origin)
		if c == nil || x.ID.Seq <= c.emitted || x.ID.Seq > c.last {
			return false
		}
		c.emitted = x.ID.Seq
		var e tentative
		if later := c.last - x.ID.Seq; later < uint64(len(c.tentative)) {
			at := len(c.tentative) - 1 - int(later)
			e = c.tentative[at]
			c.tentative = c.tentative[at+1:]
		} else if lookups < maxLookups {
			lookups++
			e = f.lookUp(room.id, x.ID)
		}
		silent := !e.line && x.Fate == linear.Silent && x.Index == 0
		switch {
		case e.line && x.Fate == linear.Shown && x.Index == room.head+1:
			room.head++
			n.finals = append(n.finals, finalLine{uint64(e.num), x})
		case e.num == 0 || !silent:
			return false
		}
	}
	return true
}

func (f *tailCache) room(id ordering.RoomID) (_ *roomEnd, err error) {
	if r := f.rooms[id]; r != nil {
		return r, nil
	}
	if f.last == 0 {
		const text = `SELECT coalesce(max(num), 0) FROM entries`
		f.last, err = query.First(context.Background(), f.db, "newest entry", text, nil, query.OneColumn[int64])
		if err != nil {
			return nil, err
		}
	}
	r := &roomEnd{id: id, chains: make(map[ordering.Origin]*chainEnd)}
	r.head, err = newestIndex(context.Background(), f.db, id)
	f.rooms[id] = r
	return r, err
}

// chain returns the end of o's chain, or nil if the chain has forked or cannot be read.
func (f *tailCache) chain(room *roomEnd, o ordering.Origin) *chainEnd {
	if c := room.chains[o]; c != nil {
		return c
	}
	const text = `SELECT (SELECT max(seq) FROM entries ` + ofOrigin + `),
		EXISTS (SELECT 1 FROM entries INDEXED BY entries_beside ` + ofOrigin + `AND branch > 0)`
	values := args{room.id[:], o.Bytes()}
	columns := func(c *chainEnd) []any { return []any{(*query.Unsigned)(&c.last), &c.forked} }
	c, err := query.First(context.Background(), f.db, "end of a chain", text, values, columns)
	if err != nil || c.forked {
		return nil
	}
	room.chains[o] = &c
	return &c
}

// lookUp finds a tentative entry in the database. It returns the zero value on error, or if the entry is
// missing, emitted, hidden or modifies another line.
func (f *tailCache) lookUp(room ordering.RoomID, id ordering.EntryID) tentative {
	e, _ := query.First(context.Background(), f.db, "entry", `SELECT num, place IS NOT NULL FROM entries `+ofOrigin+
		`AND seq = ?3 AND final IS NULL AND hidden = 0 AND about IS NULL`,
		args{room[:], id.Origin.Bytes(), query.Number(id.Seq)}, func(e *tentative) []any {
			return []any{&e.num, &e.line}
		})
	return e
}
