package storage

import (
	"math/rand/v2"
	"slices"
	"testing"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

func TestPagesSkipGapsWithoutLosingALine(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	for _, w := range sequenced(room, [][]Entry{benchEntries(newAuthor(1, room), 1024)}) {
		keep(t, s, w)
	}
	ctx, random := t.Context(), rand.New(rand.NewPCG(48, 1))
	var shown []Row
	for more := true; more; {
		q := Query{After: FinalPlace(0), Limit: 500}
		if shown != nil {
			q.After = shown[len(shown)-1].Place()
		}
		rows, _, newer, err := s.Page(ctx, room, q)
		shown, more = append(shown, must(rows, err)(t)...), newer
	}
	all := slices.Clone(shown)
	// The two lines that stay at first separate three gaps. In the end, they are dismissed too.
	steps := slices.Collect(slices.Chunk(slices.Concat(all[:300], all[301:700], all[701:1000]), 100))
	for _, step := range append(steps, all[700:701], all[300:301], all[5:6]) {
		var ids []ordering.EntryID
		for _, row := range step {
			ids = append(ids, row.ID)
		}
		must(0, s.Dismiss(ctx, room, ids))(t)
		shown = slices.DeleteFunc(shown, func(r Row) bool { return slices.Contains(ids, r.ID) })
		for range 10 {
			at, limit := all[random.IntN(len(all))], 1+random.IntN(40)
			i, found := slices.BinarySearchFunc(shown, at.Index, func(r Row, index uint64) int { return int(r.Index) - int(index) })
			check := func(q Query, from, to int) {
				from, to = max(from, 0), min(to, len(shown))
				rows, older, newer, err := s.Page(ctx, room, q)
				if err != nil || older != (from > 0) || newer != (to < len(shown)) || !slices.EqualFunc(rows, shown[from:to], func(a, b Row) bool { return a.ID == b.ID }) {
					t.Fatalf("%+v: %d lines, older %t, newer %t, %v; want %d to %d of %d", q, len(rows), older, newer, err, from, to, len(shown))
				}
			}
			if check(Query{Before: at.Place(), Limit: limit}, i-limit, i); found {
				i++
			}
			check(Query{After: at.Place(), Limit: limit}, i, i+limit)
		}
	}
	if n := must(query.First(ctx, s.stmts, "gaps", `SELECT count(*) FROM gaps`, nil, query.OneColumn[int]))(t); n == 0 {
		t.Error("no gap was stored")
	}
}
