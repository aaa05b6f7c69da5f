//go:build unix

package datadir

import (
	"syscall"
	"testing"
)

func TestCloseReleasesLockDespiteDuplicatedDescriptor(t *testing.T) {
	dir := t.TempDir()
	lock, err := Lock(dir)
	if err != nil {
		t.Fatal(err)
	}
	shared, err := syscall.Dup(int(lock.(heldLock).file.Fd()))
	if err != nil {
		t.Fatal(err)
	}
	defer syscall.Close(shared)
	if err := lock.Close(); err != nil || InUse(dir) {
		t.Errorf("the directory is still locked: %v", err)
	}
}
