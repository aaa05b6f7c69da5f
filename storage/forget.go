package storage

import (
	"context"
	"fmt"
	"time"

	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Forget erases the texts of lines, the keys and previews of their files, named by Row.Arrival, and the words by which
// they are found. Their entries stay as they were signed, sealed with the room's key, since other
// members may still fetch them from here. With nothing left to read, they count as read.
func (s *Store) Forget(ctx context.Context, arrivals []uint64) error {
	err := s.do(ctx, fmt.Sprintf("forget %d texts", len(arrivals)), func(t *writer) {
		t.Exec(`INSERT OR IGNORE INTO settings (key, value) VALUES (?, x'01')`, settingForgetting)
		t.words.CatchUp()
		t.Exec(`INSERT INTO words (words, rank) VALUES ('secure-delete', 1)`) // else the index keeps the words until it is merged
		for _, num := range arrivals {
			t.words.Remove(`num = ?`, query.Number(num))
			t.Exec(`UPDATE entries AS e SET bytes = `+packed.Bytes+`, text = '', file = NULL, forwarded = '', was_read = 1 WHERE num = ?`, query.Number(num))
		}
	})
	if err != nil {
		return err
	}
	return s.FinishForgetting(ctx)
}

// settingForgetting is there while the index and the log may have traces of erased texts.
const settingForgetting = "forgetting"

// FinishForgetting removes the last traces of erased texts. The end of a process may have interrupted that.
func (s *Store) FinishForgetting(ctx context.Context) error {
	due, err := s.Get(ctx, settingForgetting)
	if due == nil {
		return err
	}
	for more := true; more; { // words of another folding go only with their whole table
		if err := s.do(ctx, "renew the index", func(t *writer) { more = t.words.Renew() }); err != nil {
			return err
		}
	}
	// A page of the index may still begin with an erased word. Writing the index anew drops it, a little at a time, so
	// that messages need not wait.
	for pages, more := -pagesMerged, true; more; pages = pagesMerged { // negative: all parts of the index
		err := s.do(ctx, "write the index anew", func(t *writer) {
			changed, _ := t.Exec(`INSERT INTO words (words, rank) VALUES ('merge', ?)`, pages)
			more = changed >= 2 // SQLite counts its own bookkeeping
		})
		if err != nil {
			return err // the job may still run, and use the variables
		}
	}
	return s.do(ctx, "empty the log", func(t *writer) {
		t.Exec(`DELETE FROM settings WHERE key = ?`, settingForgetting)
		t.scrub = true
	})
}

const pagesMerged = 256 // of the index of words, at once; some 10 ms

const (
	scrubWait  = 50 * time.Millisecond // for those who read the log
	scrubAgain = time.Second           // after somebody read it
)

// scrubLog empties the log, which still has erased texts. Somebody who reads it may be in the way. It is tried again
// with a later commit then; the end of the program empties the log, too.
func (t *writer) scrubLog() {
	if !t.scrub || time.Now().Before(t.scrubAt) {
		return
	}
	t.scrubAt = time.Now().Add(scrubAgain)
	var busy, pages, written int
	t.Exec(fmt.Sprintf(`PRAGMA busy_timeout = %d`, scrubWait.Milliseconds()))
	t.scrub = !t.Find(`PRAGMA wal_checkpoint(TRUNCATE)`, nil, &busy, &pages, &written) || busy > 0
	t.Exec(fmt.Sprintf(`PRAGMA busy_timeout = %d`, dbfile.BusyTimeoutMS))
	t.Exec(`PRAGMA shrink_memory`) // pages in memory may have copies of erased rows, and would take them to the log again
	t.Err = nil
	if !t.scrub {
		t.scrubAt = time.Time{}
	}
}
