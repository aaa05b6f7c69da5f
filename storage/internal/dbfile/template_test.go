package dbfile

import (
	"context"
	"database/sql"
	"path/filepath"
	"strings"
	"testing"
)

// describeNew creates an encrypted database, and returns its settings, its integrity and its schema.
func describeNew(t *testing.T, create func(context.Context, *sql.Conn) error) (description string) {
	t.Helper()
	db, err := File{Path: filepath.Join(t.TempDir(), "db"), Key: strings.Repeat("ab", 32)}.OpenWriter()
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	conn, err := db.Conn(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if err := create(t.Context(), conn); err != nil {
		t.Fatal(err)
	}
	const query = `SELECT concat_ws(' ', user_version, application_id, auto_vacuum, journal_mode, page_size,
			integrity_check, (SELECT group_concat(sql) FROM sqlite_schema))
		FROM pragma_user_version, pragma_application_id, pragma_auto_vacuum, pragma_journal_mode, pragma_page_size,
			pragma_integrity_check`
	if err := conn.QueryRowContext(t.Context(), query).Scan(&description); err != nil {
		t.Fatal(err)
	}
	return description
}

func TestACopyOfTheTemplateEqualsAMigratedDatabase(t *testing.T) {
	want := describeNew(t, func(ctx context.Context, conn *sql.Conn) error { return Migrate(ctx, conn, Migrations) })
	if got := describeNew(t, Upgrade); got != want {
		t.Errorf("got %s\nwant %s", got, want)
	}
}
