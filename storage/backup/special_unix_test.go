//go:build unix

package backup_test

import (
	"path/filepath"
	"syscall"
	"testing"

	"tertulia/chat"
	"tertulia/storage/backup"
)

func TestBackupDoesNotReplaceAPipe(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := backup.MaySave(path, true); chat.CodeOf(err) != chat.CodeConflict {
		t.Errorf("MaySave returns %v", err)
	}
}
