package storage

import (
	"context"
	"database/sql"
	"fmt"
)

const (
	pagesFreed = 1024 // in one commit
	leastWaste = 256  // free pages from which on an old database may be written anew
)

// Shrink erases what the index and the log still have of dropped rooms, and gives free pages back to the disk. It
// does a little at a time, so that messages need not wait.
func (s *Store) Shrink(ctx context.Context) error {
	if err := s.Forget(ctx, nil); err != nil {
		return err
	}
	for more := true; more; {
		err := s.do(ctx, "give pages back", func(t *writer) {
			var before, after int
			t.find(`PRAGMA freelist_count`, nil, &before)
			t.fail(t.conn.Exec(fmt.Sprintf(`PRAGMA incremental_vacuum(%d)`, pagesFreed)))
			t.find(`PRAGMA freelist_count`, nil, &after)
			more = 0 < after && after < before
			t.scrub = t.scrub || !more // the file gets shorter when the log is emptied
		})
		if err != nil {
			return err // the job may still run, and use more
		}
	}
	return nil
}

// shrinkOld writes a database of an earlier version anew if a tenth of it is free. Only then can it shrink while it
// is in use. After an error, as on a full disk, the database is as it was and the next start tries again.
func shrinkOld(ctx context.Context, conn *sql.Conn) {
	var worth bool
	err := conn.QueryRowContext(ctx, `SELECT auto_vacuum = 0 AND freelist_count >= max(?, page_count / 10)
		FROM pragma_auto_vacuum, pragma_freelist_count, pragma_page_count`, leastWaste).Scan(&worth)
	if err == nil && worth {
		// The copy may not fit into memory. Temporary files are encrypted, too.
		_, _ = conn.ExecContext(ctx, `PRAGMA temp_store = FILE; PRAGMA auto_vacuum = INCREMENTAL; VACUUM`)
		_, _ = conn.ExecContext(ctx, `PRAGMA temp_store = MEMORY; PRAGMA wal_checkpoint(TRUNCATE)`)
	}
}
