package learn

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestTheBrowserOpensTheLessonWithoutTheSecretOnItsCommandLine(t *testing.T) {
	browser := filepath.Join(t.TempDir(), "browser")
	if err := os.WriteFile(browser, []byte("#!/bin/sh\nprintf %s \"$1\" >\"$0.pipe\"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Mkfifo(browser+".pipe", 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), os.Args[0], "lab", "bully")
	cmd.Env = []string{"BROWSER=" + browser}
	stdout, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() })
	var printed string
	if _, err := fmt.Fscanln(stdout, &printed); err != nil {
		t.Fatal(err)
	}
	argument, err := os.ReadFile(browser + ".pipe")
	if _, secret, _ := strings.Cut(printed, "#"); err != nil || strings.Contains(string(argument), secret) {
		t.Fatalf("the browser got %s: %v", argument, err)
	}
	if page, start := visit(t, string(argument)); page != printed || !strings.Contains(start, `"lesson":"bully"`) {
		t.Errorf("%s, printed as %s, starts with %.100s", page, printed, start)
	}
}
