package storage

import (
	"database/sql"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"tertulia/storage/datakey"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
)

// describeDatabase returns the schema version of a database file, and its number of entries.
func describeDatabase(t *testing.T, path string, key datakey.Key) (version, entries int) {
	t.Helper()
	const statement = `SELECT user_version, (SELECT count(*) FROM entries) FROM pragma_user_version`
	check(t, dbfile.File{Path: path, Key: key.Database()}.Use(t.Context(), func(conn *sql.Conn) error {
		return conn.QueryRowContext(t.Context(), statement).Scan(&version, &entries)
	}))
	return version, entries
}

func TestOpenUnconvertedLeavesOlderDataInItsFormat(t *testing.T) {
	m, a := openMortal(t, t.TempDir()), newAuthor(1, testRoom(1))
	for _, text := range []string{"one", "two"} {
		check(t, m.put(&Write{Room: a.room, Entries: []Entry{a.say(1, text)}}))
	}
	crashed := t.TempDir()
	for name, content := range m.synced {
		check(t, os.WriteFile(filepath.Join(crashed, name), content, 0o600))
	}
	check(t, m.follow(true))
	check(t, m.Close())

	// One more migration turns both directories into those of an older version.
	released := dbfile.Migrations
	older := len(released)
	dbfile.Migrations = append(slices.Clone(released), `CREATE TABLE later (x);`)
	defer func() { dbfile.Migrations = released }()

	for dir, wantCopied := range map[string]int{m.dir: older, crashed: older + 1} {
		s := must(OpenUnconverted(dir, datakey.Access{}))(t)
		check(t, s.WithCopy(t.Context(), nil, func(path string) error {
			if version, entries := describeDatabase(t, path, s.Key); version != wantCopied || entries != 2 {
				t.Errorf("the copy has version %d and %d entries; want %d and 2", version, entries, wantCopied)
			}
			return nil
		}))
		check(t, s.Close())
		if version, _ := describeDatabase(t, filepath.Join(dir, DatabaseFile), s.Key); version != older {
			t.Errorf("the database was converted to version %d", version)
		}
		if datadir.Exists(filepath.Join(dir, scratchName)) {
			t.Error("the converted copy was left behind")
		}
	}
}

func TestOpenUnconvertedDoesNotLockDataThatHasNoPassphrase(t *testing.T) {
	dir := t.TempDir()
	check(t, must(Open(dir, datakey.Access{}))(t).Close())

	s := must(OpenUnconverted(dir, datakey.Access{Passphrase: "seven blue kettles"}))(t)
	check(t, s.Close())

	if must(datakey.Where(dir))(t) == datakey.Passphrase {
		t.Error("the data now needs a passphrase")
	}
}

func TestOpenUnconvertedDoesNotEncryptAPlainDatabase(t *testing.T) {
	const last = "goodbye all"
	dir := plainDir(t, []byte(last))

	s := must(OpenUnconverted(dir, datakey.Access{}))(t)
	restored := t.TempDir()
	check(t, os.WriteFile(filepath.Join(restored, datakey.FileName), s.Key.Portable(), 0o600))
	check(t, s.WithCopy(t.Context(), nil, func(path string) error {
		return os.Rename(path, filepath.Join(restored, DatabaseFile))
	}))
	check(t, s.Close())

	if must(Encrypted(dir))(t) {
		t.Error("the database was encrypted")
	}
	for _, name := range []string{datakey.FileName, scratchName} {
		if datadir.Exists(filepath.Join(dir, name)) {
			t.Errorf("%s was left behind", name)
		}
	}
	for name, path := range map[string]string{"original": dir, "copy": restored} {
		got := must(open(t, path).Get(t.Context(), "last"))(t)
		if string(got) != last {
			t.Errorf("the last commit of the %s is %q", name, got)
		}
	}
}
