package storage

import (
	"bytes"
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/datakey"
	"tertulia/storage/internal/dbfile"
)

// indexOfVersion19 turns a database into one of 0.2.0, where SQLite cut the words.
const indexOfVersion19 = `DROP TABLE words; DROP TABLE old_words;
	CREATE VIRTUAL TABLE words USING fts5 (
		text, room, content = 'entries', content_rowid = 'num', columnsize = 0, prefix = '1 2 3 4', tokenize = 'unicode61 remove_diacritics 2'
	);
	INSERT INTO words (rowid, text, room) SELECT num, text, room FROM entries WHERE text <> '';
	ALTER TABLE searchable DROP COLUMN old_up_to; ALTER TABLE searchable DROP COLUMN folding;
	` + withoutMoves + `PRAGMA user_version = 19;`

// indexOfAnotherFolding has tokens that today's program does not make.
const indexOfAnotherFolding = `INSERT INTO words (words) VALUES ('delete-all');
	INSERT INTO words (rowid, text) SELECT num, text || ' ' || char(128) || room FROM entries WHERE text <> '';
	UPDATE searchable SET folding = 'another';`

var earlierIndexes = map[string]string{"of 0.2.0": indexOfVersion19, "of another folding": indexOfAnotherFolding}

func fileOf(s *Store) dbfile.File {
	return dbfile.File{Path: filepath.Join(s.dir, DatabaseFile), Key: s.Key.Database()}
}

// earlier returns a directory with some writes, whose database a script has changed then.
func earlier(t *testing.T, script string, writes ...*Write) string {
	s := must(Open(t.TempDir(), datakey.Access{}))(t)
	stop := run(t, s)
	for _, w := range writes {
		keep(t, s, w)
	}
	found(t, s, "x") // has them indexed
	stop()
	_, err := s.conn.ExecContext(t.Context(), script)
	must(0, errors.Join(err, s.Close()))(t)
	return s.dir
}

// openHeld is open for a store that renews its index only in renewOnce. It is closed by end.
func openHeld(t *testing.T, dir string) (s *Store, end func()) {
	s = must(Open(dir, datakey.Access{}))(t)
	s.committer.w.words.Renewing, s.committer.w.converting = false, false
	stop := run(t, s)
	return s, func() { stop(); must(0, s.Close())(t) }
}

func renewOnce(t *testing.T, s *Store) (more bool) {
	must(0, s.do(t.Context(), "renew", func(w *writer) { more = w.words.Renew() }))(t)
	return more
}

// wantSound checks the database as doctor does, and the index as FTS5 does.
func wantSound(t *testing.T, s *Store) {
	t.Helper()
	must(fileOf(s).Examine(t.Context(), true, nil, func(*sql.DB) error { return nil }))(t)
	must(0, s.do(t.Context(), "check", func(w *writer) { w.Exec(`INSERT INTO words (words) VALUES ('integrity-check')`) }))(t)
}

func wantFound(t *testing.T, s *Store, text string, want ...string) {
	t.Helper()
	if got := found(t, s, text); !slices.Equal(got, want) {
		t.Fatalf("%q finds %q, want %q", text, got, want)
	}
}

// longRoom returns texts that take some steps to index. Every 200th has "ёлка" and a link.
func longRoom() (all, trees []string) {
	for i := range 1100 {
		text := fmt.Sprint("filler ", i)
		if i%200 == 0 {
			text = fmt.Sprint("ёлка 去图书馆看书 https://example.org/", i)
			trees = slices.Insert(trees, 0, text)
		}
		all = append(all, text)
	}
	return all, trees
}

func TestOldRoomsAreIndexedAgainInTheBackground(t *testing.T) {
	all, trees := longRoom()
	s := open(t, earlier(t, indexOfVersion19, said(1, all...)))
	for renewing := true; renewing; {
		wantFound(t, s, "ёлка", trees...)
		must(0, s.do(t.Context(), "look", func(w *writer) { renewing = w.words.Renewing }))(t)
	}
	wantFound(t, s, "图书馆", trees...)
	wantFound(t, s, "елка", trees...)
}

// pageByPage returns the texts that a search finds, four at a time.
func pageByPage(t *testing.T, s *Store, f Filter) (texts []string) {
	for {
		hits := must(s.Search(t.Context(), f, 4))(t)
		for _, h := range hits {
			texts, f.Before = append(texts, h.Line.Text), h.Arrival
		}
		if len(hits) < 4 {
			return texts
		}
	}
}

func TestReindexingResumesAfterRestartWithoutLosingHits(t *testing.T) {
	all, trees := longRoom()
	for name, script := range earlierIndexes {
		t.Run(name, func(t *testing.T) {
			dir, room := earlier(t, script, said(1, all...), said(2, "other ёлка")), testRoom(1)
			steps := 0
			for more := true; more; steps++ {
				s, end := openHeld(t, dir)
				more = renewOnce(t, s)
				wantSound(t, s)
				for _, f := range []Filter{{Text: "ёлка"}, {Has: chat.HasLink}, {Text: "ёлка", Has: chat.HasLink}} {
					f.Room = &room
					if got := pageByPage(t, s, f); !slices.Equal(got, trees) {
						t.Errorf("step %d finds %q by %+v", steps, got, f)
					}
				}
				end()
			}
			s := must(Open(dir, datakey.Access{}))(t)
			defer s.Close()
			if steps < 5 || s.committer.w.words.Renewing {
				t.Errorf("%d steps; there is more to do: %t", steps, s.committer.w.words.Renewing)
			}
			defer run(t, s)()
			wantFound(t, s, "图书馆", trees...)
		})
	}
}

func TestSearchIndexStaysCorrectUnderWritesDuringReindexing(t *testing.T) {
	all, _ := longRoom()
	long := said(1, all...)
	long.Entries[1].Line.Text, long.Entries[1099].Line.Text = "xyzzy Straße", "xyzzy Søren"
	for name, script := range earlierIndexes {
		for steps := range 2 {
			t.Run(fmt.Sprint(name, " after ", 2*steps), func(t *testing.T) {
				sealed := said(2, "")
				sealed.Entries[0].Line = &Line{KeyID: ordering.KeyID{7}}
				dropped := said(4, "plugh dropped")
				dropped.Meta.State = StateDropped
				s, end := openHeld(t, earlier(t, script, long, sealed, said(3, "words set aside"), dropped))
				defer end()
				for range 2 * steps {
					renewOnce(t, s)
				}
				must(0, s.Drop(t.Context(), dropped.Room))(t)
				keep(t, s, said(5, "new 会議")) // gets the number of the dropped line
				wantFound(t, s, "会議", "new 会議")
				must(0, s.SetAside(t.Context(), &Write{Room: testRoom(3)}))(t)
				keep(t, s, &Write{Room: sealed.Room, Opened: []Opened{{ID: sealed.Entries[0].Entry.ID(), Line: Line{Text: "opened Łódź", Readable: true}}}})
				for range 2 {
					wantFound(t, s, "lodz", "opened Łódź")
					wantFound(t, s, "会議", "new 会議")
					wantFound(t, s, "aside")
					wantFound(t, s, "plugh")
					must(0, s.Forget(t.Context(), []uint64{2, 1100}))(t)
					wantFound(t, s, "xyzzy")
					wantSound(t, s)
				}
				b := plainBytes(t, s)
				for _, word := range []string{"xyzzy", "plugh", "traße", "trasse", "øren", "soren"} {
					if bytes.Contains(b, []byte(word)) {
						t.Errorf("%q is still on the disk", word)
					}
				}
			})
		}
	}
}

func TestLineDecryptedLateIsIndexedOnce(t *testing.T) {
	s := open(t, t.TempDir())
	found(t, s, "x") // nothing waits for the index from here on
	w := said(1, "")
	w.Entries[0].Line = &Line{KeyID: ordering.KeyID{7}}
	keep(t, s, w)
	keep(t, s, &Write{Room: w.Room, Opened: []Opened{{ID: w.Entries[0].Entry.ID(), Line: Line{Text: "xyzzy", Readable: true}}}})
	keep(t, s, said(2, "later"))
	wantFound(t, s, "xyzzy", "xyzzy")
	must(0, s.Forget(t.Context(), []uint64{1}))(t)
	if bytes.Contains(plainBytes(t, s), []byte("xyzzy")) {
		t.Error("the word is still on the disk")
	}
}

func TestFoldingChangeDuringReindexingLeavesNoStaleTokens(t *testing.T) {
	all, trees := longRoom()
	s, end := openHeld(t, earlier(t, indexOfVersion19, said(1, all...)))
	defer end()
	renewOnce(t, s)
	must(0, s.do(t.Context(), "change the folding", func(w *writer) {
		w.Exec(`INSERT INTO words (rowid, text) VALUES (1100, 'xyzzy')`)
		w.Exec(`UPDATE searchable SET folding = 'another'`)
	}))(t)
	must(0, s.Forget(t.Context(), []uint64{1100}))(t)
	wantFound(t, s, "图书馆", trees...)
	wantSound(t, s)
	if bytes.Contains(plainBytes(t, s), []byte("xyzzy")) {
		t.Error("a token of the other folding is still on the disk")
	}
}

// withoutMoves takes back versions 23 and 22.
const withoutMoves = withoutPacking + `DROP INDEX lines_framing; DROP INDEX lines_changing; ALTER TABLE entries DROP COLUMN move;
	CREATE INDEX lines_changing ON entries (room, about, about_seq, place) WHERE about IS NOT NULL AND hidden = 0;`

// withoutPacking undoes the tables of versions 23 to 26.
const withoutPacking = withoutDelivery + `ALTER TABLE entries DROP COLUMN link_words; DROP TABLE gaps; DROP INDEX lines_replying; DROP INDEX lines_describing; DROP TABLE expiring; DROP TABLE expiry_scans; DROP TABLE converted; DROP TABLE contexts; ALTER TABLE entries DROP COLUMN context;
	ALTER TABLE control_log DROP COLUMN brief; ALTER TABLE outlines DROP COLUMN brief;`
