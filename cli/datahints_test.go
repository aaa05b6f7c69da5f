package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/storage"
	"tertulia/storage/datakey"
)

func TestVerifyOfDataInUseSuggestsAnExportOfThatData(t *testing.T) {
	dir := t.TempDir()
	store, err := storage.Open(dir, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()

	_, _, told := commands.Run(t, "verify", dir)
	if !strings.Contains(told, "export --data ") {
		t.Errorf("verify tells %s", told)
	}
}

func TestWrongPassphraseAtStartupNamesItsFile(t *testing.T) {
	dir := t.TempDir()
	if _, err := (datakey.Access{Passphrase: "the new one"}).Open(dir, true); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "passphrase")
	if err := os.WriteFile(file, []byte("the old one\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	_, _, told := commands.Run(t, "--headless", "--data", dir, "--passphrase-file", file)
	if !strings.Contains(told, "was read from "+file) {
		t.Errorf("the node tells %s", told)
	}
}
