//go:build unix

package use

import (
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"tertulia/cli/internal/command"
)

func writeHello(t *testing.T, name string) {
	t.Helper()
	err := writeTo(command.Env{}, name, func(w io.Writer) error {
		_, err := io.WriteString(w, "hello")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestOutputIsWrittenIntoAPipe(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	reader, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	writeHello(t, path)
	if text, err := io.ReadAll(reader); string(text) != "hello" {
		t.Errorf("the pipe delivers %q, %v", text, err)
	}
}

func TestOutputReplacesTheTargetOfASymbolicLink(t *testing.T) {
	target, link := filepath.Join(t.TempDir(), "target"), filepath.Join(t.TempDir(), "link")
	writeHello(t, target)
	if err := os.Truncate(target, 0); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(target, link); err != nil {
		t.Fatal(err)
	}
	writeHello(t, link)
	if text, err := os.ReadFile(target); string(text) != "hello" {
		t.Errorf("the target has %q, %v", text, err)
	}
}
