//go:build unix

package datadir

import (
	"errors"
	"syscall"

	"golang.org/x/sys/unix"
)

// FreeSpace returns how many bytes this user can still write to the disk of dir.
func FreeSpace(dir string) (uint64, error) {
	var s unix.Statfs_t
	err := unix.Statfs(dir, &s)
	return s.Bavail * uint64(s.Bsize), err
}

func isNoSpace(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}
