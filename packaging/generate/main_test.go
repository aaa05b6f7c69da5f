package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/adrg/xdg"
)

func TestGenerateWritesManPagesCompletionsAndUnitsWithoutLocalPaths(t *testing.T) {
	dir := t.TempDir()
	if err := generate("9.0.0", "2030-01-01", dir); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"share/man/man1/tertulia.1":                     `\-\-data\fR \fIDIR`,
		"share/man/man1/tertulia-rooms-create.1":        "Tertulia 9.0.0",
		"share/bash-completion/completions/tertulia":    "__complete",
		"share/zsh/site-functions/_tertulia":            "#compdef tertulia",
		"share/fish/vendor_completions.d/tertulia.fish": "complete -c tertulia",
		"lib/systemd/system/tertulia.service":           "\nUser=tertulia\nStateDirectory=tertulia\n",
		"lib/systemd/user/tertulia.service":             "\nWantedBy=default.target",
	} {
		if text, err := os.ReadFile(filepath.Join(dir, name)); !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %q: %v", name, want, err)
		}
	}
	pages, _ := filepath.Glob(dir + "/share/man/man1/*")
	for _, page := range pages {
		if text, _ := os.ReadFile(page); strings.Contains(string(text), xdg.DataHome) {
			t.Errorf("%s names %s", filepath.Base(page), xdg.DataHome)
		}
	}
}
