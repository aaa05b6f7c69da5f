package storage

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"
	"github.com/ncruces/go-sqlite3/ext/fts5"

	"tertulia/storage/datakey"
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
	db := database{path: filepath.Join(dir, DatabaseFile)}
	encrypted, err := Encrypted(dir)
	if err != nil {
		return x, diskError(dir, err)
	}
	empty, err := db.isEmpty()
	if err != nil {
		return x, err
	}
	if place, err := datakey.Where(dir); err != nil || place != "" || encrypted {
		if place != datakey.Passphrase {
			access.Passphrase = "" // Open would lock the data with it
		}
		if x.Key, err = access.Open(dir, false); err != nil {
			return x, fmt.Errorf("%w: %w", ErrKey, err)
		}
	}
	if encrypted {
		db.key = x.Key.Database()
	}
	if begun, _ := size(db.path + "-journal"); empty || begun > 0 {
		return x, nil // there was no first start, or it was killed: the next one takes back what it wrote
	}
	logged := exists(db.path + "-wal")
	x.Settings, err = db.examine(ctx, logged, x.Key, settings)
	if err != nil && !logged && exists(db.path+"-wal") { // a node has started, and changed what was read
		x.Settings, err = db.examine(ctx, true, x.Key, settings)
	}
	if ctx.Err() != nil {
		return x, ctx.Err()
	}
	if encrypted && isDamage(err) && isForeign(dir, x.Key) {
		return x, fmt.Errorf("%w: %w", ErrKey, datakey.Foreign(dir))
	}
	return x, err
}

// examine checks the database and the journal, and returns some settings. Logged: there is a
// write-ahead log. SQLite must leave no file behind: one that root has made would lock the node out.
func (d database) examine(ctx context.Context, logged bool, key datakey.Key, settings []string) (map[string][]byte, error) {
	dir := filepath.Dir(d.path)
	query := url.Values{"mode": {"ro"}, "_pragma": {fmt.Sprintf("busy_timeout(%d)", busyTimeoutMS), "temp_store(MEMORY)"}}
	if !logged {
		query.Set("immutable", "1")
	} else if !exists(d.path + "-shm") {
		defer func() {
			if !InUse(dir) {
				os.Remove(d.path + "-shm")
			}
		}()
	}
	db, err := driver.Open(d.uri(query), func(c *sqlite3.Conn) error { return errors.Join(fts5.Register(c), registerIndexFunctions(c)) })
	if err != nil {
		return nil, checkFailed(d.path, err)
	}
	defer db.Close()
	if empty, err := checkSchema(ctx, db, d.path); err != nil || empty {
		return nil, err
	}
	if err := checkPages(ctx, db, d.path); err != nil {
		return nil, err
	}
	if err := d.checkJournal(ctx, db, key); err != nil && !InUse(dir) { // a node that runs writes over it
		return nil, err
	}
	found := make(map[string][]byte)
	for _, name := range settings {
		var value []byte
		err := db.QueryRowContext(ctx, `SELECT value FROM settings WHERE key = ?`, name).Scan(&value)
		if err != nil && !errors.Is(err, sql.ErrNoRows) {
			return nil, checkFailed(d.path, err)
		}
		found[name] = value
	}
	return found, nil
}

// checkJournal reads the records that the next start would give to the database.
func (d database) checkJournal(ctx context.Context, db *sql.DB, key datakey.Key) error {
	j := journal{path: filepath.Join(filepath.Dir(d.path), journalFile), key: key}
	if !exists(j.path) {
		return nil
	}
	if err := db.QueryRowContext(ctx, `SELECT up_to FROM journaled`).Scan(&j.last); err != nil {
		return checkFailed(d.path, err)
	}
	if _, err := j.read(); err != nil {
		return diskError(j.path, err)
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
