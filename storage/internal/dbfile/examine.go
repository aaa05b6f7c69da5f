package dbfile

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"
	"github.com/ncruces/go-sqlite3/ext/fts5"

	"tertulia/storage/internal/datadir"
)

// Examine checks the database and the journal and returns the requested settings. logged indicates that a WAL
// exists. Examine leaves no files behind, because a file created by root would lock the node out.
func (d File) Examine(
	ctx context.Context,
	logged bool,
	settings []string,
	checkJournal func(*sql.DB) error,
) (map[string][]byte, error) {
	dir := filepath.Dir(d.Path)
	query := url.Values{
		"mode":    {"ro"},
		"_pragma": {fmt.Sprintf("busy_timeout(%d)", BusyTimeoutMS), "temp_store(MEMORY)"},
	}
	if !logged {
		query.Set("immutable", "1")
	} else if !datadir.Exists(d.Path + "-shm") {
		defer func() {
			if !datadir.InUse(dir) {
				os.Remove(d.Path + "-shm")
			}
		}()
	}
	db, err := driver.Open(d.uri(query), func(c *sqlite3.Conn) error {
		return errors.Join(fts5.Register(c), registerIndexFunctions(c))
	})
	if err != nil {
		return nil, CheckFailed(d.Path, err)
	}
	defer db.Close()
	if empty, err := checkSchema(ctx, db, d.Path); err != nil || empty {
		return nil, err
	}
	if err := checkPages(ctx, db, d.Path); err != nil {
		return nil, err
	}
	if err := checkJournal(db); err != nil && !datadir.InUse(dir) { // a running node overwrites the journal
		return nil, err
	}
	found := make(map[string][]byte)
	for _, name := range settings {
		var value []byte
		err := db.QueryRowContext(ctx, `SELECT value FROM settings WHERE key = ?`, name).Scan(&value)
		if err != nil && !errors.Is(err, sql.ErrNoRows) {
			return nil, CheckFailed(d.Path, err)
		}
		found[name] = value
	}
	return found, nil
}
