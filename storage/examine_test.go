package storage

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/storage/datakey"
	"tertulia/storage/internal/journal"
	"tertulia/storage/internal/query"
)

func TestExamineReadsTheJournalOfAKilledProcess(t *testing.T) {
	m, a := openMortal(t, t.TempDir()), newAuthor(1, testRoom(1))
	for _, text := range []string{"one", "two"} {
		check(t, m.put(&Write{Room: a.room, Entries: []Entry{a.say(1, text)}}))
	}
	for _, broken := range []bool{false, true} {
		dir := t.TempDir()
		if broken {
			m.synced[journal.Name][100] ^= 1
		}
		for name, b := range m.synced {
			check(t, os.WriteFile(filepath.Join(dir, name), b, 0o600))
		}
		_, err := Examine(t.Context(), dir, datakey.Access{})
		if broken != (err != nil) || broken && !strings.Contains(err.Error(), journal.Name+" is damaged") {
			t.Errorf("broken %t: %v", broken, err)
		}
		for _, f := range must(os.ReadDir(dir))(t) {
			if was, known := m.synced[f.Name()]; !known || !bytes.Equal(was, must(os.ReadFile(filepath.Join(dir, f.Name())))(t)) {
				t.Errorf("broken %t: %s was written", broken, f.Name())
			}
		}
	}
}

// A start after a clean end reads few pages, and the node meets the others later.
func TestExamineFindsDamageInEveryPage(t *testing.T) {
	m, a := openMortal(t, t.TempDir()), newAuthor(1, testRoom(1))
	check(t, m.put(&Write{Room: a.room, Entries: []Entry{a.say(1, strings.Repeat("long ", 2000))}}))
	check(t, m.follow(true))
	free := must(query.First(t.Context(), m.noFlush, "free pages", `SELECT * FROM pragma_freelist_count`, nil, query.OneColumn[int]))(t)
	check(t, m.Close())
	const pageBytes = 4096
	whole, passed := m.file(DatabaseFile), 0
	for at := 100; at < len(whole); at += pageBytes {
		broken := bytes.Clone(whole)
		broken[at] ^= 1
		check(t, os.WriteFile(filepath.Join(m.dir, DatabaseFile), broken, 0o600))
		if _, err := Examine(t.Context(), m.dir, datakey.Access{}); err == nil {
			passed++
		} else if !strings.Contains(err.Error(), DatabaseFile+" is damaged") {
			t.Errorf("byte %d: %v", at, err)
		}
	}
	if passed > free {
		t.Errorf("%d damaged pages pass, and only %d are not in use", passed, free)
	}
}

func TestCopyOfADamagedDatabaseNamesTheDamage(t *testing.T) {
	m := openMortal(t, t.TempDir())
	check(t, m.Close())
	broken := bytes.Clone(m.file(DatabaseFile))
	broken[9000] ^= 1 // in a page that opening does not read
	check(t, os.WriteFile(filepath.Join(m.dir, DatabaseFile), broken, 0o600))
	s := must(Open(m.dir, datakey.Access{}))(t)
	defer s.Close()
	err := s.WithCopy(t.Context(), nil, func(string) error { return nil })
	if err == nil || !strings.Contains(err.Error(), DatabaseFile+" is damaged") {
		t.Errorf("the error is %v", err)
	}
}
