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
	err := markAndFill(f, content)
	err = errors.Join(err, f.Close())
	if err != nil {
		os.Remove(f.Name())
	}
	return err
}

// markAndFill marks f as downloaded, calls content to fill it, and syncs it. No background flush is running when it
// returns, so the caller may close f.
func markAndFill(f *os.File, content func(io.Writer) error) error {
	if err := mark(f); err != nil { // mark first, so that unmarked content never exists
		return &fs.PathError{Op: "mark", Path: f.Name(), Err: err}
	}
	flush := func() error {
		defer uncache(f)
		return writeback.Flush(f)
	}
	syncer := writeback.New(flush, f.Sync)
	defer syncer.Wait()
	if err := content(syncingWriter{file: f, syncer: syncer}); err != nil {
		return err
	}
	return syncer.Sync()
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
