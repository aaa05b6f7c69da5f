//go:build !linux

package writeback

import "os"

// Flush sends the written data to the disk. This system offers nothing cheaper than a sync for that.
func Flush(f *os.File) error { return f.Sync() }
