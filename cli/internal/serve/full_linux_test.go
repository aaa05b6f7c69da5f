package serve

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

func TestListenAPIReportsFullDisk(t *testing.T) {
	dir := testenv.SmallDisk(t, 64<<10)
	if err := os.WriteFile(filepath.Join(dir, "api"), make([]byte, 64<<10), 0o600); err != nil { // a killed node leaves one
		t.Fatal(err)
	}
	if _, err := listenAPI(dir, "", ""); err == nil || !strings.HasPrefix(err.Error(), "The disk is full.") {
		t.Errorf("it says %v", err)
	}
}
