//go:build unix

package netwatch

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// subscribe calls wake when the kernel reports a change of a link, an address or a route.
func subscribe(wake func()) (stop func(), err error) {
	fd, err := routeSocket()
	if err != nil {
		return nil, err
	}
	if err := unix.SetNonblock(fd, true); err != nil { // so that Close ends a Read
		return nil, errors.Join(err, unix.Close(fd))
	}
	reports, done := os.NewFile(uintptr(fd), "routes"), make(chan struct{})
	go func() {
		defer close(done)
		report := make([]byte, 4<<10)
		for {
			n, err := reports.Read(report)
			if err != nil && !errors.Is(err, unix.ENOBUFS) { // ENOBUFS: reports were lost
				return
			}
			if err != nil || isChange(report[:n]) {
				wake()
			}
		}
	}()
	return func() {
		reports.Close()
		<-done
	}, nil
}
