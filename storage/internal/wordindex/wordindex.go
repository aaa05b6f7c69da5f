// Package wordindex maintains the search tables: traits, which has the filterable attributes of each message,
// and words, the full-text index. It also builds MATCH expressions, and rebuilds words when the text
// normalization changes. Transactions and the visibility of lines are left to the caller.
//
// The index includes word prefixes. They take one seventh more disk space, and let a search as you type answer within
// milliseconds in a million messages.
//
// A rebuild is needed because FTS5 can delete a row only by its original tokens, and tokens change with Unicode. Two
// indexes exist during the rebuild, and erasure waits until the old one is dropped.
package wordindex

import (
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

const (
	upTo    = `(SELECT up_to FROM searchable)`
	oldUpTo = `(SELECT old_up_to FROM searchable)`

	// wordsOf selects the row number and tokens of entries that have a traits row. The caller appends a
	// further condition.
	wordsOf = `num, tokens(coalesce(text || ' ' || link_words, text), file) || ' ` + roomMark + `' || room ||
		(SELECT iif(content OR corrects, ' ` + contentMark + `', '') FROM traits WHERE num = e.num) FROM entries e
		WHERE EXISTS (SELECT 1 FROM traits WHERE num = e.num) AND `
)

// Index updates the search tables. Errors are recorded in DB.Err.
type Index struct {
	DB        *query.Writer
	Unindexed int  // upper bound on the bytes of text not yet indexed
	Renewing  bool // Renew may have work to do
}

// CatchUp indexes all new lines. Indexing is deferred because it would double the commit time of a short
// message.
func (x *Index) CatchUp() {
	if x.Unindexed == 0 {
		return
	}
	x.addTraits(`num > ` + upTo)
	x.addWords(`num > ` + upTo)
	x.Rewind()
	x.Unindexed = 0
}

// Rewind sets the index's high-water mark to the last existing entry. Call it after deleting entries, because
// SQLite reuses the highest row numbers.
func (x *Index) Rewind() {
	x.DB.Exec(`UPDATE searchable SET (up_to, old_up_to) = (SELECT last, min(last, old_up_to)
		FROM (SELECT coalesce(max(num), 0) AS last FROM entries))`)
}

// Opened indexes row num, which was stored unreadable and has now been decrypted.
func (x *Index) Opened(num int64) {
	x.Unindexed++ // CatchUp may not have reached this row yet
	x.addTraits(`num = ? AND num <= `+upTo, num)
	x.addWords(`num = ? AND num > `+oldUpTo, num)
	x.DB.Exec(`INSERT INTO old_words (rowid, text) SELECT `+wordsOf+`num = ? AND num <= `+oldUpTo, num)
}

func (x *Index) addTraits(where string, values ...any) {
	x.DB.Exec(`INSERT OR IGNORE INTO traits
		SELECT num, room, substr(`+packed.SenderKey+`, 1, 8),
			written_ms(bytes), content_of(text, file), about IS NOT NULL
		FROM entries e WHERE (text <> '' OR file IS NOT NULL) AND `+where,
		values...)
}

func (x *Index) addWords(where string, values ...any) {
	x.prepare()
	x.DB.Exec(`INSERT INTO words (rowid, text) SELECT `+wordsOf+where, values...)
}

// Remove removes the entries that match where from the index. Call it before erasing their texts and files.
//
// FTS5 can delete a row only when given exactly the tokens it indexed. Tokens of an older fold.Version
// therefore remain until Renew deletes their table, but they produce no hits once the traits row is gone.
func (x *Index) Remove(where string, values ...any) {
	x.prepare()
	x.DB.Exec(`INSERT INTO words (words, rowid, text) SELECT 'delete', `+wordsOf+where+
		` AND num > (SELECT old_up_to FROM searchable WHERE folding = folding())`, values...)
	x.DB.Exec(`DELETE FROM traits WHERE num IN (SELECT num FROM entries WHERE `+where+`)`, values...)
}
