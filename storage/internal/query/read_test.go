package query

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/ncruces/go-sqlite3/driver"
)

const testConns = 4

func onEmptyDatabase(t *testing.T) Reader {
	db, err := driver.Open("file::memory:?_pragma=query_only(1)")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	db.SetMaxOpenConns(testConns)
	return NewReader(db)
}

func TestInterruptedReadReturnsContextError(t *testing.T) {
	q := onEmptyDatabase(t)
	const endless = `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n`
	if err := q.prepare(t.Context(), endless); err != nil {
		t.Fatal(err)
	}
	for range 20 { // the driver and database/sql race to notice
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		if _, err := All(ctx, q, "numbers without end", endless, nil, OneColumn[int64]); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the read failed with %v", err)
		}
		cancel()
	}
}

func TestSnapshotQueriesReuseTheSnapshotsConnection(t *testing.T) {
	q := onEmptyDatabase(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for range testConns {
		now, end, err := q.Snapshot(ctx)
		if err != nil {
			t.Fatal(err)
		}
		defer end()
		if n, err := First(ctx, now, "a number", `SELECT 7`, nil, OneColumn[int]); n != 7 || err != nil {
			t.Errorf("read %d, %v", n, err)
		}
	}
}
