package kit

import (
	"sync/atomic"

	"fyne.io/fyne/v2"
)

var quitting atomic.Bool

// Post runs f on the toolkit's goroutine, unless the program is quitting. Use it instead of fyne.Do, which runs f on the
// caller's goroutine once the toolkit has stopped.
func Post(f func()) {
	if !quitting.Load() {
		fyne.Do(f)
	}
}

// StopPosting makes [Post] drop all further functions.
func StopPosting() { quitting.Store(true) }
