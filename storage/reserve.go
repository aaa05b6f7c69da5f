package storage

import (
	"crypto/rand"
	"os"
	"path/filepath"

	"tertulia/storage/internal/datadir"
)

// SQLite cannot even read a database without space for its shared-memory file. The reserve is a file that
// holds enough space for a start, and is deleted when a start finds the disk full.
const (
	reserveName  = "reserve"
	reserveBytes = 512 << 10
	reserveAbove = 16 << 20 // free bytes required to create the reserve
)

// Reserve sets space aside, so that a later Open succeeds on a full disk. It does nothing if the disk is nearly
// full already. A failure is not reported, because the store works without a reserve.
func (s *Store) Reserve() {
	path := filepath.Join(s.dir, reserveName)
	if size, err := datadir.Size(path); err != nil || size >= reserveBytes || !Fits(s.dir, reserveAbove) {
		return
	}
	filler := make([]byte, reserveBytes)
	rand.Read(filler) // zeros would take no space on a file system that compresses
	_ = os.WriteFile(path, filler, 0o600)
}

// releaseReserve deletes the reserve if the disk of dir has too little space for a start.
func releaseReserve(dir string) {
	if !Fits(dir, reserveBytes) {
		_ = os.Remove(filepath.Join(dir, reserveName)) // without a reserve, Open reports the full disk
	}
}
