package storage

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"

	"tertulia/storage/datakey"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/journal"
)

// ErrKey is in the chain of an error of Examine if the key is the cause.
var ErrKey = errors.New("storage: the key does not open the data")

// Examined is what Examine has read of a sound directory.
type Examined struct {
	Key      datakey.Key       // zero if there is none yet
	Settings map[string][]byte // those that were asked for; nil if one is not set
}

// Examine refuses what Open refuses of the key, the database and the journal in dir, with the
// same words, and reads every page of the database. It changes nothing, and a node may run meanwhile.
func Examine(ctx context.Context, dir string, access datakey.Access, settings ...string) (x Examined, err error) {
	if dir, err = filepath.Abs(dir); err != nil {
		return x, fmt.Errorf("storage: examine %s: %w", dir, err)
	}
	db := dbfile.File{Path: filepath.Join(dir, DatabaseFile)}
	encrypted, err := Encrypted(dir)
	if err != nil {
		return x, datadir.Explain(dir, err)
	}
	empty, err := db.IsEmpty()
	if err != nil {
		return x, err
	}
	if place, err := datakey.Where(dir); err != nil || place != "" || encrypted {
		access.ReadOnly = true
		if x.Key, err = access.Open(dir, false); err != nil {
			return x, fmt.Errorf("%w: %w", ErrKey, err)
		}
	}
	if encrypted {
		db.Key = x.Key.Database()
	}
	if begun, _ := datadir.Size(db.Path + "-journal"); empty || begun > 0 {
		return x, nil // there was no first start, or it was killed: the next one takes back what it wrote
	}
	alsoJournal := func(opened *sql.DB) error { return checkJournal(ctx, opened, db.Path, x.Key) }
	logged := datadir.Exists(db.Path + "-wal")
	x.Settings, err = db.Examine(ctx, logged, settings, alsoJournal)
	if err != nil && !logged && datadir.Exists(db.Path+"-wal") { // a node has started, and changed what was read
		x.Settings, err = db.Examine(ctx, true, settings, alsoJournal)
	}
	if ctx.Err() != nil {
		return x, ctx.Err()
	}
	if encrypted && datadir.IsDamage(err) && dbfile.IsForeign(dir, x.Key) {
		return x, fmt.Errorf("%w: %w", ErrKey, datakey.Foreign(dir))
	}
	return x, err
}

// checkJournal reads the records that the next start would give to the database.
func checkJournal(ctx context.Context, db *sql.DB, path string, key datakey.Key) error {
	j := journal.File{Path: filepath.Join(filepath.Dir(path), journal.Name), Key: key}
	if !datadir.Exists(j.Path) {
		return nil
	}
	if err := db.QueryRowContext(ctx, `SELECT up_to FROM journaled`).Scan(&j.Last); err != nil {
		return dbfile.CheckFailed(path, err)
	}
	if _, err := readRecords(&j); err != nil {
		return datadir.Explain(j.Path, err)
	}
	return nil
}
