package dbfile

import (
	"encoding/binary"

	"github.com/ncruces/go-sqlite3/vfs"
)

// When SQLite moves rows between pages, it leaves stale copies in a page's unallocated space. secure_delete
// does not clear these, so erased text could survive there. For the page layout, see
// https://sqlite.org/fileformat2.html.

const (
	pageBytes = 4096
	leafHead  = 8
	indexLeaf = 0x0a // page type, in the page's first byte
	tableLeaf = 0x0d
	// maxPages limits the database to 640 GiB, so a page that starts with a page number is never mistaken for
	// a leaf.
	maxPages = indexLeaf<<24 - 1
)

// databaseFile combines the VFS interfaces that SQLite uses on the main database file.
type databaseFile interface {
	vfs.FileSharedMemory
	vfs.FileLockState
	vfs.FileHasMoved
	vfs.FileSizeHint
	vfs.FileBatchAtomicWrite
}

// zeroingFile wraps a database file and zeroes the unallocated space of each leaf page it writes.
type zeroingFile struct {
	databaseFile
	page [pageBytes]byte
}

// Unwrap implements vfs.FileUnwrap. The WAL file needs it to find the database's encryption key.
func (b *zeroingFile) Unwrap() vfs.File { return b.databaseFile }

// WriteAt implements vfs.File.
func (b *zeroingFile) WriteAt(p []byte, at int64) (int, error) {
	if len(p) == pageBytes && (p[0] == indexLeaf || p[0] == tableLeaf) {
		cells, content := int(binary.BigEndian.Uint16(p[3:])), int(binary.BigEndian.Uint16(p[5:]))
		if unused := leafHead + 2*cells; unused < content && content <= pageBytes {
			p = append(b.page[:0], p...)
			clear(p[unused:content])
		}
	}
	return b.databaseFile.WriteAt(p, at)
}
