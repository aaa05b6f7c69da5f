package bounded

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

func TestAFileIsReadUpToItsLimit(t *testing.T) {
	name := filepath.Join(t.TempDir(), "key")
	if _, err := ReadFile(name, 4); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing file: %v", err)
	}
	os.WriteFile(name, []byte("four"), 0o600)
	if data, err := ReadFile(name, 4); err != nil || string(data) != "four" {
		t.Errorf("a file at the limit: %q, %v", data, err)
	}
	if _, err := ReadFile(name, 3); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a file over the limit: %v", err)
	}
}
