package storage

import (
	"database/sql"
	"fmt"
	"reflect"

	"github.com/ncruces/go-sqlite3"
)

// The writer runs several small statements for each message. Through database/sql they take twice as long,
// so it binds and scans by itself.

// statement returns the statement of a text with its values bound, or nil if the job has failed.
func (t *writer) statement(text string, values args) *sqlite3.Stmt {
	if t.err != nil {
		return nil
	}
	st := t.prepared[text]
	if st == nil {
		if st, _, t.err = t.conn.PrepareFlags(text, sqlite3.PREPARE_PERSISTENT); t.err != nil {
			return nil
		}
		t.prepared[text] = st
	}
	for i, v := range values {
		if t.err = bind(st, i+1, v); t.err != nil {
			return nil
		}
	}
	return st
}

func (t *writer) close() {
	for _, st := range t.prepared {
		st.Close()
	}
	clear(t.prepared)
}

// exec runs a statement. It returns how many rows changed, and the number of the row
// inserted last, 0 if none was.
func (t *writer) exec(text string, values ...any) (changed, last int64) {
	if st := t.statement(text, values); st != nil {
		t.err = st.Exec()
	}
	if changed = t.conn.Changes(); t.err != nil || changed == 0 {
		return 0, 0
	}
	return changed, t.conn.LastInsertRowID()
}

// each scans the rows of a SELECT, and yields after each.
func (t *writer) each(text string, values args, into ...any) func(yield func() bool) {
	return func(yield func() bool) {
		st := t.statement(text, values)
		if st == nil {
			return
		}
		for st.Step() {
			for i, to := range into {
				t.fail(scan(st, i, to))
			}
			if t.err != nil || !yield() {
				break
			}
		}
		t.fail(st.Err())
		t.fail(st.Reset())
	}
}

// find scans the first row of a SELECT and reports whether there is one.
func (t *writer) find(text string, values args, into ...any) bool {
	for range t.each(text, values, into...) {
		return true
	}
	return false
}

// findAll returns all rows of a SELECT, like query.
func findAll[T any](t *writer, text string, values args, columns func(*T) []any) (all []T) {
	var row, zero T
	for range t.each(text, values, columns(&row)...) {
		all, row = append(all, row), zero
	}
	return all
}

func bind(st *sqlite3.Stmt, i int, value any) error {
	switch v := value.(type) {
	case nil:
		return st.BindNull(i)
	case bool:
		return st.BindBool(i, v)
	case string:
		return st.BindText(i, v)
	case []byte:
		return st.BindBlob(i, v)
	}
	v := reflect.ValueOf(value)
	if v.CanUint() {
		return st.BindInt64(i, number(v.Uint()))
	}
	return st.BindInt64(i, v.Int())
}

func scan(st *sqlite3.Stmt, i int, into any) error {
	switch to := into.(type) {
	case *bool:
		*to = st.ColumnBool(i)
	case *int:
		*to = st.ColumnInt(i)
	case *int64:
		*to = st.ColumnInt64(i)
	case *uint64:
		*to = uint64(st.ColumnInt64(i))
	case *string:
		*to = st.ColumnText(i)
	case *[]byte:
		*to = st.ColumnBlob(i, nil)
	case blob:
		return to(st.ColumnRawBlob(i))
	case *any:
		*to = column(st, i)
	case sql.Scanner:
		return to.Scan(column(st, i))
	default:
		panic(fmt.Sprintf("storage: scan into %T", into))
	}
	return nil
}

// column returns nil, a number or a text.
func column(st *sqlite3.Stmt, i int) any {
	//exhaustive:ignore
	switch st.ColumnType(i) {
	case sqlite3.NULL:
		return nil
	case sqlite3.INTEGER:
		return st.ColumnInt64(i)
	}
	return st.ColumnText(i)
}
