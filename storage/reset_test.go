package storage

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/storage/datakey"
	"tertulia/storage/internal/dbfile"
)

// wantAside fails the test unless as many copies of a room are set aside, and
// returns them.
func wantAside(t *testing.T, s *Store, room ordering.RoomID, count int) []Aside {
	t.Helper()
	all, err := s.Asides(t.Context(), room)
	if err != nil || len(all) != count {
		t.Fatalf("%d copies set aside, %v; want %d", len(all), err, count)
	}
	return all
}

func TestSetAsideResetsRoomAndKeepsOldCopyReadable(t *testing.T) {
	s := open(t, t.TempDir())
	room, other := testRoom(1), testRoom(2)
	a, b := newAuthor(1, room), newAuthor(2, room)
	genesis, heard, own := a.say(1, "genesis"), b.say(2, "heard"), a.say(3, "own words")
	keep(t, s, &Write{
		Room: room, Meta: &Room{ID: room, Name: "lobby", State: "joined"}, Entries: []Entry{genesis, heard, own},
		Finals: finals(0, ordering.Hash(room), genesis), Mark: []byte{1}, Control: &control.Save{Hard: &control.Hard{Term: 7}},
		Seen: []ordering.Seen{{Origin: b.origin, Seq: 7}}, Keys: []ordering.RoomKey{{1}},
		ReadTo: tailPlace(own.Entry.Key()),
	})
	elsewhere := newAuthor(3, other).say(1, "own words elsewhere")
	commit(t, s, other, elsewhere)

	w := &Write{Room: room, Meta: &Room{ID: room, Name: "lobby", State: "joining"}, Entries: []Entry{genesis}, Put: map[string][]byte{"instance": {9}}}
	if err := s.SetAside(t.Context(), w); err != nil {
		t.Fatal(err)
	}
	rows, err := page(t, s, room)
	wantTexts(t, "the room", rows, err, "genesis")
	if total, _, err := s.Counts(t.Context(), room); total != 1 || err != nil {
		t.Errorf("total %d, %v", total, err)
	}
	hits, err := s.Search(t.Context(), Filter{Text: "words"}, 9)
	if err != nil || len(hits) != 1 || hits[0].Line.Text != "own words elsewhere" {
		t.Errorf("search finds %v, %v", hits, err)
	}
	if saved, mark, err := s.Control(t.Context(), room); err != nil || mark != nil || saved.Hard.Term != 0 {
		t.Errorf("control %+v, mark %v, %v", saved.Hard, mark, err)
	}
	if seen, err := s.Seen(t.Context(), room); err != nil || len(seen) > 0 {
		t.Errorf("seen %v, %v", seen, err)
	}
	if emitted, err := s.Emitted(t.Context(), room); err != nil || len(emitted) > 0 {
		t.Errorf("emitted %v, %v", emitted, err)
	}
	if keys, err := s.Keys(t.Context(), room); err != nil || len(keys) != 1 {
		t.Errorf("keys %v, %v", keys, err)
	}
	if rooms, err := s.Rooms(t.Context()); err != nil || len(rooms) != 1 || rooms[0].State != "joining" {
		t.Errorf("rooms %v, %v", rooms, err)
	}
	if v, err := s.Get(t.Context(), "instance"); err != nil || len(v) != 1 {
		t.Errorf("instance %v, %v", v, err)
	}

	commit(t, s, room, heard, b.say(3, "missed"))
	wantUnread(t, s, room, "read is what others had said", 1)

	aside := wantAside(t, s, room, 1)[0]
	want := []ordering.Want{{Origin: a.origin}, {Origin: b.origin}}
	if len(aside.Origins) != 2 {
		t.Errorf("aside are %v", aside.Origins)
	}
	if runs := served(t, s, aside.ID, 0, want...); len(runs) != 3 {
		t.Errorf("aside are the runs %v", runs)
	}
	if err := s.Drop(t.Context(), room); err != nil { // a listed room stays
		t.Error(err)
	}
	if err := s.Drop(t.Context(), aside.ID); err != nil {
		t.Error(err)
	}
	wantAside(t, s, room, 0)
	rows, err = page(t, s, room)
	wantTexts(t, "the room", rows, err, "genesis", "heard", "missed")
	for table := range map[string]bool{"entries": true, "emitted": true, "control": true, "seen": true} {
		var left int
		if err := s.read.QueryRow(`SELECT count(*) FROM ` + table + ` WHERE room NOT IN (SELECT num FROM rooms)`).Scan(&left); err != nil || left > 0 {
			t.Errorf("%d rows of %s belong to no room, %v", left, table, err)
		}
	}
}

func TestSetAsideIsAtomic(t *testing.T) {
	s := open(t, t.TempDir())
	room := testRoom(1)
	a := newAuthor(1, room)
	commit(t, s, room, a.say(1, "one"), a.say(2, "two"))
	stranger := newAuthor(1, testRoom(2)).say(1, "of another room")
	if err := s.SetAside(t.Context(), &Write{Room: room, Entries: []Entry{stranger}, Put: map[string][]byte{"instance": {9}}}); err == nil {
		t.Fatal("an entry of another room was taken")
	}
	rows, err := page(t, s, room)
	wantTexts(t, "the room", rows, err, "one", "two")
	wantAside(t, s, room, 0)
	if v, err := s.Get(t.Context(), "instance"); err != nil || v != nil {
		t.Errorf("instance %v, %v", v, err)
	}
	commit(t, s, room, a.say(3, "three"))
	rows, err = page(t, s, room)
	wantTexts(t, "the room", rows, err, "one", "two", "three")
}

func TestRepeatedSetAsideKeepsAtMostMaxAsideCopies(t *testing.T) {
	s := open(t, t.TempDir())
	room := testRoom(1)
	a := newAuthor(1, room)
	for i := range maxAside + 2 {
		a.last = nil
		commit(t, s, room, a.say(1, fmt.Sprint(i)))
		if err := s.SetAside(t.Context(), &Write{Room: room, Meta: &Room{ID: room}}); err != nil {
			t.Fatal(err)
		}
		wantAside(t, s, room, min(i+1, maxAside))
	}
	var kept []string
	for _, aside := range wantAside(t, s, room, maxAside) {
		rows, err := page(t, s, aside.ID)
		if err != nil {
			t.Fatal(err)
		}
		kept = append(kept, texts(rows)...)
		if err := s.Drop(t.Context(), aside.ID); err != nil {
			t.Fatal(err)
		}
	}
	if got, want := fmt.Sprint(kept), "[0 1 2 3 4 5 6 9]"; got != want {
		t.Errorf("kept are %s, want %s", got, want)
	}
	wantAside(t, s, room, 0)
}

func TestSetAsideRoomIsDroppedInBatches(t *testing.T) {
	s := open(t, t.TempDir())
	room := testRoom(1)
	a := newAuthor(1, room)
	var all []Entry
	for i := range 2*maxDrops + 1 {
		all = append(all, a.say(uint64(i+1), "words"))
	}
	commit(t, s, room, all...)
	if err := s.SetAside(t.Context(), &Write{Room: room, Meta: &Room{ID: room}}); err != nil {
		t.Fatal(err)
	}
	before := s.Transactions()
	if err := s.Drop(t.Context(), wantAside(t, s, room, 1)[0].ID); err != nil {
		t.Fatal(err)
	}
	if n := s.Transactions() - before; n != 4 {
		t.Errorf("%d transactions, want 3 of entries and one of the rest", n)
	}
	wantAside(t, s, room, 0)
}

// Version 4 had words of the text alone.
const wordsOfVersionFour = withoutMoves + `DROP TABLE dismissed; DROP INDEX lines_pinning; DROP INDEX lines_twins; ALTER TABLE entries DROP COLUMN pin;
	ALTER TABLE entries DROP COLUMN forwarded; ALTER TABLE previews DROP COLUMN forwarded;
	DROP TABLE journaled; DROP TABLE portraits; DROP TABLE outlines;
	DROP TABLE words; DROP TABLE old_words;
	CREATE VIRTUAL TABLE words USING fts5 (
		text, content = 'entries', content_rowid = 'num', columnsize = 0, tokenize = 'unicode61 remove_diacritics 2'
	);
	INSERT INTO words (rowid, text) SELECT num, text FROM entries WHERE text <> '';
	DROP TABLE traits;
	DROP TABLE searchable;
	DROP TABLE authors;
	ALTER TABLE entries DROP COLUMN bot;
	ALTER TABLE previews DROP COLUMN bot;
	ALTER TABLE entries DROP COLUMN record;
	ALTER TABLE seen DROP COLUMN pledge;
	ALTER TABLE seen ADD COLUMN term INTEGER NOT NULL DEFAULT 0;
	ALTER TABLE seen ADD COLUMN match INTEGER NOT NULL DEFAULT 0;
	ALTER TABLE seen ADD COLUMN acked BLOB;
	DROP INDEX lines_files;
	ALTER TABLE entries DROP COLUMN file;
	ALTER TABLE previews DROP COLUMN file;
	DROP INDEX lines_changing;
	DROP INDEX lines_shown;
	ALTER TABLE entries DROP COLUMN about;
	ALTER TABLE entries DROP COLUMN about_seq;
	CREATE INDEX lines_shown ON entries (room, place, was_read) WHERE hidden = 0 AND place IS NOT NULL;
	PRAGMA user_version = 4;`

func TestSearchIndexMigratedFromVersion4FiltersByRoom(t *testing.T) {
	dir := t.TempDir()
	s, err := Open(dir, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	stop := run(t, s)
	room, other := testRoom(1), testRoom(2)
	a := newAuthor(1, room)
	meta := func(id ordering.RoomID) *Room { return &Room{ID: id, Name: "lobby", State: "joined"} }
	keep(t, s, &Write{Room: room, Meta: meta(room), Entries: []Entry{a.say(1, "words set aside")}})
	if err := s.SetAside(t.Context(), &Write{Room: room, Meta: meta(room)}); err != nil {
		t.Fatal(err)
	}
	keep(t, s, &Write{Room: room, Entries: []Entry{newAuthor(2, room).say(1, "words here")}})
	keep(t, s, &Write{Room: other, Meta: meta(other), Entries: []Entry{newAuthor(3, other).say(1, "words there")}})
	stop()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	db, err := dbfile.File{Path: filepath.Join(dir, DatabaseFile), Key: s.Key.Database()}.OpenWriter()
	if err != nil {
		t.Fatal(err)
	}
	_, err = db.ExecContext(t.Context(), wordsOfVersionFour)
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}

	s = open(t, dir)
	for _, c := range []struct {
		room *ordering.RoomID
		want []string
	}{
		{nil, []string{"words there", "words here"}},
		{&room, []string{"words here"}},
		{&other, []string{"words there"}},
	} {
		hits, err := s.Search(t.Context(), Filter{Room: c.room, Text: "wor"}, 9)
		var got []string
		for _, h := range hits {
			got = append(got, h.Line.Text)
		}
		if err != nil || !slices.Equal(got, c.want) {
			t.Errorf("in %v: %q, %v; want %q", c.room, got, err, c.want)
		}
	}
}

func TestForgettingALineAlsoErasesItsSetAsideCopy(t *testing.T) {
	s, w, ctx := open(t, t.TempDir()), oneMessage(), t.Context()
	w.Entries[0] = newAuthor(1, w.Room).handed(1, seed(50), "id", "secret")
	e := w.Entries[0].Entry
	find := func(room ordering.RoomID) Row { return must(s.Find(ctx, room, ordering.OriginTag(e.Origin), e.Seq))(t) }
	keep(t, s, w)
	must(0, s.SetAside(ctx, &Write{Room: w.Room, Meta: w.Meta}))(t)
	keep(t, s, w)
	must(0, s.Forget(ctx, []uint64{find(w.Room).Arrival}))(t)
	if text := find(asideID(w.Room, 1)).Line.Text; text != "" {
		t.Errorf("the copy has the text %q", text)
	}
}
