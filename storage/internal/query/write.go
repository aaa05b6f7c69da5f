package query

import (
	"database/sql"
	"fmt"
	"reflect"

	"github.com/ncruces/go-sqlite3"
)

// Writer runs several small statements per message. They would take twice as long through database/sql, so it
// uses the SQLite API directly.

// Writer wraps the write connection. It is not safe for concurrent use.
//
// Errors are sticky: once Err is set, statements are skipped and queries return no rows. Callers therefore
// need not check each step.
type Writer struct {
	Conn     *sqlite3.Conn // used exclusively until Close
	Err      error
	prepared map[string]*sqlite3.Stmt // by SQL text
}

// Fail records err, unless Err is already set.
func (t *Writer) Fail(err error) {
	if t.Err == nil {
		t.Err = err
	}
}

// Failed reports whether Err is set and, if so, wraps it with the formatted context.
func (t *Writer) Failed(format string, args ...any) bool {
	if t.Err == nil {
		return false
	}
	t.Err = fmt.Errorf("%s: %w", fmt.Sprintf(format, args...), t.Err)
	return true
}

// statement returns the prepared statement for text with values bound, or nil if Err is set.
func (t *Writer) statement(text string, values []any) *sqlite3.Stmt {
	if t.Err != nil {
		return nil
	}
	st := t.prepared[text]
	if st == nil {
		st, _, t.Err = t.Conn.PrepareFlags(text, sqlite3.PREPARE_PERSISTENT)
		if t.Err != nil {
			return nil
		}
		if t.prepared == nil {
			t.prepared = make(map[string]*sqlite3.Stmt)
		}
		t.prepared[text] = st
	}
	for i, v := range values {
		t.Err = bind(st, i+1, v)
		if t.Err != nil {
			return nil
		}
	}
	return st
}

// Close releases the statements. The connection stays open.
func (t *Writer) Close() {
	for _, st := range t.prepared {
		st.Close()
	}
	clear(t.prepared)
}

// Exec runs a statement. It returns how many rows changed, and the number of the row
// inserted last, 0 if none was.
func (t *Writer) Exec(text string, values ...any) (changed, last int64) {
	if st := t.statement(text, values); st != nil {
		t.Err = st.Exec()
	}
	changed = t.Conn.Changes()
	if t.Err != nil || changed == 0 {
		return 0, 0
	}
	return changed, t.Conn.LastInsertRowID()
}

// Each iterates over the rows of a SELECT, scanning each into the destinations before it yields.
func (t *Writer) Each(text string, values []any, into ...any) func(yield func() bool) {
	return func(yield func() bool) {
		st := t.statement(text, values)
		if st == nil {
			return
		}
		for st.Step() {
			for i, to := range into {
				t.Fail(scan(st, i, to))
			}
			if t.Err != nil || !yield() {
				break
			}
		}
		t.Fail(st.Err())
		t.Fail(st.Reset())
	}
}

// Find scans the first row of a SELECT and reports whether there is one.
func (t *Writer) Find(text string, values []any, into ...any) bool {
	for range t.Each(text, values, into...) {
		return true
	}
	return false
}

// FindAll returns all rows of a SELECT, like All.
func FindAll[T any](t *Writer, text string, values []any, columns func(*T) []any) (all []T) {
	var row, zero T
	for range t.Each(text, values, columns(&row)...) {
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
		return st.BindInt64(i, Number(v.Uint()))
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
	case Blob:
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

// column returns the value of column i as nil, an int64 or a string.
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
