package dbfile

import (
	"context"
	"database/sql"
	"embed"
	"fmt"
)

// applicationID marks a SQLite file as ours ("Tert").
const applicationID = 0x54657274

//go:embed migrations/*.sql
var migrationFiles embed.FS

// Migrations holds one SQL script per schema version, starting from an empty database. Never change a
// released script.
var Migrations = []string{
	mustRead("migrations/0001.sql"),
	mustRead("migrations/0002.sql"),
	mustRead("migrations/0003.sql"),
	mustRead("migrations/0004.sql"),
	mustRead("migrations/0005.sql"),
	mustRead("migrations/0006.sql"),
	mustRead("migrations/0007.sql"),
	mustRead("migrations/0008.sql"),
	mustRead("migrations/0009.sql"),
	mustRead("migrations/0010.sql"),
	mustRead("migrations/0011.sql"),
	mustRead("migrations/0012.sql"),
	mustRead("migrations/0013.sql"),
	mustRead("migrations/0014.sql"),
	mustRead("migrations/0015.sql"),
	mustRead("migrations/0016.sql"),
	mustRead("migrations/0017.sql"),
	mustRead("migrations/0018.sql"),
	mustRead("migrations/0019.sql"),
	mustRead("migrations/0020.sql"),
	mustRead("migrations/0021.sql"),
	mustRead("migrations/0022.sql"),
	mustRead("migrations/0023.sql"),
	mustRead("migrations/0024.sql"),
	mustRead("migrations/0025.sql"),
	mustRead("migrations/0026.sql"),
	mustRead("migrations/0027.sql"),
}

func mustRead(name string) string {
	b, err := migrationFiles.ReadFile(name)
	if err != nil {
		panic(err)
	}
	return string(b)
}

// Migrate upgrades the database to version len(steps), running each step in its own transaction.
func Migrate(ctx context.Context, conn *sql.Conn, steps []string) error {
	var version int
	if err := conn.QueryRowContext(ctx, "PRAGMA user_version").Scan(&version); err != nil {
		return fmt.Errorf("storage: read version: %w", err)
	}
	for ; version < len(steps); version++ {
		if err := migrateOne(ctx, conn, steps[version], version+1); err != nil {
			return fmt.Errorf("storage: migrate to version %d: %w", version+1, err)
		}
	}
	return nil
}

func migrateOne(ctx context.Context, conn *sql.Conn, step string, version int) error {
	script := fmt.Sprintf("BEGIN IMMEDIATE;\n%s\nPRAGMA application_id = %d;\nPRAGMA user_version = %d;\nCOMMIT;",
		step, applicationID, version)
	if _, err := conn.ExecContext(ctx, script); err != nil {
		_, _ = conn.ExecContext(ctx, "ROLLBACK") // fails harmlessly if SQLite has already rolled back
		return err
	}
	return nil
}

const minFreePages = 256 // minimum number of free pages for ShrinkOld to vacuum

// ShrinkOld vacuums a database created without auto_vacuum if at least a tenth of it is free. This enables
// incremental vacuum, so the file can later shrink while in use. On failure, such as a full disk, the
// database is unchanged and the next start tries again.
func ShrinkOld(ctx context.Context, conn *sql.Conn) {
	var worth bool
	err := conn.QueryRowContext(ctx, `SELECT auto_vacuum = 0 AND freelist_count >= max(?, page_count / 10)
		FROM pragma_auto_vacuum, pragma_freelist_count, pragma_page_count`, minFreePages).Scan(&worth)
	if err == nil && worth {
		// The copy may not fit into memory. Temporary files are encrypted, too.
		_, _ = conn.ExecContext(ctx, `PRAGMA temp_store = FILE; PRAGMA auto_vacuum = INCREMENTAL; VACUUM`)
		_, _ = conn.ExecContext(ctx, `PRAGMA temp_store = MEMORY; PRAGMA wal_checkpoint(TRUNCATE)`)
	}
}
