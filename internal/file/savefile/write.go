package savefile

import (
	"errors"
	"io"
	"io/fs"
	"os"

	"tertulia/internal/file/writeback"
)

// Write marks the new file f as downloaded, calls content to fill it, and syncs and closes it. On any error
// it removes the file. The mark survives a rename.
func Write(f *os.File, content func(io.Writer) error) error {
	syncer := writeback.New(func() error {
		defer uncache(f)
		return writeback.Flush(f)
	}, f.Sync)
	err := mark(f) // mark first, so that unmarked content never exists
	if err != nil {
		err = &fs.PathError{Op: "mark", Path: f.Name(), Err: err}
	} else if err = content(syncingWriter{f, syncer}); err == nil {
		err = syncer.Sync()
	}
	syncer.Wait()
	if err = errors.Join(err, f.Close()); err != nil {
		os.Remove(f.Name())
	}
	return err
}

// syncingWriter writes to a file and reports each write to the file's Syncer.
type syncingWriter struct {
	file   *os.File
	syncer *writeback.Syncer
}

func (w syncingWriter) Write(b []byte) (int, error) {
	n, err := w.file.Write(b)
	if err != nil {
		return n, err
	}
	return n, w.syncer.Wrote(n)
}
