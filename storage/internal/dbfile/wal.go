package dbfile

import (
	"fmt"
	"slices"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/util/vfsutil"
	"github.com/ncruces/go-sqlite3/vfs"
	"github.com/ncruces/go-sqlite3/vfs/adiantum"
)

// SQLite's writes to the WAL are not aligned to encryption blocks. Unbuffered, each frame would require
// reading, decrypting, encrypting and writing three blocks, so Log coalesces the writes.

const (
	encryptedVFS   = "tertulia"
	walBufferBytes = 1 << 20 // maximum size of the write buffer, in bytes
	walBlock       = 4096    // encryption block size
	walHead        = 32
	walFrame       = 24 + pageBytes // frame header plus page
)

func init() { vfs.Register(encryptedVFS, encrypted{adiantum.Wrap(vfs.Find(""), nil)}) }

// encrypted is the SQLite VFS for encrypted databases.
type encrypted struct{ vfs.VFS }

// OpenFilename implements vfs.VFSFilename.
func (e encrypted) OpenFilename(name *vfs.Filename, flags vfs.OpenFlag) (vfs.File, vfs.OpenFlag, error) {
	f, flags, err := vfsutil.WrapOpenFilename(e.VFS, name, flags)
	if err == nil && flags&vfs.OPEN_WAL != 0 {
		f = &Log{File: f}
	}
	if db, ok := f.(databaseFile); ok && err == nil && flags&vfs.OPEN_MAIN_DB != 0 {
		f = &zeroingFile{databaseFile: db}
	}
	return f, flags, err
}

// Log is a buffered WAL file. A commit's frames are flushed when SQLite syncs the file, which with
// synchronous=FULL happens before other connections can see them. SQLite may write the rest of the last frame
// after the sync, so buffering starts only at a frame boundary.
type Log struct {
	vfs.File
	pending []byte
	at      int64 // file offset of the buffered bytes
	Lazy    bool  // skip the fsync of the current commit; a later sync covers it
	Synced  bool  // all commits are durable; initially false in case of an earlier crash

	sole   bool   // this is the only writer, so reads can be cached
	read   []byte // cache of the last blocks read
	readAt int64
}

// LogOf returns the WAL of conn, which must be the only write connection.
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
	if at != w.at+int64(len(w.pending)) || len(w.pending)+len(p) > walBufferBytes {
		if err := w.flush(); err != nil {
			return 0, err
		}
		w.at = at
	}
	if len(w.pending) == 0 && (at-walHead)%walFrame != 0 {
		return w.File.WriteAt(p, at)
	}
	w.pending = append(w.pending, p...)
	return len(p), nil
}

func (w *Log) flush() error {
	if len(w.pending) == 0 {
		return nil
	}
	_, err := w.File.WriteAt(w.pending, w.at)
	w.at, w.pending = w.at+int64(len(w.pending)), w.pending[:0] // on failure, SQLite rolls the commit back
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

// readBlocks loads the two blocks that a page spans into w.read and reports success. Reading whole blocks
// needs no lock, and the first is usually still cached from the previous page.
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
	commits := len(w.pending) > 0 // otherwise this syncs a new WAL header or a checkpoint
	w.Synced = false
	if err := w.flush(); err != nil || commits && w.Lazy {
		return err
	}
	err := w.File.Sync(flags)
	w.Synced = err == nil
	return err
}

// SyncEarlier makes earlier Lazy commits durable. It is needed because SQLite does not sync a commit that
// changes nothing.
func (w *Log) SyncEarlier() error {
	if w.Synced {
		return nil
	}
	return w.Sync(vfs.SYNC_FULL) // the same mode that SQLite uses; see File.uri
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
