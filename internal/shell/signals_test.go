//go:build unix

package shell

import (
	"os"
	"os/signal"
	"syscall"
	"testing"
)

func TestASignalStopsTheProgramAndDoesNotReachTheToolkit(t *testing.T) {
	toolkit, stopped := make(chan os.Signal, 1), make(chan struct{})
	signal.Notify(toolkit, syscall.SIGTERM)
	TakeSignals(func() { close(stopped) })
	if err := syscall.Kill(os.Getpid(), syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	<-stopped
	if len(toolkit) > 0 {
		t.Error("the toolkit got the signal")
	}
}
