package dbfile

import (
	"fmt"
	"slices"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/util/vfsutil"
	"github.com/ncruces/go-sqlite3/vfs"
	"github.com/ncruces/go-sqlite3/vfs/adiantum"
)

// SQLite writes its write-ahead log in pieces, of which none fills a block of the encryption. Each of
// them would have three blocks read, decrypted, encrypted and written. So they are put together first.

const (
	encryptedVFS = "tertulia"
	walPieces    = 1 << 20 // bytes put together at most
	walBlock     = 4096    // bytes that are encrypted together
	walHead      = 32
	walFrame     = 24 + pageBytes // a page and what SQLite writes before it
)

func init() { vfs.Register(encryptedVFS, encrypted{adiantum.Wrap(vfs.Find(""), nil)}) }

// encrypted is the file system of encrypted databases.
type encrypted struct{ vfs.VFS }

// OpenFilename implements vfs.VFSFilename.
func (e encrypted) OpenFilename(name *vfs.Filename, flags vfs.OpenFlag) (vfs.File, vfs.OpenFlag, error) {
	f, flags, err := vfsutil.WrapOpenFilename(e.VFS, name, flags)
	if err == nil && flags&vfs.OPEN_WAL != 0 {
		f = &Log{File: f}
	}
	if db, ok := f.(databaseFile); ok && err == nil && flags&vfs.OPEN_MAIN_DB != 0 {
		f = &blanked{databaseFile: db}
	}
	return f, flags, err
}

// Log is a write-ahead log. The frames of a commit get to the file when SQLite syncs it, which it does
// before it tells other connections of them (synchronous = FULL). It may write the end of the last frame
// after that, so only what begins with a frame waits.
type Log struct {
	vfs.File
	pieces []byte
	at     int64 // where the pieces belong
	Lazy   bool  // the commit under way may be lost with the power, but not before those that follow it
	Synced bool  // no commit may be lost; a killed process may have left one

	sole   bool   // nobody else writes the file, so blocks that were read stay as they are
	read   []byte // the blocks that were read last
	readAt int64
}

// LogOf returns the log of the connection that writes.
func LogOf(conn *sqlite3.Conn) (*Log, error) {
	file, err := conn.FileControl("main", sqlite3.FCNTL_JOURNAL_POINTER)
	if err != nil {
		return nil, err
	}
	w, ok := file.(*Log)
	if !ok {
		return nil, fmt.Errorf("storage: the log is a %T", file)
	}
	w.sole = true
	return w, nil
}

// WriteAt implements vfs.File.
func (w *Log) WriteAt(p []byte, at int64) (int, error) {
	w.read = w.read[:0]
	if at != w.at+int64(len(w.pieces)) || len(w.pieces)+len(p) > walPieces {
		if err := w.flush(); err != nil {
			return 0, err
		}
		w.at = at
	}
	if len(w.pieces) == 0 && (at-walHead)%walFrame != 0 {
		return w.File.WriteAt(p, at)
	}
	w.pieces = append(w.pieces, p...)
	return len(p), nil
}

func (w *Log) flush() error {
	if len(w.pieces) == 0 {
		return nil
	}
	_, err := w.File.WriteAt(w.pieces, w.at)
	w.at, w.pieces = w.at+int64(len(w.pieces)), w.pieces[:0] // if it failed, SQLite takes the commit back
	return err
}

// ReadAt implements vfs.File.
func (w *Log) ReadAt(p []byte, at int64) (int, error) {
	if err := w.flush(); err != nil {
		return 0, err
	}
	if w.sole && len(p) == walBlock && w.readBlocks(at-at%walBlock) {
		return copy(p, w.read[at-w.readAt:]), nil
	}
	return w.File.ReadAt(p, at)
}

// readBlocks reads the two blocks over which a page lies. Whole blocks need no lock, and the first one was
// mostly decrypted for the page before.
func (w *Log) readBlocks(at int64) bool {
	kept := 0
	if len(w.read) > 0 && at == w.readAt+walBlock {
		kept = copy(w.read, w.read[walBlock:])
	}
	w.read, w.readAt = slices.Grow(w.read[:kept], 2*walBlock-kept)[:2*walBlock], at
	if _, err := w.File.ReadAt(w.read[kept:], at+int64(kept)); err != nil {
		w.read = w.read[:0]
	}
	return len(w.read) > 0
}

// Sync implements vfs.File.
func (w *Log) Sync(flags vfs.SyncFlag) error {
	commits := len(w.pieces) > 0 // else it is the head of a new log, or a checkpoint
	w.Synced = false
	if err := w.flush(); err != nil || commits && w.Lazy {
		return err
	}
	err := w.File.Sync(flags)
	w.Synced = err == nil
	return err
}

// SyncEarlier syncs lazy commits. A later commit does so only if it changes something.
func (w *Log) SyncEarlier() error {
	if w.Synced {
		return nil
	}
	return w.Sync(vfs.SYNC_FULL) // as SQLite does, see File.uri
}

// Truncate implements vfs.File.
func (w *Log) Truncate(size int64) error {
	w.read = w.read[:0]
	if err := w.flush(); err != nil {
		return err
	}
	return w.File.Truncate(size)
}

// Size implements vfs.File.
func (w *Log) Size() (int64, error) {
	if err := w.flush(); err != nil {
		return 0, err
	}
	return w.File.Size()
}

// Close implements vfs.File.
func (w *Log) Close() error {
	err := w.flush()
	if closeErr := w.File.Close(); err == nil {
		err = closeErr
	}
	return err
}
