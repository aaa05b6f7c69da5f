package datadir

import (
	"testing"

	"tertulia/chat"
)

func TestADirectoryIsInUseUntilItsLockIsClosed(t *testing.T) {
	dir := t.TempDir()
	lock, err := Lock(dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Lock(dir); chat.CodeOf(err) != chat.CodeBusy || !InUse(dir) {
		t.Errorf("while it is locked: in use %t, %v", InUse(dir), err)
	}
	if err := lock.Close(); err != nil || InUse(dir) {
		t.Errorf("after that: in use %t, %v", InUse(dir), err)
	}
}
