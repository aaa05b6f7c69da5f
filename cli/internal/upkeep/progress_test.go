package upkeep

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"

	"tertulia/cli/internal/command"
	"tertulia/storage/backup"
)

func TestAnInterruptedRestoreSaysSoAndLeavesNothing(t *testing.T) {
	key, err := age.GenerateHybridIdentity() // a passphrase would take seconds
	if err != nil {
		t.Fatal(err)
	}
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte(key.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	var sealed bytes.Buffer
	err = backup.Lock{Recipients: []string{key.Recipient().String()}}.Encrypt(&sealed, func(w io.Writer) error {
		_, err := w.Write(make([]byte, 1<<20))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	in, comes := io.Pipe()
	defer in.Close()
	go func() { // as over a slow connection
		_, _ = comes.Write(sealed.Bytes()[:sealed.Len()/2])
		interrupt()
		_, _ = comes.Write(sealed.Bytes()[sealed.Len()/2:])
		comes.Close()
	}()
	dir := filepath.Join(t.TempDir(), "data")
	var out bytes.Buffer
	status := commands.RunIn(ctx, command.Env{In: in, Out: &out, Err: &out, Args: []string{"restore", "-", "--data", dir, "--identity", secret}})
	if status != command.ExitInterrupted || !strings.Contains(out.String(), "Nothing was restored") {
		t.Errorf("exits %d, tells %s", status, out.String())
	}
	if _, err := os.Stat(dir); !os.IsNotExist(err) {
		t.Errorf("a directory is left, %v", err)
	}
}
