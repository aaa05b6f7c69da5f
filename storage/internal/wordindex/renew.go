package wordindex

import "fmt"

// When the text normalization (fold.Version) changes, the words table is renamed to old_words and rebuilt
// from the newest entry backwards. Entries up to searchable.old_up_to are still looked up in old_words.

// Limits of one Renew step, which takes about 20 ms.
const (
	stepRows  = 500
	stepBytes = 32 << 10 // bytes of message text
	stepPages = 256
)

// oldPages selects the pages of old_words. The rows before them are FTS5's totals and its list of segments.
const oldPages = `SELECT id FROM old_words_data WHERE id > 10`

// state returns the progress of the index rebuild.
func (x *Index) state() (oldUpTo int64, hasOldPages, otherFolding bool) {
	const text = `SELECT old_up_to, EXISTS (` + oldPages + `), folding <> folding() FROM searchable`
	x.DB.Find(text, nil, &oldUpTo, &hasOldPages, &otherFolding)
	return oldUpTo, hasOldPages, otherFolding
}

// Load sets Renewing from the database.
func (x *Index) Load() {
	oldUpTo, hasOldPages, otherFolding := x.state()
	unfinished := oldUpTo > 0 || hasOldPages
	x.Renewing = unfinished || (otherFolding && x.DB.Find(`SELECT 1 FROM entries`, nil))
}

// Renew performs one short step of rebuilding the index for the current fold.Version. It returns false once
// no outdated tokens remain.
func (x *Index) Renew() (more bool) {
	switch oldUpTo, hasOldPages, otherFolding := x.state(); {
	case oldUpTo > 0:
		x.refillSome(oldUpTo)
	case hasOldPages:
		x.freeSome()
	case otherFolding:
		x.prepare()
	default:
		return x.DB.Err != nil
	}
	return true
}

// prepare starts a new words table if fold.Version has changed, so that tokens of two versions do not mix. If
// old_words is still in use, it marks words as mixed instead, and Renew rebuilds it a second time.
func (x *Index) prepare() {
	switch oldUpTo, hasOldPages, otherFolding := x.state(); {
	case !otherFolding:
	case x.DB.Find(`SELECT 1 FROM searchable WHERE old_up_to = up_to`, nil): // words is empty
		x.begin(`DROP TABLE words;`)
	case oldUpTo > 0 || hasOldPages:
		x.DB.Exec(`UPDATE searchable SET folding = ''`)
	default:
		x.begin(`DROP TABLE old_words; ALTER TABLE words RENAME TO old_words;`)
	}
}

// begin runs script, which must drop or rename the words table, and creates an empty one. Only one-character
// prefixes are indexed, since each prefix length takes as much disk as the words themselves.
func (x *Index) begin(script string) {
	if x.DB.Err == nil {
		x.DB.Fail(x.DB.Conn.Exec(script + `CREATE VIRTUAL TABLE words USING fts5 (text, content = '', columnsize = 0, prefix = '1', tokenize = 'ascii');
			UPDATE searchable SET old_up_to = up_to, folding = folding()`))
	}
}

// refillSome adds a batch of entries that are only in old_words to words, working backwards from last.
func (x *Index) refillSome(last int64) {
	var num, left int64
	var size, rows, bytes int
	for range x.DB.Each(`SELECT t.num, octet_length(e.text) FROM traits t CROSS JOIN entries e ON e.num = t.num
		WHERE t.num <= ? ORDER BY t.num DESC`, []any{last}, &num, &size) {
		if rows == stepRows || bytes >= stepBytes {
			left = num
			break
		}
		rows, bytes = rows+1, bytes+size
	}
	x.addWords(`num IN (SELECT num FROM traits WHERE num > ? AND num <= ?)`, left, last)
	x.DB.Exec(`UPDATE searchable SET old_up_to = ?`, left)
}

// freeSome deletes a batch of old_words pages and releases their disk space. FTS5 can only delete everything
// at once, which would block messages for seconds. Clearing the segment list first makes the table look empty
// and valid to SQLite's checks. See "FTS5 Data Structures" in the SQLite manual.
func (x *Index) freeSome() {
	x.DB.Exec(`UPDATE old_words_data SET block = zeroblob(7) WHERE id = 10`)
	x.DB.Exec(`DELETE FROM old_words_idx`)
	x.DB.Exec(`DELETE FROM old_words_data WHERE id IN (`+oldPages+` LIMIT ?)`, stepPages)
	if x.DB.Err == nil {
		x.DB.Fail(x.DB.Conn.Exec(fmt.Sprintf(`PRAGMA incremental_vacuum(%d)`, 2*stepPages)))
	}
}
