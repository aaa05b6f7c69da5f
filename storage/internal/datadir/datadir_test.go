//go:build unix

package datadir

import (
	"os"
	"path/filepath"
	"testing"

	"tertulia/chat"
)

// On a file system without permissions, every directory is open to others.
func TestWorldAccessibleDirectoryIsRefusedOnlyIfItHasForeignFiles(t *testing.T) {
	for name, refused := range map[string]bool{"lock": false, "key.json": false, "._key.json": false, "attached": false, "thesis.odt": true, ".bashrc": true} {
		dir := t.TempDir()
		if err := os.Chmod(dir, 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := MakePrivate(dir); (err != nil) != refused || refused && chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("with %s: %v", name, err)
		}
	}
}

func TestChmodReportsErrorsWherePermissionsExist(t *testing.T) {
	dir := t.TempDir()
	if err := Chmod(filepath.Join(dir, "missing"), 0o600); err == nil {
		t.Error("the mode of a missing file was changed")
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}
