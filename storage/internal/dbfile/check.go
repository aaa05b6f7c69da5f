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

// checkTimeout bounds the search for damage after an unclean end; a database too
// large for it is opened all the same.
const checkTimeout = 2 * time.Second

// Check refuses a database that is damaged, not ours, or of a newer version,
// without writing to it. A missing or empty file is in order.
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
		mode = "rw" // the first start was killed before it had a log: SQLite takes back what that wrote
	}
	db, err := d.Open(mode)
	if err != nil {
		return err
	}
	// Read-only, so closing it does not write the log back either.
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

// checkDatabase reads the schema, and every page when the last end was unclean.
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

// checkSchema refuses a database that is not ours, or of a newer version. Empty: it has no table yet.
func checkSchema(ctx context.Context, db *sql.DB, path string) (empty bool, _ error) {
	var version, app, tables int
	err := db.QueryRowContext(ctx, `SELECT (SELECT user_version FROM pragma_user_version),
		(SELECT application_id FROM pragma_application_id), (SELECT count(*) FROM sqlite_schema)`).
		Scan(&version, &app, &tables)
	if err != nil {
		return false, CheckFailed(path, err)
	}
	if app != applicationID && (app != 0 || tables != 0) {
		return false, chat.Errorf(chat.CodeInvalid, "%s is not a database of Tertulia.", path).
			WithHint("Move the file away, or choose another directory with --data.")
	}
	if newest := len(Migrations); version > newest {
		return false, chat.Errorf(chat.CodeInvalid, "%s was written by a newer Tertulia (version %d of the database; this one knows %d).", path, version, newest).
			WithHint("Update Tertulia. The file has not been touched.")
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

// IsForeign reports whether the device key in dir was sealed with another key. Then a database that
// seems damaged has another key, too.
func IsForeign(dir string, key datakey.Key) bool {
	device, readErr := bounded.ReadFile(filepath.Join(dir, datadir.DeviceKeyName), bounded.SmallFile)
	_, sealErr := key.Open(device)
	return readErr == nil && sealErr != nil
}

// CheckFailed puts the error of a statement that checks the database in words.
func CheckFailed(path string, err error) error {
	err = fmt.Errorf("storage: check %s: %w", path, err)
	if datadir.IsDamage(err) || datadir.ResultCode(err) == sqlite3.ERROR {
		return datadir.Damaged(path, err)
	}
	return datadir.Explain(path, err)
}

// mayBeNew refuses an empty database beside a device key. The first start seals that
// key after it has made the tables.
func mayBeNew(path string) error {
	n, err := datadir.Size(filepath.Join(filepath.Dir(path), datadir.DeviceKeyName))
	if err == nil && n == ed25519.SeedSize+datakey.Overhead { // a version before encryption wrote more or less
		return datadir.Gone(path)
	}
	return err
}
