// Package dbfile opens, encrypts, checks, copies and migrates the SQLite database file, and manages its
// write-ahead log (WAL). Queries on rooms are in package storage.
package dbfile

import (
	"cmp"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"
	"github.com/ncruces/go-sqlite3/ext/fts5"

	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/packed"
)

// BusyTimeoutMS is how long a connection waits for another connection's lock, in milliseconds.
const BusyTimeoutMS = 5000

const (
	writerCacheKiB  = 8192
	walLimitBytes   = 64 << 20 // maximum WAL size retained after a checkpoint
	checkpointPages = 4000     // WAL pages (4 KiB each) that trigger a checkpoint
	shortLogPages   = 64       // replaces both limits when disk space is low or during a conversion
)

// incrementalVacuum is the pragma that storage.Store.Shrink needs. It must be set before the first table is created.
const incrementalVacuum = "auto_vacuum(INCREMENTAL)"

// File identifies an SQLite database and its encryption key.
type File struct {
	Path string // absolute
	Key  string // 64 hex digits; empty for an old version's plaintext database
}

// Open opens the database in the given SQLite URI mode. The default is "rwc" (read, write, create).
func (d File) Open(mode string, pragmas ...string) (*sql.DB, error) {
	pragmas = append([]string{fmt.Sprintf("busy_timeout(%d)", BusyTimeoutMS), "temp_store(MEMORY)"}, pragmas...)
	uri := d.uri(url.Values{"mode": {cmp.Or(mode, "rwc")}, "_pragma": pragmas})
	db, err := driver.Open(uri, func(c *sqlite3.Conn) error {
		// Without this, SQLite replans many statements whenever their parameters change.
		if _, err := c.Config(sqlite3.DBCONFIG_ENABLE_QPSG, true); err != nil {
			return err
		}
		return errors.Join(fts5.Register(c), packed.Register(c), registerIndexFunctions(c))
	})
	if err != nil {
		return nil, fmt.Errorf("storage: open %s: %w", d.Path, err)
	}
	return db, nil
}

// OpenWriter opens the database for writing, with a single connection.
func (d File) OpenWriter() (*sql.DB, error) {
	var first []string
	if bytes, err := datadir.Size(d.Path); err == nil && bytes == 0 {
		first = append(first, incrementalVacuum)
	}
	db, err := d.Open("", append(first,
		"journal_mode(WAL)", "synchronous(FULL)", "secure_delete(ON)",
		fmt.Sprintf("max_page_count(%d)", maxPages),
		fmt.Sprintf("cache_size(-%d)", writerCacheKiB),
		fmt.Sprintf("journal_size_limit(%d)", walLimitBytes),
		fmt.Sprintf("wal_autocheckpoint(%d)", checkpointPages))...)
	if err == nil {
		db.SetMaxOpenConns(1)
	}
	return db, err
}

// LimitLog switches the write connection between a short and a normal WAL. The WAL grows by several pages per
// commit, so keeping it short saves disk space at the cost of more syncs.
func LimitLog(conn *sqlite3.Conn, short bool) error {
	pages, bytes := checkpointPages, walLimitBytes
	if short {
		pages, bytes = shortLogPages, shortLogPages*walFrame
	}
	return conn.Exec(fmt.Sprintf(`PRAGMA wal_autocheckpoint = %d; PRAGMA journal_size_limit = %d`, pages, bytes))
}

// uri returns the SQLite URI of the database.
func (d File) uri(query url.Values) string {
	u := url.URL{Scheme: "file", Path: filepath.ToSlash(d.Path)}
	if !strings.HasPrefix(u.Path, "/") {
		u.Opaque = u.EscapedPath() // file:C:/…, since this SQLite build takes /C: for a folder
	}
	if d.Key != "" {
		query.Set("vfs", encryptedVFS)
		query.Set("hexkey", d.Key)
	}
	// On macOS, only F_FULLFSYNC flushes the drive's cache. Use it for commits and checkpoints, including
	// those of a copy. Other systems ignore the pragma.
	query["_pragma"] = append([]string{"fullfsync(ON)"}, query["_pragma"]...)
	u.RawQuery = query.Encode()
	return u.String()
}

// Remove deletes the database and SQLite's auxiliary files, if they exist.
func (d File) Remove() error {
	for _, end := range []string{"", "-journal", "-wal", "-shm"} {
		if err := os.Remove(d.Path + end); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}
