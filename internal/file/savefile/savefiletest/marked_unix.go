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
	attribute := "user.xdg.origin.url"
	wantPrefix := "tertulia:"
	if runtime.GOOS == "darwin" {
		attribute = "com.apple.quarantine"
		wantPrefix = "0081;"
	}
	value := make([]byte, 256)
	n, err := unix.Getxattr(path, attribute, value)
	if errors.Is(err, unix.ENOTSUP) {
		t.Logf("the disk of %s keeps no marks", path)
		return
	}
	if err != nil || !strings.HasPrefix(string(value[:n]), wantPrefix) {
		t.Errorf("%s is not marked as a file from elsewhere: %v", path, err)
	}
}
