package savefile

import (
	"errors"
	"io"
	"io/fs"
	"os"
)

// Write marks the new file f as downloaded, calls content to fill it, and syncs and closes it. On any error
// it removes the file. The mark survives a rename.
func Write(f *os.File, content func(io.Writer) error) error {
	err := mark(f) // mark first, so that unmarked content never exists
	if err != nil {
		err = &fs.PathError{Op: "mark", Path: f.Name(), Err: err}
	} else if err = content(f); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		os.Remove(f.Name())
	}
	return err
}
