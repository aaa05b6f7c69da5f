package gctarget

import "runtime"

// headroomBytes is about what a node allocates to load 200 small rooms, and to reconnect them.
const headroomBytes = 48 << 20

// WithHeadroom runs load with a higher target for the heap. A starting process has a small heap, so it would otherwise
// collect several times while it loads data that stays live anyway.
//
// The collector counts a buffer that is never written as live, although the system gives it no memory. Unlike a higher
// GOGC, this raises the target by a fixed amount, however large the data is, and works with any setting of the user.
func WithHeadroom(load func() error) error {
	ballast := make([]byte, headroomBytes)
	defer runtime.KeepAlive(ballast)
	return load()
}
