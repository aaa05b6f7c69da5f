// Package filelock provides exclusive file locks between processes.
package filelock

import "errors"

// ErrLocked is returned when another process holds the lock.
var ErrLocked = errors.New("filelock: locked by another process")
