package desktop

import (
	"encoding/xml"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var awkward = []string{"/home/ana/my apps/tertulia", "--tray", "--data", `/home/ana/100% "$5" <a\b>`}

func TestSetAutostartWritesAndRemovesDesktopEntry(t *testing.T) {
	config := t.TempDir()
	t.Setenv("XDG_CONFIG_HOME", config)
	file := filepath.Join(config, "autostart", AppID+".desktop")
	set := func(on bool) {
		t.Helper()
		if err := SetAutostart(awkward, on); err != nil || Autostarts(awkward) != on {
			t.Fatalf("it cannot be set to %t: %v", on, err)
		}
	}
	set(false)
	set(true)
	text, _ := os.ReadFile(file)
	if want := `Exec="/home/ana/my apps/tertulia" --tray --data "/home/ana/100%% \\"\\$5\\" <a\\\\b>"`; !strings.Contains(string(text), "\n"+want+"\n") {
		t.Errorf("the entry lacks %s:\n%s", want, text)
	}
	if validate, err := exec.LookPath("desktop-file-validate"); err == nil {
		if out, err := exec.Command(validate, file).CombinedOutput(); err != nil || len(out) > 0 {
			t.Errorf("%v: %s", err, out)
		}
	}
	if Autostarts(awkward[:2]) {
		t.Error("the entry of other data counts as ours")
	}
	os.WriteFile(file, append(text, "Hidden=true\n"...), 0o600)
	if Autostarts(awkward) {
		t.Error("an entry that the desktop has switched off counts")
	}
	set(true)
	set(false)
	if _, err := os.Stat(file); err == nil {
		t.Error("the entry stays")
	}
}

func TestLaunchAgentPlistPreservesCommandArguments(t *testing.T) {
	e, err := autostartEntry("darwin", awkward)
	if err != nil {
		t.Fatal(err)
	}
	var plist struct {
		Words []string `xml:"dict>array>string"`
	}
	if err := xml.Unmarshal([]byte(e.text), &plist); err != nil || !slices.Equal(plist.Words, awkward) {
		t.Errorf("%q, %v", plist.Words, err)
	}
}
