package storage

import (
	"slices"
	"strings"
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

func TestSinceAndFinalsReflectEachCommit(t *testing.T) {
	s := open(t, t.TempDir())
	room := testRoom(1)
	a := newAuthor(1, room)
	want := func(when, since, finals string) {
		t.Helper()
		for _, again := range []string{"", ", again"} {
			rows, err := s.Since(t.Context(), room, 1, 9)
			wantTexts(t, when+again+", new", rows, err, strings.Fields(since)...)
			rows, err = s.Finals(t.Context(), room, 1, 9)
			wantTexts(t, when+again+", final", rows, err, strings.Fields(finals)...)
		}
	}
	final := func(e Entry, index uint64) []linear.Final {
		return []linear.Final{{ID: e.Entry.ID(), Hash: e.Entry.Hash(), Index: index, Fate: linear.Shown}}
	}
	first, second, third := a.say(1, "first"), a.say(2, "second"), a.say(3, "third")
	keep(t, s, &Write{Room: room, Entries: []Entry{first}})
	want("first", "", "")
	keep(t, s, &Write{Room: room, Entries: []Entry{second}})
	want("second", "second", "")
	keep(t, s, &Write{Room: room, Finals: final(first, 1)})
	want("first is final", "second", "")
	keep(t, s, &Write{Room: room, Finals: final(second, 2)})
	want("second is final", "second", "second")
	if err := s.Forget(t.Context(), []uint64{2}); err != nil {
		t.Fatal(err)
	}
	keep(t, s, &Write{Room: room, Finals: final(second, 2)})
	rows, err := s.Since(t.Context(), room, 2, 9)
	wantTexts(t, "nothing new", rows, err)
	keep(t, s, &Write{Room: room, Entries: []Entry{third}})
	rows, err = s.Since(t.Context(), room, 2, 9)
	wantTexts(t, "third", rows, err, "third")
}

func TestLineCacheKeepsOnlyRecentLinesWithinLimits(t *testing.T) {
	n, room := &lineCache{rooms: map[ordering.RoomID]*roomLines{}}, testRoom(1)
	for i := range uint64(maxRecent + 9) {
		n.update(room, &lineDelta{lines: []*Row{{Arrival: i + 1, Line: Line{Text: "x"}}}, finals: []finalLine{{i + 1, &linear.Final{Index: i + 1}}}})
	}
	for name, read := range map[string]func(ordering.RoomID, uint64, int) ([]Row, bool){"new": n.since, "final": n.finals} {
		if _, known := read(room, 8, 3); known {
			t.Errorf("%s: more is remembered than the last %d lines", name, maxRecent)
		}
		rows, known := read(room, 9, 3)
		if got := slices.Collect(func(yield func(uint64) bool) {
			for _, r := range rows {
				yield(r.Arrival)
			}
		}); !known || !slices.Equal(got, []uint64{10, 11, 12}) {
			t.Errorf("%s: %v, %t; want 10, 11 and 12", name, got, known)
		}
	}
	n.update(room, &lineDelta{lines: []*Row{{Arrival: 999, Line: Line{Text: strings.Repeat("x", maxRecentBytes)}}}})
	if size := len(n.rooms[room].rows); size != 1 {
		t.Errorf("%d lines beside one that fills the memory", size)
	}
}
