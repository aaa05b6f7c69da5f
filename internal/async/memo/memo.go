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
	mu                sync.Mutex
	current, previous map[any]any // each value is an *entry
}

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
	c.mu.Lock()
	e, ok := c.current[key].(*entry[V])
	if !ok {
		e, ok = c.previous[key].(*entry[V])
		if !ok {
			e = new(entry[V])
		}
		if c.current == nil || len(c.current) == maxEntries {
			c.previous, c.current = c.current, map[any]any{}
		}
		c.current[key] = e
	}
	c.mu.Unlock()
	e.once.Do(func() { e.value = compute() })
	return e.value
}

// Sweep drops the results that nobody has asked for since the previous Sweep.
func (c *Cache) Sweep() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.previous, c.current = c.current, map[any]any{}
}

// Clear drops all results.
func (c *Cache) Clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.previous, c.current = nil, nil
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
	return SliceID[T]{&s[0], len(s)}
}

// MapID is like [SliceID] for an immutable map.
type MapID struct{ pointer any }

// IDOfMap returns the id of m.
func IDOfMap[K comparable, V any](m map[K]V) MapID { return MapID{reflect.ValueOf(m).UnsafePointer()} }
