package shell

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// TakeSignals makes SIGINT and SIGTERM call stop, and takes them from all earlier receivers. Call
// it once the toolkit runs. The toolkit answers these signals by ending its event loop at once,
// and then runs the work that other goroutines still post on those goroutines, without a window.
// A second signal kills the process.
func TakeSignals(stop func()) {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	signal.Ignore(signals...) // unlike Reset, this leaves no moment in which a signal kills
	signalled, release := signal.NotifyContext(context.Background(), signals...)
	context.AfterFunc(signalled, func() {
		release()
		stop()
	})
}
