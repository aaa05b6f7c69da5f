package storage

import (
	"database/sql"
	"errors"
	"fmt"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// A forked origin has several entries with the same seq. Branch 0 is its main chain. The other entries have
// positive branch numbers, assigned separately for each seq.

// stored holds the columns of a stored entry that are needed to finalize it.
type stored struct {
	num    int64
	seq    uint64
	place  []byte
	hidden bool
	read   readFlag
	stamp  stamp
	final  sql.NullInt64
	branch int64
	// lines is what the entry adds to the room's line count: 1, or 0 if it modifies another line.
	lines int
	move  Move
}

// at returns all entries with the given origin and seq, starting with the one on the main chain.
func (x *emission) at(origin int64, seq uint64) []stored { return x.between(origin, seq, seq) }

// between is like at for the seqs from first to last, in ascending order.
func (x *emission) between(origin int64, first, last uint64) []stored {
	const text = `SELECT num, seq, place, hidden, was_read, stamp, payload, final, branch, about IS NULL, move
		FROM entries WHERE room = ? AND origin = ? AND seq BETWEEN ? AND ? ORDER BY seq, branch`
	columns := func(e *stored) []any {
		return []any{
			&e.num,
			&e.seq,
			&e.place,
			&e.hidden,
			(*int)(&e.read),
			&e.stamp.client,
			&e.stamp.payload,
			&e.final,
			&e.branch,
			&e.lines,
			(*int)(&e.move),
		}
	}
	return query.FindAll(x.Writer, text, args{x.room, origin, query.Number(first), query.Number(last)}, columns)
}

// readAhead holds the next entries of one origin, which become final in the order of their seqs.
type readAhead struct {
	rows []stored
	seqs uint64 // how many seqs were read last; doubles each time, up to maxAhead
}

// take is like at, but reads ahead, because a newcomer makes a whole history final at once. It returns each row once,
// so the caller may change it. Whoever changes another row must clear x.ahead.
func (x *emission) take(origin int64, seq uint64) []stored {
	a := x.ahead[origin]
	for len(a.rows) > 0 && a.rows[0].seq < seq {
		a.rows = a.rows[1:]
	}
	if len(a.rows) == 0 || a.rows[0].seq != seq {
		a.seqs = min(max(1, 2*a.seqs), maxAhead)
		a.rows = x.between(origin, seq, seq+a.seqs-1)
	}
	n := 0
	for n < len(a.rows) && a.rows[n].seq == seq {
		n++
	}
	x.ahead[origin] = readAhead{a.rows[n:], a.seqs}
	return a.rows[:n]
}

// hide is like [writer.hide], for a row that may have been read ahead.
func (x *emission) hide(num int64, hidden bool) {
	clear(x.ahead)
	x.writer.hide(num, hidden)
}

// entry loads the entry in row num. It returns an empty entry on failure.
func (x *emission) entry(num int64) *ordering.Entry {
	e := &ordering.Entry{}
	x.Find(`SELECT `+packed.Bytes+` FROM entries e WHERE num = ?`, args{num}, query.Entry(&e))
	return e
}

// choose returns the entry that f refers to, or nil on failure. If the origin forked at that seq and f is not
// lost, the entry moves to the main chain and the competing entries are emitted as lost.
func (x *emission) choose(f *linear.Final) *stored {
	if r := x.fresh[f.ID]; r != nil {
		return &r.stored
	}
	all := x.take(x.origin(f.ID.Origin), f.ID.Seq)
	if len(all) == 1 && all[0].branch == 0 {
		return &all[0]
	}
	i := slices.IndexFunc(all, func(e stored) bool { return x.entry(e.num).Hash() == f.Hash })
	if i < 0 {
		x.Fail(errors.New("its entry is not here"))
		return nil
	}
	if f.Fate != linear.Lost {
		for j := range all {
			if j != i && !all[j].final.Valid {
				x.consume(&linear.Final{Fate: linear.Lost, Source: f.Source}, &all[j])
			}
		}
		x.toChain(all, i)
	}
	return &all[i]
}

// toChain moves all[i] to the main chain, swapping branch numbers with the entry that is there.
func (x *emission) toChain(all []stored, i int) {
	const setBranch = `UPDATE entries SET branch = ? WHERE num = ?`
	first, named := all[0], all[i]
	if named.branch == 0 {
		return
	}
	x.delta.invalidates = true
	clear(x.ahead)
	x.Exec(setBranch, -1, named.num) // temporary value that keeps branch numbers unique
	if first.branch == 0 {
		x.Exec(setBranch, named.branch, first.num)
	}
	x.Exec(setBranch, 0, named.num)
}

// follow makes the branch that ends at tip the origin's main chain.
func (x *emission) follow(origin int64, tip ordering.Ref) {
	var first uint64 // lowest forked seq, or 0 if there is no fork
	x.Find(`SELECT min(seq) FROM entries INDEXED BY entries_beside WHERE room = ? AND origin = ? AND branch > 0`,
		args{x.room, origin}, (*query.Unsigned)(&first))
	want := tip.Hash
	for seq := tip.Seq; first > 0 && seq >= first; seq-- {
		all := x.at(origin, seq)
		i := slices.IndexFunc(all, func(e stored) bool {
			found := x.entry(e.num)
			if found.Hash() != want {
				return false
			}
			want = found.Prev
			return true
		})
		if i < 0 {
			x.Fail(fmt.Errorf("entry %d is not here", seq))
			return
		}
		x.toChain(all, i)
	}
}
