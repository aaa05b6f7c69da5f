package dbfile

import (
	"context"
	"database/sql"
	"fmt"
	"sync"

	"github.com/ncruces/go-sqlite3/driver"
	"github.com/ncruces/go-sqlite3/ext/serdes"
)

// template returns the bytes of an empty database of the newest version. It runs the migrations in memory, once
// per process.
var template = sync.OnceValues(func() (image []byte, err error) {
	ctx := context.Background()
	db, err := File{Path: "template"}.Open("memory", incrementalVacuum)
	if err != nil {
		return nil, err
	}
	defer db.Close()
	conn, err := db.Conn(ctx)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	if err := Migrate(ctx, conn, Migrations); err != nil {
		return nil, err
	}
	err = conn.Raw(func(c any) error {
		image, err = serdes.Serialize(c.(driver.Conn).Raw(), "main")
		return err
	})
	return image, err
})

// Upgrade brings a database to the newest version. A database without tables becomes a copy of the template, which
// takes one commit instead of one per migration.
func Upgrade(ctx context.Context, conn *sql.Conn) error {
	var tables int
	if err := conn.QueryRowContext(ctx, "SELECT count(*) FROM sqlite_schema").Scan(&tables); err != nil {
		return fmt.Errorf("storage: read schema: %w", err)
	}
	if tables > 0 {
		return Migrate(ctx, conn, Migrations)
	}
	image, err := template()
	if err != nil {
		return err
	}
	err = conn.Raw(func(c any) error { return serdes.Deserialize(c.(driver.Conn).Raw(), "main", image) })
	if err != nil {
		return fmt.Errorf("storage: create tables: %w", err)
	}
	return nil
}
