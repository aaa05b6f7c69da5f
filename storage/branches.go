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

// An origin that forks has several entries with one seq. Branch 0 is its chain; the
// others are kept beside it, each seq with numbers of its own.

// stored is an entry that is here, as the final list sees it.
type stored struct {
	num    int64
	place  []byte
	hidden bool
	read   bool
	stamp  stamp
	final  sql.NullInt64
	branch int64
	lines  int // 1, or 0 for one that changes another and is not counted
	move   Move
}

// at returns the entries of an origin with one seq, the chain's first.
func (x *emission) at(origin int64, seq uint64) []stored {
	return query.FindAll(x.Writer, `SELECT num, place, hidden, was_read, stamp, payload, final, branch, about IS NULL, move
		FROM entries WHERE room = ? AND origin = ? AND seq = ? ORDER BY branch`, args{x.room, origin, query.Number(seq)}, func(e *stored) []any {
		return []any{&e.num, &e.place, &e.hidden, &e.read, &e.stamp.client, &e.stamp.payload, &e.final, &e.branch, &e.lines, (*int)(&e.move)}
	})
}

// entry reads an entry; when that fails, it is an empty one.
func (x *emission) entry(num int64) *ordering.Entry {
	e := &ordering.Entry{}
	x.Find(`SELECT `+packed.Bytes+` FROM entries e WHERE num = ?`, args{num}, query.Entry(&e))
	return e
}

// choose returns the entry that a final names, nil when it fails. If its origin forked
// there, the entry takes its place in the chain, and the others are emitted as lost.
func (x *emission) choose(f *linear.Final) *stored {
	if r := x.fresh[f.ID]; r != nil {
		return &r.stored
	}
	all := x.at(x.origin(f.ID.Origin), f.ID.Seq)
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

// toChain exchanges the branches of an entry and of the chain's entry with the same seq.
func (x *emission) toChain(all []stored, i int) {
	const setBranch = `UPDATE entries SET branch = ? WHERE num = ?`
	first, named := all[0], all[i]
	if named.branch == 0 {
		return
	}
	x.now.others = true
	x.Exec(setBranch, -1, named.num) // no two have the same branch at any time
	if first.branch == 0 {
		x.Exec(setBranch, named.branch, first.num)
	}
	x.Exec(setBranch, 0, named.num)
}

// follow makes the branch that leads to an entry the chain.
func (x *emission) follow(origin int64, tip ordering.Ref) {
	var first uint64 // 0: the origin has no branches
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
