package dbfile

import (
	"encoding/binary"

	"github.com/ncruces/go-sqlite3/vfs"
)

// When SQLite moves rows among pages, it leaves copies of them in a page's unused middle. secure_delete does not know
// of these, so an erased text would stay there. The layout is that of https://sqlite.org/fileformat2.html.

const (
	pageBytes = 4096
	leafHead  = 8
	indexLeaf = 0x0a // the first byte of such a page
	tableLeaf = 0x0d
	maxPages  = indexLeaf<<24 - 1 // 640 GiB; so a page that begins with the number of another never looks like a leaf
)

// databaseFile is what SQLite asks of the file of a database.
type databaseFile interface {
	vfs.FileSharedMemory
	vfs.FileLockState
	vfs.FileHasMoved
	vfs.FileSizeHint
	vfs.FileBatchAtomicWrite
}

// blanked is a database whose leaves are written with zeros in their unused middle.
type blanked struct {
	databaseFile
	page [pageBytes]byte
}

// Unwrap implements vfs.FileUnwrap, by which the log finds the key.
func (b *blanked) Unwrap() vfs.File { return b.databaseFile }

// WriteAt implements vfs.File.
func (b *blanked) WriteAt(p []byte, at int64) (int, error) {
	if len(p) == pageBytes && (p[0] == indexLeaf || p[0] == tableLeaf) {
		cells, content := int(binary.BigEndian.Uint16(p[3:])), int(binary.BigEndian.Uint16(p[5:]))
		if unused := leafHead + 2*cells; unused < content && content <= pageBytes {
			p = append(b.page[:0], p...)
			clear(p[unused:content])
		}
	}
	return b.databaseFile.WriteAt(p, at)
}
