package storage

import (
	"errors"

	"github.com/ncruces/go-sqlite3"

	"tertulia/chat/search"
	"tertulia/chat/weblink"
	"tertulia/ordering"
)

// The index that Search reads: the tables words and traits.

const maxUnindexed = 512 << 10 // bytes of text whose words are not indexed yet

// The bits of traits.content.
const (
	contentPicture = 1 << iota
	contentDocument
	contentLink
)

const (
	setSearchable = `UPDATE searchable SET up_to = (SELECT coalesce(max(num), 0) FROM entries)`

	wordColumns = `num, CASE WHEN file IS NULL THEN text ELSE text || ' ' || file_name(file) END, room`
	fromIndexed = ` FROM entries WHERE (text <> '' OR file IS NOT NULL) AND `
)

// index has all lines found. The commit of a short line would take twice as long with its words.
func (t *writer) index() {
	if t.unindexed == 0 {
		return
	}
	t.addToIndex(`num > (SELECT up_to FROM searchable)`)
	t.exec(setSearchable)
	t.unindexed = 0
}

// addToIndex indexes the entries that meet a condition.
func (t *writer) addToIndex(where string, values ...any) {
	t.exec(`INSERT OR IGNORE INTO traits SELECT num, room, substr(sender_key, 1, 8), written_ms(bytes), content_of(text, file), about IS NOT NULL`+
		fromIndexed+where, values...)
	t.exec(`INSERT INTO words (rowid, text, room) SELECT `+wordColumns+fromIndexed+where, values...)
}

// removeFromIndex undoes addToIndex. The entries must be indexed, and still have their texts and files.
func (t *writer) removeFromIndex(where string, values ...any) {
	t.exec(`DELETE FROM traits WHERE num IN (SELECT num`+fromIndexed+where+`)`, values...)
	t.exec(`INSERT INTO words (words, rowid, text, room) SELECT 'delete', `+wordColumns+fromIndexed+where, values...)
}

// indexedBytes returns how much text the index gets for l.
func (l *Line) indexedBytes() int {
	if l.File != nil {
		return len(l.Text) + len(" ") + len(l.File.Name)
	}
	return len(l.Text)
}

// registerIndexFunctions lets SQL look into entries and files.
func registerIndexFunctions(c *sqlite3.Conn) error {
	return errors.Join(
		c.CreateFunction("file_name", 1, sqlite3.DETERMINISTIC, sqlFileName),
		c.CreateFunction("written_ms", 1, sqlite3.DETERMINISTIC, sqlWrittenMS),
		c.CreateFunction("content_of", 2, sqlite3.DETERMINISTIC, sqlContentOf))
}

func sqlFileName(ctx sqlite3.Context, arg ...sqlite3.Value) {
	if f, err := ordering.DecodeFile(arg[0].RawBlob()); err == nil {
		ctx.ResultText(f.Name)
	}
}

// sqlWrittenMS is NULL for all but messages and corrections, which keeps the others out of traits.
func sqlWrittenMS(ctx sqlite3.Context, arg ...sqlite3.Value) {
	if e, err := ordering.DecodeEntry(arg[0].RawBlob()); err == nil && (e.Kind.Said() || e.Kind == ordering.LineEdited) {
		ctx.ResultInt64(e.WallMS)
	}
}

func sqlContentOf(ctx sqlite3.Context, arg ...sqlite3.Value) {
	content := 0
	if file := arg[1].RawBlob(); len(file) > 0 {
		content = contentDocument
		if f, err := ordering.DecodeFile(file); err == nil && search.IsPicture(f.Type) {
			content = contentPicture
		}
	}
	if weblink.In(arg[0].Text()) != nil {
		content |= contentLink
	}
	ctx.ResultInt(content)
}
