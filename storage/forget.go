package storage

import (
	"context"
	"fmt"
	"time"

	"tertulia/ordering"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Forget erases the text, the file's key and metadata, and the search terms of the lines with the given
// Row.Arrival values, and marks the lines as read. The signed entries remain, encrypted with the room key,
// because other members may still fetch them.
func (s *Store) Forget(ctx context.Context, arrivals []uint64) error {
	err := s.do(ctx, fmt.Sprintf("forget %d texts", len(arrivals)), func(t *writer) { t.forget(arrivals) })
	if err != nil {
		return err
	}
	return s.FinishForgetting(ctx)
}

// eraseContent begins the statement that leaves only the encrypted form of lines.
const eraseContent = `UPDATE entries AS e SET bytes = ` + packed.Bytes + `,
	text = '', file = NULL, forwarded = '', link_words = NULL, was_read = 1 `

func (t *writer) forget(arrivals []uint64) {
	t.markForgetting()
	t.words.CatchUp()
	// Without secure-delete, the words remain until the index is merged.
	t.Exec(`INSERT INTO words (words, rank) VALUES ('secure-delete', 1)`)
	for _, num := range arrivals {
		t.words.Remove(`num = ?`, query.Number(num))
		t.Exec(eraseContent+`WHERE num = ?`, query.Number(num))
		var id ordering.RoomID
		var room int64
		const roomOfLine = `SELECT r.id, r.num FROM entries e JOIN rooms r ON r.num = e.room WHERE e.num = ?`
		if t.Find(roomOfLine, args{query.Number(num)}, query.Array(id[:]), &room) {
			t.eraseAsideCopies(id, room, `n.num = ?3`, query.Number(num))
		}
	}
}

// markForgetting gives FinishForgetting work to do.
func (t *writer) markForgetting() {
	t.Exec(`INSERT OR IGNORE INTO settings (key, value) VALUES (?, x'01')`, settingForgetting)
}

// settingForgetting is set while the search index or write-ahead log may contain traces of erased text.
const settingForgetting = "forgetting"

// FinishForgetting removes the traces of erased text from the search index and write-ahead log. It also
// resumes an erasure that was interrupted when the process ended.
func (s *Store) FinishForgetting(ctx context.Context) error {
	due, err := s.Get(ctx, settingForgetting)
	if due == nil {
		return err
	}
	for more := true; more; { // an outdated index can only be erased as a whole
		if err := s.do(ctx, "renew the index", func(t *writer) { more = t.words.Renew() }); err != nil {
			return err
		}
	}
	// An erased word may survive as the first term of an index page. Merging rewrites the index without it.
	// Merge in small steps so as not to delay messages.
	for pages, more := -pagesMerged, true; more; pages = pagesMerged { // a negative count merges all segments
		err := s.do(ctx, "write the index anew", func(t *writer) {
			changed, _ := t.Exec(`INSERT INTO words (words, rank) VALUES ('merge', ?)`, pages)
			more = changed >= 2 // SQLite reports one change even if nothing was merged
		})
		if err != nil {
			return err // the job may still be running and using the loop variables
		}
	}
	return s.do(ctx, "empty the log", func(t *writer) {
		t.Exec(`DELETE FROM settings WHERE key = ?`, settingForgetting)
		t.scrub = true
	})
}

const pagesMerged = 256 // search index pages per merge step, which takes about 10 ms

const (
	scrubWait  = 50 * time.Millisecond // how long to wait for readers of the WAL
	scrubAgain = time.Second           // retry delay if readers blocked the truncation
)

// scrubLog truncates the write-ahead log, which may still contain erased text. If a reader prevents that, a
// later commit retries. The log is also emptied at shutdown.
func (t *writer) scrubLog() {
	if !t.scrub || time.Now().Before(t.scrubAt) {
		return
	}
	t.scrubAt = time.Now().Add(scrubAgain)
	var busy, pages, written int
	t.Exec(fmt.Sprintf(`PRAGMA busy_timeout = %d`, scrubWait.Milliseconds()))
	t.scrub = !t.Find(`PRAGMA wal_checkpoint(TRUNCATE)`, nil, &busy, &pages, &written) || busy > 0
	t.Exec(fmt.Sprintf(`PRAGMA busy_timeout = %d`, dbfile.BusyTimeoutMS))
	// Drop cached pages, which may hold erased rows and could be written to the log again.
	t.Exec(`PRAGMA shrink_memory`)
	t.Err = nil
	if !t.scrub {
		t.scrubAt = time.Time{}
	}
}
