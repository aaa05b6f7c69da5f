package use

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

// withSecret returns a node that has a disappearing message and a lasting reply to it.
func withSecret() *apitest.Node {
	n := apitest.New()
	n.Put("lobby", chat.Message{ID: "n2/1", Sender: "Bob", Text: "secret", Timer: time.Hour})
	n.Put("lobby", chat.Message{ID: "n2/2", Sender: "Bob", Text: "lasting", ReplyTo: "n2/1"})
	n.Finalise("lobby", "n2/1", "n2/2")
	return n
}

// lastingNode is a node that can leave disappearing messages out of a signed export.
type lastingNode struct{ *apitest.Node }

func (lastingNode) ExportLasting(_ context.Context, _ string, _ bool, each func([]byte) error) error {
	return each([]byte("lasting"))
}

func TestExportWarnsOfDisappearingMessagesOrLeavesThemOut(t *testing.T) {
	for _, format := range []string{"json", "jsonl", "txt", "html", "history"} {
		for omit, want := range map[bool]string{false: "keeps 1 disappearing", true: "Left out 1 disappearing"} {
			path := filepath.Join(t.TempDir(), "export")
			code, _, told := commands.Ask(t, lastingNode{withSecret()},
				"export", "--output", path, "--format", format, fmt.Sprint("--no-disappearing=", omit))
			if code != command.ExitDone || !strings.Contains(told, want) {
				t.Errorf("%s, omit %t: exits %d, tells %q", format, omit, code, told)
			}
			file, _ := os.ReadFile(path)
			if strings.Contains(string(file), "secret") == omit || !strings.Contains(string(file), "lasting") {
				t.Errorf("%s, omit %t: the file is %s", format, omit, file)
			}
		}
	}
}

func TestExportFailsIfAnOlderNodeWouldKeepDisappearingMessages(t *testing.T) {
	code, out, told := commands.Ask(t, withSecret(), "export", "--no-disappearing")
	if code == command.ExitDone || strings.Contains(out, "secret") || !strings.Contains(told, "Update") {
		t.Errorf("exits %d, prints %q, tells %q", code, out, told)
	}
}

func TestHistoryShowsTimersAndDisappearedOriginals(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{ID: "n2/2", Text: "yes", ReplyTo: "n2/1", Timer: time.Hour, OriginalDisappeared: true})
	for flag, want := range map[string]string{
		"--json=false": ", to a message that disappeared: yes (timer: 1 hour)",
		"--json":       `"timer_seconds":3600,"original_disappeared":true`,
	} {
		if _, out, _ := commands.Ask(t, n, "history", "--tentative", flag); !strings.Contains(out, want) {
			t.Errorf("%s prints %q", flag, out)
		}
	}
}

func TestExportIntoADataDirectoryRefusesOnlyTheNodesOwnFiles(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "tertulia.db"), []byte("data"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]int{
		"tertulia.db": command.ExitUsage,
		"key.json":    command.ExitUsage,
		"files/ab12":  command.ExitUsage,
		"lobby.json":  0,
	} {
		code, _, told := commands.Ask(t, withSecret(), "export", "--output", filepath.Join(dir, name))
		if code != want {
			t.Errorf("%s: exits %d, tells %q", name, code, told)
		}
	}
}

func TestExportDoesNotReplaceABackup(t *testing.T) {
	const backup = "age-encryption.org/v1\n-> scrypt"
	path := filepath.Join(t.TempDir(), "saved")
	if err := os.WriteFile(path, []byte(backup), 0o600); err != nil {
		t.Fatal(err)
	}
	code, _, told := commands.Ask(t, withSecret(), "export", "--output", path)
	if code != command.ExitUsage || !strings.Contains(told, "was not replaced") {
		t.Errorf("exits %d, tells %q", code, told)
	}
	if file, _ := os.ReadFile(path); string(file) != backup {
		t.Errorf("the file is now %q", file)
	}
}
