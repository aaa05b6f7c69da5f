package storage

import (
	"errors"
	"io/fs"
	"path/filepath"

	"tertulia/chat"
	"tertulia/storage/internal/datadir"
)

// StartError puts an error that ended the start on dir in words where the disk is its
// cause.
func StartError(dir string, err error) error {
	if IsFull(err) {
		return &chat.Error{Code: chat.CodeDisk, Message: "The disk is full.", Hint: "Free some space and start again.", Err: err}
	}
	if datadir.IsDisk(err) || errors.Is(err, fs.ErrPermission) {
		return datadir.Explain(filepath.Join(dir, DatabaseFile), err)
	}
	return err
}

// FileError turns the error of a file beside the database into one for people, if that is the disk's.
func FileError(dir string, err error) error {
	if IsFull(err) || datadir.IsDisk(err) || errors.Is(err, fs.ErrPermission) {
		return datadir.Explain(dir, err)
	}
	return err
}

// IsFull reports whether err says that a disk has no more space.
func IsFull(err error) bool { return datadir.IsFull(err) }
