package memo

import (
	"sync"
	"sync/atomic"
	"testing"
)

func TestConcurrentCallersShareOneComputation(t *testing.T) {
	var (
		c       Cache
		calls   atomic.Int32
		callers sync.WaitGroup
	)
	for range 50 {
		callers.Go(func() {
			if got := Get(&c, "key", func() int32 { return calls.Add(1) }); got != 1 {
				t.Errorf("a caller got the result of call %d", got)
			}
		})
	}
	callers.Wait()
}

func TestCacheEvictsOnlyUnusedResults(t *testing.T) {
	var c Cache
	computed := func(key int) (did bool) {
		Get(&c, key, func() bool { did = true; return true })
		return did
	}
	computed(-1)
	computed(-2)
	for key := range 10 * maxEntries {
		if computed(key); computed(-1) {
			t.Fatalf("the result in use is gone after %d others", key)
		}
	}
	if size := len(c.current) + len(c.previous); size > 2*maxEntries || !computed(-2) {
		t.Errorf("the cache holds %d results, or the unused one", size)
	}
	if c.Sweep(); computed(-1) {
		t.Error("one sweep drops a result in use")
	}
	if c.Sweep(); !computed(-2) {
		t.Error("two sweeps keep an unused result")
	}
	if c.Clear(); !computed(-1) {
		t.Error("Clear keeps a result")
	}
}
