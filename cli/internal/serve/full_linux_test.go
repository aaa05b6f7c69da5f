package serve

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"tertulia/internal/testenv"
)

func TestAnAPIThatFindsTheDiskFullSaysSo(t *testing.T) {
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=64k"); err != nil {
		testenv.Lacks(t, "a small file system cannot be mounted: %v", err)
	}
	defer syscall.Unmount(dir, 0)
	if err := os.WriteFile(filepath.Join(dir, "api"), make([]byte, 64<<10), 0o600); err != nil { // a killed node leaves one
		t.Fatal(err)
	}
	if _, err := listenAPI(dir, "", ""); err == nil || !strings.HasPrefix(err.Error(), "The disk is full.") {
		t.Errorf("it says %v", err)
	}
}
