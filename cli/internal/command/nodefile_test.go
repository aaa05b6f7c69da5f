package command

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/cobra"

	"tertulia/storage/datakey"
)

func TestFileWithThePassphraseOfTheDataIsProtectedWithoutConfig(t *testing.T) {
	dir := t.TempDir()
	if _, err := (datakey.Access{Passphrase: "correct horse"}).Open(dir, true); err != nil {
		t.Fatal(err)
	}
	cmd := &cobra.Command{}
	cmd.Flags().String("data", dir, "")
	for content, isProtected := range map[string]bool{"correct horse\n": true, "an earlier export\n": false} {
		path := filepath.Join(t.TempDir(), "file")
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := (Env{}).ProtectSettings(cmd, path); (err != nil) != isProtected {
			t.Errorf("%q: %v", content, err)
		}
	}
}

func TestSettingsFileIsProtectedWithoutConfig(t *testing.T) {
	cmd := &cobra.Command{}
	cmd.Flags().String("data", t.TempDir(), "")
	for content, isProtected := range map[string]bool{"data = 'club'\n": true, "# Minutes\n": false, "x = 1\n": false} {
		path := filepath.Join(t.TempDir(), "file")
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := (Env{}).ProtectSettings(cmd, path); (err != nil) != isProtected {
			t.Errorf("%q: %v", content, err)
		}
	}
}
