package storage

import "tertulia/storage/internal/query"

// The index that Search reads: the tables words and traits.

const maxUnindexed = 512 << 10 // bytes of text whose words are not indexed yet

const (
	setSearchable = `UPDATE searchable SET up_to = (SELECT coalesce(max(num), 0) FROM entries)`

	wordColumns = `num, CASE WHEN file IS NULL THEN text ELSE text || ' ' || file_name(file) END, room`
	fromIndexed = ` FROM entries WHERE (text <> '' OR file IS NOT NULL) AND `
)

// wordIndex writes the index.
type wordIndex struct {
	db        *query.Writer
	unindexed int // bytes of text whose words are not indexed, at most
}

// indexWords is the job that has all lines found.
func indexWords(t *writer) { t.words.catchUp() }

// catchUp has all lines found. The commit of a short line would take twice as long with its words.
func (w *wordIndex) catchUp() {
	if w.unindexed == 0 {
		return
	}
	w.add(`num > (SELECT up_to FROM searchable)`)
	w.db.Exec(setSearchable)
	w.unindexed = 0
}

// add indexes the entries that meet a condition.
func (w *wordIndex) add(where string, values ...any) {
	w.db.Exec(`INSERT OR IGNORE INTO traits SELECT num, room, substr(sender_key, 1, 8), written_ms(bytes), content_of(text, file), about IS NOT NULL`+
		fromIndexed+where, values...)
	w.db.Exec(`INSERT INTO words (rowid, text, room) SELECT `+wordColumns+fromIndexed+where, values...)
}

// remove undoes add. The entries must be indexed, and still have their texts and files.
func (w *wordIndex) remove(where string, values ...any) {
	w.db.Exec(`DELETE FROM traits WHERE num IN (SELECT num`+fromIndexed+where+`)`, values...)
	w.db.Exec(`INSERT INTO words (words, rowid, text, room) SELECT 'delete', `+wordColumns+fromIndexed+where, values...)
}

// indexedBytes returns how much text the index gets for l.
func (l *Line) indexedBytes() int {
	if l.File != nil {
		return len(l.Text) + len(" ") + len(l.File.Name)
	}
	return len(l.Text)
}
