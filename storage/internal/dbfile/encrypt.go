package dbfile

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"

	"tertulia/storage/internal/datadir"
)

// PlainMagic begins a database that a version before encryption wrote.
const PlainMagic = "SQLite format 3\x00"

const copyPagesAtOnce = 1024 // of 4 KiB; between them, a copy can be interrupted

// ReadHead returns as many of a file's first bytes as PlainMagic has, fewer when
// there are no more.
func ReadHead(path string) ([]byte, error) {
	f, err := os.Open(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("storage: open %s: %w", path, err)
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, int64(len(PlainMagic))))
}

// Encrypt puts an encrypted copy of the plain database at d.path in its place.
// Interrupted, it is done again by the next start: the plain database is whole
// until the last step, and the encrypted one from then on.
func (d File) Encrypt(ctx context.Context) error {
	plain, copied := File{Path: d.Path}, File{Path: d.Path + ".new", Key: d.Key}
	if err := copied.Remove(); err != nil { // of a start that was interrupted
		return err
	}
	if err := datadir.CreatePrivate(copied.Path); err != nil {
		return err
	}
	if err := plain.CopyTo(ctx, copied); err != nil {
		return err
	}
	// SQLite takes the log into a database that it closes. One that was left would
	// pass for that of the encrypted database.
	if n, err := datadir.Size(plain.Path + "-wal"); err != nil || n > 0 {
		return errors.Join(err, fmt.Errorf("storage: %s-wal is in the way", plain.Path))
	}
	if err := os.Rename(copied.Path, d.Path); err != nil {
		return err
	}
	return datadir.SyncDir(filepath.Dir(d.Path))
}

// CopyTo makes a copy that would survive a power cut, and reads all of it.
func (d File) CopyTo(ctx context.Context, to File) error {
	// Not VACUUM INTO: its errors name the URI, and with it the key.
	err := d.Use(ctx, func(conn *sql.Conn) error {
		return conn.Raw(func(c any) error { return copyPages(ctx, c.(driver.Conn).Raw(), to.uri(url.Values{})) })
	})
	if err != nil {
		return fmt.Errorf("storage: copy %s: %w", d.Path, err)
	}
	var found string
	err = to.Use(ctx, func(conn *sql.Conn) error { return conn.QueryRowContext(ctx, "PRAGMA quick_check(1)").Scan(&found) })
	if err == nil && found != "ok" {
		err = errors.New(found)
	}
	if err != nil {
		return fmt.Errorf("storage: read the copy of %s: %w", d.Path, err)
	}
	return nil
}

// copyPages copies a database as it is now, whatever is written to it meanwhile.
func copyPages(ctx context.Context, from *sqlite3.Conn, to string) error {
	now := from.Begin()
	defer now.Rollback()                                                    //nolint:errcheck // it has only read
	if err := from.Exec(`SELECT count(*) FROM sqlite_schema`); err != nil { // from here on it sees this state
		return err
	}
	b, err := from.BackupInit("main", to)
	if err != nil {
		return err
	}
	for done := false; !done && err == nil; {
		if done, err = b.Step(copyPagesAtOnce); ctx.Err() != nil {
			err = ctx.Err()
		}
	}
	return errors.Join(err, b.Close())
}

// Use calls do with a connection that writes.
func (d File) Use(ctx context.Context, do func(*sql.Conn) error) error {
	db, err := d.OpenWriter()
	if err != nil {
		return err
	}
	conn, err := db.Conn(ctx)
	if err == nil {
		err = errors.Join(do(conn), conn.Close())
	}
	return errors.Join(err, db.Close())
}
