package storage

import (
	"context"
	"database/sql"
	"fmt"
	"path/filepath"

	"tertulia/chat"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
)

// copyName is the temporary file that WithCopy creates next to the database.
const copyName = DatabaseFile + ".copy"

// WithCopy makes a snapshot of the database and calls use with its file name. The copy is encrypted with the
// same key and omits the settings listed in without. The store stays usable meanwhile. The copy is deleted
// when use returns.
func (s *Store) WithCopy(ctx context.Context, without []string, use func(name string) error) error {
	if !s.copying.TryLock() {
		return chat.Errorf(chat.CodeBusy, "Another backup of %s is in progress.", s.dir).
			WithHint("Wait until that backup is finished.")
	}
	defer s.copying.Unlock()
	if err := s.catchUp(ctx); err != nil {
		return err
	}
	from := s.completeDatabase()
	to := dbfile.File{Path: filepath.Join(s.dir, copyName), Key: from.Key}
	if err := to.Remove(); err != nil { // a killed process may have left a copy
		return datadir.Explain(s.dir, err)
	}
	defer to.Remove() //nolint:errcheck // the next copy tries again
	if err := datadir.CreatePrivate(to.Path); err != nil {
		return datadir.Explain(s.dir, err)
	}
	err := from.CopyTo(ctx, to)
	if err == nil {
		err = to.Use(ctx, func(conn *sql.Conn) error {
			for _, key := range without {
				if _, err := conn.ExecContext(ctx, `DELETE FROM settings WHERE key = ?`, key); err != nil {
					return fmt.Errorf("storage: change a copy of %s: %w", from.Path, err)
				}
			}
			return nil
		})
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if IsFull(err) {
		return datadir.FullForBackup(s.dir, err)
	}
	if err != nil {
		return datadir.Explain(s.dir, err)
	}
	return use(to.Path)
}
