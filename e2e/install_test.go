//go:build e2e

package e2e

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestInstallPutsAllUnderThePrefixAndUninstallRemovesIt(t *testing.T) {
	built(t, "E2E_DESKTOP")
	dest := filepath.Join(t.TempDir(), "a stage")
	root := filepath.Join(dest, "opt/chat")
	makes := func(target string) (files []string) {
		t.Helper()
		// With -o the programs are not built again while tests use them.
		if out, err := exec.Command("make", "-C", "..", "-o", "build", target, "PREFIX=/opt/chat", "DESTDIR="+dest).CombinedOutput(); err != nil {
			t.Fatalf("make %s: %v: %s", target, err, out)
		}
		must(t, filepath.WalkDir(dest, func(path string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() {
				files = append(files, strings.TrimPrefix(path, root+"/"))
			}
			return err
		}))
		return files
	}
	must(t, os.MkdirAll(filepath.Join(root, "bin"), 0o755))
	must(t, os.WriteFile(filepath.Join(root, "bin/other"), nil, 0o755))

	const entry = "share/applications/io.tertulia.Tertulia.desktop"
	files := makes("install")
	for _, want := range []string{
		entry, "share/icons/hicolor/scalable/apps/io.tertulia.Tertulia.svg",
		"share/man/man1/tertulia.1", "share/man/man1/tertulia-chat.1", "share/bash-completion/completions/tertulia",
	} {
		if !slices.Contains(files, want) {
			t.Errorf("%s is not among %v", want, files)
		}
	}
	for _, program := range []string{"bin/tertulia", "bin/tertulia-headless"} {
		if out, err := exec.Command(filepath.Join(root, program), "version").CombinedOutput(); err != nil {
			t.Errorf("%s: %v: %s", program, err, out)
		}
	}
	if text, err := os.ReadFile(filepath.Join(root, entry)); !strings.Contains(string(text), "\nExec=/opt/chat/bin/tertulia %u\n") {
		t.Errorf("the desktop entry does not start the installed program: %v\n%s", err, text)
	}

	if left := makes("uninstall"); !slices.Equal(left, []string{"bin/other"}) {
		t.Errorf("after make uninstall there are %v, want only the other program", left)
	}
}
