package writeback

import (
	"errors"
	"io/fs"
	"os"

	"golang.org/x/sys/unix"
)

// Flush waits for the disk to finish the writes of the previous Flush, and starts those of the newer data. Only a sync
// makes the data durable. Flush is cheaper, because it neither commits the file system's journal nor empties the
// disk's cache.
func Flush(f *os.File) error {
	err := unix.SyncFileRange(int(f.Fd()), 0, 0, unix.SYNC_FILE_RANGE_WAIT_BEFORE|unix.SYNC_FILE_RANGE_WRITE)
	if err == nil {
		return nil
	}
	// Some sandboxes do not offer this system call.
	isUnavailable := errors.Is(err, errors.ErrUnsupported) || errors.Is(err, unix.EPERM) || errors.Is(err, unix.EINVAL)
	if isUnavailable {
		return f.Sync()
	}
	return &fs.PathError{Op: "sync", Path: f.Name(), Err: err}
}
