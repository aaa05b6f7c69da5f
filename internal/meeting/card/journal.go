package card

// journal has what takes back each change, the last one last. So a move that is not final costs no copy of the card.
type journal []func()

func (j *journal) undoTo(length int) {
	for i := len(*j) - 1; i >= length; i-- {
		(*j)[i]()
	}
	*j = (*j)[:length]
}

// set changes a variable. The elements of a slice in it may only be appended to.
func set[T any](j *journal, to *T, value T) {
	was := *to
	*j = append(*j, func() { *to = was })
	*to = value
}

func put[K comparable, V any](j *journal, in map[K]V, key K, value V) {
	was, had := in[key]
	*j = append(*j, func() {
		if in[key] = was; !had {
			delete(in, key)
		}
	})
	in[key] = value
}
