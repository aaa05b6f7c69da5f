package storage

import (
	"container/heap"
	"context"
	"errors"
	"fmt"
	"iter"
	"maps"
	"math"
	"runtime"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

const (
	restoreEntries = 256 // entries that Restore reads at a time; at most 17 MiB

	// A cursor prefetches one run at first and doubles that each time, up to maxAhead. This is cheap both for
	// small requests in a large room and for a peer that is far behind.
	maxAhead = 64

	maxForkedRuns = 1 << 16 // runs on fork branches returned per origin
)

// accepted is an entry with its row number, which increases in acceptance order.
type accepted struct {
	num int64
	Entry
}

// Restored is an entry returned by Restore. Recent is set only if the entry is among the last linear.Window
// finals; otherwise Recent.Index is 0.
type Restored struct {
	Entry  *ordering.Entry
	Run    int  // as in Entry
	Beside bool // as in Entry
	Recent linear.Recent
}

// Restore yields the room's signed entries in acceptance order, starting after the given Outline.UpTo. It
// reads in bounded batches, so it may include entries committed during the iteration.
func (s *Store) Restore(ctx context.Context, room ordering.RoomID, after uint64) iter.Seq2[Restored, error] {
	return func(yield func(Restored, error) bool) {
		reading, stop := context.WithCancel(ctx)
		parts := make(chan chan restoredPart, min(runtime.GOMAXPROCS(0), readConns-1)) // batches are prefetched in parallel
		go s.restore(reading, room, query.Number(after), parts)
		defer func() {
			stop()
			for part := range parts { // wait for all reader goroutines
				<-part
			}
		}()
		for next := range parts {
			part := <-next
			for _, r := range part.entries {
				if !yield(r, nil) {
					return
				}
			}
			if part.err != nil {
				yield(Restored{}, part.err)
				return
			}
		}
	}
}

type restoredPart struct {
	entries []Restored
	err     error
}

// restore starts a goroutine for each batch of restoreEntries entries and sends their result channels to
// parts in acceptance order. The last result may be an error.
func (s *Store) restore(ctx context.Context, room ordering.RoomID, after int64, parts chan<- chan restoredPart) {
	defer close(parts)
	old, err := s.beforeRecent(ctx, room)
	for {
		var upTo int64
		if err == nil {
			const text = `SELECT coalesce(max(num), 0) FROM
				(SELECT num FROM entries INDEXED BY entries_room
				WHERE room = ` + roomNum + ` AND num > ?2 ORDER BY num LIMIT ?3)`
			values := args{room[:], after, restoreEntries}
			upTo, err = query.First(ctx, s.noFlush, "numbers of entries", text, values, query.OneColumn[int64])
		}
		if err == nil && upTo == 0 {
			return
		}
		part := make(chan restoredPart, 1)
		parts <- part
		if err != nil {
			part <- restoredPart{err: err}
			return
		}
		go func(after int64) {
			const selectEntries = `SELECT run, branch > 0, iif(final > ?4, final, 0), iif(final > ?4, order_hash, NULL),
				` + packed.Bytes + `
				FROM entries e INDEXED BY entries_room
				WHERE room = ` + roomNum + ` AND num > ?2 AND num <= ?3 ORDER BY num`
			values := args{room[:], after, upTo, query.Number(old)}
			entries, err := query.All(ctx, s.noFlush, "entries", selectEntries, values, (*Restored).columns)
			part <- restoredPart{entries, err}
		}(after)
		after = upTo
	}
}

func (r *Restored) columns() []any {
	scanEntry := func(b []byte) error {
		err := query.Entry(&r.Entry)(b)
		if err == nil && r.Recent.Index > 0 {
			r.Recent.ID = r.Entry.ID()
			r.Recent.Stamp = linear.DigestOf(r.Entry.Client)
		}
		return err
	}
	return []any{
		&r.Run,
		&r.Beside,
		(*query.Unsigned)(&r.Recent.Index),
		query.Array(r.Recent.OrderHash[:]),
		query.Blob(scanEntry),
	}
}

// Origins returns the origins that have entries in the room.
func (s *Store) Origins(ctx context.Context, room ordering.RoomID) ([]ordering.Origin, error) {
	return query.All(ctx, s.stmts, "authors of entries", `SELECT origin FROM origins WHERE num IN
		(SELECT DISTINCT origin FROM entries INDEXED BY entries_place WHERE room = `+roomNum+`)
		ORDER BY origin LIMIT ?2`, args{room[:], ordering.MaxOrigins}, query.OneOrigin)
}

// runEnd is the last entry of a stored run.
type runEnd struct {
	origin ordering.Origin
	num    int64
	seq    uint64
	length int
	sig    [64]byte
	only   *ordering.Entry // set if the run is a single short entry, as most are
}

const (
	selectEnds = `SELECT num, seq, run, sig,
		iif(run = 1 AND length(bytes) + octet_length(text) <= 2048, ` + packed.Bytes + `, NULL) FROM entries e `
	ofOrigin = `WHERE room = ` + roomNum + ` AND origin = ` + originNum + ` `
)

// runEnds executes a query built from selectEnds and ofOrigin. values are bound from ?3 on.
func (s *Store) runEnds(
	ctx context.Context,
	room ordering.RoomID,
	o ordering.Origin,
	text string,
	values ...any,
) ([]runEnd, error) {
	bound := append(args{room[:], o.Bytes()}, values...)
	ends, err := query.All(ctx, s.noFlush, "ends of runs", text, bound, func(e *runEnd) []any {
		return []any{&e.num, &e.seq, &e.length, query.Array(e.sig[:]), query.Entry(&e.only)}
	})
	for i := range ends {
		ends[i].origin = o
	}
	return ends, err
}

// cursor walks the runs of one origin.
type cursor struct {
	origin ordering.Origin
	ahead  []runEnd // prefetched runs; never empty while the cursor is in a heap
	chunk  int      // limit of the last prefetch; a shorter result means the end
	full   bool
}

// forkedRuns returns a cursor over the origin's runs on fork branches. These are rare, so it loads them all at
// once.
func (s *Store) forkedRuns(ctx context.Context, room ordering.RoomID, w ordering.Want, high int64) (*cursor, error) {
	const text = selectEnds + `INDEXED BY entries_beside ` + ofOrigin +
		`AND branch > 0 AND seq > ?3 AND run > 0 AND num <= ?4 ORDER BY num LIMIT ?5`
	ahead, err := s.runEnds(ctx, room, w.Origin, text, query.Number(w.After), high, maxForkedRuns)
	return &cursor{ahead: ahead}, err
}

// runContaining returns a cursor over the one run that contains the entry w.Tip. The cursor is empty if there is no
// such run.
func (s *Store) runContaining(ctx context.Context, room ordering.RoomID, w ordering.Want) (*cursor, error) {
	seq := w.After + 1
	const text = selectEnds + ofOrigin + `AND seq BETWEEN ?3 AND ?4 AND run > seq - ?3 ORDER BY seq LIMIT ?5`
	latestEnd := seq + ordering.MaxRunEntries - 1
	ends, err := s.runEnds(ctx, room, w.Origin, text, query.Number(seq), query.Number(latestEnd), maxForkedRuns)
	if err != nil {
		return nil, err
	}
	for _, e := range ends {
		run, err := s.run(ctx, room, e)
		if err != nil {
			return nil, err
		}
		if x := run.Entries[seq-run.First().Seq]; ordering.TipOf(x.Seq, x.Hash()) == w.Tip {
			return &cursor{ahead: []runEnd{e}}, nil
		}
	}
	return &cursor{}, nil
}

// fill prefetches the next runs into c.ahead. If it stays empty, there are no more runs.
func (c *cursor) fill(ctx context.Context, s *Store, room ordering.RoomID, after uint64, high int64) (err error) {
	c.chunk = min(max(1, 2*c.chunk), maxAhead)
	const text = selectEnds + ofOrigin + `AND seq > ?3 AND branch = 0 AND run > 0 AND num <= ?4 ORDER BY seq LIMIT ?5`
	c.ahead, err = s.runEnds(ctx, room, c.origin, text, query.Number(after), high, c.chunk)
	c.full = len(c.ahead) == c.chunk
	return err
}

// cursors is a min-heap ordered by when each cursor's next run was accepted.
type cursors []*cursor

func (c cursors) Len() int { return len(c) }

func (c cursors) Less(i, j int) bool { return c[i].ahead[0].num < c[j].ahead[0].num }

func (c cursors) Swap(i, j int) { c[i], c[j] = c[j], c[i] }

func (c *cursors) Push(x any) { *c = append(*c, x.(*cursor)) }

func (c *cursors) Pop() any {
	old := *c
	last := old[len(old)-1]
	*c = old[:len(old)-1]
	return last
}

// Runs yields the stored runs that wants ask for. They come in acceptance order, so dependencies come first.
// A run is returned in full even if the requester has part of it.
//
// The iteration stops before exceeding limitBytes, but always yields the first run; 0 means no limit. Runs
// committed after it starts are excluded. Memory use is bounded by one prefetch buffer per want.
func (s *Store) Runs(
	ctx context.Context,
	room ordering.RoomID,
	wants []ordering.Want,
	limitBytes int,
) iter.Seq2[ordering.Run, error] {
	return func(yield func(ordering.Run, error) bool) {
		if len(wants) > ordering.MaxOrigins {
			yield(ordering.Run{}, fmt.Errorf("storage: read runs: more than %d wants", ordering.MaxOrigins))
			return
		}
		if err := s.runs(ctx, room, wants, limitBytes, yield); err != nil {
			yield(ordering.Run{}, err)
		}
	}
}

func (s *Store) runs(
	ctx context.Context,
	room ordering.RoomID,
	wants []ordering.Want,
	limitBytes int,
	yield func(ordering.Run, error) bool,
) error {
	const text = `SELECT coalesce(max(num), 0) FROM entries WHERE room = ` + roomNum
	high, err := query.First(ctx, s.stmts, "newest entry", text, args{room[:]}, query.OneColumn[int64])
	if err != nil {
		return err
	}
	var h cursors
	add := func(c *cursor, err error) error {
		if err == nil && len(c.ahead) > 0 {
			h = append(h, c)
		}
		return err
	}
	for _, w := range wants {
		if w.Tip != (ordering.Tip{}) {
			if err := add(s.runContaining(ctx, room, w)); err != nil {
				return err
			}
			continue
		}
		c := &cursor{origin: w.Origin}
		if err := add(c, c.fill(ctx, s, room, w.After, high)); err != nil {
			return err
		}
		if err := add(s.forkedRuns(ctx, room, w, high)); err != nil {
			return err
		}
	}
	heap.Init(&h)
	sent := 0
	for len(h) > 0 {
		c := h[0]
		run, err := s.run(ctx, room, c.ahead[0])
		if err != nil {
			return err
		}
		sent += run.Size()
		if limitBytes > 0 && sent > limitBytes && sent > run.Size() {
			return nil
		}
		if !yield(run, nil) {
			return nil
		}
		after := c.ahead[0].seq
		c.ahead = c.ahead[1:]
		if len(c.ahead) == 0 && c.full {
			if err := c.fill(ctx, s, room, after, high); err != nil {
				return err
			}
		}
		if len(c.ahead) == 0 {
			heap.Pop(&h)
		} else {
			heap.Fix(&h, 0)
		}
	}
	return nil
}

// run reads the run that ends at e.
func (s *Store) run(ctx context.Context, room ordering.RoomID, e runEnd) (ordering.Run, error) {
	if e.only != nil {
		return ordering.Run{Entries: []*ordering.Entry{e.only}, Sig: e.sig}, nil
	}
	const text = `SELECT num, ` + packed.Bytes + ` FROM entries e ` + ofOrigin + `AND seq BETWEEN ?3 AND ?4
		ORDER BY seq`
	values := args{room[:], e.origin.Bytes(), query.Number(e.seq - uint64(e.length) + 1), query.Number(e.seq)}
	columns := func(n *accepted) []any { return []any{&n.num, query.Entry(&n.Entry.Entry)} }
	all, err := query.All(ctx, s.noFlush, "run", text, values, columns)
	if err != nil {
		return ordering.Run{}, err
	}
	entries := make([]*ordering.Entry, 0, e.length) // in reverse order
	for _, n := range slices.Backward(all) {        // follow Prev to skip entries of other branches
		if n.num == e.num || len(entries) > 0 && entries[len(entries)-1].Prev == n.Entry.Entry.Hash() {
			entries = append(entries, n.Entry.Entry)
		}
	}
	if len(entries) != e.length {
		return ordering.Run{}, errors.New("storage: read run: entries are missing")
	}
	slices.Reverse(entries)
	return ordering.Run{Entries: entries, Sig: e.sig}, nil
}

// Newest returns the runs that hold the last n lines (at most chat.MaxPage) of
// the room, in acceptance order.
func (s *Store) Newest(ctx context.Context, room ordering.RoomID, n int) ([]ordering.Run, error) {
	const text = `SELECT ` + originBytes + `, seq` + fromShown + ` ORDER BY place DESC LIMIT ?2`
	ids, err := query.All(ctx, s.stmts, "newest lines", text, args{room[:], clampLimit(n)}, query.IDColumns)
	if err != nil {
		return nil, err
	}
	ends := map[int64]runEnd{}
	for _, id := range ids {
		c := cursor{origin: id.Origin}
		if err := c.fill(ctx, s, room, id.Seq-1, math.MaxInt64); err != nil {
			return nil, err
		}
		for _, e := range c.ahead {
			ends[e.num] = e
		}
	}
	runs := make([]ordering.Run, 0, len(ends))
	for _, num := range slices.Sorted(maps.Keys(ends)) {
		r, err := s.run(ctx, room, ends[num])
		if err != nil {
			return nil, err
		}
		runs = append(runs, r)
	}
	return runs, nil
}
