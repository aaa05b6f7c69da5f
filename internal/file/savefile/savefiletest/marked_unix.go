//go:build linux || darwin

// Package savefiletest lets tests see the mark on a saved file.
package savefiletest

import (
	"errors"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// WantMark fails the test unless the file is marked as one from elsewhere, or its disk keeps no marks.
func WantMark(t *testing.T, path string) {
	t.Helper()
	name, want := "user.xdg.origin.url", "tertulia:"
	if runtime.GOOS == "darwin" {
		name, want = "com.apple.quarantine", "0081;"
	}
	value := make([]byte, 256)
	n, err := unix.Getxattr(path, name, value)
	if errors.Is(err, unix.ENOTSUP) {
		t.Logf("the disk of %s keeps no marks", path)
	} else if err != nil || !strings.HasPrefix(string(value[:n]), want) {
		t.Errorf("%s is not marked as a file from elsewhere: %v", path, err)
	}
}
