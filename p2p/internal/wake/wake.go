// Package wake lets one goroutine wake another without waiting for it.
package wake

// Signal wakes the goroutine that receives from it. If that one is busy, it sees one wake
// later.
type Signal chan struct{}

// New returns a signal that has not been given.
func New() Signal { return make(Signal, 1) }

// Wake gives the signal. It never waits.
func (w Signal) Wake() {
	select {
	case w <- struct{}{}:
	default:
	}
}
