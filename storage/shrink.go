package storage

import (
	"context"
	"fmt"
)

const pagesFreed = 1024 // in one commit

// Shrink erases what the index and the log still have of dropped rooms, and gives free pages back to the disk. It
// does a little at a time, so that messages need not wait.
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
			t.scrub = t.scrub || !more // the file gets shorter when the log is emptied
		})
		if err != nil {
			return err // the job may still run, and use more
		}
	}
	return nil
}
