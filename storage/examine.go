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

// ErrKey is wrapped by the error from Examine if the data key is unavailable or wrong.
var ErrKey = errors.New("storage: the key does not open the data")

// Examined is the result of Examine for a healthy data directory.
type Examined struct {
	Key      datakey.Key       // zero if there is none yet
	Settings map[string][]byte // the requested settings; unset ones are nil
}

// Examine checks the key, database and journal in dir and returns the same errors as Open would. It also
// reads every database page. It changes nothing and is safe to call while a node is running.
func Examine(ctx context.Context, dir string, access datakey.Access, settings ...string) (x Examined, err error) {
	dir, err = filepath.Abs(dir)
	if err != nil {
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
		x.Key, err = access.Open(dir, false)
		if err != nil {
			return x, fmt.Errorf("%w: %w", ErrKey, err)
		}
	}
	if encrypted {
		db.Key = x.Key.Database()
	}
	if begun, _ := datadir.Size(db.Path + "-journal"); empty || begun > 0 {
		// The first start never happened or was killed. The next start rolls back its writes.
		return x, nil
	}
	alsoJournal := func(opened *sql.DB) error { return checkJournal(ctx, opened, db.Path, x.Key) }
	logged := datadir.Exists(db.Path + "-wal")
	x.Settings, err = db.Examine(ctx, logged, settings, alsoJournal)
	if err != nil && !logged && datadir.Exists(db.Path+"-wal") { // a node started during the check, so retry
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

// checkJournal verifies that the journal records that the next start would replay are readable.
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
