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

// PlainMagic is the header of an unencrypted database, as written by early versions.
const PlainMagic = "SQLite format 3\x00"

const copyPagesAtOnce = 1024 // 4 KiB pages copied between checks for cancellation

// ReadHead returns up to len(PlainMagic) bytes from the start of a file, or nil if it does not exist.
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

// Encrypt atomically replaces the plaintext database at d.Path with an encrypted copy. If it is interrupted,
// the plaintext database is intact and the next start tries again.
func (d File) Encrypt(ctx context.Context) error {
	plain, copied := File{Path: d.Path}, File{Path: d.Path + ".new", Key: d.Key}
	if err := copied.Remove(); err != nil { // an interrupted start may have left a copy
		return err
	}
	if err := datadir.CreatePrivate(copied.Path); err != nil {
		return err
	}
	if err := plain.CopyTo(ctx, copied); err != nil {
		return err
	}
	// SQLite checkpoints the WAL on close. A leftover WAL would be mistaken for that of the encrypted
	// database.
	if n, err := datadir.Size(plain.Path + "-wal"); err != nil || n > 0 {
		return errors.Join(err, fmt.Errorf("storage: %s-wal is in the way", plain.Path))
	}
	if err := os.Rename(copied.Path, d.Path); err != nil {
		return err
	}
	return datadir.SyncDir(filepath.Dir(d.Path))
}

// CopyTo makes a durable copy of the database and checks the copy's integrity.
func (d File) CopyTo(ctx context.Context, to File) error {
	// Avoid VACUUM INTO, whose errors include the URI and thus the key.
	err := d.Use(ctx, func(conn *sql.Conn) error {
		return conn.Raw(func(c any) error { return copyPages(ctx, c.(driver.Conn).Raw(), to.uri(url.Values{})) })
	})
	if err != nil {
		return fmt.Errorf("storage: copy %s: %w", d.Path, err)
	}
	err = to.quickCheck(ctx)
	if err == nil {
		return nil
	}
	if ofOriginal := d.quickCheck(ctx); datadir.IsDamage(ofOriginal) {
		return datadir.Damaged(d.Path, ofOriginal)
	}
	// The cause is not wrapped, so that callers do not take a damaged copy for a damaged original.
	if datadir.IsDamage(err) {
		return fmt.Errorf("storage: the copy of %s is damaged: %s", d.Path, err.Error())
	}
	return fmt.Errorf("storage: read the copy of %s: %w", d.Path, err)
}

// quickCheck verifies the structure of the database.
func (d File) quickCheck(ctx context.Context) error {
	var found string
	err := d.Use(ctx, func(conn *sql.Conn) error {
		return conn.QueryRowContext(ctx, "PRAGMA quick_check(1)").Scan(&found)
	})
	if err == nil && found != "ok" {
		return fmt.Errorf("%w: %s", sqlite3.CORRUPT, found)
	}
	return err
}

// copyPages copies a consistent snapshot of a database, unaffected by concurrent writes.
func copyPages(ctx context.Context, from *sqlite3.Conn, to string) error {
	now := from.Begin()
	defer now.Rollback()                                                    //nolint:errcheck // it has only read
	if err := from.Exec(`SELECT count(*) FROM sqlite_schema`); err != nil { // the first read pins the snapshot
		return err
	}
	b, err := from.BackupInit("main", to)
	if err != nil {
		return err
	}
	for done := false; !done && err == nil; {
		done, err = b.Step(copyPagesAtOnce)
		if ctx.Err() != nil {
			err = ctx.Err()
		}
	}
	return errors.Join(err, b.Close())
}

// Use calls do with a temporary write connection.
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
