package storage

import (
	"context"
	"crypto/rand"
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

// OpenUnconverted is like [Open] for callers that only read. If the database has an earlier format, the store reads a
// temporary converted copy, so that the earlier version can still open dir. A passphrase in access only unlocks the data,
// and does not lock data that has no passphrase.
func OpenUnconverted(dir string, access datakey.Access) (*Store, error) {
	access.ReadOnly = true
	return openStore(dir, access, true)
}

// unlockUnconverted is like unlock, but returns a copy of a database that has an earlier format.
func (s *Store) unlockUnconverted(ctx context.Context, access datakey.Access) (dbfile.File, error) {
	db := dbfile.File{Path: filepath.Join(s.dir, DatabaseFile)}
	head, err := dbfile.ReadHead(db.Path)
	if err != nil {
		return db, err
	}
	if string(head) == dbfile.PlainMagic {
		return s.useEncryptedCopy(ctx, db, access)
	}
	db, err = s.unlock(ctx, access)
	if err != nil {
		return db, err
	}
	return s.useScratchCopy(ctx, db)
}

// useEncryptedCopy makes the store work on an encrypted copy of a plaintext database, and returns that copy. The key is
// temporary, unless an interrupted upgrade has already saved a key.
func (s *Store) useEncryptedCopy(ctx context.Context, plain dbfile.File, access datakey.Access) (dbfile.File, error) {
	if err := plain.Check(ctx); err != nil {
		return plain, err
	}
	if datadir.Exists(filepath.Join(s.dir, datakey.FileName)) {
		saved, err := access.Open(s.dir, false)
		if err != nil {
			return plain, err
		}
		s.Key = saved
	} else {
		rand.Read(s.Key[:])
	}
	s.backUpScratch = true
	return s.copyToScratch(ctx, plain)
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

	copied, err := s.copyToScratch(ctx, db)
	if err != nil {
		return db, err
	}
	return copied, s.copyJournal(ctx, db)
}

// copyToScratch creates the scratch folder with a copy of db that is encrypted with the store's key.
func (s *Store) copyToScratch(ctx context.Context, db dbfile.File) (dbfile.File, error) {
	s.scratch = filepath.Join(s.dir, scratchName)
	copied := dbfile.File{Path: filepath.Join(s.scratch, DatabaseFile), Key: s.Key.Database()}
	if err := os.Mkdir(s.scratch, 0o700); err != nil {
		return db, err
	}
	if err := datadir.CreatePrivate(copied.Path); err != nil {
		return db, err
	}
	return copied, db.CopyTo(ctx, copied)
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

	s.backUpScratch = true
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

// completeDatabase returns an encrypted database that has all data, preferring the unconverted one.
func (s *Store) completeDatabase() dbfile.File {
	dir := s.dir
	if s.backUpScratch {
		dir = s.scratch
	}
	return dbfile.File{Path: filepath.Join(dir, DatabaseFile), Key: s.Key.Database()}
}
