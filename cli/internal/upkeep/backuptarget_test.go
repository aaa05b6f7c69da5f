package upkeep

import (
	"os"
	"path/filepath"
	"testing"
)

func TestBackupReplacesNeitherItsPassphraseNorTheDatabase(t *testing.T) {
	dir := t.TempDir()
	flags := backupFlags{phrase: filepath.Join(dir, "passphrase"), replace: true}
	for name, isAllowed := range map[string]bool{"passphrase": false, "tertulia.db": false, "old.age": true} {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte("content"), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := flags.checkTarget(path); (err == nil) != isAllowed {
			t.Errorf("%s: %v", name, err)
		}
	}
}
