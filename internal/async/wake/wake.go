// Package wake lets one goroutine wake another without waiting for it.
package wake

// Signal is a buffered channel that wakes its receiver. Wakes that occur while the receiver is busy are
// coalesced into one.
type Signal chan struct{}

// New returns a Signal with no pending wake.
func New() Signal { return make(Signal, 1) }

// Wake signals the receiver. It never blocks.
func (w Signal) Wake() {
	select {
	case w <- struct{}{}:
	default:
	}
}
