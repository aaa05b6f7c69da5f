package storage

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/journal"

	"tertulia/ordering/linear"
)

// plainBytes returns the database without its encryption, and with its free pages.
func plainBytes(t *testing.T, s *Store) []byte {
	t.Helper()
	plain := dbfile.File{Path: filepath.Join(t.TempDir(), "plain.db")}
	must(0, fileOf(s).CopyTo(t.Context(), plain))(t)
	return must(os.ReadFile(plain.Path))(t)
}

// What was erased is in no page of the database, not even in a free one, and not in its log.
func TestAnErasedTextIsNowhereOnTheDisk(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	room := testRoom(1)
	a := newAuthor(1, room)
	secret := func(i int) string { return fmt.Sprintf("xyzzy%04d%s", i, strings.Repeat(" plugh", i%40)) }
	var erase []uint64
	for i := range 400 { // as many pages as are split and moved
		text := secret(i)
		if i%2 == 1 {
			text = strings.Replace(text, "xyzzy", "hello", 1)
		} else {
			erase = append(erase, uint64(i+1))
		}
		x := a.say(uint64(i+1), "what is sealed stays")
		x.Line.Text = text
		commit(t, s, room, x)
	}
	if _, err := s.Search(t.Context(), Filter{Room: &room, Text: "xyzzy"}, 1); err != nil { // has them indexed
		t.Fatal(err)
	}
	if !bytes.Contains(plainBytes(t, s), []byte("xyzzy")) {
		t.Fatal("the test looks in the wrong place")
	}
	if err := s.Forget(t.Context(), erase); err != nil {
		t.Fatal(err)
	}
	for _, log := range []string{DatabaseFile + "-wal", journal.Name} {
		if n, err := datadir.Size(filepath.Join(dir, log)); err != nil || n > 0 {
			t.Errorf("%s still has %d bytes, %v", log, n, err)
		}
	}
	b := plainBytes(t, s)
	if i := bytes.Index(b, []byte("xyzzy")); i >= 0 {
		t.Errorf("%d places have an erased text, the first %q", bytes.Count(b, []byte("xyzzy")), b[max(0, i-40):i+60])
	}
	if !bytes.Contains(b, []byte("hello")) {
		t.Error("the other texts are gone, too")
	}
}

// Rows that grow are moved among pages, and SQLite leaves copies of them behind.
func TestErasedTextLeavesNoCopyAfterRowsMove(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	a, chance := newAuthor(1, room), rand.New(rand.NewPCG(1, 2))
	const lines = 1000
	var all []uint64
	for i := range uint64(lines) {
		x := a.say(i+1, "what is sealed stays")
		x.Line.Text = strings.Repeat("xyzzy ", 1+chance.IntN(40))
		commit(t, s, room, x)
		all = append(all, i+1)
	}
	check(t, s.do(t.Context(), "move rows", func(w *writer) {
		for range 3 * lines {
			w.Exec(`UPDATE entries SET forwarded = ? WHERE num = ?`, strings.Repeat("a", chance.IntN(400)), int64(1+chance.IntN(lines)))
		}
	}))
	chance.Shuffle(lines, func(i, j int) { all[i], all[j] = all[j], all[i] })
	check(t, s.Forget(t.Context(), all))
	wantNone := func(when string) {
		if n := bytes.Count(plainBytes(t, s), []byte("xyzzy")); n > 0 {
			t.Errorf("%s, %d places have an erased text", when, n)
		}
	}
	wantNone("at first")
	check(t, s.do(t.Context(), "write the pages again", func(w *writer) { w.Exec(`UPDATE entries SET was_read = 0`) }))
	wantNone("after the next change")
}

func TestRepeatsOfErasedReturnsDuplicateOfErasedMessage(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	for _, a := range []*author{newAuthor(1, room), newAuthor(2, room)} {
		ts := uint64(a.origin.Instance[0]) * 10
		commit(t, s, room, a.handed(ts, seed(9), "a", "secret"), a.handed(ts+1, seed(9), "b", "kept"))
	}
	must(0, s.Forget(t.Context(), []uint64{1}))(t)
	rows, err := s.RepeatsOfErased(t.Context(), room, 10)
	wantTexts(t, "repeats", rows, err, "secret")
}

func TestRepeatsOfErasedReturnsVoidEditOfErasedMessage(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	a := newAuthor(1, room)
	for i, text := range []string{"secret", "kept"} {
		message := a.handed(uint64(2*i+1), seed(9), text, text)
		edit := a.handed(uint64(2*i+2), seed(9), "edit of "+text, "edit of "+text)
		edit.Line.Changes, edit.Line.ReplyTo = true, new(message.Entry.ID())
		commit(t, s, room, message, edit)
		void := linear.Final{ID: edit.Entry.ID(), Hash: edit.Entry.Hash(), Fate: linear.Void}
		check(t, s.Commit(t.Context(), &Write{Room: room, Finals: []linear.Final{void}}))
	}
	check(t, s.Forget(t.Context(), []uint64{1}))
	rows, err := s.RepeatsOfErased(t.Context(), room, 10)
	wantTexts(t, "void edits", rows, err, "edit of secret")
}

// Members may write many lines that delete nothing. They hide none that does.
func TestDeletionsPagesThroughAllCandidateLines(t *testing.T) {
	s := open(t, t.TempDir())
	room := testRoom(1)
	a := newAuthor(1, room)
	secret := a.say(1, "secret")
	commit(t, s, room, secret)
	for i := range 5 {
		x := a.say(uint64(i+2), "")
		id := secret.Entry.ID()
		x.Line.Changes, x.Line.ReplyTo = true, &id
		commit(t, s, room, x)
	}
	found, after := 0, uint64(0)
	for {
		page, err := s.Deletions(t.Context(), room, after, 2)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			break
		}
		found += len(page)
		after = page[len(page)-1].Arrival
	}
	if found != 5 {
		t.Errorf("found %d of 5", found)
	}
}
