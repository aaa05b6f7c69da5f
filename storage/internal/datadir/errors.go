package datadir

import (
	"errors"
	"io/fs"
	"slices"

	"github.com/ncruces/go-sqlite3"

	"tertulia/chat"
)

// restore is the hint shown for a lost or damaged database.
const restore = "Restore a backup into another directory: tertulia restore FILE --data DIR. " +
	"If you have no backup, start over in a new directory and ask for new invites."

// fullBytes is the free space below which a disk counts as full. SQLite maps this much at a time.
const fullBytes = 32 << 10

// diskCodes are the SQLite errors caused by the disk or system rather than by the data being written.
var diskCodes = []sqlite3.ErrorCode{
	sqlite3.FULL, sqlite3.IOERR, sqlite3.CANTOPEN, sqlite3.READONLY,
	sqlite3.CORRUPT, sqlite3.NOTADB, sqlite3.NOMEM, sqlite3.BUSY, sqlite3.PERM,
}

// Damaged returns the user-facing error for a corrupt database.
func Damaged(path string, err error) error {
	return chat.Errorf(chat.CodeDisk, "The database %s is damaged.", path).WithCause(err).WithHint(restore)
}

// Gone returns the user-facing error for a database that has disappeared.
func Gone(path string) error {
	return chat.Errorf(chat.CodeDisk, "The database %s is missing or empty.", path).WithHint(restore)
}

// ResultCode returns SQLite's primary result code, 0 for other errors.
func ResultCode(err error) sqlite3.ErrorCode {
	code, _ := errors.AsType[sqlite3.ErrorCode](err)
	return code
}

// IsDamage reports whether err is an SQLite corruption error.
func IsDamage(err error) bool {
	c := ResultCode(err)
	return c == sqlite3.CORRUPT || c == sqlite3.NOTADB
}

// IsFull reports whether err means that the disk is full.
func IsFull(err error) bool { return ResultCode(err) == sqlite3.FULL || isNoSpace(err) }

// IsDisk reports whether err is an SQLite error caused by the disk.
func IsDisk(err error) bool { return slices.Contains(diskCodes, ResultCode(err)) }

// noSpace reports whether the disk at path is full. For memory-mapped files, SQLite reports a full disk only
// as an I/O error.
func noSpace(path string) bool {
	free, err := FreeSpace(path)
	return err == nil && free < fullBytes
}

// Explain converts err, a failure to access path, to a user-facing chat.Error.
func Explain(path string, err error) error {
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return e
	}
	switch {
	case causedByFullDisk(path, err):
		return &chat.Error{
			Code:    chat.CodeDisk,
			Message: "The disk is full.",
			Err:     err,
			Hint: "Free some space, then resend the messages that failed. " +
				"Saved messages are safe, and no restart is needed.",
		}
	case IsDamage(err):
		return Damaged(path, err)
	case errors.Is(err, fs.ErrPermission):
		if denied, ok := errors.AsType[*fs.PathError](err); ok {
			path = denied.Path
		}
		return chat.Errorf(chat.CodeDisk,
			"This user does not have permission to read or write %s.", path).WithCause(err).
			WithHint("Change its owner or permissions, or choose another directory with --data.")
	default:
		return chat.Errorf(chat.CodeDisk, "Writing to the disk failed.").WithCause(err).
			WithHint("Check the disk and the permissions of %s.", path)
	}
}

// causedByFullDisk reports whether err says that the disk is full, or is another disk error while path has no space.
func causedByFullDisk(path string, err error) bool {
	if IsFull(err) {
		return true
	}
	return IsDisk(err) && !IsDamage(err) && noSpace(path)
}

// FullForBackup explains that a backup failed with err because the disk of the data directory dir is full.
func FullForBackup(dir string, err error) error {
	return chat.Errorf(chat.CodeDisk, "The disk that contains %s is full.", dir).WithCause(err).
		WithHint("A backup temporarily needs as much free space on that disk as the database takes up.")
}
