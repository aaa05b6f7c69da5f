package wordindex

import "fmt"

// After a change of the folding, words becomes old_words, and a new table is filled from the newest entry back to the
// first. searchable.old_up_to says how far that has come, and so which of the two tables finds an entry.

// Limits of one step of Renew, which takes some 20 ms.
const (
	stepRows  = 500
	stepBytes = 32 << 10 // of text
	stepPages = 256
)

// oldPages selects the pages of old_words. The rows before them are FTS5's totals and its list of segments.
const oldPages = `SELECT id FROM old_words_data WHERE id > 10`

// state returns what Renew has to do.
func (x *Index) state() (oldUpTo int64, hasOldPages, otherFolding bool) {
	x.DB.Find(`SELECT old_up_to, EXISTS (`+oldPages+`), folding <> folding() FROM searchable`, nil, &oldUpTo, &hasOldPages, &otherFolding)
	return oldUpTo, hasOldPages, otherFolding
}

// Load sets Renewing from the database.
func (x *Index) Load() {
	oldUpTo, hasOldPages, otherFolding := x.state()
	x.Renewing = oldUpTo > 0 || hasOldPages || otherFolding && x.DB.Find(`SELECT 1 FROM entries`, nil)
}

// Renew takes one short step towards an index of today's folding. It returns false when no word of another is left.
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

// prepare keeps tokens of two foldings out of one table. If old_words is still in use, it can only mark words as mixed,
// and Renew goes round once more.
func (x *Index) prepare() {
	switch oldUpTo, hasOldPages, otherFolding := x.state(); {
	case !otherFolding:
	case x.DB.Find(`SELECT 1 FROM searchable WHERE old_up_to = up_to`, nil): // words finds nothing
		x.begin(`DROP TABLE words;`)
	case oldUpTo > 0 || hasOldPages:
		x.DB.Exec(`UPDATE searchable SET folding = ''`)
	default:
		x.begin(`DROP TABLE old_words; ALTER TABLE words RENAME TO old_words;`)
	}
}

// begin makes an empty table words, after a script that takes the present one away. Only prefixes of one character have
// an index: each length would take as much disk as the words do.
func (x *Index) begin(script string) {
	if x.DB.Err == nil {
		x.DB.Fail(x.DB.Conn.Exec(script + `CREATE VIRTUAL TABLE words USING fts5 (text, content = '', columnsize = 0, prefix = '1', tokenize = 'ascii');
			UPDATE searchable SET old_up_to = up_to, folding = folding()`))
	}
}

// refillSome indexes the newest entries that only old_words finds.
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

// freeSome erases some pages of old_words, and gives them back to the disk. FTS5 can only erase all at once, which
// would hold up messages for seconds. So its list of segments is emptied first: the table is then empty and sound
// for SQLite's checks. See "FTS5 Data Structures" in SQLite's manual.
func (x *Index) freeSome() {
	x.DB.Exec(`UPDATE old_words_data SET block = zeroblob(7) WHERE id = 10`)
	x.DB.Exec(`DELETE FROM old_words_idx`)
	x.DB.Exec(`DELETE FROM old_words_data WHERE id IN (`+oldPages+` LIMIT ?)`, stepPages)
	if x.DB.Err == nil {
		x.DB.Fail(x.DB.Conn.Exec(fmt.Sprintf(`PRAGMA incremental_vacuum(%d)`, 2*stepPages)))
	}
}
