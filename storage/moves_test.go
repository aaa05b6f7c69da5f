package storage

import (
	"testing"

	"tertulia/ordering"
)

func TestMigrationReclassifiesNewerMoveKindsAsFramingMoves(t *testing.T) {
	room := ordering.RoomID{1}
	ana := newAuthor(1, room)
	entries := []Entry{ana.say(1, "a card")}
	for i, text := range []string{`{"do":"vote"}`, `{"do":"tally"}`, `{"do":"attest"}`, `{"do":"void","text":"No quorum"}`} {
		move := ana.say(uint64(i+2), text)
		move.Line.Changes, move.Line.Move, move.Line.ReplyTo = true, OtherMove, new(entries[0].Entry.ID())
		entries = append(entries, move)
	}
	s := open(t, earlier(t, withoutDelivery+`ALTER TABLE entries DROP COLUMN link_words; DROP TABLE gaps; DROP INDEX lines_replying; DROP INDEX lines_describing; PRAGMA user_version = 24`, &Write{Room: room, Meta: &Room{ID: room, Name: "lobby"}, Entries: entries}))
	if framing := must(s.FramingMoves(t.Context(), room, 10))(t); len(framing) != 3 {
		t.Errorf("%d of 3 moves are framing ones", len(framing))
	}
}
