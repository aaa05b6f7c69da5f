package storage

import (
	"errors"
	"path/filepath"
	"testing"

	"tertulia/storage/datakey"
	"tertulia/storage/internal/datadir"
)

func TestADatabaseOfAnEarlierVersionShrinksWhenItIsOpened(t *testing.T) {
	dir := t.TempDir()
	s, err := Open(dir, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	_, err = s.conn.ExecContext(t.Context(), `PRAGMA auto_vacuum = NONE; VACUUM;
		INSERT INTO settings VALUES ('large', zeroblob(2000000)), ('small', x'07'); DELETE FROM settings WHERE key = 'large'`)
	if err := errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}
	before, _ := datadir.Size(filepath.Join(dir, DatabaseFile))
	if s, err = Open(dir, datakey.Access{}); err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	after, _ := datadir.Size(filepath.Join(dir, DatabaseFile))
	if small, err := s.Get(t.Context(), "small"); err != nil || len(small) != 1 || after > before/4 {
		t.Errorf("%d bytes became %d, with %v, %v", before, after, small, err)
	}
}
