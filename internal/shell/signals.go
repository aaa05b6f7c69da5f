package shell

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// TakeSignals makes SIGINT and SIGTERM call stop, replacing all earlier handlers. A second signal kills the
// process. Call it once the toolkit is running.
//
// The toolkit's own handler ends the event loop immediately. Work that other goroutines post afterwards would
// then run on those goroutines, without a window.
func TakeSignals(stop func()) {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	signal.Ignore(signals...) // unlike Reset, leaves no gap in which a signal kills the process
	signalled, release := signal.NotifyContext(context.Background(), signals...)
	context.AfterFunc(signalled, func() {
		release()
		stop()
	})
}
