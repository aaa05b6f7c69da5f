package datadir

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"tertulia/chat"
	"tertulia/storage/filelock"
)

const (
	lockName  = "lock"
	lockPause = 50 * time.Millisecond // delay before the one retry
)

// InUse reports whether a process holds the lock on dir.
func InUse(dir string) bool {
	f, err := os.OpenFile(filepath.Join(dir, lockName), os.O_RDWR, 0)
	if err != nil {
		return false
	}
	defer heldLock{f}.Close()
	return errors.Is(filelock.Lock(f), filelock.ErrLocked)
}

// heldLock is an open lock file.
type heldLock struct{ file *os.File }

// Close releases the lock at once, and closes the file.
func (l heldLock) Close() error {
	_ = filelock.Unlock(l.file) // closing the file releases the lock too
	return l.file.Close()
}

// Lock locks dir until the result is closed. It fails with chat.CodeBusy if dir is in use.
func Lock(dir string) (io.Closer, error) {
	path := filepath.Join(dir, lockName)
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, Explain(dir, fmt.Errorf("storage: open %s: %w", path, err))
	}
	err = filelock.Lock(f)
	if errors.Is(err, filelock.ErrLocked) { // retry, since InUse holds the lock briefly
		time.Sleep(lockPause)
		err = filelock.Lock(f)
	}
	if err == nil {
		return heldLock{f}, nil
	}
	f.Close()
	if errors.Is(err, filelock.ErrLocked) {
		return nil, chat.Errorf(chat.CodeBusy, "Another instance of Tertulia is already using %s.", dir).
			WithHint("Use the running instance, quit it first, or choose another directory with --data.")
	}
	return nil, Explain(dir, fmt.Errorf("storage: lock %s: %w", path, err))
}
