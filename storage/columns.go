package storage

import (
	"bytes"
	"strings"

	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// This file maps the fields of a Line to the columns that the tables entries and previews share. To store a new
// field, add a migration for both tables. Then add it as the line's last column in plainLineColumns, appendLine and
// Row.columns, which must have the same order. The statements that write or read a whole line follow from these.

const (
	// lineColumns are the columns that store a Line. A query of entries cannot select the first two by name alone:
	// a packed entry keeps sender_key in another table, and the search index also has a column named text.
	lineColumns      = `sender_key, text, ` + plainLineColumns
	plainLineColumns = `readable, sealed_by, reply, sender, bot, file, forwarded`
)

// appendLine appends the values of lineColumns. l is nil for a control entry.
func appendLine(values args, l *Line) args {
	if l == nil {
		l = &Line{}
	}
	var sealedBy, senderKey, reply []byte
	if l.KeyID != (ordering.KeyID{}) {
		sealedBy = l.KeyID[:]
	}
	if l.SenderKey != ([32]byte{}) {
		senderKey = l.SenderKey[:]
	}
	if l.ReplyTo != nil {
		var e ordering.Encoder
		e.ID(*l.ReplyTo)
		reply = e.B
	}
	text := l.Text
	if !l.Readable {
		text = ""
	}
	var file []byte
	if l.File != nil && l.Readable {
		file = l.File.Encode()
	}
	return append(values, senderKey, text, l.Readable, sealedBy, reply, l.Sender, l.Bot, file, l.Forwarded)
}

// columns returns the destinations for scanning rowColumns.
func (r *Row) columns() []any {
	l := &r.Line
	return []any{
		&r.Arrival, &r.Hidden, (*query.Unsigned)(&r.Index), &r.Fate, query.Array(r.OrderHash[:]),
		(*query.Unsigned)(&r.Epoch), (*query.Unsigned)(&r.Term), query.Origin(&r.Leader), &r.Late,

		// lineColumns
		query.Array(l.SenderKey[:]), &l.Text, &l.Readable, query.Array(l.KeyID[:]), query.Blob(l.scanReply),
		&l.Sender, &l.Bot, query.Blob(l.scanFile), &l.Forwarded,

		&l.Changes, &r.Changed, (*dismissal)(r), query.Blob(r.scanEntry),
	}
}

func (l *Line) scanReply(b []byte) error {
	if len(b) == ordering.IDSize {
		id := decodeID(b)
		l.ReplyTo = &id
	}
	return nil
}

func (l *Line) scanFile(b []byte) (err error) {
	if b != nil {
		l.File, err = ordering.DecodeFile(bytes.Clone(b))
	}
	return err
}

// Column lists that match Row.columns: for the entries table (aliased e), for the previews table, and for a
// subquery of either.
const (
	rowColumns = `e.num, e.hidden, e.final, coalesce(e.fate, 0) AS fate, e.order_hash,
		e.epoch, e.term, ` + leaderBytes + ` AS leader, coalesce(e.late, 0) AS late,
		` + packed.SenderKey + ` AS sender_key, e.text, ` + plainLineColumns + `,
		e.about IS NOT NULL AS changes, ` + isChanged + ` AS changed, ` + whyDismissed + ` AS dismissed,
		` + packed.Bytes + ` AS bytes`
	joinPreviewColumns = `0 AS num, 0 AS hidden, NULL AS final, 0 AS fate, NULL AS order_hash,
		NULL AS epoch, NULL AS term, NULL AS leader, 0 AS late,
		` + lineColumns + `, 0 AS changes, 0 AS changed, NULL AS dismissed, bytes`
	rowNames = `num, hidden, final, fate, order_hash, epoch, term, leader, late,
		` + lineColumns + `, changes, changed, dismissed, bytes`

	isChanged = `EXISTS (SELECT 1 FROM entries c INDEXED BY lines_changing
		WHERE c.room = e.room AND c.about = e.origin AND c.about_seq = e.seq AND c.about IS NOT NULL AND c.hidden = 0)`
)

// countColumns returns the number of names in a comma-separated list of columns.
func countColumns(columns string) int { return strings.Count(columns, ",") + 1 }

// placeholders returns "?, ?, ?" with one parameter for each of the columns. It allocates, so use it only to
// initialize package variables.
func placeholders(columns string) string {
	return `?` + strings.Repeat(`, ?`, countColumns(columns)-1)
}

// intoTable returns the part of an INSERT statement from INTO to the parameters of one row. It allocates, like
// placeholders.
func intoTable(table, columns string) string {
	return ` INTO ` + table + ` (` + columns + `) VALUES (` + placeholders(columns) + `)`
}
