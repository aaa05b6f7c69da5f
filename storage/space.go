package storage

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Space returns how many bytes the files in the data directory dir take, and how many more
// its disk has for this user.
func Space(dir string) (used, free uint64, err error) {
	err = filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		info, err := entry.Info()
		if errors.Is(err, os.ErrNotExist) {
			return nil // it was a temporary one
		}
		if err == nil {
			used += uint64(info.Size())
		}
		return err
	})
	if err == nil {
		free, err = freeSpace(dir)
	}
	if err != nil {
		return 0, 0, fmt.Errorf("storage: measure %s: %w", dir, err)
	}
	return used, free, nil
}

// Fits reports whether the disk of dir has so many bytes free, or does not tell.
func Fits(dir string, bytes uint64) bool {
	free, err := freeSpace(dir)
	return err != nil || free >= bytes
}
