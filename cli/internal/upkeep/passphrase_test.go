package upkeep

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/zalando/go-keyring"

	"tertulia/cli/internal/command"
	"tertulia/storage/datakey"
)

func TestAPassphraseIsSetChangedAndRemoved(t *testing.T) {
	keyring.MockInit()
	build := command.Build{Keyring: true}
	dir := t.TempDir()
	if status, _, stderr := commands.Run(t, "passphrase", "--data", dir); status != command.ExitFailed || !strings.Contains(stderr, "Start Tertulia with this data directory") {
		t.Errorf("without data: %d, %s", status, stderr)
	}
	key, err := datakey.Access{}.Open(dir, true)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		in, told string
		args     []string
		status   int
		opens    string // afterwards, "": without
	}{
		{"first one\n", "new passphrase is set", nil, command.ExitDone, "first one"},
		{"first one\n" + strings.Repeat("x", 100_000) + "\n", "shorter than 4096 bytes", nil, command.ExitUsage, "first one"},
		{"first\nsecond\n", "passphrase is wrong", nil, command.ExitFailed, "first one"},
		{"first one\n\n", "Nothing was changed", nil, command.ExitUsage, "first one"},
		{"first one\nsecond\n", "new passphrase is set", nil, command.ExitDone, "second"},
		{"", "Nothing was changed", []string{"--remove"}, command.ExitUsage, "second"},
		{"second\n", "passphrase has been removed", []string{"--remove"}, command.ExitDone, ""},
	} {
		var told bytes.Buffer
		status := commands.RunIn(t.Context(), command.Env{In: strings.NewReader(c.in), Out: &told, Err: &told, Build: build, Args: append([]string{"passphrase", "--data", dir}, c.args...)})
		if status != c.status || !strings.Contains(told.String(), c.told) {
			t.Errorf("%q %v: %d, %s", c.in, c.args, status, told.String())
		}
		file := ""
		if c.opens != "" {
			file = filepath.Join(t.TempDir(), "passphrase")
			if err := os.WriteFile(file, []byte(c.opens+"\n"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		a, err := command.Env{Build: build}.Access(file)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := a.Open(dir, false); err != nil || got != key {
			t.Errorf("%q opens another key, %v", c.opens, err)
		}
	}
}

func TestPassphraseCommandReportsMissingKeyOfExistingData(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "tertulia.db"), []byte("nobody can read this"), 0o600); err != nil {
		t.Fatal(err)
	}
	if status, _, stderr := commands.Run(t, "passphrase", "--data", dir); status != command.ExitFailed || !strings.Contains(stderr, "The encryption key for the data in "+dir+" is missing.") {
		t.Errorf("%d, %s", status, stderr)
	}
}

func TestInterruptedPassphraseCommandExitsSilently(t *testing.T) {
	dir := t.TempDir()
	if _, err := (datakey.Access{}).Open(dir, true); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	in, end := io.Pipe() // nothing comes
	defer end.Close()
	var told bytes.Buffer
	status := commands.RunIn(ctx, command.Env{In: in, Out: &told, Err: &told, Args: []string{"passphrase", "--data", dir}})
	if status != command.ExitInterrupted || told.Len() > 0 {
		t.Errorf("%d, %s", status, told.String())
	}
}
