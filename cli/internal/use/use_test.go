package use

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/attach"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/command/commandtest"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

var commands = commandtest.Of(Commands)

func TestACommandWaitsForANodeThatStarts(t *testing.T) {
	dir := t.TempDir()
	store, err := storage.Open(dir, datakey.Access{})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	address := apitest.Serve(t, apitest.New()).Address() + "\n"
	answers := time.AfterFunc(200*time.Millisecond, func() { _ = os.WriteFile(filepath.Join(dir, "api"), []byte(address), 0o600) })
	defer answers.Stop()
	if status, _, stderr := commands.Run(t, "status", "--data", dir); status != command.ExitDone {
		t.Errorf("exits %d, tells %s", status, stderr)
	}
}

func TestCommandsUseWindowsSavedAttachLinksUnlessDataFlagIsGiven(t *testing.T) {
	dir := t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "attached"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "attached", "links"), []byte("no link"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]chat.Code{"": chat.CodeInvalid, "data": chat.CodeUnreachable} {
		var flags clientFlags
		cmd, list := &cobra.Command{}, &cobra.Command{}
		flags.add(cmd)
		flags.add(list)
		flags.data = dir
		if name != "" {
			if err := cmd.Flags().Set(name, dir); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := flags.open(t.Context()); chat.CodeOf(err) != want {
			t.Errorf("with --%s: %v", name, err)
		}
	}
	if _, err := attach.Use(t.Context(), dir, ""); err != nil {
		t.Fatal(err)
	}
	if links, err := attach.SavedLinks(dir); links != "" || err != nil {
		t.Errorf("the window goes back to its own node, and %q is left: %v", links, err)
	}
	if links := attach.LastLinks(dir); links != "no link" {
		t.Errorf("the window remembers %q", links)
	}
}
