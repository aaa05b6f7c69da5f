package storage

import (
	"bytes"
	"database/sql"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/storage/datakey"
	"tertulia/storage/internal/dbfile"
)

// plainDir returns a directory as a version before encryption left it when it was
// killed: the setting "last" is only in the log.
func plainDir(t *testing.T, last []byte) string {
	t.Helper()
	dir, running := t.TempDir(), t.TempDir()
	raw, err := os.ReadFile("testdata/v1.db")
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(running, DatabaseFile)
	if err := os.WriteFile(path, raw, 0o600); err != nil {
		t.Fatal(err)
	}
	db, err := dbfile.File{Path: path}.OpenWriter()
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.ExecContext(t.Context(), `INSERT INTO settings (key, value) VALUES ('last', ?)`, last); err != nil {
		t.Fatal(err)
	}
	for _, end := range []string{"", "-wal"} {
		b, err := os.ReadFile(path + end)
		if err != nil || bytes.Contains(b, last[:9]) != (end == "-wal") {
			t.Fatalf("%s%s has %d bytes, %v", DatabaseFile, end, len(b), err)
		}
		if err := os.WriteFile(filepath.Join(dir, DatabaseFile+end), b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestEncryptingPlainDatabaseKeepsCommitsFromItsWAL(t *testing.T) {
	last := []byte("goodbye all")
	dir := plainDir(t, last)
	s := open(t, dir)
	if got, err := s.Get(t.Context(), "last"); err != nil || !bytes.Equal(got, last) {
		t.Errorf("the last commit is %q, %v", got, err)
	}
	a := newAuthor(1, testRoom(1))
	commit(t, s, testRoom(1), a.say(1, "first"))
	if hits, err := s.Search(t.Context(), Filter{Text: "fir"}, 1); err != nil || len(hits) != 1 {
		t.Errorf("search: %d, %v", len(hits), err)
	}
	files, err := filepath.Glob(filepath.Join(dir, DatabaseFile+"*"))
	if err != nil || len(files) != 3 {
		t.Errorf("files %q, %v", files, err)
	}
	for _, name := range files {
		b, err := os.ReadFile(name)
		if err != nil || bytes.Contains(b, last) || bytes.Contains(b, []byte("CREATE TABLE")) || bytes.Contains(b, []byte("first")) {
			t.Errorf("%s can be read (%v)", name, err)
		}
	}
}

// The child encrypts a plain database and is killed as soon as its copy has so many bytes.
func TestEncryptingPlainDatabaseSurvivesKill(t *testing.T) {
	last := bytes.Repeat([]byte("goodbye all "), 1<<19)
	dir := plainDir(t, last)
	for _, length := range []int64{0, 1, 4 << 20, 1 << 40} {
		cmd := exec.Command(os.Args[0])
		cmd.Env = append(os.Environ(), childDir+"="+dir)
		cmd.Stderr = os.Stderr
		out, err := cmd.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		opened := make(chan struct{})
		go func() {
			defer close(opened)
			_, _ = out.Read(make([]byte, 1)) // fails when it was killed before
		}()
		look := time.NewTicker(time.Millisecond)
		for done := false; !done; {
			select {
			case <-opened:
				done = true
			case <-look.C:
				st, err := os.Stat(filepath.Join(dir, DatabaseFile+".new"))
				done = err == nil && st.Size() >= length
			}
		}
		look.Stop()
		if err := cmd.Process.Kill(); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // it was killed
	}
	s := open(t, dir)
	if got, err := s.Get(t.Context(), "last"); err != nil || !bytes.Equal(got, last) {
		t.Errorf("the last commit has %d bytes, %v", len(got), err)
	}
	if left, err := filepath.Glob(filepath.Join(dir, "*.new*")); err != nil || len(left) > 0 {
		t.Errorf("left: %q, %v", left, err)
	}
}

func TestErrorsDoNotLeakKey(t *testing.T) {
	plain := dbfile.File{Path: filepath.Join(plainDir(t, []byte("goodbye all")), DatabaseFile)}
	nowhere := dbfile.File{Path: filepath.Join(t.TempDir(), "no such", "place"), Key: datakey.Key{1}.Database()}
	for what, err := range map[string]error{
		"copy": plain.CopyTo(t.Context(), nowhere),
		"open": nowhere.Use(t.Context(), func(*sql.Conn) error { return nil }),
	} {
		if err == nil || strings.Contains(err.Error(), nowhere.Key[:8]) {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func TestDatabaseDoesNotOpenWithWrongKey(t *testing.T) {
	dir := t.TempDir()
	s, err := Open(dir, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	db := dbfile.File{Path: filepath.Join(dir, DatabaseFile), Key: datakey.Key{1}.Database()}
	if err := db.Check(t.Context()); err == nil {
		t.Error("the database opened")
	}
}
