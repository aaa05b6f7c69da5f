package storage

import (
	"bytes"
	"context"
	"database/sql"
	"fmt"
	"math"
	"sync"

	"tertulia/ordering"
)

// statements runs SQL and prepares each text once.
type statements struct {
	prepare func(context.Context, string) (*sql.Stmt, error) // on one connection or on a pool
	ready   *sync.Map                                        // *sql.Stmt by text
	catchUp func(context.Context) error                      // nil: the database is read as it is

	tx     *sql.Tx   // if set, the statements run in it
	missed *[]string // texts that were not ready when tx needed them
}

func newStatements(prepare func(context.Context, string) (*sql.Stmt, error)) statements {
	return statements{prepare: prepare, ready: &sync.Map{}}
}

// makeReady prepares a text unless that was done before.
func (q statements) makeReady(ctx context.Context, text string) error {
	if _, ok := q.ready.Load(text); ok {
		return nil
	}
	st, err := q.prepare(ctx, text)
	if err == nil {
		q.ready.Store(text, st)
	}
	return err
}

// with calls use with the statement of a text.
func (q statements) with(ctx context.Context, text string, use func(*sql.Stmt) error) error {
	q = q.current(ctx)
	if q.tx == nil {
		if err := q.makeReady(ctx, text); err != nil {
			return err
		}
	}
	st, ok := q.ready.Load(text)
	switch {
	case q.tx == nil:
		return use(st.(*sql.Stmt))
	case ok:
		return use(q.tx.StmtContext(ctx, st.(*sql.Stmt)))
	}
	*q.missed = append(*q.missed, text) // makeReady would wait for a second connection, and so might all others
	own, err := q.tx.PrepareContext(ctx, text)
	if err != nil {
		return err
	}
	defer own.Close()
	return use(own)
}

// current returns statements that see all that was committed so far, and wait for nothing later. If the disk
// keeps the database from catching up, people still read what it has.
func (q statements) current(ctx context.Context) statements {
	if q.catchUp != nil {
		_ = q.catchUp(ctx)
	}
	q.catchUp = nil
	return q
}

// snapshot returns statements that all see the database as it is now, until end.
func (s *Store) snapshot(ctx context.Context) (now statements, end func(), err error) {
	now = s.stmts.current(ctx)
	now.missed = new([]string)
	now.tx, err = s.read.BeginTx(ctx, nil)
	if err != nil {
		return now, nil, fmt.Errorf("storage: begin to read: %w", cause(ctx, err))
	}
	return now, func() {
		_ = now.tx.Rollback() // it has only read
		for _, text := range *now.missed {
			_ = s.stmts.makeReady(ctx, text) // if this fails, the next snapshot tries again
		}
	}, nil
}

type args = []any

// query returns all rows of a SELECT. columns names the fields of a row to scan into;
// what is the noun for the error.
func query[T any](ctx context.Context, q statements, what, text string, values args, columns func(*T) []any) ([]T, error) {
	all, err := collect(ctx, q, text, values, columns)
	if err != nil {
		return nil, fmt.Errorf("storage: read %s: %w", what, cause(ctx, err))
	}
	return all, nil
}

// first is query for a SELECT of at most one row. Without a row it returns the zero T.
func first[T any](ctx context.Context, q statements, what, text string, values args, columns func(*T) []any) (row T, err error) {
	all, err := query(ctx, q, what, text, values, columns)
	if len(all) > 0 {
		row = all[0]
	}
	return row, err
}

func collect[T any](ctx context.Context, q statements, text string, values args, columns func(*T) []any) (all []T, err error) {
	err = q.with(ctx, text, func(st *sql.Stmt) error {
		rows, err := st.QueryContext(ctx, values...)
		if err != nil {
			return err
		}
		defer rows.Close()
		var row, zero T
		into := columns(&row)
		for rows.Next() {
			row = zero
			if err := rows.Scan(into...); err != nil {
				return err
			}
			all = append(all, row)
		}
		return rows.Err()
	})
	return all, err
}

// itself is the columns function of a SELECT of one column.
func itself[T any](v *T) []any { return []any{v} }

// number fits n into SQLite's signed integers; nothing stored is above.
func number(n uint64) int64 { return int64(min(n, math.MaxInt64)) }

// unsigned scans an integer that was stored as int64(n). NULL becomes 0.
type unsigned uint64

// Scan implements sql.Scanner.
func (u *unsigned) Scan(v any) error {
	n, _ := v.(int64)
	*u = unsigned(n)
	return nil
}

// blob scans bytes by a function, which must not keep them. It gets nil for NULL.
type blob func([]byte) error

// Scan implements sql.Scanner.
func (f blob) Scan(v any) error {
	b, _ := v.([]byte)
	return f(b)
}

// scanArray copies into a slice of an array.
func scanArray(to []byte) blob {
	return func(b []byte) error { copy(to, b); return nil }
}

func scanOrigin(to *ordering.Origin) blob {
	return func(b []byte) error {
		if len(b) == ordering.OriginSize {
			*to = (&ordering.Decoder{B: b}).Origin()
		}
		return nil
	}
}

// scanEntry changes nothing for NULL.
func scanEntry(to **ordering.Entry) blob {
	return func(b []byte) error {
		if b == nil {
			return nil
		}
		e, err := ordering.DecodeEntry(bytes.Clone(b))
		if err == nil {
			*to = e
		}
		return err
	}
}

func idColumns(id *ordering.EntryID) []any { return []any{scanOrigin(&id.Origin), &id.Seq} }

func oneEntry(e **ordering.Entry) []any { return []any{scanEntry(e)} }

func oneOrigin(o *ordering.Origin) []any { return []any{scanOrigin(o)} }
