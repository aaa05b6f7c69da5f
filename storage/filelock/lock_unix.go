//go:build unix

package filelock

import (
	"errors"
	"os"
	"syscall"
)

// Lock locks f exclusively until it is closed or the process exits. It returns ErrLocked, without blocking,
// if another process holds the lock.
func Lock(f *os.File) error {
	err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return ErrLocked
	}
	return err
}

// Unlock releases the lock on f. Closing f may release it only later, because a child process that is just starting
// shares the open file until it executes its program.
func Unlock(f *os.File) error { return syscall.Flock(int(f.Fd()), syscall.LOCK_UN) }
