// Package wordindex owns the tables by which messages are found: traits, with a short row for each, and words, the
// full-text index of these rows. It writes them, makes words anew when the folding has changed, and says how to ask
// them. It does not know when a transaction begins, or which lines a person may see.
package wordindex

import (
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

const (
	upTo    = `(SELECT up_to FROM searchable)`
	oldUpTo = `(SELECT old_up_to FROM searchable)`

	// wordsOf selects the number and the tokens of the entries that have traits and meet the condition that follows.
	wordsOf = `num, tokens(text, file) || ' ` + roomMark + `' || room ||
		(SELECT iif(content OR corrects, ' ` + contentMark + `', '') FROM traits WHERE num = e.num) FROM entries e
		WHERE EXISTS (SELECT 1 FROM traits WHERE num = e.num) AND `
)

// Index writes the tables. Its errors stay in DB.
type Index struct {
	DB        *query.Writer
	Unindexed int  // bytes of text whose words are not indexed, at most
	Renewing  bool // Renew may have work
}

// CatchUp has all lines found. The commit of a short line would take twice as long with its words.
func (x *Index) CatchUp() {
	if x.Unindexed == 0 {
		return
	}
	x.addTraits(`num > ` + upTo)
	x.addWords(`num > ` + upTo)
	x.Rewind()
	x.Unindexed = 0
}

// Rewind says that all entries are indexed. The numbers of the newest ones are given again after these were deleted.
func (x *Index) Rewind() {
	x.DB.Exec(`UPDATE searchable SET (up_to, old_up_to) = (SELECT last, min(last, old_up_to) FROM (SELECT coalesce(max(num), 0) AS last FROM entries))`)
}

// Opened has a line found that was stored without its text.
func (x *Index) Opened(num int64) {
	x.Unindexed++ // CatchUp may not have reached it
	x.addTraits(`num = ? AND num <= `+upTo, num)
	x.addWords(`num = ? AND num > `+oldUpTo, num)
	x.DB.Exec(`INSERT INTO old_words (rowid, text) SELECT `+wordsOf+`num = ? AND num <= `+oldUpTo, num)
}

func (x *Index) addTraits(where string, values ...any) {
	x.DB.Exec(`INSERT OR IGNORE INTO traits SELECT num, room, substr(`+packed.SenderKey+`, 1, 8), written_ms(bytes), content_of(text, file), about IS NOT NULL
		FROM entries e WHERE (text <> '' OR file IS NOT NULL) AND `+where, values...)
}

func (x *Index) addWords(where string, values ...any) {
	x.prepare()
	x.DB.Exec(`INSERT INTO words (rowid, text) SELECT `+wordsOf+where, values...)
}

// Remove has the entries that meet a condition found no more. They must still have their texts and files.
//
// SQLite deletes words only when it is given the very tokens that it has. So words of another folding stay, and go with
// their whole table in Renew. Without its traits, an entry is not found by them.
func (x *Index) Remove(where string, values ...any) {
	x.prepare()
	x.DB.Exec(`INSERT INTO words (words, rowid, text) SELECT 'delete', `+wordsOf+where+
		` AND num > (SELECT old_up_to FROM searchable WHERE folding = folding())`, values...)
	x.DB.Exec(`DELETE FROM traits WHERE num IN (SELECT num FROM entries WHERE `+where+`)`, values...)
}
