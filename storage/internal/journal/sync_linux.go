package journal

import (
	"errors"
	"syscall"
)

// Sync is fdatasync.
func (f dataFile) Sync() error {
	for {
		if err := syscall.Fdatasync(int(f.Fd())); !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}
