// Package memo lets many goroutines share the result of one computation. A node uses it to read and lay out a
// room once for all the phones that show it.
package memo

import (
	"reflect"
	"sync"
)

// maxEntries limits the results of one generation of a [Cache].
const maxEntries = 1024

// Cache holds results by key. Callers must not modify them. The zero value is empty, and a nil Cache holds
// nothing, so that every call computes its own result.
type Cache struct {
	mu sync.Mutex
	// The results are kept in two generations. A lookup copies its entry into the current generation, so an entry is
	// dropped only if it was not used for a whole generation.
	current, previous map[any]any // each value is an *entry
}

// entry is one result, which the first caller computes while the others wait.
type entry[V any] struct {
	once  sync.Once
	value V
}

// Get returns the result for key, and calls compute if c has none. Concurrent callers share one call. Each kind
// of result needs a key type of its own.
func Get[K comparable, V any](c *Cache, key K, compute func() V) V {
	if c == nil {
		return compute()
	}
	e := entryFor[K, V](c, key)
	e.once.Do(func() { e.value = compute() })
	return e.value
}

// entryFor returns the entry for key, which it creates if necessary, and keeps it in the current generation.
func entryFor[K comparable, V any](c *Cache, key K) *entry[V] {
	c.mu.Lock()
	defer c.mu.Unlock()
	if e, ok := c.current[key].(*entry[V]); ok {
		return e
	}
	e, ok := c.previous[key].(*entry[V])
	if !ok {
		e = new(entry[V])
	}
	if c.current == nil || len(c.current) == maxEntries {
		c.startGeneration()
	}
	c.current[key] = e
	return e
}

// startGeneration drops the previous generation, and begins an empty one. The caller must hold c.mu.
func (c *Cache) startGeneration() {
	c.previous = c.current
	c.current = map[any]any{}
}

// Sweep drops the results that nobody has asked for since the previous Sweep.
func (c *Cache) Sweep() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.startGeneration()
}

// Clear drops all results.
func (c *Cache) Clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.previous = nil
	c.current = nil
}

// SliceID identifies an immutable slice, for use in a key. Equal ids imply equal contents, but not the reverse.
type SliceID[T any] struct {
	first *T
	len   int
}

// IDOf returns the id of s.
func IDOf[T any](s []T) SliceID[T] {
	if len(s) == 0 {
		return SliceID[T]{}
	}
	return SliceID[T]{first: &s[0], len: len(s)}
}

// MapID is like [SliceID] for an immutable map.
type MapID struct{ pointer any }

// IDOfMap returns the id of m.
func IDOfMap[K comparable, V any](m map[K]V) MapID { return MapID{reflect.ValueOf(m).UnsafePointer()} }
