package storage

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"
	"github.com/ncruces/go-sqlite3/ext/fts5"
)

// database is a SQLite database and what it is encrypted with.
type database struct {
	path string // absolute
	key  string // 64 hex digits; "": plain, as versions before encryption wrote it
}

// open opens the database in a mode of SQLite's, "" to read, write and create.
func (d database) open(mode string, pragmas ...string) (*sql.DB, error) {
	pragmas = append([]string{fmt.Sprintf("busy_timeout(%d)", busyTimeoutMS), "temp_store(MEMORY)"}, pragmas...)
	db, err := driver.Open(d.uri(url.Values{"mode": {cmp.Or(mode, "rwc")}, "_pragma": pragmas}), func(c *sqlite3.Conn) error {
		// Otherwise SQLite plans many statements anew each time they run, for their new values.
		if _, err := c.Config(sqlite3.DBCONFIG_ENABLE_QPSG, true); err != nil {
			return err
		}
		return errors.Join(fts5.Register(c), registerIndexFunctions(c))
	})
	if err != nil {
		return nil, fmt.Errorf("storage: open %s: %w", d.path, err)
	}
	return db, nil
}

// openWriter opens the database for one connection that writes.
func (d database) openWriter() (*sql.DB, error) {
	var first []string
	if bytes, err := size(d.path); err == nil && bytes == 0 {
		first = append(first, "auto_vacuum(INCREMENTAL)") // see Shrink
	}
	db, err := d.open("", append(first,
		"journal_mode(WAL)", "synchronous(FULL)", "secure_delete(ON)",
		fmt.Sprintf("cache_size(-%d)", writerCacheKiB),
		fmt.Sprintf("journal_size_limit(%d)", walLimitBytes),
		fmt.Sprintf("wal_autocheckpoint(%d)", checkpointPages))...)
	if err == nil {
		db.SetMaxOpenConns(1)
	}
	return db, err
}

// uri names the database to SQLite.
func (d database) uri(query url.Values) string {
	u := url.URL{Scheme: "file", Path: filepath.ToSlash(d.path)}
	if !strings.HasPrefix(u.Path, "/") {
		u.Opaque = u.EscapedPath() // file:C:/…; this SQLite would look for a folder /C: with a slash before it
	}
	if d.key != "" {
		query.Set("vfs", encryptedVFS)
		query.Set("hexkey", d.key)
	}
	// On macOS, only F_FULLFSYNC empties the drive's own cache. This has SQLite use it for commits and
	// checkpoints, also in a copy. Other systems ignore it.
	query["_pragma"] = append([]string{"fullfsync(ON)"}, query["_pragma"]...)
	u.RawQuery = query.Encode()
	return u.String()
}

// cause returns why a read failed: where SQLite only says that it was
// interrupted, what ended ctx.
func cause(ctx context.Context, err error) error {
	if errors.Is(err, sqlite3.INTERRUPT) && ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}
