package storage

import (
	"context"
	"fmt"
)

const pagesFreed = 1024 // database pages released per commit

// Shrink erases the traces of dropped rooms from the search index and write-ahead log, and returns free pages
// to the file system. It works in small steps so as not to delay messages.
func (s *Store) Shrink(ctx context.Context) error {
	if err := s.Forget(ctx, nil); err != nil {
		return err
	}
	for more := true; more; {
		err := s.do(ctx, "give pages back", func(t *writer) {
			var before, after int
			t.Find(`PRAGMA freelist_count`, nil, &before)
			t.Fail(t.Conn.Exec(fmt.Sprintf(`PRAGMA incremental_vacuum(%d)`, pagesFreed)))
			t.Find(`PRAGMA freelist_count`, nil, &after)
			more = 0 < after && after < before
			t.scrub = t.scrub || !more // the database file shrinks once the WAL is truncated
		})
		if err != nil {
			return err // the job may still be running and writing to more
		}
	}
	return nil
}
