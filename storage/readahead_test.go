package storage

import (
	"testing"

	"tertulia/ordering/linear"
)

func TestHidingAReadAheadLineDecrementsTotalOnce(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	a, b := newAuthor(1, room), newAuthor(2, room)
	one, two := a.say(1, "one"), a.say(2, "two")
	shown, repeat := a.handed(3, seed(50), "id", "words"), b.handed(4, seed(50), "id", "words")
	commit(t, s, room, one, two, shown, repeat)

	// Making "two" final reads the next line of its author. The repeat then takes that line's place.
	w := &Write{Room: room}
	for i, x := range []Entry{one, two, repeat} {
		w.Finals = append(w.Finals, linear.Final{ID: x.Entry.ID(), Hash: x.Entry.Hash(), Fate: linear.Shown, Index: uint64(i + 1)})
	}
	w.Finals = append(w.Finals, linear.Final{ID: shown.Entry.ID(), Hash: shown.Entry.Hash(), Fate: linear.Repeat})
	must(0, s.Commit(t.Context(), w))(t)
	if total, err := s.Total(t.Context(), room); total != 3 || err != nil {
		t.Errorf("the room has %d lines, want 3: %v", total, err)
	}
}
