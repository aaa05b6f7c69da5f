//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// reader is a program that knows the fields of the first program that Tertulia replaces, and
// nothing else.
const reader = `
import json, sys
from datetime import datetime
messages = json.load(open(sys.argv[1], encoding="ascii"))
for m in sorted(messages, key=lambda m: (m["lamport_ts"], m["origin_node"])):
    datetime.fromtimestamp(m["timestamp"])
    if m["type"] == "CHAT":
        print(m["sender"] + ": " + m["message"])
`

// verify runs the command on some paths, and returns whether all is sound, and its words.
func verify(t *testing.T, paths ...string) (sound bool, words string) {
	t.Helper()
	cmd := exec.Command(built(t, "E2E_HEADLESS"), append([]string{"verify"}, paths...)...)
	cmd.Env = cleanEnv()
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() > 1 {
		t.Fatalf("verify %q: %v: %s", paths, err, out)
	}
	return err == nil, string(out)
}

func TestExportedHistoryVerifiesAndTamperingIsDetected(t *testing.T) {
	members := gather(t, quick, "n1", "n2")
	members[0].say("Ana", "who waters the tomatoes?", 2, "--until", "final")
	members[1].say("Bob", "I do ☔", 2, "--until", "final")
	sameFinals(t, members)
	dir := t.TempDir()
	var files []string
	for _, m := range members {
		files = append(files, filepath.Join(dir, m.name+".json"))
		m.command("export", "lobby", "--output", files[len(files)-1])
	}
	if sound, words := verify(t, files...); !sound {
		t.Errorf("the exports of two members: %s", words)
	}
	older := filepath.Join(dir, "older.json")
	members[0].command("export", "lobby", "--format", "history", "--output", older)
	if python, err := exec.LookPath("python3"); err != nil {
		t.Log("there is no python3: nobody else reads the export")
	} else if out, err := exec.Command(python, "-c", reader, older).CombinedOutput(); err != nil ||
		string(out) != "Ana: who waters the tomatoes? 0\nAna: who waters the tomatoes? 1\nBob: I do ☔ 0\nBob: I do ☔ 1\n" {
		t.Errorf("a reader of the old files: %v\n%s", err, out)
	}

	other := newMember(t, "n3")
	other.up()
	other.command("import", files[0])
	other.command("import", files[1])
	other.has("lobby", "I do ☔ 1")
	again := filepath.Join(dir, "again.json")
	other.command("export", "lobby", "--output", again)
	if was, is := read(t, files[0]), read(t, again); was != is {
		t.Error("the archive is exported otherwise than it came")
	}
	other.stop()
	members[1].stop()
	if sound, words := verify(t, members[1].dir, other.dir); !sound {
		t.Errorf("a member and the archive: %s", words)
	}

	changed := filepath.Join(dir, "changed.json")
	if err := os.WriteFile(changed, []byte(strings.Replace(read(t, files[0]), "I do ☔ 0", "I do ☔ 9", 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	if sound, words := verify(t, changed); sound || !strings.Contains(words, "(Bob: “I do ☔ 9”) was changed: its text") {
		t.Errorf("with one byte changed: %s", words)
	}
}

// read returns what a JSON file says.
func read(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil || !json.Valid(b) {
		t.Fatalf("%s is no JSON: %v", path, err)
	}
	return string(b)
}
