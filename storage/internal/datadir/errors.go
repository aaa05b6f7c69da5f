package datadir

import (
	"errors"
	"io/fs"
	"slices"

	"github.com/ncruces/go-sqlite3"

	"tertulia/chat"
)

// restore is what to do when the database is lost.
const restore = "Restore a backup into another directory: tertulia restore FILE --data DIR. Without one, begin anew there, and have yourself invited again."

// fullBytes is what SQLite maps at once: a disk with less takes no writes.
const fullBytes = 32 << 10

// diskCodes are the disk's fault, not that of what was written.
var diskCodes = []sqlite3.ErrorCode{
	sqlite3.FULL, sqlite3.IOERR, sqlite3.CANTOPEN, sqlite3.READONLY,
	sqlite3.CORRUPT, sqlite3.NOTADB, sqlite3.NOMEM, sqlite3.BUSY, sqlite3.PERM,
}

// Damaged says that the database at path is broken.
func Damaged(path string, err error) error {
	return chat.Errorf(chat.CodeDisk, "The database %s is damaged.", path).WithCause(err).WithHint(restore)
}

// Gone says that the database at path is lost.
func Gone(path string) error {
	return chat.Errorf(chat.CodeDisk, "The database %s is gone.", path).WithHint(restore)
}

// ResultCode returns SQLite's primary result code, 0 for other errors.
func ResultCode(err error) sqlite3.ErrorCode {
	code, _ := errors.AsType[sqlite3.ErrorCode](err)
	return code
}

// IsDamage reports whether SQLite has found a database broken.
func IsDamage(err error) bool {
	c := ResultCode(err)
	return c == sqlite3.CORRUPT || c == sqlite3.NOTADB
}

// IsFull reports whether err says that a disk has no more space.
func IsFull(err error) bool { return ResultCode(err) == sqlite3.FULL || isNoSpace(err) }

// IsDisk reports whether err is an error of SQLite that the disk has caused.
func IsDisk(err error) bool { return slices.Contains(diskCodes, ResultCode(err)) }

// noSpace reports whether the disk at path has no place left. SQLite calls that an I/O error
// where the file is one that it maps into memory.
func noSpace(path string) bool {
	free, err := FreeSpace(path)
	return err == nil && free < fullBytes
}

// Explain puts err, which kept something from the disk at path, in words.
func Explain(path string, err error) error {
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return e
	}
	switch {
	case IsFull(err) || IsDisk(err) && !IsDamage(err) && noSpace(path):
		return &chat.Error{
			Code: chat.CodeDisk, Message: "The disk is full.", Err: err,
			Hint: "Free some space, then send again what was refused. What was already written is safe, and no restart is needed.",
		}
	case IsDamage(err):
		return Damaged(path, err)
	case errors.Is(err, fs.ErrPermission):
		if denied, ok := errors.AsType[*fs.PathError](err); ok {
			path = denied.Path
		}
		return chat.Errorf(chat.CodeDisk, "This user may not read or write %s.", path).WithCause(err).
			WithHint("Change its owner or permissions, or choose another directory with --data.")
	default:
		return chat.Errorf(chat.CodeDisk, "The disk does not take writes.").WithCause(err).WithHint("Look at the disk and the permissions of %s.", path)
	}
}
