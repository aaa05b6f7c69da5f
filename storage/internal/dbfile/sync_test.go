package dbfile

import (
	"database/sql"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ncruces/go-sqlite3/driver"
	"github.com/ncruces/go-sqlite3/util/vfsutil"
	"github.com/ncruces/go-sqlite3/vfs"
	"github.com/ncruces/go-sqlite3/vfs/adiantum"
)

// syncSpy lies below the encryption, and tells of every sync that reaches it.
type syncSpy struct {
	vfs.VFS
	onSync func(file string, flags vfs.SyncFlag)
}

func (d syncSpy) OpenFilename(name *vfs.Filename, flags vfs.OpenFlag) (vfs.File, vfs.OpenFlag, error) {
	f, flags, err := vfsutil.WrapOpenFilename(d.VFS, name, flags)
	return spiedFile{f, filepath.Base(name.String()), d}, flags, err
}

type spiedFile struct {
	vfs.File
	name string
	disk syncSpy
}

func (f spiedFile) SharedMemory() vfs.SharedMemory { return vfsutil.WrapSharedMemory(f.File) }

func (f spiedFile) Sync(flags vfs.SyncFlag) error {
	f.disk.onSync(f.name, flags)
	return f.File.Sync(flags)
}

// On macOS, the driver uses F_FULLFSYNC only for SYNC_FULL. SQLite passes the same flags on all systems.
func TestEveryDatabaseSyncUsesFullSyncFlag(t *testing.T) {
	synced := map[string]bool{}
	defer vfs.Register(encryptedVFS, vfs.Find(encryptedVFS))
	vfs.Register(encryptedVFS, encrypted{adiantum.Wrap(syncSpy{vfs.Find(""), func(file string, flags vfs.SyncFlag) {
		synced[file] = true
		if flags&vfs.SYNC_FULL != vfs.SYNC_FULL {
			t.Errorf("%s is synced with the flags %#x", file, flags)
		}
	}}, nil)})
	want := func(step, file string, err error) {
		t.Helper()
		if err != nil || !synced[file] {
			t.Fatalf("%s does not sync %s: %v", step, file, err)
		}
		clear(synced)
	}
	dir, key := t.TempDir(), strings.Repeat("ab", 32)
	d := File{filepath.Join(dir, "a"), key}
	err := d.Use(t.Context(), func(conn *sql.Conn) error {
		clear(synced)
		_, err := conn.ExecContext(t.Context(), "CREATE TABLE t (x)")
		want("a commit", "a-wal", err)
		_, err = conn.ExecContext(t.Context(), "PRAGMA wal_checkpoint(TRUNCATE)")
		want("a checkpoint", "a", err)
		return conn.Raw(func(c any) error {
			raw := c.(driver.Conn).Raw()
			log, err := LogOf(raw)
			if err != nil {
				return err
			}
			log.Lazy = true
			if err := raw.Exec("INSERT INTO t VALUES (1)"); err != nil {
				return err
			}
			clear(synced)
			want("the end of a lazy commit", "a-wal", log.SyncEarlier())
			return nil
		})
	})
	want("closing", "a", err)
	want("a copy", "b", d.CopyTo(t.Context(), File{filepath.Join(dir, "b"), key}))
}
