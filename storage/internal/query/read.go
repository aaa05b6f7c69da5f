// Package query runs SQL: it prepares each text once, binds values and scans rows. It knows no table.
package query

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"sync"

	"github.com/ncruces/go-sqlite3"
)

// Reader runs SQL and prepares each text once.
type Reader struct {
	db      *sql.DB
	ready   *sync.Map                   // *sql.Stmt by text
	CatchUp func(context.Context) error // nil: the database is read as it is

	tx     *sql.Tx   // if set, the statements run in it
	missed *[]string // texts that were not ready when tx needed them
}

// NewReader returns a reader of db, which must be opened with query_only: otherwise a snapshot takes the lock for writing.
func NewReader(db *sql.DB) Reader { return Reader{db: db, ready: &sync.Map{}} }

// makeReady prepares a text unless that was done before.
func (q Reader) makeReady(ctx context.Context, text string) error {
	if _, ok := q.ready.Load(text); ok {
		return nil
	}
	st, err := q.db.PrepareContext(ctx, text)
	if err == nil {
		q.ready.Store(text, st)
	}
	return err
}

// with calls use with the statement of a text.
func (q Reader) with(ctx context.Context, text string, use func(*sql.Stmt) error) error {
	q = q.Current(ctx)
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

// Current returns a reader that sees all that was committed so far, and waits for nothing later. If the disk
// keeps the database from catching up, people still read what it has.
func (q Reader) Current(ctx context.Context) Reader {
	if q.CatchUp != nil {
		_ = q.CatchUp(ctx)
	}
	q.CatchUp = nil
	return q
}

// Snapshot returns a reader whose statements all see the database as it is now, until end.
func (q Reader) Snapshot(ctx context.Context) (now Reader, end func(), err error) {
	now = q.Current(ctx)
	now.missed = new([]string)
	now.tx, err = q.db.BeginTx(ctx, nil)
	if err != nil {
		return now, nil, fmt.Errorf("storage: begin to read: %w", cause(ctx, err))
	}
	return now, func() {
		_ = now.tx.Rollback() // it has only read
		for _, text := range *now.missed {
			_ = q.makeReady(ctx, text) // if this fails, the next snapshot tries again
		}
	}, nil
}

// All returns all rows of a SELECT. columns names the fields of a row to scan into;
// what is the noun for the error.
func All[T any](ctx context.Context, q Reader, what, text string, values []any, columns func(*T) []any) ([]T, error) {
	all, err := collect(ctx, q, text, values, columns)
	if err != nil {
		return nil, fmt.Errorf("storage: read %s: %w", what, cause(ctx, err))
	}
	return all, nil
}

// First is All for a SELECT of at most one row. Without a row it returns the zero T.
func First[T any](ctx context.Context, q Reader, what, text string, values []any, columns func(*T) []any) (row T, err error) {
	all, err := All(ctx, q, what, text, values, columns)
	if len(all) > 0 {
		row = all[0]
	}
	return row, err
}

func collect[T any](ctx context.Context, q Reader, text string, values []any, columns func(*T) []any) (all []T, err error) {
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

// cause returns why a read failed: where SQLite only says that it was
// interrupted, what ended ctx.
func cause(ctx context.Context, err error) error {
	if errors.Is(err, sqlite3.INTERRUPT) && ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}
