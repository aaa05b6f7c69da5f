package storage

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"tertulia/ordering"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/query"
)

// Space returns the bytes used by the files in the data directory dir, and the free bytes available to this
// user. The reserve file holds no data and is not counted.
func Space(dir string) (used, free uint64, err error) {
	err = filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || entry.Name() == reserveName {
			return err
		}
		info, err := entry.Info()
		if errors.Is(err, os.ErrNotExist) {
			return nil // a temporary file that was just deleted
		}
		if err == nil {
			used += uint64(info.Size())
		}
		return err
	})
	if err == nil {
		free, err = datadir.FreeSpace(dir)
	}
	if err != nil {
		return 0, 0, fmt.Errorf("storage: measure %s: %w", dir, err)
	}
	return used, free, nil
}

// HasPermissions reports whether the file system of dir can keep other users out. FAT, exFAT and
// some network shares cannot.
func HasPermissions(dir string) bool { return datadir.HasPermissions(dir) }

// LowSpace is the number of free bytes below which people are warned of a full disk.
const LowSpace = 512 << 20

// Fits reports whether the disk of dir has at least bytes free. It returns true if the free space is unknown.
func Fits(dir string, bytes uint64) bool {
	free, err := datadir.FreeSpace(dir)
	return err != nil || free >= bytes
}

const (
	sampledEntries = 1000 // how many of the newest entries Estimate samples
	rowBytes       = 280  // per-entry overhead of other columns and indexes
)

// Estimate returns about how many bytes a room takes in the database, without reading all of it.
func (s *Store) Estimate(ctx context.Context, room ordering.RoomID) (int64, error) {
	const ofRoom = ` FROM entries INDEXED BY entries_room WHERE room = ` + roomNum
	const text = `SELECT CAST((SELECT count(*)` + ofRoom + `) * (?3 + coalesce(avg(size), 0)) AS INTEGER)
		FROM (SELECT length(bytes) + 2 * length(text) + coalesce(length(record), 0) AS size` + ofRoom + `
		ORDER BY num DESC LIMIT ?2)`
	values := args{room[:], sampledEntries, rowBytes}
	return query.First(ctx, s.stmts, "size", text, values, query.OneColumn[int64])
}
