package card

// undoLog is a stack of undo functions, one per change. It allows tentative moves to be rolled back without
// copying the card.
type undoLog []func()

// undoTo undoes the newest changes, until the log has the given length.
func (j *undoLog) undoTo(length int) {
	for i := len(*j) - 1; i >= length; i-- {
		(*j)[i]()
	}
	*j = (*j)[:length]
}

// set assigns value to *to and records the undo. The saved copy is shallow, so slices may be appended to but
// not modified in place.
func set[T any](j *undoLog, to *T, value T) {
	was := *to
	*j = append(*j, func() { *to = was })
	*to = value
}

// put assigns value to in[key] and records the undo.
func put[K comparable, V any](j *undoLog, in map[K]V, key K, value V) {
	was, had := in[key]
	*j = append(*j, func() {
		in[key] = was
		if !had {
			delete(in, key)
		}
	})
	in[key] = value
}
