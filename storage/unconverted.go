package storage

import (
	"context"
	"database/sql"
	"errors"
	"os"
	"path/filepath"

	"tertulia/storage/datakey"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/journal"
)

// scratchName is the folder of a data directory in which [OpenUnconverted] converts a copy of the database.
const scratchName = "tertulia.converting"

// OpenUnconverted is like [Open] for callers that only read. If the encrypted database has an earlier format, the store
// reads a temporary converted copy, so that the earlier version can still open dir.
func OpenUnconverted(dir string, access datakey.Access) (*Store, error) {
	return openStore(dir, access, true)
}

// useScratchCopy makes the store work on a copy of the database and the journal if db has an earlier format. It returns
// the database to open.
func (s *Store) useScratchCopy(ctx context.Context, db dbfile.File) (dbfile.File, error) {
	var version int
	err := db.Use(ctx, func(conn *sql.Conn) error {
		return conn.QueryRowContext(ctx, `PRAGMA user_version`).Scan(&version)
	})
	if err != nil || version == len(dbfile.Migrations) {
		return db, err
	}

	s.scratch = filepath.Join(s.dir, scratchName)
	copied := dbfile.File{Path: filepath.Join(s.scratch, DatabaseFile), Key: db.Key}
	if err := os.Mkdir(s.scratch, 0o700); err != nil {
		return db, err
	}
	if err := datadir.CreatePrivate(copied.Path); err != nil {
		return db, err
	}
	if err := db.CopyTo(ctx, copied); err != nil {
		return db, err
	}
	return copied, s.copyJournal(ctx, db)
}

// copyJournal copies the journal to the scratch folder, if a crash has left records in it that db lacks.
func (s *Store) copyJournal(ctx context.Context, db dbfile.File) error {
	j := journal.File{Path: filepath.Join(s.dir, journal.Name), Key: s.Key}
	if !datadir.Exists(j.Path) {
		return nil
	}
	err := db.Use(ctx, func(conn *sql.Conn) error {
		return conn.QueryRowContext(ctx, `SELECT up_to FROM journaled`).Scan(&j.Last)
	})
	if err != nil {
		return err
	}
	records, err := readRecords(&j)
	if err != nil || len(records) == 0 {
		return err
	}

	s.scratchIsAhead = true
	from, err := os.Open(j.Path)
	if err != nil {
		return err
	}
	defer from.Close()
	to, err := os.Create(filepath.Join(s.scratch, journal.Name))
	if err != nil {
		return err
	}
	_, err = to.ReadFrom(from)
	return errors.Join(err, to.Close())
}

// completeDatabase returns the database that has all data, preferring the unconverted one.
func (s *Store) completeDatabase() dbfile.File {
	dir := s.dir
	if s.scratchIsAhead {
		dir = s.scratch
	}
	return dbfile.File{Path: filepath.Join(dir, DatabaseFile), Key: s.Key.Database()}
}
