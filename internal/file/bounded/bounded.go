// Package bounded reads files into memory within a limit, so that a wrong file, a device or an endless pipe
// cannot exhaust the memory.
package bounded

import (
	"errors"
	"io"
	"io/fs"
	"os"
)

// SmallFile is a generous limit, in bytes, for files that hold keys or settings.
const SmallFile = 1 << 20

// ErrTooLarge is the cause of the error for a file that exceeds its limit.
var ErrTooLarge = errors.New("file is too large")

// ReadFile is like [os.ReadFile], but fails with [ErrTooLarge] if the file has more than limit bytes.
// It counts the bytes as they arrive, because pipes and devices report no size.
func ReadFile(name string, limit int64) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, limit+1))
	if int64(len(data)) > limit {
		return nil, &fs.PathError{Op: "read", Path: name, Err: ErrTooLarge}
	}
	return data, err
}
