package savefile

import (
	"errors"
	"io"
	"io/fs"
	"os"
)

// Write marks the new file f as one from elsewhere, has content fill it, syncs it and closes it.
// If any of that fails, it removes the file. The mark stays when the file is renamed.
func Write(f *os.File, content func(io.Writer) error) error {
	err := mark(f) // first, so that no part of the file is ever there without it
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
