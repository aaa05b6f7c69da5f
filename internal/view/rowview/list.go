package rowview

import "slices"

import "iter"

// List is an immutable linked list. Unlike a slice, it keeps a [Row] comparable with ==. The zero value is
// empty.
type List[T comparable] struct {
	first any // link[T]; nil in an empty list
}

type link[T comparable] struct {
	item T
	rest List[T]
}

// listOf returns a list of the items.
func listOf[T comparable](items []T) (l List[T]) {
	for _, item := range slices.Backward(items) {
		l = List[T]{link[T]{item, l}}
	}
	return l
}

// Empty reports whether the list has no item.
func (l List[T]) Empty() bool { return l.first == nil }

// All yields the items in order.
func (l List[T]) All() iter.Seq[T] {
	return func(yield func(T) bool) {
		for at, ok := l.first.(link[T]); ok && yield(at.item); {
			at, ok = at.rest.first.(link[T])
		}
	}
}
