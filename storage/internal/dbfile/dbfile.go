// Package dbfile owns the file of the database: it opens, encrypts, checks, copies and migrates it, and writes its log. It does
// not know how rooms are read or written.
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

// BusyTimeoutMS is how long a connection waits for another.
const BusyTimeoutMS = 5000

const (
	writerCacheKiB  = 8192
	walLimitBytes   = 64 << 20 // kept of the write-ahead log after a checkpoint
	checkpointPages = 4000     // of 4 KiB
	shortLogPages   = 64       // in place of both, on a disk that is nearly full and during a conversion
)

// File is a SQLite database and what it is encrypted with.
type File struct {
	Path string // absolute
	Key  string // 64 hex digits; "": plain, as versions before encryption wrote it
}

// Open opens the database in a mode of SQLite's, "" to read, write and create.
func (d File) Open(mode string, pragmas ...string) (*sql.DB, error) {
	pragmas = append([]string{fmt.Sprintf("busy_timeout(%d)", BusyTimeoutMS), "temp_store(MEMORY)"}, pragmas...)
	db, err := driver.Open(d.uri(url.Values{"mode": {cmp.Or(mode, "rwc")}, "_pragma": pragmas}), func(c *sqlite3.Conn) error {
		// Otherwise SQLite plans many statements anew each time they run, for their new values.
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

// OpenWriter opens the database for one connection that writes.
func (d File) OpenWriter() (*sql.DB, error) {
	var first []string
	if bytes, err := datadir.Size(d.Path); err == nil && bytes == 0 {
		first = append(first, "auto_vacuum(INCREMENTAL)") // see Shrink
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

// LimitLog says whether the connection that writes is to keep its log short. That takes more syncs, and leaves the
// space to the database: the log has several pages for each commit.
func LimitLog(conn *sqlite3.Conn, short bool) error {
	pages, bytes := checkpointPages, walLimitBytes
	if short {
		pages, bytes = shortLogPages, shortLogPages*walFrame
	}
	return conn.Exec(fmt.Sprintf(`PRAGMA wal_autocheckpoint = %d; PRAGMA journal_size_limit = %d`, pages, bytes))
}

// uri names the database to SQLite.
func (d File) uri(query url.Values) string {
	u := url.URL{Scheme: "file", Path: filepath.ToSlash(d.Path)}
	if !strings.HasPrefix(u.Path, "/") {
		u.Opaque = u.EscapedPath() // file:C:/…; this SQLite would look for a folder /C: with a slash before it
	}
	if d.Key != "" {
		query.Set("vfs", encryptedVFS)
		query.Set("hexkey", d.Key)
	}
	// On macOS, only F_FULLFSYNC empties the drive's own cache. This has SQLite use it for commits and
	// checkpoints, also in a copy. Other systems ignore it.
	query["_pragma"] = append([]string{"fullfsync(ON)"}, query["_pragma"]...)
	u.RawQuery = query.Encode()
	return u.String()
}

// Remove deletes the database with all that belongs to it, if it is there.
func (d File) Remove() error {
	for _, end := range []string{"", "-journal", "-wal", "-shm"} {
		if err := os.Remove(d.Path + end); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}
