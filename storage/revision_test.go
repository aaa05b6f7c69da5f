package storage

import (
	"testing"

	"tertulia/ordering"
)

func TestRevisionChangesWithFramingMovesButNotVotes(t *testing.T) {
	room, ctx := ordering.RoomID{1}, t.Context()
	s, ana := open(t, t.TempDir()), newAuthor(1, room)
	keep(t, s, &Write{Room: room, Meta: &Room{ID: room, Name: "lobby"}})
	message := ana.say(1, "a card")
	id := message.Entry.ID()
	move := func(ts uint64, kind Move) Entry {
		e := ana.say(ts, "a move")
		e.Line.Changes, e.Line.Move, e.Line.ReplyTo = true, kind, &id
		return e
	}
	opening, vote, closing := move(2, FramingMove), move(3, OtherMove), move(4, FramingMove)
	revisions := func() (framing, changes Revision) {
		return must(s.FramingRevision(ctx, room, 10))(t), must(s.ChangesRevision(ctx, room, id))(t)
	}
	eraseOpening := func() {
		rows := must(s.Changes(ctx, room, id, [32]byte{}))(t)
		check(t, s.Forget(ctx, []uint64{rows[0].Arrival}))
	}
	for _, step := range []struct {
		name    string
		do      func()
		changes bool
	}{
		{"the opening", func() { commit(t, s, room, message, opening) }, true},
		{"a vote", func() { commit(t, s, room, vote) }, false},
		{"finality", func() { keep(t, s, &Write{Room: room, Finals: finals(0, ordering.Hash{}, message, opening)}) }, true},
		{"the close", func() { commit(t, s, room, closing) }, true},
		{"an erasure", eraseOpening, true},
		{"a dismissal", func() { check(t, s.Dismiss(ctx, room, []ordering.EntryID{id})) }, true},
	} {
		oldFraming, oldChanges := revisions()
		step.do()
		framing, changes := revisions()
		if (framing != oldFraming) != step.changes || (changes != oldChanges) != step.changes {
			t.Errorf("%s: from %q and %q to %q and %q", step.name, oldFraming, oldChanges, framing, changes)
		}
	}
}
