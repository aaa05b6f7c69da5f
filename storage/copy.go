package storage

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"tertulia/chat"
)

// copyName is the file of a copy, beside the database. It is there while it is in use.
const copyName = DatabaseFile + ".copy"

// WithCopy calls use with the name of a copy of the database as it is now, encrypted with
// the same key, but without some settings. Reading and writing go on meanwhile. The copy
// is deleted when use returns.
func (s *Store) WithCopy(ctx context.Context, without []string, use func(name string) error) error {
	if !s.copying.TryLock() {
		return chat.Errorf(chat.CodeBusy, "Another backup of %s is being made.", s.dir).WithHint("Wait until it is done.")
	}
	defer s.copying.Unlock()
	if err := s.catchUp(ctx); err != nil {
		return err
	}
	from := database{path: filepath.Join(s.dir, DatabaseFile), key: s.Key.Database()}
	to := database{path: filepath.Join(s.dir, copyName), key: from.key}
	if err := to.remove(); err != nil { // of a process that was killed
		return diskError(s.dir, err)
	}
	defer to.remove() //nolint:errcheck // the next copy tries again
	if err := createPrivate(to.path); err != nil {
		return diskError(s.dir, err)
	}
	err := from.copyTo(ctx, to)
	if err == nil {
		err = to.use(ctx, func(conn *sql.Conn) error {
			for _, key := range without {
				if _, err := conn.ExecContext(ctx, `DELETE FROM settings WHERE key = ?`, key); err != nil {
					return fmt.Errorf("storage: change a copy of %s: %w", from.path, err)
				}
			}
			return nil
		})
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if IsFull(err) {
		return chat.Errorf(chat.CodeDisk, "The disk of %s is full.", s.dir).WithCause(err).
			WithHint("For a moment, a backup needs as much free space there as the database has.")
	}
	if err != nil {
		return diskError(s.dir, err)
	}
	return use(to.path)
}

// remove deletes the database with all that belongs to it, if it is there.
func (d database) remove() error {
	for _, end := range []string{"", "-journal", "-wal", "-shm"} {
		if err := os.Remove(d.path + end); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}
