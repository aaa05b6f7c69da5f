package storage

import (
	"testing"

	"tertulia/ordering"
)

func TestReplyFollowsTheShownCopyOfARepeatedMessage(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	a, b, c := newAuthor(1, room), newAuthor(2, room), newAuthor(3, room)
	first, later := a.handed(1, seed(50), "id", "words"), b.handed(5, seed(50), "id", "words")
	commit(t, s, room, first, later)
	reply := c.say(6, "yes")
	reply.Line.ReplyTo = new(later.Entry.ID())
	commit(t, s, room, reply) // a plain reply would go into the journal

	wantTarget := func(want Entry) {
		t.Helper()
		row, err := s.Find(t.Context(), room, ordering.OriginTag(c.origin), 1)
		if err != nil || *row.Line.ReplyTo != want.Entry.ID() {
			t.Errorf("the reply refers to %v (%v), want %v", row.Line.ReplyTo, err, want.Entry.ID())
		}
	}
	wantTarget(first)
	final(t, s, room, later) // the final order differs from the predicted one
	wantTarget(later)
}
