package dbfile

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/ncruces/go-sqlite3"

	"tertulia/chat"
	"tertulia/internal/file/bounded"
	"tertulia/storage/datakey"
	"tertulia/storage/internal/datadir"
)

// checkTimeout limits the integrity check after an unclean shutdown. If it expires, the database is opened
// anyway.
const checkTimeout = 2 * time.Second

// Check returns an error if the database is damaged, belongs to another program or is from a newer version.
// It does not modify the data. A database that has not been created yet passes.
func (d File) Check(ctx context.Context) error {
	if empty, err := d.IsEmpty(); err != nil || empty {
		return err
	}
	logged, err := datadir.Size(d.Path + "-wal")
	if err != nil {
		return datadir.Explain(d.Path, err)
	}
	mode := "ro"
	if begun, err := datadir.Size(d.Path + "-journal"); err != nil {
		return datadir.Explain(d.Path, err)
	} else if begun > 0 {
		mode = "rw" // the first start was killed before enabling the WAL; let SQLite roll back
	}
	db, err := d.Open(mode)
	if err != nil {
		return err
	}
	// Closing a read-only connection does not checkpoint the WAL.
	return errors.Join(checkDatabase(ctx, db, d.Path, logged > 0), db.Close())
}

// IsEmpty reports whether the file is missing or empty. That is an error if it once had data.
func (d File) IsEmpty() (bool, error) {
	logged, logErr := datadir.Size(d.Path + "-wal")
	n, err := datadir.Size(d.Path)
	switch err = cmp.Or(logErr, err); {
	case err != nil:
		return false, datadir.Explain(d.Path, err)
	case n > 0:
		return false, nil
	case logged > 0:
		return true, datadir.Gone(d.Path)
	}
	return true, mayBeNew(d.Path)
}

// checkDatabase checks the schema and, after an unclean shutdown, every page.
func checkDatabase(ctx context.Context, db *sql.DB, path string, unclean bool) error {
	if empty, err := checkSchema(ctx, db, path); err != nil || empty || !unclean {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	if err := checkPages(ctx, db, path); ctx.Err() == nil {
		return err
	}
	return nil
}

// checkSchema rejects a database of another program or a newer version. empty is true if it has no tables
// yet.
func checkSchema(ctx context.Context, db *sql.DB, path string) (empty bool, _ error) {
	var version, app, tables int
	err := db.QueryRowContext(ctx, `SELECT (SELECT user_version FROM pragma_user_version),
		(SELECT application_id FROM pragma_application_id), (SELECT count(*) FROM sqlite_schema)`).
		Scan(&version, &app, &tables)
	if err != nil {
		return false, CheckFailed(path, err)
	}
	if app != applicationID && (app != 0 || tables != 0) {
		return false, chat.Errorf(chat.CodeInvalid, "%s is not a Tertulia database.", path).
			WithHint("Move the file elsewhere, or choose another directory with --data.")
	}
	if newest := len(Migrations); version > newest {
		return false, chat.Errorf(chat.CodeInvalid,
			"%s was written by a newer version of Tertulia (database version %d; this version "+
				"supports up to %d).", path, version, newest).
			WithHint("Update Tertulia. The file has not been changed.")
	}
	if tables == 0 {
		return true, mayBeNew(path)
	}
	return false, nil
}

// checkPages reads every page that is in use.
func checkPages(ctx context.Context, db *sql.DB, path string) error {
	var found string
	if err := db.QueryRowContext(ctx, "PRAGMA quick_check(1)").Scan(&found); err != nil {
		return CheckFailed(path, err)
	}
	if found != "ok" {
		return datadir.Damaged(path, errors.New(found))
	}
	return nil
}

// IsForeign reports whether key fails to decrypt the device key in dir. If so, a database that looks damaged
// is really encrypted with a different key.
func IsForeign(dir string, key datakey.Key) bool {
	device, readErr := bounded.ReadFile(filepath.Join(dir, datadir.DeviceKeyName), bounded.SmallFile)
	_, sealErr := key.Open(device)
	return readErr == nil && sealErr != nil
}

// CheckFailed converts an error from checking the database to a user-facing error.
func CheckFailed(path string, err error) error {
	err = fmt.Errorf("storage: check %s: %w", path, err)
	if datadir.IsDamage(err) || datadir.ResultCode(err) == sqlite3.ERROR {
		return datadir.Damaged(path, err)
	}
	return datadir.Explain(path, err)
}

// mayBeNew returns an error if an empty database cannot be new because an encrypted device key exists next to
// it. The first start writes that key only after creating the tables.
func mayBeNew(path string) error {
	n, err := datadir.Size(filepath.Join(filepath.Dir(path), datadir.DeviceKeyName))
	if err == nil && n == ed25519.SeedSize+datakey.Overhead { // unencrypted keys of old versions differ in size
		return datadir.Gone(path)
	}
	return err
}
