package query

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ncruces/go-sqlite3"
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
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if _, err := All(ctx, q, "numbers without end", endless, nil, OneColumn[int64]); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("the read failed with %v", err)
	}
}

func TestCancellingASleepingReadDoesNotStopVirtualTime(t *testing.T) {
	for _, inSnapshot := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			db, err := driver.Open("file::memory:?_pragma=query_only(1)", func(c *sqlite3.Conn) error {
				return c.CreateFunction("sleep", 0, 0, func(sqlite3.Context, ...sqlite3.Value) { time.Sleep(time.Minute) })
			})
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			q := NewReader(db)
			if inSnapshot {
				snapshot, end, err := q.Snapshot(ctx)
				if err != nil {
					t.Fatal(err)
				}
				defer end()
				q = snapshot
			}
			const slow = `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n WHERE sleep() IS NULL`
			if _, err := All(ctx, q, "slow numbers", slow, nil, OneColumn[int64]); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("in a snapshot: %t; the read failed with %v", inSnapshot, err)
			}
		})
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
