// Package query provides schema-independent SQL helpers that cache prepared statements, bind values and scan
// rows.
package query

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"sync"

	"github.com/ncruces/go-sqlite3"
)

// Reader runs read-only queries and caches their prepared statements.
type Reader struct {
	db      *sql.DB
	ready   *sync.Map                   // *sql.Stmt by SQL text
	CatchUp func(context.Context) error // if set, called before reading to flush pending writes

	tx     *sql.Tx   // if set, queries run in this transaction
	missed *[]string // uncached statements that tx used, to prepare afterwards
}

// NewReader returns a Reader for db. db must be opened with query_only, or snapshots would take the write
// lock.
func NewReader(db *sql.DB) Reader { return Reader{db: db, ready: &sync.Map{}} }

// prepare prepares and caches a statement, unless it is already cached.
func (q Reader) prepare(ctx context.Context, text string) error {
	if _, ok := q.ready.Load(text); ok {
		return nil
	}
	st, err := q.db.PrepareContext(ctx, text)
	if err == nil {
		q.ready.Store(text, st)
	}
	return err
}

// with calls use with the prepared statement for text.
func (q Reader) with(ctx context.Context, text string, use func(*sql.Stmt) error) error {
	q = q.Current(ctx)
	if q.tx == nil {
		if err := q.prepare(ctx, text); err != nil {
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
	// Caching the statement now would need a second connection, which could deadlock the pool.
	*q.missed = append(*q.missed, text)
	own, err := q.tx.PrepareContext(ctx, text)
	if err != nil {
		return err
	}
	defer own.Close()
	return use(own)
}

// Current calls CatchUp once and returns a Reader that does not call it again. Errors are ignored, so that
// existing data stays readable when the disk rejects writes.
func (q Reader) Current(ctx context.Context) Reader {
	if q.CatchUp != nil {
		_ = q.CatchUp(ctx)
	}
	q.CatchUp = nil
	return q
}

// Snapshot returns a Reader with a consistent view of the current database. The caller must call end to
// release it.
func (q Reader) Snapshot(ctx context.Context) (now Reader, end func(), err error) {
	now = q.Current(ctx)
	now.missed = new([]string)
	now.tx, err = q.db.BeginTx(polled{ctx}, nil)
	if err != nil {
		return now, nil, fmt.Errorf("storage: begin to read: %w", cause(ctx, err))
	}
	return now, func() {
		_ = now.tx.Rollback() // the transaction is read-only
		for _, text := range *now.missed {
			_ = q.prepare(ctx, text) // if this fails, the next snapshot tries again
		}
	}, nil
}

// All returns all rows of a SELECT. columns returns the scan destinations within a row. what describes the
// data in error messages.
func All[T any](ctx context.Context, q Reader, what, text string, values []any, columns func(*T) []any) ([]T, error) {
	all, err := collect(ctx, q, text, values, columns)
	if err != nil {
		return nil, fmt.Errorf("storage: read %s: %w", what, cause(ctx, err))
	}
	return all, nil
}

// First is like All but returns only the first row, or the zero T if there is none.
func First[T any](
	ctx context.Context,
	q Reader,
	what string,
	text string,
	values []any,
	columns func(*T) []any,
) (row T, err error) {
	all, err := All(ctx, q, what, text, values, columns)
	if len(all) > 0 {
		row = all[0]
	}
	return row, err
}

func collect[T any](
	ctx context.Context,
	q Reader,
	text string,
	values []any,
	columns func(*T) []any,
) (all []T, err error) {
	err = q.with(ctx, text, func(st *sql.Stmt) error {
		rows, err := st.QueryContext(polled{ctx}, values...)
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

// polled is a context whose end can only be polled with Err, which SQLite does during a query. With a Done channel,
// database/sql would start a goroutine for each query and transaction, which waits for their mutex when the context
// ends. That stops the clock of testing/synctest, and deadlocks if SQLite is sleeping for a lock.
//
// The wait for a free connection cannot be cancelled either. It lasts until another query ends.
type polled struct{ context.Context }

func (polled) Done() <-chan struct{} { return nil }

// cause returns ctx.Err() if the end of ctx interrupted SQLite, and otherwise err.
func cause(ctx context.Context, err error) error {
	if errors.Is(err, sqlite3.INTERRUPT) && ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}
