package storage

import (
	"errors"
	"io/fs"
	"path/filepath"

	"tertulia/chat"
	"tertulia/storage/internal/datadir"
)

// StartError converts a startup error to a user-facing error if it was caused by the disk or the permissions
// of dir. Other errors are returned unchanged.
func StartError(dir string, err error) error {
	if IsFull(err) {
		return &chat.Error{
			Code:    chat.CodeDisk,
			Message: "The disk is full.",
			Hint:    "Free some disk space and start Tertulia again.",
			Err:     err,
		}
	}
	if datadir.IsDisk(err) || errors.Is(err, fs.ErrPermission) {
		return datadir.Explain(filepath.Join(dir, DatabaseFile), err)
	}
	return err
}

// FileError converts a disk or permission error on a file in dir to a user-facing error. Other errors are
// returned unchanged.
func FileError(dir string, err error) error {
	if IsFull(err) || datadir.IsDisk(err) || errors.Is(err, fs.ErrPermission) {
		return datadir.Explain(dir, err)
	}
	return err
}

// IsFull reports whether err means that the disk is full.
func IsFull(err error) bool { return datadir.IsFull(err) }
