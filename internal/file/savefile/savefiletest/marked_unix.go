//go:build linux || darwin

// Package savefiletest lets tests check that a saved file is marked as downloaded.
package savefiletest

import (
	"errors"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// WantMark fails the test if the file is not marked as downloaded, unless its file system does not support
// the mark.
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
