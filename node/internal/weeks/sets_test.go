package weeks

import (
	"maps"
	"slices"
)

type set[T comparable] = map[T]bool

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func filter[T any](list []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool { return !keep(x) })
}

func without[T comparable](list []T, unwanted ...T) []T {
	return filter(list, func(x T) bool { return !slices.Contains(unwanted, x) })
}

// entryOf returns the value of a key, which it adds if it is missing.
func entryOf[V any](m map[string]*V, key string) *V {
	if m[key] == nil {
		m[key] = new(V)
	}
	return m[key]
}

// find returns the first element that matches, or nil.
func find[T any](list []*T, matches func(*T) bool) *T {
	if i := slices.IndexFunc(list, matches); i >= 0 {
		return list[i]
	}
	return nil
}
